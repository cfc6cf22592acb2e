using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Assignments.Pages;

/// <summary>How public an exam is, and the problems of one assignment and of the assignments that share its questions.</summary>
public sealed record AssignmentCautions(
    Guid AssignmentId, string? PublicQuestions, string? EffectOnOthers, IReadOnlyList<AssignmentProblem> Problems);

internal sealed class ReadAssignmentWarnings(AssignmentProblems problems)
{
    public async Task<AssignmentCautions> HandleAsync(ClassSeat seat, Guid assignmentId, CancellationToken cancellationToken)
    {
        string? publicQuestions = await problems.DescribePublicQuestionsAsync(seat, assignmentId, cancellationToken);
        string? effectOnOthers = await problems.DescribeEffectOnOthersAsync(seat, assignmentId, cancellationToken);
        var all = await problems.ListAsync(seat, cancellationToken);
        var own = all.FindAll(problem => problem.Assignment.Id == assignmentId);
        var alreadyNamed = own.SelectMany(problem => problem.Exams).ToHashSet();
        var ofOthers = all.Where(problem => problem.Exams.Contains(assignmentId) && !alreadyNamed.Contains(problem.Assignment.Id));
        return new(assignmentId, publicQuestions, effectOnOthers, [.. own, .. ofOthers]);
    }
}
