using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>
/// Keeps links alive when an LMS course and its class are copied to the next term: the links still name the old assignments.
/// </summary>
internal sealed class AssignmentOrigins(KafkaQuizDbContext database, ContextReader reader) : IClassCopyListener
{
    public async Task CopyAsync(ClassCopy copy, CancellationToken cancellationToken)
    {
        var originals = database.Set<Assignment>().Where(assignment => assignment.ClassId == copy.OriginalId)
            .Select(assignment => assignment.Id);
        var earlier = await database.Set<LtiAssignmentOrigin>().AsNoTracking()
            .Where(origin => originals.Contains(origin.AssignmentId)).ToListAsync(cancellationToken);
        foreach (var (originalText, copyText) in copy.AssignmentIds)
        {
            var (originalId, copyId) = (Guid.Parse(originalText), Guid.Parse(copyText));
            var ancestors = earlier.Where(origin => origin.AssignmentId == originalId).Select(origin => origin.OriginalId)
                .Append(originalId);
            database.AddRange(ancestors.Select(ancestor => new LtiAssignmentOrigin { AssignmentId = copyId, OriginalId = ancestor }));
        }
    }

    /// <returns>The assignment of the class that has this id or was copied from it; null if there is none.</returns>
    public async Task<Assignment?> ResolveAsync(Guid classId, Guid linkedId, CancellationToken cancellationToken) =>
        await reader.ReadAsync(state => LaunchStatements.FindAssignmentAsync(state, classId, linkedId), cancellationToken);
}
