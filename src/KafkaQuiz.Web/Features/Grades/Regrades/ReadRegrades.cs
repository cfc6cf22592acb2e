using System.Security.Claims;
using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Regrades;

/// <summary>A regrade as those see it who may do one.</summary>
/// <param name="Run">The regrade.</param>
/// <param name="By">Who did it; empty where that account was deleted.</param>
/// <param name="Class">Name of the class; null for the work of all learners.</param>
/// <param name="Left">Works that it has still to do.</param>
public sealed record RegradeEntry(RegradeRun Run, string By, string? Class, int Left)
{
    /// <summary>Share of the work that is done, 0 to 1.</summary>
    public decimal Done => Run.Total == 0 ? 1 : 1 - ((decimal)Left / Run.Total);
}

/// <summary>Regrades, and where whoever looks may do another.</summary>
/// <param name="Entries">The newest first.</param>
/// <param name="Classes">Classes whose work they may grade again.</param>
/// <param name="IsForAll">Whether they may grade the work of all learners again.</param>
/// <param name="ClassId">The class that was asked for; null for all.</param>
public sealed record RegradeList(IReadOnlyList<RegradeEntry> Entries, IReadOnlyList<ClassSeat> Classes, bool IsForAll, Guid? ClassId);

/// <summary>Points that a regrade changed.</summary>
/// <param name="Learner">Name of the learner.</param>
/// <param name="At">When the work was submitted, or begun if it is still in progress.</param>
/// <param name="Was">Before it.</param>
/// <param name="Is">By it.</param>
/// <param name="Max">Points to be had.</param>
public sealed record ChangedMark(string Learner, DateTimeOffset At, Fraction Was, Fraction Is, Fraction Max);

/// <summary>A regrade with what it changed.</summary>
/// <param name="Entry">The regrade.</param>
/// <param name="Marks">Those of this page, the oldest work first.</param>
/// <param name="Changed">How many there are on all pages.</param>
/// <param name="Page">From 1.</param>
public sealed record RegradeView(RegradeEntry Entry, IReadOnlyList<ChangedMark> Marks, int Changed, int Page)
{
    public int Pages => RegradePreview.PagesOf(Changed);
}

/// <summary>Reads what was graded again.</summary>
internal sealed class ReadRegrades(RegradeAccess access, KafkaQuizDbContext database, LearnerNames names)
{
    /// <summary>Regrades that are listed at most.</summary>
    private const int Most = 100;

    /// <returns>Null for who is no instructor, or not that of the class.</returns>
    public async Task<RegradeList?> ListAsync(ClaimsPrincipal user, Guid? classId, CancellationToken cancellationToken)
    {
        var classes = await access.ClassesAsync(user, cancellationToken);
        bool isForAll = user.IsAdministrator();
        if (classId is null ? !access.MayList(user) : !await access.MayAsync(user, classId, cancellationToken)) return null;
        var ids = classes.Select(seat => seat.Class.Id).ToList();
        IQueryable<RegradeRun> runs = database.Set<RegradeRun>();
        if (classId is not null) runs = runs.Where(run => run.ClassId == classId);
        else if (!isForAll) runs = runs.Where(run => run.ClassId != null && ids.Contains(run.ClassId.Value));
        return new(await Entries(runs.OrderByDescending(run => run.At).Take(Most)).ToListAsync(cancellationToken), classes, isForAll, classId);
    }

    /// <returns>Null where there is none of that id, or the user may not see it.</returns>
    public async Task<RegradeView?> FindAsync(ClaimsPrincipal user, Guid id, int? page, CancellationToken cancellationToken)
    {
        if (await Entries(database.Set<RegradeRun>().Where(run => run.Id == id)).SingleOrDefaultAsync(cancellationToken) is not { } entry) return null;
        if (!await access.MayAsync(user, entry.Run.ClassId, cancellationToken)) return null;
        var (marks, count, at) = entry.Run.Kind == RegradeKind.Lab ? await EvaluationsAsync(id, page, cancellationToken) : await AnswersAsync(id, page, cancellationToken);
        var known = await names.OfAsync(entry.Run.ClassId, [.. marks.Select(mark => mark.Learner).Distinct()], cancellationToken);
        return new(entry, [.. marks.Select(mark => new ChangedMark(known.GetValueOrDefault(mark.Learner, ""), mark.At, mark.Was, mark.Is, mark.Max))], count, at);
    }

    private IQueryable<RegradeEntry> Entries(IQueryable<RegradeRun> runs) => runs.AsNoTracking().Select(run => new RegradeEntry(
        run,
        database.Users.Where(user => user.Id == run.By).Select(user => user.DisplayName).FirstOrDefault() ?? run.ByName,
        database.Set<Classroom>().Where(one => one.Id == run.ClassId).Select(one => one.Name).FirstOrDefault(),
        database.Set<RegradeStep>().Count(step => step.RegradeId == run.Id)));

    private async Task<(List<FoundMark> Marks, int Count, int Page)> AnswersAsync(Guid id, int? page, CancellationToken cancellationToken)
    {
        var changed =
            from grade in database.Set<Grade>()
            where grade.RegradeId == id && grade.Reason != GradeReasons.Undo
            join before in database.Set<Grade>()
                on new { grade.AttemptId, grade.Position, Revision = grade.Revision - 1 } equals new { before.AttemptId, before.Position, before.Revision }
            where before.Fraction != grade.Fraction
            join attempt in database.Set<Attempt>() on grade.AttemptId equals attempt.Id
            let submittedAt = attempt.SubmittedAt ?? attempt.StartedAt
            orderby submittedAt, attempt.Id
            select new { attempt.LearnerId, At = submittedAt, Was = before.Fraction, Is = grade.Fraction, grade.MaxPoints };
        var (rows, count, at) = await PageAsync(changed, page, cancellationToken);
        return (
            [.. rows.Select(row => new FoundMark(
                row.LearnerId, row.At, Fraction.Parse(row.Was) * Fraction.Parse(row.MaxPoints), Fraction.Parse(row.Is) * Fraction.Parse(row.MaxPoints), Fraction.Parse(row.MaxPoints)))],
            count, at);
    }

    private async Task<(List<FoundMark> Marks, int Count, int Page)> EvaluationsAsync(Guid id, int? page, CancellationToken cancellationToken)
    {
        var changed =
            from again in database.Set<LabRegrading>()
            where again.RegradeId == id
            join look in database.Set<LabEvaluation>() on again.EvaluationId equals look.Id
            orderby look.TakenAt, look.Id
            select new
            {
                look.Session!.LearnerId,
                look.TakenAt,
                First = look.Points,
                Before = database.Set<LabRegrading>().Where(one => one.EvaluationId == look.Id && one.At < again.At).OrderByDescending(one => one.At).Select(one => (int?)one.Points).FirstOrDefault(),
                again.Points,
                again.MaxPoints,
            };
        var (rows, count, at) = await PageAsync(changed, page, cancellationToken);
        return ([.. rows.Select(row => new FoundMark(row.LearnerId, row.TakenAt, Hundredths(row.Before ?? row.First), Hundredths(row.Points), Hundredths(row.MaxPoints)))], count, at);
    }

    private static async Task<(List<T> Rows, int Count, int Page)> PageAsync<T>(IQueryable<T> sorted, int? page, CancellationToken cancellationToken)
    {
        int count = await sorted.CountAsync(cancellationToken);
        int at = Math.Clamp(page ?? 1, 1, RegradePreview.PagesOf(count));
        return (await sorted.Skip((at - 1) * RegradePreview.PageSize).Take(RegradePreview.PageSize).ToListAsync(cancellationToken), count, at);
    }

    private static Fraction Hundredths(int points) => new(points, 100);

    private readonly record struct FoundMark(Guid Learner, DateTimeOffset At, Fraction Was, Fraction Is, Fraction Max);
}
