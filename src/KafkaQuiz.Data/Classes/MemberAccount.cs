using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes;

/// <summary>A member with what the staff's lists take from their account.</summary>
/// <param name="Member">The row.</param>
/// <param name="Name">Null without an account.</param>
/// <param name="Email">Null without an account, and for a guest.</param>
/// <param name="IsConfirmed">Whether the account's owner has confirmed that address.</param>
/// <param name="ProvidedNumber">For an unverified member, the number that single sign-on gave; otherwise null.</param>
internal sealed record MemberAccount(ClassMember Member, string? Name, string? Email, bool IsConfirmed, string? ProvidedNumber)
{
    private static readonly string OfClass =
        $"""
        SELECT {ClassRows.Members.ColumnsOf("member")}, account."DisplayName", account."Email",
            account."Id" IS NOT NULL AND account."EmailConfirmed" AND NOT account."ConfirmedWithoutSignIn",
            CASE WHEN member."IsUnverified" THEN (
                SELECT MAX(claim."ClaimValue") FROM "UserClaims" AS claim
                WHERE claim."UserId" = member."UserId" AND claim."ClaimType" = @p2) END
        FROM "ClassMembers" AS member LEFT JOIN "Users" AS account ON account."Id" = member."UserId"
        WHERE member."ClassId" = @p1
        """;

    /// <summary>All members of a class, in no order.</summary>
    /// <param name="database">Where.</param>
    /// <param name="numberClaim">The type of the claim that holds <see cref="ProvidedNumber"/>.</param>
    public static ValueTask<List<MemberAccount>> ReadAsync(IReadTransaction database, Guid classId, string numberClaim)
    {
        int at = ClassRows.Members.Columns.Count;
        return database.QueryAsync(
            OfClass,
            row => new MemberAccount(
                ClassRows.Members.Read(row),
                row.GetStringOrNull(at),
                row.GetStringOrNull(at + 1),
                row.GetBoolean(at + 2),
                row.GetStringOrNull(at + 3)),
            classId,
            numberClaim);
    }
}
