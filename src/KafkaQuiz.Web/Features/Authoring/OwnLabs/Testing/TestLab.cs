using KafkaQuiz.Authoring.Mistakes;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Console.Budgets;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;

/// <summary>Tries a saved lab with mistakes, and publishes it. The caller has checked that the user may edit the lab.</summary>
internal sealed class TestLab(
    KafkaQuizDbContext database,
    SaveLab save,
    SolutionChecks checks,
    LabTestJobs jobs,
    LearnerBudgets budgets,
    PracticeBenches benches,
    UserAllowances allowances,
    ReadProgramTrials trials,
    ReadOwnRun ownRun,
    CurrentCourse course,
    TimeProvider time)
{
    public static string Address(string id) => ManageLabs.Address(id) + "/test";

    /// <summary>Whether the author should see the report before the lab is published.</summary>
    public static bool NeedsReview(MistakeReport report) =>
        report.Failures.Count > 0 || report.NotTried > 0 || report.Mistakes.Any(IsWarning);

    public static bool IsWarning(Mistake mistake) =>
        mistake.Outcome is MistakeOutcome.Passes or MistakeOutcome.Undecided or MistakeOutcome.Untold
        // A caught mistake has a note only if its author has called it right.
        || mistake is { Outcome: MistakeOutcome.Caught, Widenings: not null, Note: not null };

    /// <summary>Starts a test in place of the lab's previous one, and returns at once.</summary>
    /// <param name="user">Whose budget it uses.</param>
    /// <param name="id">The lab.</param>
    /// <param name="yaml">Its saved text.</param>
    /// <param name="publish">Whether to publish the lab afterwards, unless the report needs a review.</param>
    /// <param name="cancellationToken">Ends the request, not the test.</param>
    public async Task<LabRefusal?> StartAsync(Guid user, string id, string yaml, bool publish, CancellationToken cancellationToken)
    {
        var reading = OwnLab.Read(yaml, id, course.Content);
        if (reading.Lab is not { } lab) return SaveLab.Invalid(reading);
        if (lab.Kind == LabKind.Program)
        {
            var proof = await ProveProgramAsync(user, lab, yaml, cancellationToken);
            return publish && !NeedsReview(proof) ? await save.PublishAsync(lab, yaml, cancellationToken) : null;
        }

        // The test's page then asks for the run, or about the rows.
        publish = publish && !await ownRun.IsMissingAsync(user, lab, cancellationToken)
            && await ReadDraftAsync(id, yaml, cancellationToken) is null or { OpenCount: 0, Conflicts.Count: 0 };
        if (publish && await FindPassedAsync(id, yaml, cancellationToken) is { } report)
            return NeedsReview(report) ? null : await PublishTestedAsync(lab, yaml, report, cancellationToken);

        if (!allowances.TrySpendCostly(user))
            return new([Language.T("테스트를 너무 자주 시작했습니다. 1분 뒤에 다시 시도하세요.", "Too many tests were started. Try again in a minute.")]);

        var test = StoredTest.Begin(yaml, time.GetUtcNow());
        if (!await StoreAsync(id, yaml, test, cancellationToken)) return SaveLab.Conflict;
        jobs.Start(new LabTestJob(lab, yaml, test, CreateOptions(user), publish));
        return null;
    }

    /// <summary>Publishes a saved text if its solution passes, even if mistakes do too. An untested text is tested first.</summary>
    public async Task<LabRefusal?> PublishAsync(Guid user, string id, string yaml, CancellationToken cancellationToken)
    {
        var reading = OwnLab.Read(yaml, id, course.Content);
        if (reading.Lab is not { } lab) return SaveLab.Invalid(reading);
        if (await ownRun.IsMissingAsync(user, lab, cancellationToken)) return new LabRefusal([ReadOwnRun.Missing]);
        if (await ReadDraftAsync(id, yaml, cancellationToken) is { Conflicts: { Count: > 0 } conflicts })
            return new LabRefusal([.. conflicts.Select(conflict => conflict.Shown())]);

        if (lab.Kind == LabKind.Program)
        {
            var proof = await ProveProgramAsync(user, lab, yaml, cancellationToken);
            if (proof.Failures.Count > 0) return new LabRefusal([.. proof.Failures.Select(failure => failure.Shown())]);
            return await save.PublishAsync(lab, yaml, cancellationToken);
        }

        if (await FindPassedAsync(id, yaml, cancellationToken) is not { } report)
        {
            // The request waits, and proxies commonly give up after a minute.
            var options = CreateOptions(user) with { MistakesTimeout = checks.Options.MistakesTimeout / 3 };
            report = await checks.RunForRequestAsync(lab, options, cancellationToken);
            await StoreAsync(id, yaml, StoredTest.Begin(yaml, time.GetUtcNow()) with { Report = report }, cancellationToken);
            if (report.Failures.Count > 0) return new LabRefusal([.. report.Failures.Select(failure => failure.Shown())]);
        }

        return await PublishTestedAsync(lab, yaml, report, cancellationToken);
    }

    /// <summary>
    /// Publishes a text that has passed its test. The first version of a recorded lab gets hints for the mistakes that were caught.
    /// After that they are the author's, so that one which she deletes does not come back.
    /// </summary>
    public async Task<LabRefusal?> PublishTestedAsync(
        LabDefinition lab, string yaml, MistakeReport report, CancellationToken cancellationToken)
    {
        var first = Saved(lab.Id, yaml).Where(row => row.Recording != null && row.PublishedVersion == 0);
        var hints = await first.AnyAsync(cancellationToken) ? GeneratedHints.For(report) : [];
        var hinted = hints.Aggregate(new HintedDraft(lab, yaml, report), (draft, hint) => draft.With(hint, course.Content));
        if (hinted.Yaml == yaml) return await save.PublishAsync(lab, yaml, cancellationToken);

        // The text and its test change together, and the test ends last: whoever sees the report also sees the new version.
        var test = StoredTest.Begin(hinted.Yaml, time.GetUtcNow());
        string running = test.ToJson();
        int rows = await first.ExecuteUpdateAsync(
            set => set.SetProperty(row => row.Yaml, hinted.Yaml).SetProperty(row => row.Revision, row => row.Revision + 1)
                .SetProperty(row => row.LastTest, running),
            cancellationToken);
        if (rows == 0) return SaveLab.Conflict;

        var refusal = await save.PublishAsync(hinted.Lab, hinted.Yaml, cancellationToken);
        await StoreAsync(lab.Id, hinted.Yaml, test with { Report = hinted.Report }, cancellationToken);
        return refusal;
    }

    /// <summary>Saves a draft in which each task earns for its own work, and tests it. Scores change only once it is published.</summary>
    public async Task<LabRefusal?> TakeOwnWorkMarkingAsync(Guid user, InstructorLab lab, CancellationToken cancellationToken)
    {
        string yaml = OwnLab.WithOwnWorkMarking(lab.Yaml);
        if (OwnLab.Read(yaml, lab.Id, course.Content) is { Lab: null } reading) return SaveLab.Invalid(reading);
        return await save.SaveAsync(lab.Id, yaml, lab.Revision, cancellationToken)
            ?? await StartAsync(user, lab.Id, yaml, publish: false, cancellationToken);
    }

    /// <summary>Stops a running test. A finished one keeps its report.</summary>
    public async Task CancelAsync(InstructorLab lab, CancellationToken cancellationToken)
    {
        if (StoredTest.Find(lab) is { Report: null }) await StoreAsync(lab.Id, lab.Yaml, null, cancellationToken);
    }

    /// <returns>False if the lab no longer has this text.</returns>
    public async Task<bool> StoreAsync(string id, string yaml, StoredTest? test, CancellationToken cancellationToken)
    {
        string? json = test?.ToJson();
        return await Saved(id, yaml).ExecuteUpdateAsync(set => set.SetProperty(row => row.LastTest, json), cancellationToken) == 1;
    }

    /// <summary>It reads the verdicts of the author's own runs, so it needs no job.</summary>
    private async Task<MistakeReport> ProveProgramAsync(
        Guid user, LabDefinition definition, string yaml, CancellationToken cancellationToken)
    {
        var lab = definition.For(0);
        var report = ProgramProof.Judge(lab, await trials.HandleAsync(user, lab, cancellationToken));
        await StoreAsync(definition.Id, yaml, StoredTest.Begin(yaml, time.GetUtcNow()) with { Report = report }, cancellationToken);
        return report;
    }

    private async Task<MistakeReport?> FindPassedAsync(string id, string yaml, CancellationToken cancellationToken)
    {
        var lab = await Saved(id, yaml).AsNoTracking().SingleOrDefaultAsync(cancellationToken);
        return lab is not null && StoredTest.Find(lab)?.Report is { Failures.Count: 0 } report ? report : null;
    }

    private async Task<RecordedDraft?> ReadDraftAsync(string id, string yaml, CancellationToken cancellationToken) =>
        RecordedDrafts.Read(await Saved(id, yaml).AsNoTracking().SingleOrDefaultAsync(cancellationToken));

    private IQueryable<InstructorLab> Saved(string id, string yaml) =>
        database.Set<InstructorLab>().Where(row => row.Id == id && row.Yaml == yaml);

    private MistakeTestOptions CreateOptions(Guid user)
    {
        // A budget like a learner's, but apart from the author's own: a test must not use up the terminal in which they are recording.
        var own = budgets.Get(user);
        return checks.Options with { Budget = new ConsoleBudget { Host = own.Host, Owner = own.Owner }, Memory = benches.RecordMemory };
    }
}
