using KafkaQuiz.Content;
using KafkaQuiz.Web.Platform.Layout;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>The quiz that the overview suggests for a weak section.</summary>
internal static class ReviewQuiz
{
    private const int MaxQuestions = 8;

    /// <summary>The form of a new assignment, filled with a review of the section.</summary>
    public static string Address(Guid classId, string section) =>
        $"{ClassLink.Address(classId)}/assignments/new?what={AssignmentForm.Composed}&review={section}";

    /// <summary>Fills the form of a new assignment; it stays as it is if the course has no such section.</summary>
    public static AssignmentForm Prefill(AssignmentForm form, string? section, CourseContent content)
    {
        if (section is null || content.Bank(section) is not { Count: > 0 } questions) return form;
        return form with
        {
            What = AssignmentForm.Composed,
            Title = T($"{section}절 복습", $"Review of section {section}"),
            Questions = QuizPlanForm.Of(new QuizPlan { Parts = [new(section, Math.Min(MaxQuestions, questions.Count))] }),
            // It was not in the syllabus, so it changes no total unless the instructor gives it a weight.
            Weight = "0",
        };
    }
}
