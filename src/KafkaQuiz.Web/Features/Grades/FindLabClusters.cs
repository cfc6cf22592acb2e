using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>A cluster that a learner brought to a lab.</summary>
/// <param name="Id">Kafka's cluster id; empty if the cluster reports none.</param>
/// <param name="IsPractice">Whether it is a practice cluster that the learner connected as their own.</param>
/// <param name="SharedWith">The other members of the class who were graded on the same cluster, in any lab.</param>
public sealed record LabCluster(string Id, bool IsPractice, IReadOnlyList<MemberEntry> SharedWith);

/// <summary>Tells the staff on which clusters a learner's lab was graded, and who else used them. It reads the stored evidence.</summary>
internal sealed class FindLabClusters(KafkaQuizDbContext database, ClassMembers members)
{
    /// <summary>Bounds the search, whatever a learner has uploaded.</summary>
    private const int MaxTopicIds = 24;
    private const int MaxClusters = 5;

    /// <returns>The cluster of the evaluation that counts comes first. Empty for a viewer who is not on the staff.</returns>
    public async Task<IReadOnlyList<LabCluster>> HandleAsync(WorkView work, CancellationToken cancellationToken)
    {
        if (!work.Seat.IsStaff || work.Looks.Count == 0) return [];

        var evaluationIds = work.Looks.Select(evaluation => evaluation.Id).ToList();
        var stored = await database.Set<LabEvaluation>()
            .Where(evaluation => evaluationIds.Contains(evaluation.Id))
            .Where(evaluation => evaluation.VerifiedBy != LabEvidence.PracticeCluster)
            .OrderByDescending(evaluation => evaluation.Id == work.Standing.WorkId)
            .ThenByDescending(evaluation => evaluation.TakenAt)
            .Select(evaluation => evaluation.Evidence)
            .ToListAsync(cancellationToken);
        var byCluster = stored.Select(EvidenceJson.Read)
            .Where(evidence => evidence.Cluster.Value is not null)
            .GroupBy(evidence => (Id: evidence.Cluster.Value!.ClusterId, IsPractice: evidence.Cluster.Value.IsPractice == true));

        var clusters = new List<LabCluster>();
        foreach (var snapshots in byCluster.Take(MaxClusters))
        {
            var (id, isPractice) = snapshots.Key;
            var sharedWith = isPractice ? [] : await FindUsersAsync(work, Identifiers(snapshots), cancellationToken);
            clusters.Add(new LabCluster(id, isPractice, sharedWith));
        }
        return clusters;
    }

    /// <summary>The topic ids, as JSON strings. A cluster id is no evidence: any of them may be copied from a tutorial.</summary>
    private static List<string> Identifiers(IEnumerable<ClusterEvidence> snapshots)
    {
        var topicIds = snapshots.SelectMany(ClusterIds.TopicIdsIn).Distinct(StringComparer.Ordinal).Take(MaxTopicIds);
        return [.. topicIds.Select(id => $"\"{id}\"")];
    }

    private async Task<IReadOnlyList<MemberEntry>> FindUsersAsync(
        WorkView work, List<string> identifiers, CancellationToken cancellationToken)
    {
        if (identifiers.Count == 0) return [];

        var (classId, memberId) = (work.Seat.Class.Id, work.Entry.Member.Id);
        var onCluster = database.Set<LabEvaluation>().Where(evaluation =>
            evaluation.VerifiedBy != LabEvidence.PracticeCluster && identifiers.Any(id => evaluation.Evidence.Contains(id)));
        var users = database.EnrolledMembers()
            .Where(member => member.ClassId == classId && member.Id != memberId)
            .Where(member => onCluster.Any(evaluation => evaluation.Session!.LearnerId == member.UserId));
        return await members.ReadAsync(users, cancellationToken);
    }
}
