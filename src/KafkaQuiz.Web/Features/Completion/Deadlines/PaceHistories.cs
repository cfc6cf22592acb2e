using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>Reads when learners started and met their requirements. Nothing is stored for the pace, so it cannot go stale.</summary>
internal sealed class PaceHistories(KafkaQuizDbContext database)
{
    /// <summary>The day from which a class is judged is no work of the learner's.</summary>
    public static PaceHistory Create(IEnumerable<Requirement> requirements, DateTimeOffset? startedAt, DateTimeOffset? completedAt)
    {
        int required = 0;
        var metAt = new List<DateTimeOffset>();
        foreach (var requirement in requirements.Where(requirement => requirement.Kind != RequirementKind.Day))
        {
            required++;
            if (requirement.MetAt is { } at) metAt.Add(at);
        }

        return new(required, metAt, startedAt, completedAt);
    }

    /// <summary>When a member first began a quiz, a practice or a lab since their enrolment.</summary>
    public Task<Dictionary<Guid, DateTimeOffset?>> ReadStartsAsync(Classroom classroom, Guid only, CancellationToken cancellationToken) =>
        ReadStartsAsync(classroom, database.Set<ClassMember>().Where(member => member.Id == only), cancellationToken);

    /// <summary>The same for some members of the class.</summary>
    public async Task<Dictionary<Guid, DateTimeOffset?>> ReadStartsAsync(
        Classroom classroom, IQueryable<ClassMember> members, CancellationToken cancellationToken)
    {
        var since = classroom.NeedsNewWork ? classroom.TermStartsAt ?? classroom.CreatedAt : DateTimeOffset.UnixEpoch;
        var attempts = database.Set<Attempt>().Where(attempt => attempt.Kind != AttemptKind.Trial && attempt.StartedAt >= since);
        var sessions = database.Set<LabSession>().Where(session => session.LabId != LabSession.PlaygroundId && session.StartedAt >= since);
        var starts = await members
            .Where(member => member.UserId != null)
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

    /// <summary>When a result came about: the hand-in, or the entry of a grade.</summary>
    public static DateTimeOffset? GetResultDate(AssignmentStanding? standing) =>
        standing?.Given is null ? standing?.HandedInAt : standing.DecidedAt ?? standing.HandedInAt;
}
