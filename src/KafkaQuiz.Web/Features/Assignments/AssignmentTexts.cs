using System.Globalization;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>Assignments and results in words.</summary>
internal static class AssignmentTexts
{
    /// <summary>The instructor's title, else what the course calls it.</summary>
    public static string Title(Assignment assignment, CourseContent content)
    {
        bool isPractical = assignment.IsPracticalExam() || assignment.HasSeveralParts();
        if (assignment.Title.Length > 0 || !isPractical) return ColumnTitle(assignment, content);
        string lab = content.Lab(assignment.Scope)?.Title.Shown() ?? assignment.Scope;
        int others = assignment.GetParts().Count - 1;
        return others == 0
            ? T($"실기 시험: {lab}", $"Practical exam: {lab}")
            : T($"실기 시험: {lab} 외 {others}개", $"Practical exam: {lab} and {others} more");
    }

    /// <summary>For a narrow column: the instructor's title, else the kind of work with its chapter or section.</summary>
    public static string ShortTitle(Assignment assignment, CourseContent content)
    {
        if (assignment.Title.Length > 0) return assignment.Title;
        if (assignment.Kind == AssignmentKind.ChapterQuiz) return T($"{assignment.Scope}장 퀴즈", $"Quiz {assignment.Scope}");
        if (!assignment.IsOrdinaryLab() || content.Lab(assignment.Scope) is not { Section.Length: > 0 } lab)
            return Title(assignment, content);

        // A section may have several labs, so the beginning of the title follows.
        return T($"실습 {lab.Section} {lab.Title.Shown()}", $"Lab {lab.Section} {lab.Title.Shown()}");
    }

    /// <summary>The header in an exported gradebook. Scripts read it, so an untitled practical exam keeps the header of a lab.</summary>
    public static string ColumnTitle(Assignment assignment, CourseContent content) =>
        assignment.Title.Length > 0 ? assignment.Title
        : assignment.HasSeveralParts() ? Title(assignment, content)
        : assignment.Kind == AssignmentKind.Quiz ? Composed(QuizPlan.Read(assignment.Questions).Count)
        : Natural(assignment.Kind, assignment.Scope, content);

    /// <summary>What the course calls it.</summary>
    public static string Natural(AssignmentKind kind, string scope, CourseContent content) => kind == AssignmentKind.Lab
        ? T($"실습: {content.Lab(scope)?.Title.Shown() ?? scope}", $"Lab: {content.Lab(scope)?.Title.Shown() ?? scope}")
        : ChapterScope.Find(content, scope) is { } chapter
            ? T($"{scope}장 퀴즈: {CourseTexts.ChapterTitle(chapter)}", $"Chapter {scope} quiz: {CourseTexts.ChapterTitle(chapter)}")
            : T($"{scope}장 퀴즈", $"Chapter {scope} quiz");

    /// <summary>What an assignment is called that learners do not see yet.</summary>
    public static string Draft => T("초안", "Draft");

    /// <summary>Why nobody gets a grade for a draft.</summary>
    public static string NoGrades => T("초안에는 점수를 줄 수 없습니다. 먼저 과제를 공개하세요.", "A draft cannot be graded. Publish the assignment first.");

    public static string Of(AttemptCounting counting) => counting switch
    {
        AttemptCounting.Last => T("마지막 시도", "Last attempt"),
        AttemptCounting.Mean => T("모든 시도의 평균", "Average of all attempts"),
        _ => T("최고 점수 시도", "Best attempt"),
    };

    public static string Key(AttemptCounting counting) => counting switch
    {
        AttemptCounting.Last => "last",
        AttemptCounting.Mean => "mean",
        _ => "best",
    };

    public static string Key(AssignmentKind kind) => kind.Name();

    public static string Of(ResultRelease release) => release switch
    {
        ResultRelease.WhenClosed => T("모두 마감된 뒤", "After it closes for everybody"),
        ResultRelease.AtTime => T("지정한 시각에", "At a set time"),
        ResultRelease.ByHand => T("수동 공개", "Manually"),
        _ => T("제출 즉시", "Immediately after submission"),
    };

    public static string Key(ResultRelease release) => release switch
    {
        ResultRelease.WhenClosed => "when-closed",
        ResultRelease.AtTime => "at-time",
        ResultRelease.ByHand => "by-hand",
        _ => "at-once",
    };

    public static string Of(LabEvidence evidence) => evidence switch
    {
        LabEvidence.OwnCluster => T("학습자의 클러스터(서버가 조회)", "The learner's cluster, read by the server"),
        LabEvidence.SelfReported => T("학습자가 제출한 채점 근거", "Evidence submitted by the learner"),
        _ => T("연습 클러스터", "Practice cluster"),
    };

    public static string Key(LabEvidence evidence) => evidence switch
    {
        LabEvidence.OwnCluster => "own-cluster",
        LabEvidence.SelfReported => "self-reported",
        _ => "practice-cluster",
    };

    private static string Composed(int questions) => T($"{questions}문제 퀴즈", questions == 1 ? "1-question quiz" : $"{questions}-question quiz");

    /// <summary>A result out of 100 with at most two digits after the point. Only all of it is 100, only nothing is 0.</summary>
    public static string Score(int millionths) => GradeRounding.ToPercent(millionths).ToString("0.##", CultureInfo.InvariantCulture);

    /// <summary>The same in a table, with a dash where there is none.</summary>
    public static string Score(int? millionths) => millionths is { } result ? Score(result) : "–";

    /// <summary>A result out of 100, exactly as it is stored: with at most four digits after the point.</summary>
    public static decimal Exact(int millionths) => millionths / (AssignmentStanding.Whole / 100m);

    /// <summary>The same; null where there is none.</summary>
    public static decimal? Exact(int? millionths) => millionths is { } result ? Exact(result) : null;

    public static string Weight(int hundredths) => ((decimal)hundredths / Assignment.WeightUnit).ToString("0.##", CultureInfo.InvariantCulture);

    /// <summary>What "Close now" does to the work in progress.</summary>
    public static string CloseHelp(Assignment assignment) =>
        T("마감을 연장받은 학습자를 포함해 모두 마감되고, ", "The assignment closes for everybody, including learners with an extension. ")
        + (assignment.Kind == AssignmentKind.Lab
            ? T("지금까지의 최고 점수가 반영됩니다.", "Each learner's best score so far counts.")
            : T("응시 중인 퀴즈는 저장된 답으로 자동 제출됩니다.", "Quizzes in progress are submitted with their saved answers."))
        + (assignment.Sittings.Length == 0 ? "" : T(" 아직 시작하지 않은 회차는 예정대로 진행됩니다.", " Sittings that have not opened still take place."));
}
