using KafkaQuiz.Content;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Quizzes;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Classes.Assignments;

/// <summary>Keeps the exam pool, which all classes share, out of homework, and tells the staff what an exam gives away.</summary>
internal static class ExamPoolRules
{
    public static string ReleaseWarning => T(
        "이 시험의 시험 전용 문제는 다른 수업의 시험에도 출제됩니다. 답안이나 정답을 공개하면 그 수업의 학습자에게 알려질 수 있으니 ‘점수만’을 권장합니다.",
        "Other classes use the same exam-only questions. Answers or keys that you release may reach their learners, so prefer “Score only”.");

    public static bool UsesExamPool(Assignment assignment) => QuizPlan.Read(assignment.Questions).ExamPool;

    /// <summary>Refuses the pool outside exams. Unless a release level was chosen, an exam from the pool shows only the score.</summary>
    public static void Apply(Assignment assignment, FormErrors errors)
    {
        // A mistyped time limit is not a missing one.
        if (errors.Count > 0 || !UsesExamPool(assignment)) return;
        assignment.ReleaseLevel ??= ReleaseLevel.Score;
        if (PendingExams.IsExam(assignment)) return;
        errors[QuizPlanForm.Field] = T(
            "시험 전용 문제는 시험에만 출제할 수 있습니다. 제한 시간이나 응시 코드를 설정하거나, 시험 전용 문제 사용을 해제하세요.",
            "Only an exam can ask exam-only questions. Set a time limit or an access code, or turn off exam-only questions.");
    }

    /// <summary>Whether its release shows questions of the pool.</summary>
    public static bool RevealsPool(Assignment assignment) => assignment.ReleaseLevel != ReleaseLevel.Score && UsesExamPool(assignment);

    /// <summary>How many questions of an attempt are public, in one line; null unless the assignment is an exam with questions.</summary>
    public static string? DescribePublicQuestions(Assignment assignment, CourseContent content)
    {
        if (!PendingExams.IsExam(assignment) && assignment.Release == ResultRelease.AtOnce) return null;
        var (open, all) = CountQuestions(assignment, content);
        if (all == 0) return null;
        return T(
            $"사이트에서 정답을 찾아볼 수 있는 공개 문제: {all}문제 중 {open}문제",
            $"Public questions, whose answers can be looked up on this site: {open} of {all}");
    }

    private static (int Public, int All) CountQuestions(Assignment assignment, CourseContent content)
    {
        if (assignment.Kind == AssignmentKind.ChapterQuiz)
        {
            int available = QuestionDraw.Pool(content, AttemptKind.ChapterQuiz, assignment.Scope).Count();
            int asked = Math.Min(available, content.Course.Completion.ChapterQuizLength);
            return (asked, asked);
        }

        // Every seed takes the same number from the pool.
        var plan = QuizPlan.Read(assignment.Questions);
        var drawn = ComposedQuiz.Draw(content, plan, seed: 0);
        return (drawn.Count(question => !question.Info.IsOwn && !content.IsExamOnly(question.Id)), plan.Count);
    }
}
