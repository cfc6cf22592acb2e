using System.Security.Claims;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Invitations;

/// <summary>An invitation to hand to one person of the roster.</summary>
/// <param name="Member">Id of the roster entry.</param>
/// <param name="Name">The name on the roster.</param>
/// <param name="StudentNumber">The number on the roster; may be empty.</param>
/// <param name="Group">The section; may be empty.</param>
/// <param name="Code">To enter at <c>/join</c>, or to use with <c>/invitations/{code}</c>. It is shown only once.</param>
public sealed record PersonalCode(Guid Member, string Name, string StudentNumber, string Group, string Code);

/// <summary>New personal codes.</summary>
/// <param name="Class">The name of the class.</param>
/// <param name="ExpiresAt">When they stop working.</param>
/// <param name="Codes">By section, then by student number.</param>
public sealed record IssuedCodes(string Class, DateTimeOffset ExpiresAt, IReadOnlyList<PersonalCode> Codes);

/// <summary>
/// Invitations that need no mail: codes that are short enough to type, which the staff hand to each person. Each replaces the earlier
/// invitation of its entry, and <see cref="AcceptInvitation"/> takes it like a mailed link.
/// </summary>
internal sealed class PersonalCodes(ClassAccess access, KafkaQuizDbContext database, TimeProvider time)
{
    /// <summary>59 random bits. The length also tells a personal code from a class code.</summary>
    private const int Length = 12;

    /// <returns>The code in its stored form; null if the text cannot be one.</returns>
    public static string? Parse(string? typed) => SpokenCode.Parse(typed, Length);

    /// <param name="user">The instructor.</param>
    /// <param name="classId">The class.</param>
    /// <param name="chosen">Only these members; null for all who have not joined.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<ClassAnswer<IssuedCodes>> IssueAsync(
        ClaimsPrincipal user, Guid classId, IReadOnlyCollection<Guid>? chosen, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        if (seat.Class.ArchivedAt is not null) return InviteMembers.Archived();
        return await database.InOneTransactionAsync(() => StoreAsync(seat.Class, chosen, cancellationToken), cancellationToken);
    }

    private async Task<IssuedCodes> StoreAsync(Classroom classroom, IReadOnlyCollection<Guid>? chosen, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var expiresAt = now + InviteMembers.Lifetime;
        var (entries, earlier) = await InviteMembers.ReadExpectedAsync(database, classroom.Id, chosen, cancellationToken);
        var ordered = entries
            .OrderBy(entry => entry.GroupName, StringComparer.Ordinal)
            .ThenBy(entry => entry.StudentNumber, StringComparer.Ordinal)
            .ThenBy(entry => entry.Name, StringComparer.Ordinal);
        var codes = new List<PersonalCode>();
        foreach (var entry in ordered)
        {
            // The address and time of an earlier mail stay, because they limit how often that address is written to.
            if (!earlier.TryGetValue(entry.Id, out var invitation))
                database.Add(invitation = new ClassInvitation { MemberId = entry.Id, SentAt = now });
            string code = SpokenCode.Create(Length);
            (invitation.Hash, invitation.ExpiresAt) = (Secret.Hash(code), expiresAt);
            string name = entry.Name.Length > 0 ? entry.Name : entry.Email;
            codes.Add(new(entry.Id, name, entry.StudentNumber, entry.GroupName, SpokenCode.Format(code)));
        }

        await database.SaveChangesAsync(cancellationToken);
        return new(classroom.Name, expiresAt, codes);
    }
}
