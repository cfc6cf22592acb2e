using System.Security.Claims;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Data.Completion;

namespace KafkaQuiz.Web.Features.Completion.Reports;

/// <summary>The completion rate of one department.</summary>
/// <param name="Department">The department name from the rosters; empty for learners without one.</param>
/// <param name="Learners">
/// The number of the department's learners in classes, whether or not they have joined. For class completions, a person in two classes
/// counts twice.
/// </param>
/// <param name="Completed">The number of those learners who have completed.</param>
public sealed record DepartmentRate(string Department, int Learners, int Completed)
{
    /// <summary>0 to 100, with two decimals.</summary>
    public decimal Percent => GradeRounding.Round(100m * Completed / Learners);
}

/// <summary>Completion rates by department. Only rosters know departments, so they cover the learners of classes.</summary>
internal sealed class DepartmentRates(CompletionAccess access, KafkaQuizDbContext database)
{
    /// <summary>Of the filter, only the class and the kind of completion apply.</summary>
    public async Task<IReadOnlyList<DepartmentRate>> HandleAsync(
        ClaimsPrincipal user, CompletionFilter filter, CancellationToken cancellationToken)
    {
        bool ofCourse = filter is { OfClasses: false, OfAll: false };
        var classes = ofCourse
            ? (await access.ChoiceAsync(user, cancellationToken)).Select(classroom => classroom.Id)
            : (await access.CompletableClassesAsync(user, cancellationToken)).Select(found => found.Class.Id);
        var classIds = classes.Where(id => filter.ClassId is null || id == filter.ClassId).ToList();

        var completions = database.Set<CompletedCourse>().Standing();
        // As in a class's own figures, an unverified account is left out only where a roster may have its person too.
        var withRoster = await RosterRule.Entries(database.Set<ClassMember>())
            .Where(member => classIds.Contains(member.ClassId))
            .Select(member => member.ClassId)
            .Distinct()
            .ToListAsync(cancellationToken);
        var learners = await database.ReportedLearners()
            .Where(member => classIds.Contains(member.ClassId) && member.ErasedAt == null)
            .Where(member => !member.IsUnverified || !withRoster.Contains(member.ClassId))
            .OrderByDescending(member => member.AddedAt)
            .Select(member => new
            {
                member.Id,
                member.UserId,
                member.Department,
                // A class that keeps records still knows that a learner completed it after the account is deleted.
                HasCompleted = (!ofCourse && member.HadCompleted) || completions.Any(completed =>
                    completed.LearnerId == member.UserId && (ofCourse ? completed.ClassId == null : completed.ClassId == member.ClassId)),
            })
            .ToListAsync(cancellationToken);
        return
        [
            .. learners
                .DistinctBy(learner => ofCourse ? learner.UserId ?? learner.Id : learner.Id)
                .GroupBy(learner => learner.Department, StringComparer.Ordinal)
                .Select(group => new DepartmentRate(group.Key, group.Count(), group.Count(learner => learner.HasCompleted)))
                .OrderBy(rate => rate.Department.Length == 0)
                .ThenBy(rate => rate.Department, StringComparer.CurrentCulture),
        ];
    }
}
