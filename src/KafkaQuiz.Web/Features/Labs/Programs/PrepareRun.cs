using KafkaQuiz.Content;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>Gives a programming lab a clean state, in which it waits for the learner's program.</summary>
internal sealed class PrepareRun(
    LabSessions sessions, PracticeBenches benches, LabWatches watches, EvaluateLab evaluate, ProgramSources sources)
{
    /// <param name="Problem">Why no run was prepared, and what to do; null if one was.</param>
    internal sealed record Result(LocalizedText? Problem);

    /// <returns>Null if the learner has no such session of a programming lab.</returns>
    public async Task<Result?> HandleAsync(Guid learner, Guid sessionId, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { Lab.Program: not null } run) return null;
        if (await benches.FindAsync(sessionId, makesRoom: true, cancellationToken) is not { } bench) return new Result(WorkPractice.Gone);
        try
        {
            // The new run replaces the history, which the watch may not have graded yet.
            if (await bench.Bench.ProgramRuns.ReadAsync() is { State: RunState.Finished })
                await evaluate.HandleAsync(learner, sessionId, cancellationToken);
            if (await bench.Bench.ProgramRuns.PrepareAsync(run.Lab) is { } problem) return new Result(problem);
            await sources.SupersedeAsync(sessionId);
            watches.Keep(sessionId);
            return new Result(null);
        }
        catch (ObjectDisposedException) when (!cancellationToken.IsCancellationRequested)
        {
            return new Result(WorkPractice.Gone);
        }
    }
}
