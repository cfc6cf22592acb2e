using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Teaching.HelpRequests;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Teaching.Inbox;

/// <summary>What stands around an open decision: the inbox's rows, and the requests for help that wait.</summary>
internal sealed class ReadInboxPage(ReadInbox inbox, HelpQueue help)
{
    public async Task<(List<InboxRow> Rows, OpenItem Help)> HandleAsync(ClassSeat seat, CancellationToken cancellationToken) =>
        (await inbox.ListAsync(seat, cancellationToken), (await help.ListAsync(seat, cancellationToken)).Single());
}
