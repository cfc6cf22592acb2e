using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Web.Features.Classes.Announcements;

/// <summary>Whether a member gets the mails of a class, for their own page of it.</summary>
internal sealed class OwnClassMail(IDatabaseReader reader, Settings settings)
{
    /// <returns>True where mails would come, had the member confirmed their address.</returns>
    public async Task<bool> AsksForAddressAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        if (settings.Smtp is null || seat.Class.ArchivedAt is not null || seat.Member is not { UserId: { } user } member) return false;
        var found = await reader.ReadAsync(state => UserLookups.FindMailSettingsAsync(state, user), cancellationToken);
        return found is { NoClassMail: false } own && !ClassMail.MayGoTo(own.Email, own.IsConfirmed, member.Email);
    }
}
