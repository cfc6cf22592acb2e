namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>Finds the learners who worked on one attempt from more than one sign-in. The caller has checked access.</summary>
internal sealed class SecondDevices(KafkaQuizDbContext database)
{
    public Task<List<Guid>> MembersAsync(Guid assignment, CancellationToken cancellationToken) => database.Set<AssignedAttempt>()
        .Where(attempt => attempt.AssignmentId == assignment)
        .Where(attempt => database.Set<AttemptDevice>().Count(device => device.AttemptId == attempt.AttemptId) > 1)
        .Select(attempt => attempt.MemberId)
        .Distinct()
        .ToListAsync(cancellationToken);
}
