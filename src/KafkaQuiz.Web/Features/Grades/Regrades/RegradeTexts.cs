using KafkaQuiz.Assessment.Regrading;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Grades.Regrades;

/// <summary>Regrades in words, and their names in the API.</summary>
internal static class RegradeTexts
{
    public static readonly IReadOnlyList<RegradeMode> Modes = Enum.GetValues<RegradeMode>();

    /// <summary>A reason usually names the correct answer, so it is withheld wherever that is.</summary>
    public static string WhoSeesReason => T(
        "정답이 공개된 뒤에만 학습자에게 보입니다. 점수나 답안만 공개한 시험이라면 따로 알려 주세요.",
        "Learners see it only once the correct answers are released. If you release less, tell them yourself.");

    public static string Key(RegradeMode mode) => mode switch
    {
        RegradeMode.Accepted => "accepted",
        RegradeMode.FullMarks => "full-marks",
        RegradeMode.FullMarksBefore => "full-marks-before",
        _ => "corrected",
    };

    public static RegradeMode? ReadMode(string key) => Modes.Any(mode => Key(mode) == key) ? Modes.First(mode => Key(mode) == key) : null;

    public static string Of(RegradeMode mode) => mode switch
    {
        RegradeMode.Accepted => T("복수 정답 인정", "Accept an additional answer"),
        RegradeMode.FullMarks => T("모두에게 만점", "Full marks for everybody"),
        RegradeMode.FullMarksBefore => T("이전 버전을 푼 학습자에게 만점", "Full marks for those who got an earlier version"),
        _ => T("수정한 문제로 채점", "Regrade with the corrected question"),
    };

    /// <summary>What it does, below its name.</summary>
    public static string Help(RegradeMode mode) => mode switch
    {
        RegradeMode.Accepted => T("아래에 입력한 답을 제출한 학습자에게 만점을 줍니다.", "Everybody who gave the answer below gets full marks."),
        RegradeMode.FullMarks => T("문제에 오류가 있을 때 사용합니다. 답하지 않은 학습자도 점수를 받습니다.", "Use this for a flawed question. Learners who did not answer also get the points."),
        RegradeMode.FullMarksBefore => T("문제를 이미 수정했을 때 사용합니다. 수정한 버전에 제출된 답은 변경하지 않습니다.", "Use this if the question has already been corrected. Answers to the corrected version are not changed."),
        _ => T("이전 버전에 제출된 답을 현재 정답으로 다시 채점합니다. 묻는 내용이 바뀌었으면 그대로 둡니다.", "Answers to earlier versions are regraded against the current answer key, unless the question now asks something else."),
    };

    /// <summary>The lab's title, or the question's name as it was at the regrade.</summary>
    public static string Subject(RegradeRun run, CourseContent content)
    {
        if (run.Kind == RegradeKind.Lab)
        {
            string title = content.Lab(run.Subject)?.Title.Shown() ?? run.Subject;
            return T($"실습: {title}", $"Lab: {title}");
        }

        var question = content.QuestionByHash(run.ContentHash);
        if (question is null && run.Canonical.Length > 0) question = QuestionArchive.Read(run.Canonical, run.ContentHash);
        return Words.QuestionName(run.Subject, question?.SampleAsk.Shown());
    }

    /// <summary>The reason of a grade that came after the first.</summary>
    public static string Why(Grade grade) => grade.Reason switch
    {
        GradeReasons.Undo => T("재채점을 되돌렸습니다.", "The regrade was undone."),
        GradeReasons.Mark => T("답안을 다시 채점했습니다.", "The essay was marked again."),
        GradeReasons.Rubric => T("채점 기준을 수정했습니다.", "The rubric was changed."),
        GradeReasons.Recount => T("기존의 재채점과 채점 결과를 반영했습니다.", "Earlier regrades and marks were applied."),
        GradeReasons.Reweigh => T("문제의 배점이 바뀌었습니다.", "The question's points were changed."),
        GradeReasons.Withdraw => T("직접 수정한 점수를 취소했습니다.", "The manual change was withdrawn."),
        _ => grade.Reason,
    };

    /// <summary>The accepted answer without the field and key that it is limited to.</summary>
    public static string AcceptedText(RegradeRun run) => AcceptedEntry.Parse(run.Accepted)?.Text ?? run.Accepted;
}
