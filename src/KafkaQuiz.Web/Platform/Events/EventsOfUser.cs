using KafkaQuiz.Data.Events;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Platform.Events;

/// <summary>A user's events that wait, as the accounts see them. Those of a guest go to the account, and other systems are told that both are one learner.</summary>
internal sealed class EventsOfUser(KafkaQuizDbContext database, EventOutbox outbox, TimeProvider time) : IGuestWork, IPersonalData
{
    public string Name => "unpublishedEvents";

    public async Task MoveAsync(Guid guest, Guid account, CancellationToken cancellationToken)
    {
        await database.Set<OutboxEvent>().Where(waiting => waiting.LearnerId == guest)
            .ExecuteUpdateAsync(set => set.SetProperty(waiting => waiting.LearnerId, account), cancellationToken);
        await outbox.AddAsync(new ContextStatements(database), account, new LearnerMerged(guest), time.GetUtcNow());
    }

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken) =>
        await database.Set<OutboxEvent>().Where(waiting => waiting.LearnerId == user).OrderBy(waiting => waiting.Sequence)
            .Select(waiting => new { waiting.Type, waiting.At, waiting.Data }).ToListAsync(cancellationToken);
}
