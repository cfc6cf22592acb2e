using System.Security.Claims;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>What taking a row would do.</summary>
public enum GradePlan
{
    /// <summary>No grade is taken from this row.</summary>
    Skip,

    /// <summary>The learner gets this grade.</summary>
    Set,

    /// <summary>The learner has it already.</summary>
    Same,
}

/// <summary>A row of the file with what would come of it.</summary>
/// <param name="Row">The row, explained.</param>
/// <param name="Plan">If it is taken.</param>
public sealed record PlannedGrade(RosterRow Row, GradePlan Plan)
{
    /// <summary>The learner; null where the class has none of that number, address or name.</summary>
    public MemberEntry? Entry { get; init; }

    /// <summary>The grade as the file has it.</summary>
    public string Typed { get; init; } = "";

    /// <summary>What to import for the row: <see cref="Typed"/>, with the maximum (<c>37/40</c>) where the file states its own.</summary>
    public string Grade { get; init; } = "";

    /// <summary>Whether the row excuses the learner.</summary>
    public bool IsExcuse { get; init; }

    /// <summary>What is in force now, in millionths; null where there is nothing.</summary>
    public int? Before { get; init; }

    /// <summary>The grade of the file, in millionths; null where there is none.</summary>
    public int? After { get; init; }

    /// <summary>What the file has for the learner to read; may be empty.</summary>
    public string Comment { get; init; } = "";

    /// <summary>Whether taking the row keeps later work from replacing its grade (<see cref="GradeEntry.Final"/>).</summary>
    internal bool IsFinal { get; init; }

    /// <summary>False where a person has to decide.</summary>
    public bool IsSure { get; init; }

    /// <summary>Why, beside the notes of the row; may be empty.</summary>
    public string Note { get; init; } = "";

    /// <summary>Everything that there is to say about the row. That a number or an address is missing matters for rosters alone.</summary>
    public IEnumerable<string> Notes => Row.Notes.Where(note => note.Cause != RosterCause.Missing).Select(note => note.Text.Shown()).Append(Note).Where(text => text.Length > 0);
}

/// <summary>A file with grades before anything is written.</summary>
/// <param name="Seat">Who imports.</param>
/// <param name="Assignment">What was graded.</param>
/// <param name="Column">Title of the column from which the grades were read; empty while the user has to choose it.</param>
/// <param name="OutOf">Full marks.</param>
/// <param name="Rows">Every row of the file.</param>
/// <param name="Absent">Learners who have no grade for offline work, neither before nor in the file.</param>
public sealed record GradesPreview(ClassSeat Seat, Assignment Assignment, string Column, decimal OutOf, IReadOnlyList<PlannedGrade> Rows, IReadOnlyList<MemberEntry> Absent)
{
    /// <summary>Name of the sheet that was read; null for a file without sheets.</summary>
    public string? Sheet { get; init; }

    /// <summary>Others of the file that have a list of people too.</summary>
    public IReadOnlyList<string> OtherSheets { get; init; } = [];

    /// <summary>The file as it was read.</summary>
    public Roster? Roster { get; init; }

    /// <summary>Letter of the column with the grades; null while the user has to choose it.</summary>
    public string? GradeLetter { get; init; }

    /// <summary>Letter of the column with the comments; null for none.</summary>
    public string? CommentLetter { get; init; }

    /// <summary>The maximum that the file states for the column; null if it states none.</summary>
    public decimal? StatedMaximum { get; init; }

    /// <summary>Whether the user has to say what the grades are out of. Until then there are no rows.</summary>
    public bool NeedsMaximum { get; init; }

    /// <summary>Whether importing makes <see cref="OutOf"/> the maximum of the assignment.</summary>
    public bool SetsMaximum { get; init; }
}

/// <summary>A grade for a learner.</summary>
/// <param name="Member">Id of the member.</param>
/// <param name="Grade">
/// <c>37</c> (out of the maximum points), <c>37/40</c> (out of a different maximum), <c>92.5%</c>, <c>absent</c> or <c>결시</c> for 0, or
/// <c>EX</c> or <c>면제</c> to excuse the learner.
/// </param>
/// <param name="Comment">A comment shown to the learner; unchanged if omitted.</param>
public sealed record GradeEntry(Guid Member, string? Grade, string? Comment)
{
    /// <summary>The grade in points, out of <c>outOf</c> or else the assignment's <c>maxPoints</c>.</summary>
    [OverriddenBy("grade")]
    public decimal? Points { get; init; }

    /// <summary>The grade as a percentage, from 0 to 100.</summary>
    [OverriddenBy("grade")]
    public decimal? Percent { get; init; }

    /// <summary>
    /// True to enter the grade even if the learner's work has earned the same so far, so that later work does not replace it. Default false.
    /// </summary>
    public bool? Final { get; init; }

    internal GradeInput Input => new(Grade, Points, Percent);
}

/// <summary>Grades of several learners for one assignment.</summary>
/// <param name="Grades">One entry per learner.</param>
/// <param name="OutOf">The maximum points; defaults to the assignment's.</param>
/// <param name="Why">The reason, shown to everyone who can see the grades.</param>
public sealed record GradesForm(IReadOnlyList<GradeEntry>? Grades, decimal? OutOf, string? Why);

/// <summary>The result of an import.</summary>
/// <param name="Changed">The number of learners with changes.</param>
public sealed record ImportedGrades(int Changed);

/// <summary>
/// Imports the grades that the user confirmed after <see cref="PreviewGrades"/>. Each is a decision like one that is typed in the gradebook,
/// with who, when and why.
/// </summary>
internal sealed class ImportGrades(ClassAccess access, KafkaQuizDbContext database, ResultWriter results, TimeProvider time)
{
    /// <summary>Gives learners their grades, all or none.</summary>
    public async Task<ClassAnswer<ImportedGrades>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, GradesForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is null) return new Missing();
        return await database.InOneTransactionAsync(() => ImportAsync(user.UserId(), classId, assignmentId, form, cancellationToken), cancellationToken);
    }

    /// <summary>
    /// Whether an assignment takes the maximum of its first grades: offline work that was left at 100 points. Learners then read the points
    /// that are on their paper.
    /// </summary>
    internal static bool AdoptsMaximum(Assignment assignment, decimal outOf, bool hasGrades) =>
        assignment is { Kind: AssignmentKind.Offline, FullMarks: 100 } && !hasGrades && outOf != 100 && decimal.Round(outOf, 2) == outOf;

    private async Task<ClassAnswer<ImportedGrades>> ImportAsync(
        Guid by, Guid classId, Guid assignmentId, GradesForm form, CancellationToken cancellationToken)
    {
        var stored = database.Set<Assignment>().Where(assignment => assignment.Id == assignmentId && assignment.ClassId == classId);
        if (await stored.AsNoTracking().SingleOrDefaultAsync(cancellationToken) is not { } assignment) return new Missing();
        if (assignment.IsDraft) return new FormErrors("", AssignmentTexts.NoGrades);
        var learners = await database.EnrolledLearners()
            .Where(member => member.ClassId == classId && member.ErasedAt == null)
            .Select(member => member.Id)
            .ToHashSetAsync(cancellationToken);
        decimal outOf = form.OutOf ?? assignment.FullMarks;
        if (Read(form, outOf, learners, out var grades) is { Count: > 0 } errors) return errors;

        bool hasGrades = await database.Set<AssignmentStanding>()
            .AnyAsync(standing => standing.AssignmentId == assignmentId && standing.Given != null, cancellationToken);
        if (grades.Count > 0 && AdoptsMaximum(assignment, outOf, hasGrades))
        {
            assignment.MaxPoints = (int)(outOf * 100);
            await stored.ExecuteUpdateAsync(set => set.SetProperty(row => row.MaxPoints, assignment.MaxPoints), cancellationToken);
        }

        string why = Remark.Read(form.Why) is { Length: > 0 } given ? given : StandardReasons.Imported;
        var edit = new ResultEdit(GradeChangeKind.Import, by, why, time.GetUtcNow());
        var changed = await results.ApplyAsync(new ContextStatements(database), assignment, grades.Keys, Apply, edit);
        return new ImportedGrades(changed.Count);

        void Apply(AssignmentStanding standing)
        {
            var (grade, comment) = grades[standing.MemberId];
            grade.ApplyTo(standing);
            standing.Comment = comment ?? standing.Comment;
        }
    }

    /// <returns>What is wrong with the form.</returns>
    private static FormErrors Read(
        GradesForm form, decimal outOf, HashSet<Guid> learners, out Dictionary<Guid, (ImportedGrade Grade, string? Comment)> grades)
    {
        grades = [];
        // A body may leave out what its type promises.
        if (form.Grades is null || form.Grades.Any(entry => entry is null))
            return new("grades", T("학습자마다 점수를 grades에 입력해 주세요.", "List a grade for each learner in “grades”."));
        if (!TypedGrade.CanBeFullMarks(outOf)) return new("outOf", TypedGrade.FullMarksFault);
        foreach (var entry in form.Grades)
        {
            if (!learners.Contains(entry.Member))
                return new("grades", T("이 수업의 학습자가 아닌 사람이 있습니다.", "Somebody on the list is not a learner in this class."));
            if (entry.Input.Check(outOf) is { } wrong) return new("grades", wrong.Message);
            string? typed = entry.Input.Text;
            if (ImportedGrade.Parse(typed, outOf) is not { } grade) return new("grades", ImportedGrade.NoGrade(typed, outOf));
            string? comment = entry.Comment is null ? null : Remark.Read(entry.Comment);
            if (Remark.Fault(comment ?? "", AssignmentStanding.CommentMaxLength) is { } error) return new("grades", error);
            grade = grade with { IsFinal = entry.Final == true };
            if (!grades.TryAdd(entry.Member, (grade, comment)) && grades[entry.Member].Grade.Result != grade.Result)
                return new("grades", T("한 학습자에게 점수가 둘 이상입니다. 하나만 선택하세요.", "A learner has several grades. Choose one of them."));
        }

        return Remark.Fault(Remark.Read(form.Why), GradeChange.WhyMaxLength) is { } why ? new("why", why) : [];
    }
}
