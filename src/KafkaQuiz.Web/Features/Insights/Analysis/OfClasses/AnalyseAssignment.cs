using System.Security.Claims;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Insights.Analysis.OfClasses;

/// <summary>Looks behind the figures of one assignment: at a question, and at the answers to it. For the class's staff.</summary>
internal sealed class AnalyseAssignment(ClassAccess access, AssignedWorks works, AnalyseQuestion analysis, ListAnswers answers)
{
    /// <returns>Null where there is no such question, or the user may not see it.</returns>
    public async Task<(ClassSeat Seat, QuestionAnalysis Question)?> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, string questionId, AttemptRule rule, string? version, CancellationToken cancellationToken) =>
        await FindAsync(user, classId, assignmentId, cancellationToken) is (var seat, var assignment)
            && await analysis.HandleAsync(questionId, AnswerSource.Quizzes, rule, assignment, version, cancellationToken) is { } found ? (seat, found) : null;

    /// <returns>Null where there are no such answers, or the user may not see them.</returns>
    public async Task<(ClassSeat Seat, AnswerPage Page)?> AnswersAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, string questionId, AttemptRule rule, string? version, AnswerFilter filter, int page, CancellationToken cancellationToken) =>
        await FindAsync(user, classId, assignmentId, cancellationToken) is (var seat, var assignment)
            && await answers.HandleAsync(questionId, AnswerSource.Quizzes, rule, assignment, version, filter, page, cancellationToken) is { } found ? (seat, found) : null;

    private async Task<(ClassSeat Seat, Assignment Assignment)?> FindAsync(ClaimsPrincipal user, Guid classId, Guid assignmentId, CancellationToken cancellationToken) =>
        await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is { } seat
            && await works.FindAsync(seat, assignmentId, cancellationToken) is { } assignment ? (seat, assignment) : null;
}
