using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Completion;

/// <summary>
/// The assigned quizzes that decide chapter requirements (<see cref="Classroom.NeedsAssignedQuizzes"/>), and the
/// <see cref="RequiredExams"/>. Every submission is followed by this read, so the two share its statements.
/// </summary>
public sealed class AssignedChapters
{
    private static readonly string Candidates =
        $"""
        AS assignment WHERE "ClassId" = @p1
            AND ("Kind" = {(int)AssignmentKind.ChapterQuiz} OR {ExamRules.IsExamSql})
        """;

    private static readonly string OfMembers = $"""WHERE "MemberId" IN ({ManyIds.Places})""";

    private static readonly AssignedChapters None = new([], [], _ => MemberStandings.None);

    private readonly List<(Assignment Quiz, string Chapter, int Column)> _quizzes;
    private readonly List<(Assignment Exam, int Column)> _exams;
    private readonly Func<Guid, MemberStandings> _getStandings;

    private AssignedChapters(
        List<(Assignment, string, int)> quizzes, List<(Assignment, int)> exams, Func<Guid, MemberStandings> getStandings) =>
        (_quizzes, _exams, _getStandings) = (quizzes, exams, getStandings);

    /// <summary>The scope of a chapter quiz, or of an exam with a single draw from the exam pool. Practice and drafts have none.</summary>
    public static string? FindChapter(Assignment assignment)
    {
        if (assignment.IsDraft || assignment.Weight == 0 || assignment.Bonus > 0) return null;
        if (assignment.Kind == AssignmentKind.ChapterQuiz) return assignment.Scope;
        if (assignment.Minutes == 0) return null;
        return QuizPlan.Read(assignment.Questions) is { ExamPool: true, Picked: [], Parts: [var part] } ? part.Scope : null;
    }

    /// <summary>Reads them only if the class and its rule need them, and for a few members in a single batch.</summary>
    public static async ValueTask<AssignedChapters> ReadAsync(
        IReadTransaction database, Classroom classroom, ClassRule rule, IReadOnlyList<ClassMember> members, DateTimeOffset now)
    {
        if (rule.NoCompletion || (!NeedsQuizzes(classroom, rule) && classroom.NeedsExams != true)) return None;
        Guid[] ids = [.. members.Select(member => member.Id)];
        if (ids.Length is 0 or > ManyIds.Most) return await ReadOfManyAsync(database, classroom, rule, ids, now);

        var (assignments, standings) = await database.BatchAsync(
            () => ClassRows.Assignments.ReadAsync(database, Candidates, classroom.Id),
            () => ids is [var single]
                ? ClassRows.Standings.ReadAsync(database, """WHERE "MemberId" = @p1""", single)
                : ClassRows.Standings.ReadAsync(database, OfMembers, ManyIds.Filled(ids)));

        // A practical exam has points while it runs. Only one whose result awaits its release can be running.
        var awaiting = standings.Where(standing => standing.AwaitsRelease).Select(standing => standing.AssignmentId).ToHashSet();
        var exams = assignments.FindAll(exam => exam.IsPracticalExam() && awaiting.Contains(exam.Id) && !exam.HoldsResults(now));
        if (exams.Count > 0) standings = await PracticalExams.HideRunningAsync(database, exams, standings, now);

        var grid = new StandingGrid(assignments, ids).Add(standings);
        return Create(classroom, rule, grid.Assignments, member => grid.Find(member)!);
    }

    /// <summary>The same from standings that the caller has read, in which running practical exams have no results.</summary>
    internal static AssignedChapters Create(
        Classroom classroom, ClassRule rule, IReadOnlyList<Assignment> assignments, Func<Guid, MemberStandings> getStandings)
    {
        if (rule.NoCompletion) return None;
        var columns = assignments.Index().OrderBy(column => column.Item.CreatedAt).ToList();
        var quizzes =
            from column in columns
            let chapter = NeedsQuizzes(classroom, rule) ? FindChapter(column.Item) : null
            where rule.Chapters.Any(required => required.Of == chapter)
            select (column.Item, chapter!, column.Index);
        var exams = columns.Where(column => RequiredExams.IsRequired(classroom, column.Item));
        return new([.. quizzes], [.. exams.Select(column => (column.Item, column.Index))], getStandings);
    }

    /// <summary>A member's results. A quiz from which they are excused, or that is for others, is left out.</summary>
    public List<AssignedQuizResult> GetResults(ClassMember member, DateTimeOffset now)
    {
        var results = new List<AssignedQuizResult>(_quizzes.Count);
        var standings = _getStandings(member.Id);
        foreach (var (quiz, chapter, column) in _quizzes)
        {
            var standing = standings[column];
            if (!IsOwed(quiz, member, standing)) continue;
            var doneAt = standing?.Given is null ? standing?.HandedInAt : standing.DecidedAt;
            results.Add(new(chapter, quiz.Id, quiz.CountsAsExam(standing), GetReleasedPercent(quiz, standing, now), doneAt ?? now));
        }

        return results;
    }

    /// <summary>The same for the required exams.</summary>
    internal List<(Guid Id, decimal? Result)> GetExamResults(ClassMember member, DateTimeOffset now) =>
    [
        .. from required in _exams
           let standing = _getStandings(member.Id)[required.Column]
           where IsOwed(required.Exam, member, standing)
           select (required.Exam.Id, GetReleasedPercent(required.Exam, standing, now)),
    ];

    /// <summary>An exam with retakes says which results have failed, and those must not complete the class.</summary>
    internal Dictionary<Guid, int> GetExamPassMarks() =>
        _exams.Select(required => required.Exam).Where(exam => exam.RetakeAfterDays > 0)
            .ToDictionary(exam => exam.Id, exam => exam.RetakeBelow);

    /// <summary>Every change of a class judges all its members again, so this reads only the assignments that decide something.</summary>
    private static async ValueTask<AssignedChapters> ReadOfManyAsync(
        IReadTransaction database, Classroom classroom, ClassRule rule, Guid[] members, DateTimeOffset now)
    {
        var grid = new StandingGrid(await ClassRows.Assignments.ReadAsync(database, Candidates, classroom.Id), members);
        var assigned = Create(classroom, rule, grid.Assignments, member => grid.Find(member)!);
        var columns = assigned._quizzes.Select(quiz => quiz.Column).Union(assigned._exams.Select(exam => exam.Column)).ToList();
        if (columns.Count == 0) return assigned;

        await GradeReads.FillAsync(database, grid, columns);
        var released = grid.Assignments.Where(exam => !exam.HoldsResults(now));
        if (grid.ListOfPracticalExams() is { Count: > 0 } results)
            grid.Add(await PracticalExams.HideRunningAsync(database, released, results, now));
        return assigned;
    }

    private static bool NeedsQuizzes(Classroom classroom, ClassRule rule) => classroom.NeedsAssignedQuizzes && rule.Chapters.Count > 0;

    private static bool IsOwed(Assignment assignment, ClassMember member, AssignmentStanding? standing) =>
        standing is not { Excused: true } && (assignment.IsFor(member) || standing?.InForce is not null);

    private static decimal? GetReleasedPercent(Assignment assignment, AssignmentStanding? standing, DateTimeOffset now) =>
        assignment.HoldsResults(now) ? null : standing?.InForce * 100m / AssignmentStanding.Whole;
}
