using KafkaQuiz.Content.Labs;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Regrades.Offers;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Checks;

/// <summary>Finds what is out of date or not counted in the grades of one assignment.</summary>
internal sealed class FindGradeFaults(CheckGrades checks, FindOutdatedLabs outdated)
{
    public async Task<(int Outdated, int Uncounted, LabDefinition? OutdatedLab)> HandleAsync(
        ClassSeat seat, Guid assignment, CancellationToken cancellationToken)
    {
        var check = await checks.FindAsync(seat, assignment, cancellationToken);
        var (labs, _) = await outdated.HandleAsync(seat, assignment, FindOutdatedLabs.Budget, cancellationToken);
        return (check.Count, check.UndecidedCount, labs.SingleOrDefault());
    }
}
