using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Completion.Reports;

/// <summary>
/// The accounts that await approval, with the roster entries that they claim. The report's lists of completed and of open learners both
/// ask here, so that such a person is in only one of them. The caller has checked access.
/// </summary>
internal sealed class PendingApprovals(ClassMembers members, KafkaQuizDbContext database)
{
    private readonly Dictionary<Guid, List<MemberEntry>> _byClass = [];
    private HashSet<Guid>? _affectedClasses;

    public async Task<List<MemberEntry>> ListAsync(IEnumerable<Guid> classIds, CancellationToken cancellationToken)
    {
        var accounts = new List<MemberEntry>();
        foreach (var classId in classIds.Distinct())
        {
            // Claims follow from a class's whole list of members, which is read only if it can have any.
            _affectedClasses ??= await FindAffectedClassesAsync(cancellationToken);
            if (!_affectedClasses.Contains(classId)) continue;
            if (!_byClass.TryGetValue(classId, out var ofClass))
            {
                var entries = await members.OfAsync(classId, cancellationToken);
                _byClass[classId] = ofClass = [.. entries.Where(entry => entry.AwaitsApproval)];
            }

            accounts.AddRange(ofClass);
        }

        return accounts;
    }

    /// <summary>Says of some members of a class who awaits approval, and whose roster entry is claimed.</summary>
    public async Task<List<MemberEntry>> FlagAsync(Guid classId, IEnumerable<MemberEntry> entries, CancellationToken cancellationToken)
    {
        var pending = (await ListAsync([classId], cancellationToken)).ToDictionary(account => account.Member.Id);
        var claimed = pending.Values.Select(account => account.ClaimedEntry?.Id).ToHashSet();
        return [.. entries.Select(entry => pending.GetValueOrDefault(entry.Member.Id) ?? Flag(entry))];

        MemberEntry Flag(MemberEntry entry) => entry with { IsClaimed = claimed.Contains(entry.Member.Id) };
    }

    private Task<HashSet<Guid>> FindAffectedClassesAsync(CancellationToken cancellationToken) => database.EnrolledLearners()
        .Where(member => member.IsUnverified)
        .Select(member => member.ClassId)
        .Intersect(RosterRule.Entries(database.Set<ClassMember>()).Select(member => member.ClassId))
        .ToHashSetAsync(cancellationToken);
}
