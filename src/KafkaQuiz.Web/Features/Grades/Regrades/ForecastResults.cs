using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Web.Features.Grades.Regrades;

/// <summary>A member's result of an assignment, in millionths; null where there is none.</summary>
/// <param name="Was">In force now.</param>
/// <param name="Is">After the regrade.</param>
public readonly record struct ResultForecast(int? Was, int? Is);

/// <summary>What assignments would come to if attempts or a lab's evaluations had other points: by the rules of lateness and counting by which results are counted.</summary>
internal sealed class ForecastResults(KafkaQuizDbContext database, IDatabaseReader reader)
{
    /// <param name="attempts">The attempts whose results are asked for; those that belong to no assignment are left out.</param>
    /// <param name="points">Points that attempts would have, also of others of the same learners.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<IReadOnlyDictionary<Guid, ResultForecast>> OfAsync(
        List<Guid> attempts, IReadOnlyDictionary<Guid, Fraction> points, CancellationToken cancellationToken)
    {
        var assigned = await database.Set<AssignedAttempt>().AsNoTracking().Where(one => attempts.Contains(one.AttemptId) && one.HandedInAt != null).ToListAsync(cancellationToken);
        if (assigned.Count == 0) return new Dictionary<Guid, ResultForecast>();
        var (ids, members) = (assigned.Select(one => one.AssignmentId).Distinct().ToList(), assigned.Select(one => one.MemberId).Distinct().ToList());
        var assignments = await database.Set<Assignment>().AsNoTracking().Where(one => ids.Contains(one.Id)).ToDictionaryAsync(one => one.Id, cancellationToken);
        var standings = await database.Set<AssignmentStanding>().AsNoTracking().Where(one => ids.Contains(one.AssignmentId) && members.Contains(one.MemberId))
            .ToDictionaryAsync(one => (one.AssignmentId, one.MemberId), cancellationToken);
        var works = new Dictionary<Guid, WorkLookup>();
        foreach (var (id, assignment) in assignments)
            works[id] = await reader.ReadAsync(state => AssignmentResults.WorksOfAllAsync(state, assignment), cancellationToken);
        var maxima = await (
            from link in database.Set<AssignedAttempt>()
            where ids.Contains(link.AssignmentId) && members.Contains(link.MemberId)
            join attempt in database.Set<Attempt>() on link.AttemptId equals attempt.Id
            select new { attempt.Id, attempt.MaxPoints }).ToListAsync(cancellationToken);
        var shares = maxima.Where(attempt => points.ContainsKey(attempt.Id))
            .ToDictionary(attempt => attempt.Id, attempt => points[attempt.Id] / Fraction.Parse(attempt.MaxPoints));
        var locked = await FindLockedAsync([.. assignments.Values.Select(assignment => assignment.ClassId).Distinct()], cancellationToken);
        return assigned.ToDictionary(one => one.AttemptId, one =>
        {
            var whose = (one.AssignmentId, one.MemberId);
            var standing = standings.GetValueOrDefault(whose);
            if (locked.Contains(assignments[one.AssignmentId].ClassId)) return new ResultForecast(standing?.InForce, standing?.InForce);
            // What a person decided about the whole assignment stays.
            if (standing is { Given: not null } or { Excused: true } or { AwaitsMarking: true })
                return new ResultForecast(standing.InForce, standing.InForce);
            var handedIn = works[one.AssignmentId](standing ?? new() { MemberId = one.MemberId })
                .ConvertAll(work => work with { Share = shares.GetValueOrDefault(work.Id, work.Share) });
            return new ResultForecast(standing?.InForce, AssignmentResults.Of(assignments[one.AssignmentId], standing, handedIn).Earned);
        });
    }

    /// <summary>The results of a lab that a class was assigned, by learner; none where it was not.</summary>
    /// <param name="classId">The class.</param>
    /// <param name="lab">Id of the lab.</param>
    /// <param name="learners">Ids of the users whose results are asked for.</param>
    /// <param name="shares">Shares of the points that evaluations would have; those of all others stay.</param>
    /// <param name="lossCaps">The shares to which lost data would limit the attempts of those evaluations.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<IReadOnlyDictionary<Guid, ResultForecast>> OfLabAsync(
        Guid classId, string lab, List<Guid> learners, IReadOnlyDictionary<Guid, Fraction> shares,
        IReadOnlyDictionary<Guid, Fraction?> lossCaps, CancellationToken cancellationToken)
    {
        var assignment = await database.Published().AsNoTracking().WithLab(lab).Where(one => one.ClassId == classId)
            .OrderBy(one => one.CreatedAt).FirstOrDefaultAsync(cancellationToken);
        if (assignment is null) return new Dictionary<Guid, ResultForecast>();
        return await OfLabAsync(assignment, learners, shares, lossCaps, cancellationToken);
    }

    /// <summary>The same for one assignment of the lab.</summary>
    public async Task<IReadOnlyDictionary<Guid, ResultForecast>> OfLabAsync(
        Assignment assignment, List<Guid> learners, IReadOnlyDictionary<Guid, Fraction> shares,
        IReadOnlyDictionary<Guid, Fraction?> lossCaps, CancellationToken cancellationToken)
    {
        var classId = assignment.ClassId;
        var members = await database.EnrolledMembers().Where(member => member.ClassId == classId && member.UserId != null && learners.Contains(member.UserId.Value))
            .Select(member => new { member.Id, User = member.UserId!.Value }).ToListAsync(cancellationToken);
        var ids = members.ConvertAll(member => member.Id);
        var standings = await database.Set<AssignmentStanding>().AsNoTracking().Where(one => one.AssignmentId == assignment.Id && ids.Contains(one.MemberId))
            .ToDictionaryAsync(one => one.MemberId, cancellationToken);
        var results = new Dictionary<Guid, ResultForecast>();
        bool isLocked = (await FindLockedAsync([classId], cancellationToken)).Count > 0;
        foreach (var member in members)
        {
            var standing = standings.GetValueOrDefault(member.Id);
            var works = await reader.ReadAsync(
                state => AssignmentResults.ForecastLabWorksAsync(state, assignment, standing, member.Id, shares, lossCaps),
                cancellationToken);
            // Work that does not count is the learner's own, and a person's decision stays.
            if (isLocked || works.Count == 0 || standing is { Given: not null } or { Excused: true })
            {
                results[member.User] = new(standing?.InForce, standing?.InForce);
            }
            else results[member.User] = new(standing?.InForce, AssignmentResults.Of(assignment, standing, works).Earned);
        }

        return results;
    }

    /// <summary>Those of the classes whose results a regrade leaves as they are.</summary>
    private async Task<HashSet<Guid>> FindLockedAsync(List<Guid> classIds, CancellationToken cancellationToken)
    {
        var classes = await database.Set<Classroom>().AsNoTracking().Where(found => classIds.Contains(found.Id))
            .ToListAsync(cancellationToken);
        return [.. classes.Where(classroom => classroom.GradesLocked).Select(classroom => classroom.Id)];
    }
}
