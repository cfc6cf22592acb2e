using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Completion.Recording;

/// <summary>Runs the worker, also for the marks that no request waits for: of background work, a killed node, or time.</summary>
internal sealed class DueCompletionsTimer(Scoped<MarkEverybody> everybody, Scoped<RecordDueCompletions> jobs, TimerServices services)
    : RecurringWork<RecordDueCompletions>("due-completions", TimeSpan.FromSeconds(5), jobs, services)
{
    private bool _hasCheckedVersion;

    protected override async Task TurnAsync(RecordDueCompletions job, CancellationToken cancellationToken)
    {
        if (!_hasCheckedVersion) await everybody.RunAsync(mark => mark.OncePerVersionAsync(cancellationToken));
        _hasCheckedVersion = true;
        await job.RunAsync(cancellationToken);
    }
}
