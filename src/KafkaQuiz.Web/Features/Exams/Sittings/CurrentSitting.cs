using KafkaQuiz.Web.Features.Exams.WaitingRooms;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>During a sitting, a message or extra minutes "for everybody" are meant for the people in the room.</summary>
internal static class CurrentSitting
{
    /// <returns>The learners for whom the exam is open, or else those who can wait for it. Null stands for the whole class.</returns>
    public static async Task<List<Guid>?> FindLearnersAsync(
        KafkaQuizDbContext database, Guid classId, Guid examId, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var exam = await database.Set<Assignment>().AsNoTracking()
            .SingleOrDefaultAsync(row => row.Id == examId && row.ClassId == classId && row.Sittings != "", cancellationToken);
        if (exam is null) return null;

        var standings = await database.Set<AssignmentStanding>().AsNoTracking()
            .Where(standing => standing.AssignmentId == examId)
            .ToDictionaryAsync(standing => standing.MemberId, cancellationToken);
        var learners = await database.EnrolledLearners()
            .Where(member => member.ClassId == classId && member.ErasedAt == null)
            .Select(member => member.Id)
            .ToListAsync(cancellationToken);
        var present = learners.FindAll(member => GetTimes(member).IsOpen(now));
        if (present.Count == 0) present = learners.FindAll(member => WaitingRoom.OpensSoon(GetTimes(member), now));
        return present.Count == 0 ? null : present;

        AssignmentTimes GetTimes(Guid member) => AssignmentTimes.Of(exam, standings.GetValueOrDefault(member));
    }
}
