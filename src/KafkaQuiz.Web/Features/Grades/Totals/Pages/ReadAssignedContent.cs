using System.Security.Claims;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades.Totals.Pages;

/// <param name="WithBanks">Has the picked questions; null if the reader may not see them.</param>
/// <param name="Labs">As the assignment keeps them.</param>
public sealed record AssignedContent(CourseContent? WithBanks, IReadOnlyList<LabDefinition> Labs);

/// <summary>Reads what an assignment asks, for a member of its staff.</summary>
internal sealed class ReadAssignedContent(PublishedBanks banks, LabCatalog catalog, ExamineeKeys keys, CurrentCourse course)
{
    /// <returns>Null for offline work.</returns>
    public async Task<AssignedContent?> HandleAsync(
        ClaimsPrincipal user, ClassSeat seat, Assignment assignment, CancellationToken cancellationToken)
    {
        if (assignment.Kind == AssignmentKind.Offline) return null;

        CourseContent? withBanks = null;
        var picked = QuizPlan.Read(assignment.Questions) with { Parts = [] };
        if (assignment.GetLabs().Any(OwnLab.IsOwn))
            withBanks = await banks.ForClassAsync(assignment.ClassId, cancellationToken);
        else if (assignment.Kind == AssignmentKind.Quiz && seat.Manages
            && !await keys.WithholdsBankOfAsync(user, picked, cancellationToken))
            withBanks = (await banks.ForAssignmentAsync(assignment, cancellationToken)).Content;

        var labs = new List<LabDefinition>();
        foreach (var part in assignment.GetParts())
        {
            var kept = await catalog.FindKeptPartAsync(part, cancellationToken);
            if ((kept ?? (withBanks ?? course.Content).Lab(part.Lab)) is { } lab) labs.Add(lab);
        }

        return new(withBanks, labs);
    }
}
