using System.Buffers.Text;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Classes;

/// <summary>Why an exam turned a learner away.</summary>
public enum RefusalCause
{
    /// <summary>They typed a wrong access code.</summary>
    WrongCode,

    /// <summary>They are outside the allowed networks.</summary>
    OutsideNetwork,
}

/// <summary>
/// A learner whom an exam has just turned away. Like presence in the waiting room, it is a lease that runs out. It holds neither the
/// address nor what was typed.
/// </summary>
/// <param name="Member">Who.</param>
/// <param name="Cause">Why.</param>
/// <param name="At">When it last happened.</param>
public sealed record ExamRefusal(Guid Member, RefusalCause Cause, DateTimeOffset At)
{
    /// <summary>With two ids and the cause, a name just fits into <see cref="Duty.NameMaxLength"/>.</summary>
    private const string Prefix = "deny:";

    private static readonly TimeSpan Lease = TimeSpan.FromMinutes(10);

    /// <summary>Stores a refusal, and deletes those that have run out.</summary>
    public static async ValueTask<int> RecordAsync(IWriteTransaction database, Guid exam, Guid user, RefusalCause cause, DateTimeOffset now)
    {
        await database.ExecuteAsync(
            """DELETE FROM "Duties" WHERE substr("Name", 1, @p1) = @p2 AND "HeldUntil" <= @p3""", Prefix.Length, Prefix, now);
        var members = await database.QueryAsync(
            """
            SELECT "Id" FROM "ClassMembers"
            WHERE "UserId" = @p1 AND "ClassId" = (SELECT "ClassId" FROM "Assignments" WHERE "Id" = @p2)
            """,
            row => row.GetGuid(0), user, exam);
        foreach (var member in members)
            await database.ExecuteAsync(DutyStatements.Set, $"{Prefix}{Encode(exam)}{(int)cause}{Encode(member)}", now + Lease);
        return members.Count;
    }

    /// <summary>An exam's refusals of the last ten minutes.</summary>
    public static async ValueTask<ILookup<Guid, ExamRefusal>> ListByMemberAsync(IReadTransaction database, Guid exam, DateTimeOffset now)
    {
        string prefix = Prefix + Encode(exam);
        var refusals = await database.QueryAsync(
            """SELECT "Name", "HeldUntil" FROM "Duties" WHERE substr("Name", 1, @p1) = @p2 AND "HeldUntil" > @p3""",
            row => Parse(row.GetString(0)[prefix.Length..], row.GetInstant(1)),
            prefix.Length, prefix, now);
        return refusals.ToLookup(refusal => refusal.Member);
    }

    private static ExamRefusal Parse(string causeAndMember, DateTimeOffset until) =>
        new(new Guid(Base64Url.DecodeFromChars(causeAndMember.AsSpan(1))), (RefusalCause)(causeAndMember[0] - '0'), until - Lease);

    private static string Encode(Guid id) => Base64Url.EncodeToString(id.ToByteArray());
}
