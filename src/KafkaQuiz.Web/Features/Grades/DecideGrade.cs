using System.Security.Claims;
using KafkaQuiz.Assessment.Assignments;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Exams.ExtraTime;
using KafkaQuiz.Web.Features.Grades.Json;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>Manual overrides for one member's assignment. Null fields are left unchanged; an empty value removes the override.</summary>
/// <param name="Grade">
/// A grade that overrides the earned one, as text: <c>37/40</c>, <c>92.5%</c>, or points. Unless the assignment has 100 points, a bare
/// number needs <c>outOf</c>. Prefer <c>points</c> or <c>percent</c>.
/// </param>
/// <param name="Excused">Whether the member is excused from the assignment.</param>
/// <param name="Comment">A comment shown to the member.</param>
/// <param name="DueAt">An extended due time for this member only, in the class's time zone. The assignment stays open until then.</param>
/// <param name="MoreAttempts">Extra attempts on top of the standard limit. After closing, they need a future <c>dueAt</c> too.</param>
/// <param name="Why">
/// The reason, shown to everyone who can see the grade. Required if the grade changes, except for the first grade of offline work.
/// </param>
[WritesBack(typeof(GradeApi.WorkJson))]
public sealed record DecisionForm(string? Grade, bool? Excused, string? Comment, string? DueAt, int? MoreAttempts, string? Why)
{
    /// <summary>
    /// All extra minutes on top of the standard time; extends an attempt's time limit and the due and closing times. The minutes of an
    /// accommodation or an outage are part of this sum, and a lower value does not remove them.
    /// </summary>
    public int? MoreMinutes { get; init; }

    /// <summary>True for the page, whose <see cref="MoreMinutes"/> are only those that the staff gave.</summary>
    internal bool HasOnlyStaffMinutes { get; init; }

    /// <summary>Full marks. Defaults to the assignment's.</summary>
    public decimal? OutOf { get; init; }

    /// <summary>The grade in points, out of <c>outOf</c> or else the assignment's <c>maxPoints</c>.</summary>
    [OverriddenBy("grade")]
    public decimal? Points { get; init; }

    /// <summary>The grade as a percentage, from 0 to 100.</summary>
    [OverriddenBy("grade")]
    public decimal? Percent { get; init; }

    internal GradeInput Input => new(Grade, Points, Percent);
}

/// <summary>Overrides a grade, excuses, comments, extends: one entry in the history for each decision, with who, when and why.</summary>
internal sealed class DecideGrade(ClassAccess access, KafkaQuizDbContext database, ResultWriter results, TimeProvider time)
{
    private const int MostAttempts = 100;
    private const int MostMinutes = 7 * 24 * 60;

    public static string ReasonRequired =>
        T("성적을 바꾸는 사유를 입력해 주세요. 학습자에게도 보입니다.", "Enter a reason for the grade change. The learner will see it.");

    /// <summary>Every change of a grade or an excuse needs a reason, except the first grade of offline work.</summary>
    public static bool NeedsReason(Assignment assignment, AssignmentStanding before, AssignmentStanding after)
    {
        bool isFirstOfflineGrade = assignment.Kind == AssignmentKind.Offline && before.Given is null;
        return before.Excused != after.Excused || (before.Given != after.Given && !isFirstOfflineGrade);
    }

    public async Task<ClassAnswer<AssignmentStanding>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, Guid memberId, DecisionForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return new Missing();
        return await database.InOneTransactionAsync<ClassAnswer<AssignmentStanding>>(
            async () =>
            {
                // Read here: somebody may just have closed it, and its times decide below when attempts end.
                var assignment = await database.Set<Assignment>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == assignmentId && one.ClassId == classId, cancellationToken);
                var member = await database.Set<ClassMember>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == memberId && one.ClassId == classId, cancellationToken);
                if (assignment is null || member is null) return new Missing();
                if (assignment.IsDraft) return new FormErrors("", AssignmentTexts.NoGrades);
                // Nobody is there whom a decision would concern, and what the result follows from is gone.
                if (member.ErasedAt is not null) return ChangeMember.Erased();
                var before = await database.Set<AssignmentStanding>().AsNoTracking()
                    .SingleOrDefaultAsync(one => one.AssignmentId == assignmentId && one.MemberId == memberId, cancellationToken)
                    ?? new AssignmentStanding { AssignmentId = assignmentId, MemberId = memberId };
                var zone = ReaderZone.Find(seat.Class.TimeZone)!;
                var preview = before.Copy();
                if (Fill(form, preview, assignment, zone) is { Count: > 0 } errors) return errors;
                if (preview.MoreAttempts > before.MoreAttempts && IsClosed(assignment, preview)) return new FormErrors("dueAt", NeedsDueDate);

                var why = Remark.Read(form.Why);
                if (why.Length == 0 && preview.Given is not null && preview.Given != before.Given) why = StandardReasons.Graded;
                var edit = new ResultEdit(GradeChangeKind.Decision, user.UserId(), why, time.GetUtcNow());
                var changed = await results.ApplyAsync(
                    new ContextStatements(database), assignment, [memberId], standing => Fill(form, standing, assignment, zone), edit);
                return changed.Count > 0 ? changed[0] : before;
            },
            cancellationToken);
    }

    private static string NoExtraAttempts => T(
        "실기 시험에는 응시 횟수를 더할 수 없습니다. 재응시를 허용하는 추가 시험을 만드세요.",
        "A practical exam takes no extra attempts. Add a make-up sitting that allows a retake.");

    private static string NeedsDueDate => T(
        "이미 마감되어 추가 시도만으로는 시작할 수 없습니다. 이 학습자의 마감도 지금 이후로 입력해 주세요.",
        "The assignment has closed, so an extra attempt alone cannot be used. Also give this learner a due date in the future.");

    private bool IsClosed(Assignment assignment, AssignmentStanding standing) =>
        StartRule.Decide(assignment.StartFacts(standing, attemptsBegun: 0), time.GetUtcNow()) == StartDecision.Closed;

    /// <summary>Scripts have sent percentages as bare numbers here, so reading one as points would silently give another grade.</summary>
    private static bool IsAmbiguous(DecisionForm form, Assignment assignment) =>
        form is { Grade: { } typed, OutOf: null } && TypedGrade.Read(typed, assignment.FullMarks) != TypedGrade.Read(typed, 100);

    private static string AmbiguousGrade(Assignment assignment) => T(
        $"{assignment.FullMarks:0.##}점 만점의 점수인지 백분율인지 알 수 없습니다. points나 percent로 보내세요.",
        $"This could be points out of {assignment.FullMarks:0.##} or a percentage. Send points or percent.");

    private FormErrors Fill(DecisionForm form, AssignmentStanding standing, Assignment assignment, TimeZoneInfo zone)
    {
        var errors = new FormErrors();
        var before = standing.Copy();
        decimal outOf = form.OutOf ?? assignment.FullMarks;
        if (IsAmbiguous(form, assignment)) return new("grade", AmbiguousGrade(assignment));
        if (!TypedGrade.CanBeFullMarks(outOf)) return new("outOf", TypedGrade.FullMarksFault);
        if (form.Input.Check(outOf) is { } wrong) return new(wrong.Field, wrong.Message);
        // A form sends back what it showed, which may be rounded.
        if (form.Input.Text is { } typed && typed != TypedGrade.Write(before.Given, outOf) && !form.Input.RepeatsResult(before.InForce))
        {
            if (string.IsNullOrWhiteSpace(typed)) standing.Given = null;
            else if (TypedGrade.Read(typed, outOf) is { } grade) standing.Given = grade;
            else errors["grade"] = T($"0에서 {outOf:0.##} 사이의 점수를 입력해 주세요. 비워 두면 자동 채점 점수로 돌아갑니다.", $"Enter a grade from 0 to {outOf:0.##}, or leave it empty to use the calculated grade.");
        }

        standing.Excused = form.Excused ?? standing.Excused;
        if (form.Comment is not null) standing.Comment = Remark.Read(form.Comment);
        if (Remark.Fault(standing.Comment, AssignmentStanding.CommentMaxLength) is { } comment) errors["comment"] = comment;
        if (form.DueAt is { } dueAt)
            standing.Grant(grants => grants with { ExtendedTo = Extension.Parse(dueAt, assignment, before, zone, errors) });
        standing.MoreAttempts = form.MoreAttempts ?? standing.MoreAttempts;
        if (standing.MoreAttempts is < 0 or > MostAttempts) errors["moreAttempts"] = T($"0에서 {MostAttempts} 사이의 정수를 입력해 주세요.", $"Enter a whole number from 0 to {MostAttempts}.");
        if (!assignment.TakesExtraAttempts() && standing.MoreAttempts != before.MoreAttempts) errors["moreAttempts"] = NoExtraAttempts;
        int otherMinutes = standing.MoreMinutes - standing.GetGrants().StaffMinutes;
        int shownMinutes = form.HasOnlyStaffMinutes ? standing.MoreMinutes - otherMinutes : standing.MoreMinutes;
        // What was given bit by bit may be more than can be typed here, and stays.
        if (form.MoreMinutes is { } minutes && minutes != shownMinutes)
        {
            int staffMinutes = form.HasOnlyStaffMinutes ? minutes : minutes - otherMinutes;
            standing.SetStaffMinutes(assignment, Math.Clamp(staffMinutes, 0, MostMinutes), time.GetUtcNow());
            if (minutes is < 0 or > MostMinutes) errors["moreMinutes"] = T($"0에서 {MostMinutes} 사이의 정수를 입력해 주세요.", $"Enter a whole number from 0 to {MostMinutes}.");
        }

        var why = Remark.Read(form.Why);
        if (Remark.Fault(why, GradeChange.WhyMaxLength) is { } fault) errors["why"] = fault;
        else if (why.Length == 0 && NeedsReason(assignment, before, standing)) errors["why"] = ReasonRequired;
        return errors;
    }
}
