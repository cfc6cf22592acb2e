using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Platform.Operations;

/// <summary>Recurring work that one node does for all: whoever asks first after the time is over does it.</summary>
internal sealed class NodeDuty(KafkaQuizDbContext database, TimeProvider time)
{
    /// <summary>True for one caller among all nodes, until <paramref name="hold"/> is over.</summary>
    public async Task<bool> TakeAsync(string name, TimeSpan hold, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var taken = await database.Set<Duty>().Where(duty => duty.Name == name && duty.HeldUntil <= now)
            .ExecuteUpdateAsync(set => set.SetProperty(duty => duty.HeldUntil, now + hold), cancellationToken);
        if (taken == 1) return true;
        // The first time of all: of several nodes one adds the row.
        return await database.InsertIfAbsentAsync(new Duty { Name = name, HeldUntil = now + hold }, cancellationToken);
    }
}
