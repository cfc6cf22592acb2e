using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes;

/// <summary>
/// Accounts that joined a class with a roster and wait for approval. Their person probably has a roster entry too, so figures of
/// the class leave them out. SQL that every engine reads.
/// </summary>
internal static class UnapprovedMembers
{
    /// <summary>For statements whose first parameter is a class.</summary>
    public static readonly string InClass = SelectIds("@p1");

    /// <summary>For statements whose first parameter is an assignment.</summary>
    public static readonly string InClassOfAssignment = SelectIds("""(SELECT "ClassId" FROM "Assignments" WHERE "Id" = @p1)""");

    public static async ValueTask<bool> ContainsAsync(IReadTransaction database, Guid classId, Guid member) =>
        (await database.QueryAsync($"""{InClass} AND waiting."Id" = @p2""", _ => true, classId, member)).Count > 0;

    private static string SelectIds(string classId) =>
        $"""
        SELECT waiting."Id" FROM "ClassMembers" AS waiting
        WHERE waiting."ClassId" = {classId} AND waiting."IsUnverified" AND EXISTS ({RosterRule.Select(classId)})
        """;
}
