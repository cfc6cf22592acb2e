using KafkaQuiz.Data;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Lti.Sync;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>
/// Corrects the records of sent scores by what the LMS holds. A grade that it lost becomes pending again, and one that somebody
/// changed there is held for the staff. A cell is read before it is written, and a whole column when <see cref="Reconciliation"/> is due.
/// </summary>
internal sealed class ReconcileResults(KafkaQuizDbContext database, LmsServices services, TimeProvider time)
{
    public const string Scope = "https://purl.imsglobal.org/spec/lti-ags/scope/result.readonly";

    private const string MediaType = "application/vnd.ims.lis.v2.resultcontainer+json";

    /// <summary>Up to this many cells are read one by one, because a whole column may have many pages.</summary>
    private const int MaxSingleReads = 3;

    /// <summary>The end of a round is kept for sending, so that a slow LMS still gets grades.</summary>
    private static readonly TimeSpan SendingTime = TimeSpan.FromSeconds(30);

    /// <returns>The grades with their corrected records. Columns for which there was no time are left to the next round.</returns>
    /// <exception cref="LmsException">The LMS is unavailable.</exception>
    public async Task<List<LmsGrade>> HandleAsync(GradeRound round, List<LmsGrade> grades, CancellationToken cancellationToken)
    {
        if (!GradeColumns.Offers(round.Course, Scope)) return grades;

        var reconciled = new List<LmsGrade>();
        foreach (var column in grades.GroupBy(grade => grade.Column))
        {
            if (reconciled.Count > 0 && time.GetUtcNow() >= round.EndsAt - SendingTime)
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
                reconciled.AddRange(column);
            }
        }

        return reconciled;
    }

    private async Task<List<LmsGrade>> ReconcileColumnAsync(
        GradeRound round, LtiLineItem column, List<LmsGrade> grades, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();

        // Under a rate limit, reading again in every round could use up the requests that the scores need.
        bool isRateLimited = LmsProblems.Parse(round.Course.GradeProblem) == LmsProblem.RateLimited;
        if (isRateLimited && now - column.ResultsReadAt < GradeSchedule.SweepInterval) return grades;

        string url = GradeColumns.ServiceUrl(column, "results");
        bool NeedsReading(LmsGrade grade) => grade.IsHeld ? grade.Record!.Value != grade.Value : grade.IsPending && !grade.IsPostponed(now);
        if (Reconciliation.IsDue(round, column.ResultsReadAt, now) || grades.Count(NeedsReading) > MaxSingleReads)
        {
            var results = await ReadAsync(round, url, cancellationToken);
            var corrected = await SaveAsync(grades, results, cancellationToken);
            await database.Set<LtiLineItem>().Where(row => row.Id == column.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.ResultsReadAt, now), cancellationToken);
            return corrected;
        }

        var byNeed = grades.ToLookup(NeedsReading);
        var cells = new List<PlatformResult>();
        foreach (var grade in byNeed[true])
            cells.AddRange(await ReadAsync(round, QueryHelpers.AddQueryString(url, "user_id", grade.Subject), cancellationToken));
        return [.. await SaveAsync(byNeed[true], cells, cancellationToken), .. byNeed[false]];
    }

    /// <summary>Asks for no page size: Moodle would then page with a <c>Link</c> header that has typographic quotes.</summary>
    private async Task<List<PlatformResult>> ReadAsync(GradeRound round, string url, CancellationToken cancellationToken)
    {
        var pages = await services.GetPagesAsync(round.Registration, Scope, url, MediaType, cancellationToken);
        return [.. pages.SelectMany(page => page.RequiredItems()).Select(PlatformResult.Parse).OfType<PlatformResult>()];
    }

    private async Task<List<LmsGrade>> SaveAsync(
        IEnumerable<LmsGrade> grades, List<PlatformResult> results, CancellationToken cancellationToken)
    {
        var bySubject = results.ToLookup(result => result.Subject);
        var corrected = grades.Select(grade => Correct(grade, bySubject[grade.Subject].LastOrDefault())).ToList();
        await database.SaveChangesAsync(cancellationToken);
        database.ChangeTracker.Clear();
        return corrected;
    }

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

        bool isLost = inLms is null && grade.SentResult is not null;
        if (record is not null && (isLost || grade.IsHeld))
        {
            record.State = LtiScoreState.Waiting;
            record.LmsResult = null;
            if (inLms is null) record.SentValue = "";
        }

        return grade;
    }
}
