using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Regrades.Pages;
using KafkaQuiz.Web.Features.Grades.Regrades.Requests;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Grades.Regrades;

/// <summary>Reports the regrade requests that nobody has answered.</summary>
internal sealed class RegradeOpenItems(KafkaQuizDbContext database) : IOpenItemSource
{
    public const string Requests = "regrade-requests";

    public async Task<IReadOnlyList<OpenItem>> ListAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        int open = await ReadRequests.CountOpenAsync(database, seat.Class.Id, cancellationToken);
        string text = T($"답변하지 않은 재채점 요청이 {open}건 있습니다.", $"{Plural(open, "regrade request")} awaiting a reply.");
        return [new(Requests, open, text, T("답변하기", "Reply"), RequestPages.ClassAddress(seat.Class.Id))];
    }
}
