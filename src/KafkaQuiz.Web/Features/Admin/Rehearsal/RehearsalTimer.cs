using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Admin.Rehearsal;

/// <summary>Rehearses when a large exam is about to start. Compiled code stays, so once in the life of a process is enough.</summary>
internal sealed partial class RehearsalTimer(ExamRehearsal rehearsal, Scoped<KafkaQuizDbContext> contexts, TimerServices services)
    : RecurringWork("exam-rehearsal", TimeSpan.FromSeconds(15), services)
{
    private bool _hasTried;

    protected override async Task TurnAsync(CancellationToken cancellationToken)
    {
        if (_hasTried) return;
        var upcoming = await contexts.RunAsync(database => UpcomingExams.FindAsync(database, Time.GetUtcNow(), cancellationToken));
        if (upcoming is not { } exam) return;

        // A failure is not retried: the exam works without a rehearsal, and every try costs CPU time.
        _hasTried = true;
        long startedAt = Time.GetTimestamp();
        try
        {
            await rehearsal.RunAsync(exam.Scope, ExamRehearsal.UsualLearners, cancellationToken);
            double seconds = Time.GetElapsedTime(startedAt).TotalSeconds;
            LogDone(Log, seconds);
        }
        catch (Exception fault) when (fault is not OutOfMemoryException && !cancellationToken.IsCancellationRequested)
        {
            LogFailed(Log, fault.Message);
        }
    }

    [LoggerMessage(LogLevel.Information, "A large exam is about to start; its requests were rehearsed in {Seconds:0} s")]
    private static partial void LogDone(ILogger logger, double seconds);

    [LoggerMessage(LogLevel.Warning, "The rehearsal for a large exam failed, so its first pages may be slower: {Reason}")]
    private static partial void LogFailed(ILogger logger, string reason);
}
