using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>Reads when learners started and met their requirements. Nothing is stored for the pace, so it cannot go stale.</summary>
internal sealed class PaceHistories(KafkaQuizDbContext database)
{
    /// <summary>The day from which a class is judged is no work of the learner's.</summary>
    public static PaceHistory Create(IEnumerable<Requirement> requirements, DateTimeOffset? startedAt, DateTimeOffset? completedAt)
    {
        var work = requirements.Where(requirement => requirement.Kind != RequirementKind.Day).ToList();
        return new(work.Count, [.. work.Select(requirement => requirement.MetAt).OfType<DateTimeOffset>()], startedAt, completedAt);
    }

    /// <summary>When each member, or just one, first began a quiz, a practice or a lab since their enrolment.</summary>
    public async Task<Dictionary<Guid, DateTimeOffset?>> ReadStartsAsync(
        Classroom classroom, Guid? onlyMember, CancellationToken cancellationToken)
    {
        var since = classroom.NeedsNewWork ? classroom.TermStartsAt ?? classroom.CreatedAt : DateTimeOffset.UnixEpoch;
        var attempts = database.Set<Attempt>().Where(attempt => attempt.Kind != AttemptKind.Trial && attempt.StartedAt >= since);
        var sessions = database.Set<LabSession>().Where(session => session.LabId != LabSession.PlaygroundId && session.StartedAt >= since);
        var members = database.Set<ClassMember>().Where(member => member.ClassId == classroom.Id && member.UserId != null);
        if (onlyMember is not null) members = members.Where(member => member.Id == onlyMember);
        var starts = await members
            .Select(member => new
            {
                member.Id,
                Quiz = attempts
                    .Where(attempt => attempt.LearnerId == member.UserId && attempt.StartedAt >= (member.ListedAt ?? member.AddedAt))
                    .Min(attempt => (DateTimeOffset?)attempt.StartedAt),
                Lab = sessions
                    .Where(session => session.LearnerId == member.UserId && session.StartedAt >= (member.ListedAt ?? member.AddedAt))
                    .Min(session => (DateTimeOffset?)session.StartedAt),
            })
            .ToListAsync(cancellationToken);
        return starts.ToDictionary(start => start.Id, start => start.Quiz is null || start.Lab < start.Quiz ? start.Lab : start.Quiz);
    }

    /// <summary>When the results of some assignments came about: the hand-in, or the entry of a grade.</summary>
    public async Task<Dictionary<(Guid Member, string Assignment), DateTimeOffset?>> ReadResultDatesAsync(
        List<Guid> assignments, CancellationToken cancellationToken)
    {
        if (assignments.Count == 0) return [];
        var results = await database.Set<AssignmentStanding>()
            .Where(standing => assignments.Contains(standing.AssignmentId))
            .Select(standing => new
            {
                standing.MemberId,
                standing.AssignmentId,
                At = standing.Given == null ? standing.HandedInAt : standing.DecidedAt ?? standing.HandedInAt,
            })
            .ToListAsync(cancellationToken);
        return results.ToDictionary(result => (result.MemberId, result.AssignmentId.ToString()), result => result.At);
    }
}
