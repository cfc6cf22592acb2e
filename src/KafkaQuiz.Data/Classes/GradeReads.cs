using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes;

/// <summary>Results of many learners at once, past EF Core: a large class has tens of thousands.</summary>
public static class GradeReads
{
    /// <summary>How the members of a class stand, as far as results and totals ask for it, in no order.</summary>
    /// <param name="database">Where.</param>
    /// <param name="classId">The class.</param>
    /// <param name="member">Only this one; null for all.</param>
    public static ValueTask<List<AssignmentStanding>> StandingsAsync(IReadTransaction database, Guid classId, Guid? member)
    {
        object?[] values = member is null ? [classId] : [classId, member];
        return database.QueryAsync(
            """
            SELECT standing."MemberId", standing."AssignmentId", standing."Earned", standing."Given", standing."Excused", standing."IsLate", standing."DueAt", standing."ClosesAt",
                standing."MoreMinutes", standing."VerifiedBy", standing."AwaitsMarking", standing."SittingEndsAt"
            FROM "Assignments" AS assignment JOIN "AssignmentStandings" AS standing ON standing."AssignmentId" = assignment."Id"
            """ + (member is null ? """ WHERE assignment."ClassId" = @p1""" : """ WHERE assignment."ClassId" = @p1 AND standing."MemberId" = @p2"""),
            row => new AssignmentStanding
            {
                MemberId = row.GetGuid(0),
                AssignmentId = row.GetGuid(1),
                Earned = row.IsDBNull(2) ? null : row.GetInt32(2),
                Given = row.IsDBNull(3) ? null : row.GetInt32(3),
                Excused = row.GetBoolean(4),
                IsLate = row.GetBoolean(5),
                DueAt = row.GetInstantOrNull(6),
                ClosesAt = row.GetInstantOrNull(7),
                MoreMinutes = row.GetInt32(8),
                VerifiedBy = row.IsDBNull(9) ? null : (LabEvidence)row.GetInt32(9),
                AwaitsMarking = row.GetBoolean(10),
                SittingEndsAt = row.GetInstantOrNull(11),
            },
            values);
    }

    /// <summary>The same by member and assignment.</summary>
    public static async ValueTask<Dictionary<(Guid Member, Guid Assignment), AssignmentStanding>> OfClassAsync(IReadTransaction database, Guid classId, Guid? member) =>
        (await StandingsAsync(database, classId, member)).ToDictionary(standing => (standing.MemberId, standing.AssignmentId));
}
