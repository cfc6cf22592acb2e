using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Accounts.Mailing;

/// <summary>Says whether a user wants mails of their classes: announcements and reminders of what is due.</summary>
internal sealed class ChooseClassMail(KafkaQuizDbContext database, TimeProvider time)
{
    public async Task<FormErrors> HandleAsync(Guid id, bool? wanted, CancellationToken cancellationToken)
    {
        if (wanted is not { } isWanted) return new("on", T("true 또는 false를 보내 주세요.", "Send true or false."));
        await database.Users.Where(user => user.Id == id).ExecuteUpdateAsync(
            set => set.SetProperty(user => user.NoClassMail, !isWanted).SetProperty(user => user.ConcurrencyStamp, Guid.NewGuid().ToString()), cancellationToken);
        return [];
    }

    /// <summary>Turns class mail off for an account, or for a roster entry and the account that has joined with it since.</summary>
    public async Task UnsubscribeAsync(Guid userOrMember, CancellationToken cancellationToken)
    {
        var member = await database.Set<ClassMember>().AsNoTracking().SingleOrDefaultAsync(row => row.Id == userOrMember, cancellationToken);
        if (member is { UserId: null, ErasedAt: null })
            await database.InsertIfAbsentAsync(new RosterOptOut { MemberId = member.Id, At = time.GetUtcNow() }, cancellationToken);
        else
            await HandleAsync(member?.UserId ?? userOrMember, wanted: false, cancellationToken);
    }
}
