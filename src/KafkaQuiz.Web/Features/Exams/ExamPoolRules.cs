using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Exams;

/// <summary>Keeps the exam pool, which all classes share, out of homework, and tells the staff what an exam gives away.</summary>
internal static class ExamPoolRules
{
    public static string ReleaseWarning => T(
        "이 시험의 시험 전용 문제는 다른 수업의 시험에도 출제됩니다. 답안이나 정답을 공개하면 그 수업의 학습자에게 알려질 수 있으니 ‘점수만’을 권장합니다.",
        "Other classes use the same exam-only questions. Answers or keys that you release may reach their learners, so prefer “Score only”.");

    public static bool UsesExamPool(Assignment assignment) => QuizPlan.Read(assignment.Questions).ExamPool;

    /// <summary>Refuses the pool outside exams.</summary>
    public static void Apply(Assignment assignment, FormErrors errors)
    {
        // A mistyped time limit is not a missing one.
        if (errors.Count > 0 || !UsesExamPool(assignment) || assignment.IsExam()) return;
        errors[QuizPlanForm.Field] = T(
            "시험 전용 문제는 시험에만 출제할 수 있습니다. 제한 시간이나 응시 코드를 설정하거나, 시험 전용 문제 사용을 해제하세요.",
            "Only an exam can ask exam-only questions. Set a time limit or an access code, or turn off exam-only questions.");
    }

    /// <summary>Whether its release shows questions of the pool.</summary>
    public static bool RevealsPool(Assignment assignment) => assignment.ReleaseLevel != ReleaseLevel.Score && UsesExamPool(assignment);
}
