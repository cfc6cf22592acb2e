using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Reviews;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Home.Reviews;

/// <summary>Counts memories again from the ledger, for learners who have a <see cref="StaleMemory"/>.</summary>
internal sealed class CountMemories(KafkaQuizDbContext database, IDatabaseReader reader, IDurableWriter writer)
{
    /// <summary>Learners in one run: it does not keep the writer from others for long.</summary>
    private const int Most = 200;

    /// <summary>Whether there are any: a look that costs nothing, so that the duty is taken only where there is something to do.</summary>
    public Task<bool> AnyAsync(CancellationToken cancellationToken) => database.Set<StaleMemory>().AnyAsync(cancellationToken);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var learners = await database.Set<StaleMemory>().OrderBy(stale => stale.LearnerId).Select(stale => stale.LearnerId).Take(Most).ToListAsync(cancellationToken);
        foreach (var learner in learners)
        {
            // Where a grade came in between, the next run counts it too.
            var counted = await reader.ReadAsync(state => CountedMemories.OfAsync(state, learner), cancellationToken);
            await writer.WriteAsync(state => MemoryWrites.ReplaceAsync(state, counted), cancellationToken);
        }
    }
}

/// <summary>Runs <see cref="CountMemories"/> every minute, on one node.</summary>
internal sealed class CountMemoriesTimer(Scoped<CountMemories> jobs, TimerServices services)
    : RecurringWork<CountMemories>("count-memories", AskEvery, jobs, services)
{
    private static readonly TimeSpan AskEvery = TimeSpan.FromMinutes(1);

    protected override async Task TurnAsync(CountMemories job, CancellationToken cancellationToken)
    {
        if (await job.AnyAsync(cancellationToken) && await TakeDutyAsync(Name, AskEvery / 2, cancellationToken))
            await job.RunAsync(cancellationToken);
    }
}
