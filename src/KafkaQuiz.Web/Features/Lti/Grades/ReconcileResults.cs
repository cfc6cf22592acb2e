using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Lti.Sync;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>
/// Corrects the records of sent scores by what the LMS holds. A grade that it lost becomes pending again, and one that somebody
/// changed or cleared there is held for the staff. A cell is read before it is written, and a whole column when
/// <see cref="Reconciliation"/> is due.
/// </summary>
internal sealed class ReconcileResults(KafkaQuizDbContext database, LmsServices services, TimeProvider time)
{
    public const string Scope = "https://purl.imsglobal.org/spec/lti-ags/scope/result.readonly";

    /// <summary>Up to this many cells are read one by one, because a whole column may have many pages.</summary>
    private const int MaxSingleReads = 3;

    /// <summary>The end of a round is kept for sending, so that a slow LMS still gets grades.</summary>
    private static readonly TimeSpan SendingTime = TimeSpan.FromSeconds(30);

    /// <returns>The grades with their corrected records. Columns for which there was no time are left to the next round.</returns>
    /// <remarks>After a restore, it also leaves out the columns that cannot be read.</remarks>
    /// <exception cref="LmsException">The LMS is unavailable.</exception>
    public async Task<List<LmsGrade>> HandleAsync(GradeRound round, List<LmsGrade> grades, CancellationToken cancellationToken)
    {
        if (!GradeColumns.Offers(round.Course, Scope)) return round.IsRestored ? [] : grades;

        var reconciled = new List<LmsGrade>();
        foreach (var column in grades.GroupBy(grade => grade.Column))
        {
            if (reconciled.Count > 0 && IsTimeToSend(round))
            {
                round.ContinueBy(time.GetUtcNow());
                break;
            }

            try
            {
                reconciled.AddRange(await ReconcileColumnAsync(round, column.Key, [.. column], cancellationToken));
            }
            catch (LmsException error) when (error.Problem is not (LmsProblem.Unavailable or LmsProblem.RateLimited))
            {
                // An LMS that refuses to show results may still take scores. Those report a deleted column or learner themselves.
                if (error.Problem is not (LmsProblem.NotFound or LmsProblem.Unpublished or LmsProblem.NotALearner))
                    round.ColumnError = error;
                if (!round.IsRestored) reconciled.AddRange(column);
            }
        }

        if (reconciled.Count == grades.Count && round.ColumnError is null) round.IsRestored = false;
        return reconciled;
    }

    private async Task<List<LmsGrade>> ReconcileColumnAsync(
        GradeRound round, LtiLineItem column, List<LmsGrade> grades, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();

        // Under a rate limit, reading again in every round could use up the requests that the scores need.
        bool isRateLimited = LmsProblems.Parse(round.Course.GradeProblem) == LmsProblem.RateLimited;
        if (isRateLimited && now - column.ResultsReadAt < GradeSchedule.SweepInterval) return grades;

        var reader = new ResultReader(services, round, column);
        bool NeedsReading(LmsGrade grade) => grade.IsHeld ? grade.Record!.Value != grade.Value : grade.IsPending && !grade.IsPostponed(now);
        if (!Reconciliation.IsDue(round, column.ResultsReadAt, now) && grades.Count(NeedsReading) <= MaxSingleReads)
        {
            var byNeed = grades.ToLookup(NeedsReading);
            return [.. await ReconcileCellsAsync(round, reader, byNeed[true], cancellationToken), .. byNeed[false]];
        }

        var results = await reader.ReadColumnAsync(cancellationToken);
        var byDoubt = grades.ToLookup(grade => MayHaveBeenSkipped(grade, results));
        var corrected = byDoubt[false].Select(grade => Correct(grade, results.BySubject[grade.Subject].LastOrDefault())).ToList();
        await SaveAsync(cancellationToken);
        await database.Set<LtiLineItem>().Where(row => row.Id == column.Id)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.ResultsReadAt, now), cancellationToken);
        return [.. corrected, .. await ReconcileCellsAsync(round, reader, byDoubt[true], cancellationToken)];
    }

    /// <summary>
    /// Canvas pages results in no order, so a missing row proves nothing. A learner who never had a score is expected to be missing,
    /// and is read again only if the pages show that rows were skipped.
    /// </summary>
    private static bool MayHaveBeenSkipped(LmsGrade grade, ColumnResults results)
    {
        if (!results.IsPaged || results.BySubject.Contains(grade.Subject)) return false;
        return grade.SentResult is not null || grade.IsHeld || (grade.IsPending && results.HasSkippedRows);
    }

    /// <returns>The grades that there was time to read. The others are not sent in this round.</returns>
    private async Task<List<LmsGrade>> ReconcileCellsAsync(
        GradeRound round, ResultReader reader, IEnumerable<LmsGrade> grades, CancellationToken cancellationToken)
    {
        var corrected = new List<LmsGrade>();
        foreach (var grade in grades.OrderByDescending(grade => grade.IsPending))
        {
            if (corrected.Count >= MaxSingleReads && IsTimeToSend(round))
            {
                round.ContinueBy(time.GetUtcNow());
                break;
            }

            corrected.Add(Correct(grade, await reader.ReadCellAsync(grade.Subject, cancellationToken)));
            await SaveAsync(cancellationToken);
        }

        return corrected;
    }

    private bool IsTimeToSend(GradeRound round) => time.GetUtcNow() >= round.EndsAt - SendingTime;

    private async Task SaveAsync(CancellationToken cancellationToken)
    {
        await database.SaveChangesAsync(cancellationToken);
        database.ChangeTracker.Clear();
    }

    /// <param name="grade">What the cell should hold.</param>
    /// <param name="inLms">Null if the LMS has no result for the learner, not even a cleared one.</param>
    private LmsGrade Correct(LmsGrade grade, PlatformResult? inLms)
    {
        var record = grade.Record;
        if (record is not null) database.Attach(record);
        if (inLms is not null && grade.ConflictsWith(inLms))
        {
            record ??= database.Add(new LtiScore { LineItemId = grade.Column.Id, MemberId = grade.Learner.Member.Id }).Entity;
            bool isKnown = grade.IsHeld && record.Value == grade.Value && inLms.Matches(record.LmsResult);
            if (!isKnown) record.State = LtiScoreState.ChangedInLms;
            record.Value = grade.Value;
            record.LmsResult = inLms.Millionths;
            return grade with { Record = record };
        }

        if (record is null) return grade;
        if (inLms is { Score: null } && grade is { Result: null, SentResult: not null })
        {
            // Both sides have cleared the cell. Clearing it once more could remove an excuse in Canvas.
            record.State = LtiScoreState.Sent;
            record.Value = grade.Value;
            record.SentValue = record.Value;
            record.LmsResult = null;
            return grade;
        }

        bool isLost = inLms is null && grade.SentResult is not null;
        if (isLost || grade.IsHeld)
        {
            record.State = LtiScoreState.Waiting;
            record.LmsResult = null;
            if (inLms?.Score is null) record.SentValue = "";
        }

        return grade;
    }
}
