using System.Security.Claims;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Exams.ExtraTime;

/// <summary>Extra minutes that the staff gave in one action, with the members of one sitting who have them now.</summary>
/// <param name="Id">Identifies the action. It is listed once for each sitting and number of minutes.</param>
/// <param name="At">When the minutes were given, UTC.</param>
/// <param name="Minutes">What each of the members has from it.</param>
/// <param name="Sitting">The sitting's id; null for the first or only one.</param>
/// <param name="ForEverybody">Whether it was given to everybody rather than to chosen learners.</param>
/// <param name="Undone">Whether it was undone, and these members keep minutes that they were already using.</param>
/// <param name="Members">Member ids.</param>
public sealed record ListedTimeGrant(
    Guid Id, DateTimeOffset At, int Minutes, Guid? Sitting, bool ForEverybody, bool Undone, IReadOnlyList<Guid> Members);

/// <summary>Lists the extra minutes in force at an assignment, newest first.</summary>
internal sealed class ListTimeGrants(ClassAccess access, IDatabaseReader reader)
{
    /// <returns>Null if there is no such assignment, or the user is not on its staff.</returns>
    public async Task<List<ListedTimeGrant>?> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is null) return null;
        var exam = await reader.ReadAsync(state => ClassLookups.FindAssignmentAsync(state, classId, assignmentId), cancellationToken);
        return exam is null ? null : await ReadAsync(exam, member: null, cancellationToken);
    }

    /// <summary>Those of one member or of all. The caller has checked access.</summary>
    public async Task<List<ListedTimeGrant>> ReadAsync(Assignment exam, Guid? member, CancellationToken cancellationToken)
    {
        var standings = await reader.ReadAsync(
            state => member is { } id ? ResultRows.StandingsAsync(state, exam.Id, [id]) : ResultRows.StandingsAsync(state, exam.Id),
            cancellationToken);
        return
        [
            .. from standing in standings.Values
               from grant in standing.GetGrants().ListStaffGrants()
               where !grant.IsSuspended
               group standing.MemberId by (grant.Id, grant.At, grant.Minutes, standing.SittingId, grant.IsForRoom, grant.IsUndone) into same
               let key = same.Key
               orderby key.At descending, key.Id, key.Minutes descending
               select new ListedTimeGrant(key.Id, key.At, key.Minutes, key.SittingId, key.IsForRoom, key.IsUndone, [.. same.Order()]),
        ];
    }
}
