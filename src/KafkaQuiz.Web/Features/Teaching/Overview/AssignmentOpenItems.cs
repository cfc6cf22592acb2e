using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Teaching.Overview;

/// <summary>Reports the assignments that lack questions, or share them with an exam.</summary>
internal sealed class AssignmentOpenItems(AssignmentProblems problems) : IOpenItemSource
{
    public async Task<IReadOnlyList<OpenItem>> ListAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        if (seat.Class.GradesLocked) return [];
        var found = await problems.ListAsync(seat, cancellationToken);
        return [.. found.OrderByDescending(problem => problem.IsBroken).Select(ToItem)];
    }

    private static OpenItem ToItem(AssignmentProblem problem)
    {
        string kind = problem.IsBroken ? "broken-assignment" : "shared-questions";
        string text = $"{problem.Title}: {problem.Message}";
        return new(kind, 1, text, T("과제 수정", "Edit"), AssignmentPages.Address(problem.Assignment)) { NeedsInstructor = true };
    }
}
