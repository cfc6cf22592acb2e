using System.Security.Claims;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Setup;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Exams;
using KafkaQuiz.Web.Features.Labs.Incidents;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Relay;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Labs.Pages;

/// <summary>What a lab's page shows.</summary>
/// <param name="Definition">The lab.</param>
/// <param name="Run">The learner's session; null before it is started.</param>
/// <param name="Verdict">Of the newest evaluation; null before the first.</param>
/// <param name="LatestGraded">The newest evaluation that could be graded; null if there is none.</param>
/// <param name="Commands">The setup as commands.</param>
/// <param name="Passed">Whether the learner completed the lab at some time; in a practical exam, in the exam itself.</param>
public sealed record LabViewModel(
    LabDefinition Definition, LabRun? Run, LabVerdict? Verdict, EvaluationEntry? LatestGraded, IReadOnlyList<string> Commands, bool Passed)
{
    /// <summary>The session's workbench; null where it has none, or none any more.</summary>
    internal PracticeBench? Bench { get; init; }

    /// <summary>The practice cluster as it is.</summary>
    public PracticePicture? Picture { get; init; }

    /// <summary>The session's practice cluster is kept, though there is no room to wake it now.</summary>
    public bool IsKept { get; init; }

    /// <summary>The session's practice cluster is kept, but cannot be read.</summary>
    public bool IsDamaged { get; init; }

    /// <summary>Null unless the session uses the relay.</summary>
    internal RelayView? Relay { get; init; }

    /// <summary>The running incident; null in other labs.</summary>
    public IncidentView? Incident { get; init; }

    /// <summary>The latest run of a programming lab whose practice cluster is awake; otherwise null.</summary>
    internal KafkaQuiz.Labs.Programs.ProgramRun? ProgramRun { get; init; }

    /// <summary>The program in the page's editor; null if the page has none.</summary>
    internal DraftJson? Draft { get; init; }

    /// <summary>Whether a regrade applies another version of the lab than the session shows.</summary>
    internal bool IsRegraded { get; init; }

    /// <summary>The points that count instead of the verdict's; null if those are the best.</summary>
    internal decimal? EarlierBest { get; init; }

    /// <summary>The learner's class is sitting an exam on this lab, so it cannot be started as practice.</summary>
    internal bool IsBeingExamined { get; init; }

    /// <summary>Empty unless the session is part of an exam with several labs.</summary>
    internal IReadOnlyList<ExamPartLink> ExamParts { get; init; } = [];

    /// <summary>What comes after the lab; null before it is finished.</summary>
    public NextStep? Next { get; init; }
}

/// <summary>Reads what a lab's page shows.</summary>
internal sealed class LabView(
    LabCatalog catalog, LabSessions sessions, ListEvaluations evaluations, LabRecords records, NextSteps next, PracticeBenches benches,
    LabWatches watches, LearnerVerdicts verdicts, ReadRelayView relay, ProgramDrafts drafts, BrowserLibraries libraries,
    AssignedRules rules, Scoped<ReadExamParts> examParts, Scoped<ReadPlaygroundPage> playground, IDatabaseReader reader, TimeProvider time)
{
    /// <summary>The playground shares the forms of practice clusters, and shows their refusals on its own page.</summary>
    public Task<IResult> ShowPlaygroundAsync(HttpContext http, string? problem, CancellationToken cancellationToken) =>
        playground.RunAsync(page => page.HandleAsync(http, null, problem, cancellationToken));

    /// <returns>Null where there is no such lab.</returns>
    public Task<LabViewModel?> OfAsync(ClaimsPrincipal user, string lab, CancellationToken cancellationToken) =>
        OfAsync(user.FindUserId(), user.HasAccount(), lab, cancellationToken);

    /// <summary>The same for a learner who may have become a guest during this request.</summary>
    public async Task<LabViewModel?> OfAsync(Guid? learner, bool hasAccount, string lab, CancellationToken cancellationToken)
    {
        if (await catalog.FindAsync(learner, lab, cancellationToken) is not { } definition) return null;
        if (learner is not { } id) return new LabViewModel(definition, null, null, null, [], false);
        if (await sessions.CurrentAsync(id, lab, cancellationToken) is not { } run)
        {
            definition = await rules.ApplyAsync(id, definition, cancellationToken);
            return new LabViewModel(definition, null, null, null, [], (await records.OfAsync(id, cancellationToken)).Contains(lab))
            {
                IsBeingExamined = hasAccount && await catalog.IsBeingExaminedAsync(id, lab, cancellationToken),
            };
        }

        var bench = run.Cluster.IsHosted ? await benches.FindAsync(run.Session.Id, makesRoom: true, cancellationToken) : null;
        await watches.CatchUpAsync(run.Session.Id, cancellationToken);
        run = await sessions.OpenAgainAsync(run, cancellationToken) ?? run;
        benches.Ask(run.Session.Id, OpenFacts.Of(run.Lab, run.Memory));
        var verdict = await evaluations.LatestVerdictAsync(run.Session.Id, cancellationToken);
        if (verdict is not null)
        {
            verdict = await evaluations.KeepPointsAsync(run.Session, verdict, cancellationToken);
            (run, verdict) = await verdicts.ShowAsync(run, verdict, cancellationToken);
        }

        var latestGraded = await verdicts.FindLatestGradedAsync(run, cancellationToken);
        var regrades = await reader.ReadAsync(
            state => LabRegradeRows.InForceAsync(state, run.Session, time.GetUtcNow()), cancellationToken);
        return new LabViewModel(
            run.Lab.Definition,
            run,
            verdict,
            latestGraded,
            LabSetup.Commands(run.Lab, run.Servers),
            await records.IsPassedAsync(run, cancellationToken))
        {
            Bench = bench,
            EarlierBest = verdict is null ? null : await verdicts.FindEarlierBestAsync(run, verdict, cancellationToken),
            IsRegraded = regrades.Exists(regrade => !regrade.IsLabAcceptance && regrade.ContentHash != run.Session.LabHash),
            Relay = await relay.HandleAsync(run, cancellationToken),
            Incident = await IncidentView.ReadAsync(bench?.Bench, run),
            Picture = bench is null ? null : await bench.LookAsync(),
            IsKept = run.Cluster.IsHosted && await benches.HasAsync(run.Session.Id, cancellationToken),
            IsDamaged = benches.IsDamaged(run.Session.Id),
            ProgramRun = bench is null || run.Lab.Program is null ? null : await bench.Bench.ProgramRuns.ReadAsync(),
            Draft = bench is not null && libraries.AreBuilt && drafts.HasStarter(run.Lab)
                ? await drafts.ReadAsync(run, cancellationToken)
                : null,
            ExamParts = run.Exam is { Parts.Count: > 1 } exam
                ? await examParts.RunAsync(parts => parts.HandleAsync(id, exam, cancellationToken))
                : [],
            Next = verdict is { IsComplete: true } ? await next.AfterAsync(run, cancellationToken) : null,
        };
    }
}
