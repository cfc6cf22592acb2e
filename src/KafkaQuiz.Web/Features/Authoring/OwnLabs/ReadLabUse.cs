using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Features.Labs;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs;

/// <summary>What an instructor should know about the published version of a lab.</summary>
/// <param name="OwnClusterObstacle">Why it cannot run on a learner's own Kafka; null if it can.</param>
/// <param name="ClassesToRegrade">Their open classes that have work on an earlier version, and no regrade with this one.</param>
/// <param name="OpenClasses">The classes in which they can assign it.</param>
public sealed record LabUse(
    LocalizedText? OwnClusterObstacle, IReadOnlyList<Classroom> ClassesToRegrade, IReadOnlyList<Classroom> OpenClasses);

internal sealed class ReadLabUse(KafkaQuizDbContext database, LabVersions versions)
{
    /// <returns>Null if the lab is not published.</returns>
    public async Task<LabUse?> HandleAsync(Guid user, InstructorLab lab, CancellationToken cancellationToken)
    {
        if (lab.PublishedHash is not { } hash) return null;
        var published = await versions.DefinitionAsync(database, lab.Id, hash, cancellationToken);

        var members = database.EnrolledMembers();
        var assignments = database.Set<Assignment>().WithLab(lab.Id);
        var outdated = database.Set<LabEvaluation>().Where(evaluation => evaluation.Session!.LabId == lab.Id && evaluation.LabHash != hash);
        var open =
            from instructor in members
            where instructor.UserId == user && instructor.Role == ClassRole.Instructor
            join classroom in database.Set<Classroom>() on instructor.ClassId equals classroom.Id
            where classroom.ArchivedAt == null && classroom.FinalisedAt == null
            select classroom;
        var toRegrade =
            from classroom in open
            where assignments.Any(assignment => assignment.ClassId == classroom.Id)
            where !database.Set<RegradeRun>().Any(run => run.ClassId == classroom.Id && run.ContentHash == hash && run.UndoneAt == null
                && run.Mode != RegradeMode.Accepted)
            where members.Any(member => member.ClassId == classroom.Id && member.Role == ClassRole.Learner
                && outdated.Any(evaluation => evaluation.Session!.LearnerId == member.UserId))
            orderby classroom.Name
            select classroom;
        return new(
            OwnLab.FindOwnClusterObstacle(published),
            await toRegrade.AsNoTracking().ToListAsync(cancellationToken),
            await open.OrderBy(classroom => classroom.Name).AsNoTracking().ToListAsync(cancellationToken));
    }
}
