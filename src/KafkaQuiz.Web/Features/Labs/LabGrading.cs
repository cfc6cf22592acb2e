using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Setup;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Operations.Regrades;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Exams;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Relay;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Features.Labs.WorkLogs;
using KafkaQuiz.Web.Platform.Events;
using KafkaQuiz.Workbench.Incidents;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>One look at a session's cluster: collects evidence, grades it, and stores what must not be lost. Buttons, API and watches come here.</summary>
internal sealed class LabGrading(
    IDurableWriter writer, LabSessions sessions, ClusterConnections connections, PracticeBenches benches,
    LearnerEvents events, ResultWriter results, ListEvaluations evaluations, AttachRelay attach, Checkpoints checkpoints,
    LabExams exams, RecordWork record, LabWatches watches, TimeProvider time)
{
    /// <summary>How often a look is graded again because somebody else changed the session meanwhile.</summary>
    private const int MostTries = 4;

    /// <summary>A snapshot that is older says nothing about how the cluster was left.</summary>
    private static readonly TimeSpan MaxAgeOfLastSnapshot = TimeSpan.FromSeconds(10);

    /// <summary>Looks and grades. A learner's snapshot is always stored, and a watch's if <paramref name="stored"/> says so.</summary>
    /// <returns>The verdict, or null where the session is gone.</returns>
    public async Task<LabVerdict?> LookAsync(LabRun run, LabEvaluationBy by, StoredEvidence? stored, CancellationToken cancellationToken) =>
        (await GradeAsync(run, new GradingRequest(by, stored), cancellationToken)).Verdict;

    /// <summary>Brings the stored evidence up to date as a watch would, for a learner whose page has none.</summary>
    /// <returns>The verdict; null if the session is gone or its practice cluster is suspended.</returns>
    public async Task<LabVerdict?> RefreshAsync(LabRun run, CancellationToken cancellationToken)
    {
        if (run.Cluster.IsHosted && !benches.IsAwake(run.Session.Id)) return null;
        var stored = await evaluations.ReadStoredAsync(run.Session.Id, cancellationToken);
        return await LookAsync(run, LabEvaluationBy.Watch, stored, cancellationToken);
    }

    /// <summary>Finishes the holds and corrected answers of a session that can be watched no longer, on its last snapshot.</summary>
    public async Task EndWaitsAsync(Guid session, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (watches.Waiting.FindSnapshot(session) is not { } snapshot) return;
        if (await sessions.OpenAsync(session, cancellationToken) is not { } run) return;
        if (!run.IsAlwaysWatched && now - snapshot.TakenAt > MaxAgeOfLastSnapshot) return;

        var request = new GradingRequest(LabEvaluationBy.Watch, new StoredEvidence()) { EndsWaits = true };
        await JudgeAsync(run, snapshot with { TakenAt = now }, request, cancellationToken);
    }

    /// <summary>The same as <see cref="LookAsync"/>, with what was seen on the cluster; null if nothing was.</summary>
    public async Task<(LabVerdict? Verdict, ClusterEvidence? Evidence)> GradeAsync(
        LabRun run, GradingRequest request, CancellationToken cancellationToken)
    {
        if (run is { Cluster.Setup: SetupTrigger.Connection, Baseline: null })
        {
            if (await attach.HandleAsync(run, cancellationToken) is { } fault)
            {
                var unseen = ClusterConnection.Unseen(fault, "", time.GetUtcNow());
                return (await JudgeAsync(run, unseen, request, cancellationToken), null);
            }

            // The setup has stored the baseline.
            if (await sessions.OpenAgainAsync(run, cancellationToken) is not { } prepared) return (null, null);
            run = prepared;
        }

        var bench = benches.FindAwake(run.Session.Id);
        if (bench is not null && watches.Repairs.TakeDue(run.Session.Id)) await PendingRecovery.FinishAsync(bench.Bench, run.Lab);
        var evidence = await connections.CollectAsync(run.Session, EvidenceNeeds.Of(run.Lab), run.Baseline, run.Memory, cancellationToken);
        if (run.Cluster.IsHosted && benches.FindAwake(run.Session.Id) is var present && present != bench)
        {
            // It was suspended or undone meanwhile. Its brokers stopped for that, which is not the learner's doing.
            if (present is null) return (DescribeSuspension(run), null);
            if (await sessions.OpenAgainAsync(run, cancellationToken) is not { } restored) return (null, null);
            return await GradeAsync(restored, request, cancellationToken);
        }

        var verdict = await JudgeAsync(run, evidence, request with { Bench = bench }, cancellationToken);

        // Records are counted `since` a task only once it is known to be done, which this very snapshot may have shown.
        bool lacksEvidence = verdict?.Tasks.Any(task => task.Check.Fault?.Cause == NotGradableCause.NotCollected) == true;
        if (lacksEvidence
            && await sessions.OpenAgainAsync(run, cancellationToken) is { } marked
            && marked.Memory.Marks.Count > run.Memory.Marks.Count)
            return await GradeAsync(marked, request, cancellationToken);
        return (verdict, evidence);
    }

    /// <summary>Grades and stores evidence of the session's cluster, whoever collected it. The learner's answers are the server's own.</summary>
    /// <returns>The verdict, or null where the session is gone.</returns>
    public Task<LabVerdict?> JudgeAsync(
        LabRun run, ClusterEvidence evidence, LabEvaluationBy by, StoredEvidence? stored, CancellationToken cancellationToken) =>
        JudgeAsync(run, evidence, new GradingRequest(by, stored), cancellationToken);

    private LabVerdict DescribeSuspension(LabRun run) =>
        new(time.GetUtcNow(), new NotGradable(NotGradableCause.Asleep), [], 0, run.Lab.Tasks.Sum(task => task.Points));

    private async Task<LabVerdict?> JudgeAsync(
        LabRun run, ClusterEvidence evidence, GradingRequest request, CancellationToken cancellationToken)
    {
        var (by, stored, bench) = (request.By, request.Stored, request.Bench);
        evidence = evidence with { Answers = run.Answers };
        for (var attempt = 1; ; attempt++)
        {
            // Opening an incident's review ends its grading, and the last verdict stands.
            if (run.HasGivenUp && await evaluations.LatestVerdictAsync(run.Session.Id, cancellationToken) is { } last)
                return last;

            // A cluster that stayed connected over a restart has its baseline taken by the first look.
            var baseline = LabStart.After(run.Baseline, evidence);
            var lab = by == LabEvaluationBy.SelfReported ? run.Elsewhere : run.Lab;
            var memoryBefore = request.EndsWaits ? WaitsOver.Apply(run.Memory, lab, evidence.TakenAt) : run.Memory;
            if (request.EndsWaits) evidence = WaitsOver.Apply(evidence);
            var (verdict, memory) = LabGrader.Grade(lab, baseline, memoryBefore, evidence);
            bool isWaiting = StableVerdict.IsWaiting(verdict, evidence.Answers.Values);
            var doneAt = by == LabEvaluationBy.SelfReported || !verdict.IsGraded
                ? request.ChangedAt
                : FindWorkTime(run, request, evidence, baseline, memory, isWaiting ? null : verdict.Points);
            var write = by == LabEvaluationBy.Watch
                ? await DecideAsync(run, stored, verdict, evidence, cancellationToken)
                : EvidenceWrite.Permanent;
            var isRemembered = !ReferenceEquals(baseline, run.Baseline) || !ReferenceEquals(memory, run.Memory);
            await benches.SecureProgressAsync(run.Session.Id, verdict, isRemembered);

            // An undo changes the row before it replaces the bench, and that save has waited for both. The evidence is of the old cluster.
            if (bench is not null && benches.FindAwake(run.Session.Id) is { } present && present != bench)
            {
                var restored = await sessions.OpenAsync(run.Session.Id, cancellationToken);
                return restored is null ? null : await LookAsync(restored, by, stored, cancellationToken);
            }

            var dated = request with { ChangedAt = doneAt };
            if (await StoreAsync(run, dated, evidence, baseline, verdict, memoryBefore, memory, write, cancellationToken))
            {
                bool isOnRecord = stored is not null || write != EvidenceWrite.None;
                if (verdict.IsGraded && !isWaiting && isOnRecord) watches.Waiting.End(run.Session);
                stored?.Record(write, verdict, evidence);
                await record.GradedAsync(run, bench, verdict, evidence, isNews: write != EvidenceWrite.None || isRemembered);
                if (write != EvidenceWrite.None) bench?.NoteStored(stored ?? new());
                if (run.Cluster.IsHosted && !ReferenceEquals(memory, run.Memory)) benches.Ask(run.Session.Id, OpenFacts.Of(run.Lab, memory));
                if (bench is not null && Checkpoints.AreKeptFor(run) && StartsNextTask(run, evidence, memory, verdict))
                {
                    string? baselineJson = baseline is null ? null : EvidenceJson.Write(baseline);
                    await checkpoints.SaveAsync(bench, new Checkpoint(baselineJson, VerdictJson.Write(memory)));
                }

                return verdict;
            }

            if (attempt == MostTries) throw new DbUpdateConcurrencyException($"Lab session {run.Session.Id} changes too often.");
            if (await sessions.OpenAsync(run.Session.Id, cancellationToken) is not { } changed) return null;
            // Another cluster was connected meanwhile: what was seen is of the old one.
            if (changed.Session.Servers != run.Session.Servers) return null;
            // The same after an undo.
            if (bench is not null && benches.FindAwake(run.Session.Id) != bench)
                return await LookAsync(changed, by, stored, cancellationToken);
            run = changed;
            evidence = evidence with { Answers = run.Answers };
        }
    }

    /// <summary>
    /// When the work of a snapshot was done; null for when it was taken. Work that had to wait counts from the first snapshot that promised
    /// its points, so what is added after a deadline does not.
    /// </summary>
    /// <param name="run">The session.</param>
    /// <param name="evidence">The snapshot.</param>
    /// <param name="baseline">Of the session.</param>
    /// <param name="memory">As grading the snapshot has left it.</param>
    /// <param name="finalPoints">Those of its verdict; null if something still waits.</param>
    private DateTimeOffset? FindWorkTime(
        LabRun run, GradingRequest request, ClusterEvidence evidence, ClusterEvidence? baseline, LabMemory memory, decimal? finalPoints)
    {
        var now = evidence.TakenAt;
        if (evidence.Incident?.Value is { ChangeCount: > 0 } seen)
        {
            var repairedAt = watches.Repairs.Note(run.Session.Id, seen.ChangeCount, request.ChangedAt ?? now);
            return run.Answers.Values.Select(answer => answer.At).Append(repairedAt).Max();
        }

        decimal points = finalPoints
            ?? LabGrader.Grade(run.Lab, baseline, WaitsOver.Apply(memory, run.Lab, now), WaitsOver.Apply(evidence)).Verdict.Points;
        var doneAt = watches.Waiting.FindStart(run.Session.Id, points, now) ?? request.ChangedAt;

        // Without a cluster the answers are all the work, and their times outlast a crash.
        if (run.Lab.Definition.Cluster.Brokers == 0 && run.Answers.Values.Any(answer => answer.CountsFrom is not null))
            doneAt = run.Answers.Values.Max(answer => answer.At);
        if (finalPoints is null) watches.Waiting.Note(run.Session, points, doneAt ?? now, evidence);
        return doneAt;
    }

    /// <summary>A task was just finished, and the cluster shows no slip. Otherwise an undo must lead to before that.</summary>
    private static bool StartsNextTask(LabRun run, ClusterEvidence evidence, LabMemory after, LabVerdict verdict) =>
        after.Tasks.Any(task => task.Value.DoneAt is not null && run.Memory.Tasks.GetValueOrDefault(task.Key)?.DoneAt is null)
        && !verdict.IsComplete
        && !verdict.Tasks.Any(task => task.IsDeadEnd || task.State == TaskState.Broken)
        && !Slips.AreOnCluster(run.Lab, verdict, run.Baseline, after, evidence);

    private async ValueTask<EvidenceWrite> DecideAsync(
        LabRun run, StoredEvidence? stored, LabVerdict verdict, ClusterEvidence evidence, CancellationToken cancellationToken)
    {
        if (stored is null) return EvidenceWrite.None;
        var write = stored.Decide(verdict, evidence);
        if (stored.RetryAt is null || run.Exam is null) return write;

        // The end may have moved since the session was read.
        var exam = await exams.FindAsync(run.Session.LearnerId, run.Session.Id, cancellationToken);
        return stored.Decide(verdict, evidence, exam?.CountsUntil);
    }

    /// <returns>Nothing is stored if the session has changed since it was read.</returns>
    private async Task<bool> StoreAsync(
        LabRun run, GradingRequest request, ClusterEvidence evidence, ClusterEvidence? baseline, LabVerdict verdict,
        LabMemory memoryBefore, LabMemory memory, EvidenceWrite write, CancellationToken cancellationToken)
    {
        var (session, before) = (run.Session, run.Session.Memory);
        var after = ReferenceEquals(memory, run.Memory) ? before : VerdictJson.Write(memory);
        var isStart = !ReferenceEquals(baseline, run.Baseline);
        var changes = after != before || isStart;
        if (write == EvidenceWrite.None && !changes) return true;

        var baselineJson = baseline is null ? null : EvidenceJson.Write(baseline);
        var remembered = isStart ? baselineJson : session.Baseline;
        if (write == EvidenceWrite.None && !verdict.IsComplete)
            return await writer.WriteAsync(state => LabWrites.RememberAsync(state, session, after, remembered), cancellationToken);

        // Serialised before the transaction, for which other writes wait.
        var evaluation = new LabEvaluation
        {
            SessionId = session.Id,
            TakenAt = evidence.TakenAt,
            By = request.By,
            LabHash = session.LabHash,
            Graded = verdict.IsGraded,
            Points = (int)(verdict.Points * 100),
            MaxPoints = (int)(verdict.MaxPoints * 100),
            Complete = verdict.IsComplete,
            LossCap = StoredLossCap.From(verdict),
            IsInterim = write == EvidenceWrite.Interim,
            VerifiedBy = EvidenceOf(session, request.By, evidence),
            Evidence = EvidenceJson.Write(evidence),
            Baseline = baselineJson,
            MemoryBefore = ReferenceEquals(memoryBefore, run.Memory) ? before : VerdictJson.Write(memoryBefore),
            Verdict = VerdictJson.Write(verdict),
        };
        bool isStored = await writer.WriteAsync(
            async database =>
            {
                if (changes && !await LabWrites.RememberAsync(database, session, after, remembered)) return false;

                // A transaction that is repeated begins with the evaluation as it was.
                evaluation.TakenAt = evidence.TakenAt;
                await AddAsync(database, session, evaluation, request.ChangedAt);
                return true;
            },
            cancellationToken);

        // It was dated back, so a deadline has passed since the work.
        if (evaluation.TakenAt < evidence.TakenAt) watches.Repairs.MakeDue(session.Id);
        return isStored;
    }

    /// <summary>Stores an evaluation with what follows from it: regrades in force, the lab's completion, and results in classes.</summary>
    private async ValueTask AddAsync(
        IWriteTransaction database, LabSession session, LabEvaluation evaluation, DateTimeOffset? changedAt)
    {
        var now = time.GetUtcNow();
        var (regrades, assigned) = await database.BatchAsync(
            () => LabRegradeRows.InForceAsync(database, session, evaluation.TakenAt),
            () => AssignmentResults.AssignedLabsAsync(database, session.LearnerId, session.LabId));
        if (changedAt is { } changed)
            evaluation.TakenAt = await DelayedGrading.FindTimeAsync(database, session, assigned, changed, evaluation.TakenAt);

        var previous = evaluation.IsInterim ? await NewestEvaluation.FindAsync(database, session) : null;
        if (previous?.TakenAt > evaluation.TakenAt) return;

        // The same id keeps the staff's links working. The live view caches states by id, and a regrade's may differ.
        bool isReplaced = previous is not null && await previous.TryDeleteAsync(database, evaluation, assigned);
        evaluation.Id = isReplaced && previous is { RegradedPoints: null } ? previous.Id : Guid.CreateVersion7(now);
        await LabWrites.Evaluations.QueueNewAsync(database, [evaluation]);

        var regraded = await LabRegradesInForce.ApplyAsync(database, session, evaluation, regrades, now);
        if (evaluation.IsInterim && (regraded?.Points ?? evaluation.Points) != (previous?.RegradedPoints ?? previous?.Points))
            await LabWrites.MakePermanentAsync(database, evaluation.Id);

        if (evaluation.Complete || regraded is { Complete: true })
        {
            var completion = new LabCompletion
            {
                LearnerId = session.LearnerId,
                LabId = session.LabId,
                EvaluationId = evaluation.Id,
                CompletedAt = evaluation.TakenAt,
            };
            // A page's look and a button's may both see it: the first one counts.
            if (await LabWrites.Completions.InsertAsync(database, completion)) await events.LabPassedAsync(database, session, evaluation);
            await DueMarks.MarkLearnerAsync(database, session.LearnerId);
            foreach (var (assignment, member) in assigned)
                await HelpWrites.CloseFinishedAsync(database, assignment, member, evaluation, now);
        }

        if (evaluation.Graded)
        {
            foreach (var (assignment, member) in assigned)
                await results.RecountAsync(database, assignment, member, ResultCause.NewWork, now);
        }
    }

    /// <summary>The kind of evidence that an evaluation rests on.</summary>
    internal static LabEvidence EvidenceOf(LabSession session, LabEvaluationBy by, ClusterEvidence? evidence) =>
        by == LabEvaluationBy.SelfReported ? LabEvidence.SelfReported : ISessionCluster.From(session).Classify(evidence);
}
