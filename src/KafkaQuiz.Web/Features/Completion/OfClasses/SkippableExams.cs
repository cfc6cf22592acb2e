using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.OfClasses.Pages;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>Warns on the overview of a class whose staff have never decided whether its exams are required.</summary>
internal sealed class SkippableExams(JudgeClass judge, ContextReader reader, CurrentCourse course) : IOpenItemSource
{
    public static string Describe(IEnumerable<Assignment> exams, CourseContent content)
    {
        var names = exams.Select(exam => AssignmentTexts.Title(exam, content) + (exam.IsDraft ? T("(초안)", " (draft)") : ""));
        string titles = string.Join(", ", names);
        return T($"응시하지 않아도 수료할 수 있는 시험: {titles}.", $"Learners can complete the class without these exams: {titles}.");
    }

    public async Task<IReadOnlyList<OpenItem>> ListRecentAsync(ClassSeat seat, int learners, CancellationToken cancellationToken)
    {
        if (seat.Class is not { NeedsExams: null, GradesLocked: false, Id: var classId }) return [];
        var rule = await judge.ReadRuleAsync(classId, cancellationToken) ?? ClassRule.Of(course.Content);
        var assignments = await reader.ReadAsync(state => CompletionLookups.AssignmentsAsync(state, classId), cancellationToken);
        var exams = RequiredExams.FindSkippable(seat.Class, rule, assignments).FindAll(exam => !exam.IsOptionalExam && !exam.IsDraft);

        string text = Describe(exams, course.Content) + T(" 필수로 정하거나 예외로 표시하세요.", " Require them, or mark them as optional.");
        string address = PlanFocus.Address(classId, PlanFocus.Requirements);
        return [new("skippable-exams", exams.Count, text, T("수료 조건", "Completion requirements"), address) { NeedsInstructor = true }];
    }
}
