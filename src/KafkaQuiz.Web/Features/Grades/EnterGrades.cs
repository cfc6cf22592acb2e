using System.Security.Claims;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Sheets.Grades;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Json;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>A new value for one cell of the gradebook.</summary>
/// <param name="Assignment">Id of the assignment.</param>
/// <param name="Member">Id of the learner.</param>
/// <param name="Grade">
/// Points out of the assignment's maximum, <c>37/40</c>, <c>92.5%</c>, or <c>EX</c> to excuse. Empty removes a manual grade or excuse.
/// </param>
/// <param name="Expected">If given, the request is rejected if the cell has meanwhile changed from this value.</param>
[WritesBack(typeof(GradeApi.ResultJson))]
internal sealed record GradeCellEdit(Guid Assignment, Guid Member, string? Grade, string? Expected)
{
    /// <summary>The grade in points, out of the assignment's <c>maxPoints</c>.</summary>
    [OverriddenBy("grade")]
    public decimal? Points { get; init; }

    /// <summary>The grade as a percentage, from 0 to 100.</summary>
    [OverriddenBy("grade")]
    public decimal? Percent { get; init; }

    /// <summary>Whether the learner is excused. If omitted, a new grade ends an excuse.</summary>
    [OverriddenBy("grade")]
    public bool? Excused { get; init; }

    internal GradeInput Input => new(Grade, Points, Percent);

    internal bool IsEmpty => Input.Text is null && Excused is null;
}

/// <summary>Changes to cells of the gradebook.</summary>
/// <param name="Cells">At most one entry per cell.</param>
/// <param name="Why">The reason, which learners see. Required unless all are first grades of offline work.</param>
internal sealed record GradeCellsForm(IReadOnlyList<GradeCellEdit>? Cells, string? Why);

/// <summary>Saves edited cells of the gradebook, all or none. Each change is an entry in that grade's history.</summary>
internal sealed class EnterGrades(
    ClassAccess access, KafkaQuizDbContext database, ResultWriter results, LongWriteGuard longWrites, TimeProvider time)
{
    /// <summary>The name of a cell in the form and in errors.</summary>
    public static string Field(Guid assignment, Guid member) => $"{assignment}.{member}";

    /// <summary>A cell's value as it is typed.</summary>
    public static string Write(int? result, bool isExcused, Assignment assignment) =>
        isExcused ? "EX" : TypedGrade.Write(result, assignment.FullMarks);

    /// <returns>The number of cells that changed.</returns>
    public async Task<ClassAnswer<int>> HandleAsync(
        ClaimsPrincipal user, Guid classId, GradeCellsForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return new Missing();
        var distinct = form.Cells?.Where(cell => cell is { IsEmpty: false }).DistinctBy(cell => (cell.Assignment, cell.Member)).ToList();
        if (distinct is null || distinct.Count != form.Cells!.Count)
        {
            return new FormErrors("cells", T(
                "칸마다 한 번씩 points, percent 또는 grade를 입력해 주세요.", "List each cell once, with its points, percent or grade."));
        }

        if (await longWrites.CheckItemsAsync(seat.Class, distinct.Count, cancellationToken) is { } refusal) return refusal;

        string why = Remark.Read(form.Why);
        return await database.InOneTransactionAsync(
            () => SaveAsync(user.UserId(), classId, distinct, why, cancellationToken), cancellationToken);
    }

    private async Task<ClassAnswer<int>> SaveAsync(
        Guid by, Guid classId, List<GradeCellEdit> cells, string why, CancellationToken cancellationToken)
    {
        var assignments = await database.Published().AsNoTracking()
            .Where(assignment => assignment.ClassId == classId)
            .ToDictionaryAsync(assignment => assignment.Id, cancellationToken);
        if (await ValidateAsync(classId, assignments, cells, why, cancellationToken) is { Count: > 0 } errors) return errors;

        var edit = new ResultEdit(GradeChangeKind.Decision, by, why.Length > 0 ? why : StandardReasons.Graded, time.GetUtcNow());
        int changed = 0;
        foreach (var column in cells.GroupBy(cell => cell.Assignment))
        {
            var assignment = assignments[column.Key];
            var grades = column.ToDictionary(cell => cell.Member);
            var standings = await results.ApplyAsync(
                new ContextStatements(database),
                assignment,
                grades.Keys,
                standing => TryEnter(grades[standing.MemberId], standing, assignment),
                edit);
            changed += standings.Count;
        }

        return changed;
    }

    private async Task<FormErrors> ValidateAsync(
        Guid classId, Dictionary<Guid, Assignment> assignments, List<GradeCellEdit> cells, string why, CancellationToken cancellationToken)
    {
        var learners = await database.EnrolledLearners()
            .Where(member => member.ClassId == classId && member.ErasedAt == null)
            .Select(member => member.Id)
            .ToHashSetAsync(cancellationToken);
        if (cells.Exists(cell => !assignments.ContainsKey(cell.Assignment) || !learners.Contains(cell.Member)))
        {
            return new("", T(
                "성적표에 없는 학습자나 과제가 있습니다. 확인하고 다시 저장해 주세요.",
                "A learner or an assignment is not in the gradebook. Check the grades and save again."));
        }

        var members = cells.Select(cell => cell.Member).Distinct().ToList();
        var columns = cells.Select(cell => cell.Assignment).Distinct().ToList();
        var standings = await database.Set<AssignmentStanding>().AsNoTracking()
            .Where(standing => columns.Contains(standing.AssignmentId) && EF.Parameter(members).Contains(standing.MemberId))
            .ToDictionaryAsync(standing => (standing.AssignmentId, standing.MemberId), cancellationToken);
        var errors = new FormErrors();
        foreach (var cell in cells)
        {
            var assignment = assignments[cell.Assignment];
            var before = standings.GetValueOrDefault((cell.Assignment, cell.Member)) ?? new AssignmentStanding();
            var after = before.Copy();
            string field = Field(cell.Assignment, cell.Member);
            if (cell.Input.Check(assignment.FullMarks) is { } wrong) errors[field] = wrong.Message;
            else if (!TryEnter(cell, after, assignment)) errors[field] = ImportedGrade.NoGrade(cell.Input.Text, assignment.FullMarks);
            if ((before.Given, before.Excused) == (after.Given, after.Excused)) continue;

            if (cell.Expected is not null && !Holds(before, cell.Expected, assignment)) errors[field] = Conflict(before, assignment);
            if (why.Length == 0 && DecideGrade.NeedsReason(assignment, before, after)) errors["why"] = DecideGrade.ReasonRequired;
        }

        if (Remark.Fault(why, GradeChange.WhyMaxLength) is { } error) errors["why"] = error;
        return errors;
    }

    private static bool Holds(AssignmentStanding standing, string expected, Assignment assignment)
    {
        if (ImportedGrade.Parse(expected, assignment.FullMarks) is not { } grade) return standing is { InForce: null, Excused: false };
        return grade.IsExcuse ? standing.Excused : grade.Restates(standing.InForce);
    }

    private static string Conflict(AssignmentStanding standing, Assignment assignment)
    {
        string current = Write(standing.InForce, standing.Excused, assignment) is { Length: > 0 } text ? text : "–";
        return T($"그사이 점수가 바뀌었습니다(현재 {current}). 확인하고 다시 저장하세요.", $"This grade has since changed to {current}. Check it and save again.");
    }

    /// <returns>False, leaving the standing unchanged, if the cell holds something that is not a grade.</returns>
    private static bool TryEnter(GradeCellEdit cell, AssignmentStanding standing, Assignment assignment)
    {
        if (cell.Input.Text is { } typed && !TryEnterText(typed, standing, assignment)) return false;
        if (cell is { Grade: null, Excused: { } isExcused }) standing.Excused = isExcused;
        return true;
    }

    private static bool TryEnterText(string typed, AssignmentStanding standing, Assignment assignment)
    {
        var grade = ImportedGrade.Parse(typed, assignment.FullMarks);
        if (grade is null && GradeValue.Parse(typed).Kind != GradeValueKind.Blank) return false;
        standing.Excused = false;
        if (grade is null) standing.Given = null;
        else grade.ApplyTo(standing);
        return true;
    }
}
