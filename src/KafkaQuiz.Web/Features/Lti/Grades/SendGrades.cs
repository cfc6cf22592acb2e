using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Lti.Sync;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>Sends the grades that an LMS course does not have yet, one at a time, and records what became of each.</summary>
internal sealed class SendGrades(
    KafkaQuizDbContext database,
    CompareGrades comparison,
    GradeColumns gradeColumns,
    ReconcileResults reconcile,
    LmsServices services,
    LtiLog log,
    TimeProvider time)
{
    public const string Scope = "https://purl.imsglobal.org/spec/lti-ags/scope/score";

    private const string ScoreType = "application/vnd.ims.lis.v1.score+json";

    /// <summary>Scores whose records are written together.</summary>
    private const int BatchSize = 50;

    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromHours(6);

    /// <summary>Refusals that hold for every learner of a column, by column. The rest of that column is not tried in this round.</summary>
    private readonly Dictionary<Guid, LmsException> _columnRefusals = [];

    private readonly HashSet<(Guid Column, LmsProblem Problem)> _logged = [];

    /// <exception cref="LmsException">The LMS takes nothing for this course now. What it took before is recorded.</exception>
    public async Task SendAsync(GradeRound round, CancellationToken cancellationToken)
    {
        try
        {
            if (!await gradeColumns.ResolveAsync(round, cancellationToken)) round.ContinueBy(time.GetUtcNow());
        }
        catch (LmsException error) when (error.Problem is not (LmsProblem.Unavailable or LmsProblem.RateLimited))
        {
            round.ColumnError = error;
        }

        var columns = await database.Set<LtiLineItem>().AsNoTracking()
            .Where(column => column.CourseId == round.Course.Id && column.Url != "")
            .ToListAsync(cancellationToken);
        var grades = await comparison.ReadAsync(round.Course, round.Class, columns, cancellationToken);
        await ForgetStaleProblemsAsync(round.Course, grades, cancellationToken);
        grades = await reconcile.HandleAsync(round, grades, cancellationToken);

        var now = time.GetUtcNow();
        var pending = grades.Where(grade => grade.IsPending).ToLookup(grade => grade.IsPostponed(now));
        foreach (var postponed in pending[true]) round.ContinueBy(postponed.Record!.NextTryAt!.Value);
        if (pending[false].Any() && !GradeColumns.Offers(round.Course, Scope)) throw new LmsException(LmsProblem.NotOffered, Scope);

        // A score on which the LMS keeps failing goes last, so that it does not hold up the others.
        foreach (var batch in pending[false].OrderBy(grade => grade.Record?.Failures ?? 0).Chunk(BatchSize))
        {
            if (await SendBatchAsync(round, batch, cancellationToken)) continue;
            round.ContinueBy(time.GetUtcNow());
            return;
        }
    }

    /// <summary>Moodle refuses a score unless it is a whole second newer than the last, also after our clock was set back.</summary>
    private static DateTimeOffset NextTimestamp(DateTimeOffset? previous, DateTimeOffset now)
    {
        if (previous is not { } last) return now;
        var earliest = DateTimeOffset.FromUnixTimeSeconds(last.ToUnixTimeSeconds() + 1);
        return now > earliest ? now : earliest;
    }

    /// <returns>False if the round's time ran out before all were sent.</returns>
    private async Task<bool> SendBatchAsync(GradeRound round, LmsGrade[] batch, CancellationToken cancellationToken)
    {
        // If this node dies during the batch, nobody knows what the LMS holds. The records say so before the first request.
        var records = Array.ConvertAll(batch, BeginRecord);
        await database.SaveChangesAsync(cancellationToken);

        int tried = 0;
        try
        {
            while (tried < batch.Length && time.GetUtcNow() < round.EndsAt)
            {
                int index = tried++;
                await SendOneAsync(round, batch[index], records[index], cancellationToken);
            }

            return tried == batch.Length;
        }
        finally
        {
            for (int index = tried; index < batch.Length; index++) records[index].SentValue = batch[index].Record?.SentValue ?? "";
            if (!cancellationToken.IsCancellationRequested) await database.SaveChangesAsync(cancellationToken);
            database.ChangeTracker.Clear();
        }
    }

    private LtiScore BeginRecord(LmsGrade grade)
    {
        var previous = grade.Record;
        var record = new LtiScore
        {
            LineItemId = grade.Column.Id,
            MemberId = grade.Learner.Member.Id,
            State = LtiScoreState.Waiting,
            Value = grade.Value,
            SentValue = grade.UnconfirmedValue,
            Timestamp = NextTimestamp(previous?.Timestamp, time.GetUtcNow()),
            SubmittedAt = previous?.SubmittedAt,
            SentAt = previous?.SentAt,
            Failures = previous?.Value == grade.Value ? previous.Failures : 0,
        };
        database.Entry(record).State = previous is null ? EntityState.Added : EntityState.Modified;
        return record;
    }

    private async Task SendOneAsync(GradeRound round, LmsGrade grade, LtiScore record, CancellationToken cancellationToken)
    {
        if (_columnRefusals.TryGetValue(grade.Column.Id, out var known))
        {
            RecordRefusal(round, grade, record, known);
            return;
        }

        try
        {
            await PostAsync(round, grade, record, cancellationToken);
            record.State = LtiScoreState.Sent;
            record.SentValue = record.Value;
            record.SentAt = time.GetUtcNow();
            record.SubmittedAt = grade.SubmittedAt ?? record.SubmittedAt;
            record.Failures = 0;
            round.HasProgressed = true;
        }
        catch (LmsException error) when (error.AffectsCourse)
        {
            // The score may have arrived although its answer did not, so its value stays unknown.
            record.Failures++;
            throw;
        }
        catch (LmsException error)
        {
            RecordRefusal(round, grade, record, error);
            if (error.Problem is LmsProblem.NotFound or LmsProblem.Unpublished) _columnRefusals[grade.Column.Id] = error;
            if (record.Failures == 1 && _logged.Add((grade.Column.Id, error.Problem)))
                await log.WriteAsync(round.Registration.Id, LtiActivity.Score, error.Diagnose(round.Course), cancellationToken);
        }
    }

    private async Task PostAsync(GradeRound round, LmsGrade grade, LtiScore record, CancellationToken cancellationToken)
    {
        Task<PlatformResponse> PostScoreAsync(bool isNewSubmission)
        {
            var score = grade.ToScore(record.Timestamp!.Value, isNewSubmission);
            string url = GradeColumns.ServiceUrl(grade.Column, "scores");
            return services.PostAsync(round.Registration, Scope, url, ScoreType, score, cancellationToken);
        }

        // A regrade or an override is about the same work, and is no new submission.
        bool isNewWork = grade.SubmittedAt is not null && grade.SubmittedAt != record.SubmittedAt;
        try
        {
            await PostScoreAsync(isNewWork);
        }
        catch (LmsException error) when (isNewWork && error.Problem == LmsProblem.NoAttemptsLeft)
        {
            // The class decides how many attempts there are, so the grade is sent without claiming another.
            await PostScoreAsync(isNewSubmission: false);
        }
    }

    private void RecordRefusal(GradeRound round, LmsGrade grade, LtiScore record, LmsException error)
    {
        record.State = LtiScoreState.Refused;
        record.SentValue = grade.Record?.SentValue ?? "";
        record.Problem = (int)error.Problem;
        record.Detail = error.Detail;
        record.Failures++;

        // After 1, 4, 16, 64 and 256 minutes, and then every six hours.
        var delay = TimeSpan.FromMinutes(Math.Pow(4, Math.Min(record.Failures - 1, 5)));
        var nextTry = time.GetUtcNow() + (delay < MaxRetryDelay ? delay : MaxRetryDelay);
        record.NextTryAt = nextTry;
        round.ContinueBy(nextTry);
    }

    /// <summary>A problem is over once nothing has to be sent for its cell: the learner was dropped, or the grade was taken back.</summary>
    private async Task ForgetStaleProblemsAsync(LtiCourse course, List<LmsGrade> grades, CancellationToken cancellationToken)
    {
        var pending = grades.Where(grade => grade.IsPending || grade.IsHeld)
            .Select(grade => (grade.Column.Id, grade.Learner.Member.Id)).ToHashSet();
        var refused = await (
            from score in database.Set<LtiScore>()
            join column in database.Set<LtiLineItem>() on score.LineItemId equals column.Id
            where column.CourseId == course.Id && (score.State == LtiScoreState.Refused || score.State == LtiScoreState.ChangedInLms)
            select score).AsTracking().ToListAsync(cancellationToken);
        foreach (var record in refused.Where(record => !pending.Contains((record.LineItemId, record.MemberId))))
            record.State = LtiScoreState.Waiting;
        await database.SaveChangesAsync(cancellationToken);
        database.ChangeTracker.Clear();
    }
}
