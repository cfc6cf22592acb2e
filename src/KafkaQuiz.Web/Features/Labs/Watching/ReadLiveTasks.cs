using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Pages;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>What <see cref="LiveTasks"/> shows.</summary>
internal sealed record LiveTasksView(LabRun Run, LabVerdict Verdict, decimal? EarlierBest, NextStep? Next, bool IsPassed);

/// <summary>Reads what an open page shows for a new verdict.</summary>
internal sealed class ReadLiveTasks(ListEvaluations evaluations, LearnerVerdicts verdicts, LabRecords records, Scoped<NextSteps> steps)
{
    public async Task<LiveTasksView> HandleAsync(LabRun run, LabVerdict latest, decimal? bestSoFar, CancellationToken cancellationToken)
    {
        var kept = await evaluations.KeepPointsAsync(run.Session, latest, cancellationToken);
        var (shown, verdict) = await verdicts.ShowAsync(run, kept, cancellationToken);

        // While the points only rise, the history need not be read again.
        decimal? earlierBest = verdict.Points >= bestSoFar ? null : await verdicts.FindEarlierBestAsync(run, verdict, cancellationToken);
        var next = verdict.IsComplete ? await steps.RunAsync(own => own.AfterAsync(run, cancellationToken)) : null;
        return new(shown, verdict, earlierBest, next, TaskList.WasUndone(verdict) && await records.IsPassedAsync(run, cancellationToken));
    }
}
