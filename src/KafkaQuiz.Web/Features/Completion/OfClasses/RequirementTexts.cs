using System.Globalization;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Course.OwnNotes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>What classes ask for, in words.</summary>
internal static class RequirementTexts
{
    public static string OnlyNewWork =>
        T("수업을 시작한 뒤에 한 퀴즈와 실습만 인정합니다.", "Only quizzes and labs done since the class began count.");

    public static string OnlyAssignedQuizzes => T(
        "퀴즈를 과제로 낸 장은 그 과제의 점수로 판정합니다.", "A chapter with an assigned quiz is judged by that assignment.");

    public static string SupervisionNotice => T(
        "조건마다 시험에서 충족했는지와 몇 번째 시도였는지가 기록되어 강사와 교육 담당자에게 보입니다. 수료증 확인 페이지에는 평가 방식과 응시한 시험의 이름만 공개됩니다.",
        "The staff and education managers see whether you met each requirement in an exam or unsupervised, and at which attempt. "
        + "The certificate's public page says how you were assessed and names the exams that you took, without scores.");

    public static string Describe(Supervision? supervision) => supervision switch
    {
        Supervision.Exam => T("시험", "Exam"),
        Supervision.Unsupervised => T("감독 없음", "Unsupervised"),
        Supervision.EnteredByStaff => T("강사 입력", "Entered by staff"),
        _ => "",
    };

    /// <summary>Said of a class that has no completion.</summary>
    public static string None => T(
        "이 수업은 수료 기능을 사용하지 않습니다. 학습자에게 수료 조건이 나오지 않고 수료를 기록하지 않습니다.",
        "This class does not track completion. Learners see no requirements, and nothing is recorded.");

    /// <summary>What is asked for: <c>2장 퀴즈 70점 이상</c>.</summary>
    /// <param name="assignments">Those of the class.</param>
    /// <param name="zone">That of the class.</param>
    public static string Asked(Requirement requirement, CourseContent content, IEnumerable<Assignment> assignments, TimeZoneInfo zone) => requirement.Kind switch
    {
        RequirementKind.Chapter when requirement.AssignmentId is not null => T(
            $"{requirement.Of}장 퀴즈(과제) {Least(requirement)}점 이상",
            $"Chapter {requirement.Of} quiz (assigned): {Least(requirement)} or more"),
        RequirementKind.Chapter => T(
            $"{requirement.Of}장 퀴즈 {Least(requirement)}점 이상",
            $"Chapter {requirement.Of} quiz: {Least(requirement)} or more"),
        RequirementKind.Lab => T($"실습: {LabTitle(requirement.Of, content)}", $"Lab: {LabTitle(requirement.Of, content)}"),
        RequirementKind.Note => NameNote(requirement.Of, requirement.Title, content),
        RequirementKind.Assignment when requirement.IsRequiredExam => T(
            $"시험 '{AssignmentTitle(requirement.Of, content, assignments)}' 응시(0점 제외)",
            $"Exam '{AssignmentTitle(requirement.Of, content, assignments)}': any score above 0"),
        RequirementKind.Assignment => T(
            $"과제 '{AssignmentTitle(requirement.Of, content, assignments)}' {Least(requirement)}점 이상",
            $"Assignment '{AssignmentTitle(requirement.Of, content, assignments)}': {Least(requirement)} or more"),
        RequirementKind.Total => T($"최종 총점 {Least(requirement)}점 이상", $"Final total: {Least(requirement)} or more"),
        RequirementKind.Letter => T("최종 등급 통과", "A passing letter grade"),
        _ => requirement.MetAt is { } since
            ? T($"수료 판정 시작: {Day(since, zone)}", $"Completion counts from {Day(since, zone)}")
            : T("수료 판정 시작일", "Date from which completion counts"),
    };

    /// <param name="id">That of a section, or of an instructor's note.</param>
    /// <param name="ownTitle">The title of an instructor's note; null for a section.</param>
    public static string NameNote(string id, string? ownTitle, CourseContent content)
    {
        string title = ownTitle ?? $"{id} {content.FindSection(id)?.Title.Shown()}";
        return T($"노트: {title}", $"Note: {title}");
    }

    /// <summary>How the learner stands with what is open: <c>지금 55점</c>.</summary>
    public static string Now(Requirement requirement) => requirement switch
    {
        { Kind: RequirementKind.Day } => T("판정 시작 전", "not reached yet"),
        { Kind: RequirementKind.Letter } => T($"현재 {requirement.Of}", $"currently {requirement.Of}"),
        { Result: { } result } => T($"현재 {Points(result)}점", $"currently {Points(result)}"),
        { AssignmentId: not null } or { IsRequiredExam: true } => T("아직 점수 없음", "no result yet"),
        { Kind: RequirementKind.Chapter } => T("미응시", "not taken yet"),
        { Kind: RequirementKind.Note } => T("읽지 않음", "not read yet"),
        _ => T("미완료", "not done yet"),
    };

    /// <summary>Both together: <c>2장 퀴즈 70점 이상: 지금 55점</c>.</summary>
    public static string Missing(Requirement requirement, CourseContent content, IEnumerable<Assignment> assignments, TimeZoneInfo zone) =>
        $"{Asked(requirement, content, assignments, zone)}: {Now(requirement)}";

    /// <summary>Where a learner goes on with it; null where there is nothing to open.</summary>
    public static string? Address(Requirement requirement) => requirement.Kind switch
    {
        RequirementKind.Chapter when requirement.AssignmentId is null => $"/chapters/{requirement.Of}",
        RequirementKind.Lab => $"/labs/{requirement.Of}",
        RequirementKind.Note => NoteAddress.FromId(requirement.Of),
        _ => null,
    };

    public static string Key(RequirementKind kind) => kind switch
    {
        RequirementKind.Chapter => "chapter",
        RequirementKind.Lab => "lab",
        RequirementKind.Assignment => "assignment",
        RequirementKind.Total => "total",
        RequirementKind.Letter => "letter",
        RequirementKind.Note => "note",
        _ => "day",
    };

    public static string Points(decimal? points) => points?.ToString("0.####", CultureInfo.InvariantCulture) ?? "";

    /// <summary>A minimum may be stored with four decimals, but it is compared rounded, like the result beside it.</summary>
    private static string Least(Requirement requirement) => requirement.Least is { } least ? Points(GradeRounding.Round(least)) : "";

    private static string LabTitle(string id, CourseContent content) => content.Lab(id)?.Title.Shown() ?? id;

    private static string AssignmentTitle(string id, CourseContent content, IEnumerable<Assignment> assignments) =>
        assignments.FirstOrDefault(one => one.Id.ToString() == id) is { } found ? AssignmentTexts.Title(found, content) : "–";

    private static string Day(DateTimeOffset at, TimeZoneInfo zone) =>
        TimeZoneInfo.ConvertTime(at, zone).ToString(T("yyyy년 M월 d일", "d MMMM yyyy"), CultureInfo.InvariantCulture);
}
