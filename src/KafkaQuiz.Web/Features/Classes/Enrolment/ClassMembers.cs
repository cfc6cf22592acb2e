using System.Globalization;
using System.Security.Claims;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Mail;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

namespace KafkaQuiz.Web.Features.Classes.Enrolment;

/// <summary>Somebody of a class as its staff sees them.</summary>
/// <param name="Member">The row.</param>
/// <param name="Name">That of the roster, else that of the account.</param>
/// <param name="Email">That of the account, else that of the roster; may be empty.</param>
public sealed record MemberEntry(ClassMember Member, string Name, string Email)
{
    /// <summary>When a mail last invited them to take their place; null where none did, or nobody asked.</summary>
    public DateTimeOffset? InvitedAt { get; init; }

    /// <summary>Why the last mail to them could not be sent, as the mail server says it; null where it was, or is still tried.</summary>
    public string? MailFault { get; init; }

    /// <summary>Whether only the roster knows them so far.</summary>
    public bool IsExpected => Member.IsEnrolled() && Member is { UserId: null, ErasedAt: null, LeaveRequestedAt: null };

    /// <summary>Whether the owner of the account has confirmed <see cref="Email"/>.</summary>
    public bool IsEmailConfirmed { get; init; }

    /// <summary>Whether the number of an unverified account is the one that single sign-on gave for it.</summary>
    internal bool IsNumberProvided { get; init; }

    /// <summary>Whether another present learner has the same student number, in its normal form.</summary>
    public bool IsDuplicate { get; init; }

    /// <summary>Whether the class has a roster and nobody has said yet which of its people this account is.</summary>
    public bool AwaitsApproval { get; init; }

    /// <summary>Whether this is a roster entry for which an account awaits approval. Lists show one row for the two.</summary>
    public bool IsClaimed { get; init; }

    /// <summary>For such an account: the entry. It is for the staff's lists only, and gives the account nothing.</summary>
    internal ClassMember? ClaimedEntry { get; init; }

    /// <summary>Where lists take the number, section, team and department from.</summary>
    internal ClassMember Listed => ClaimedEntry ?? Member;

    /// <summary>
    /// Whether the class's counts, means, distributions and ranks include them. An account that awaits approval would count its
    /// person twice, beside the roster entry.
    /// </summary>
    public bool Counts => Member is { Role: ClassRole.Learner, Counts: true } && !AwaitsApproval;

    /// <summary>Whether a list shows them that was asked for a group and for part of a name, a number or an address, in whatever letters it was typed.</summary>
    internal bool Matches(string? group, string? search) =>
        (string.IsNullOrWhiteSpace(group) || Listed.GroupName == group)
        && (search?.Trim() is not { Length: > 0 } part
            || new[] { Name, Member.StudentNumber, Listed.StudentNumber, Email }
                .Any(text => CultureInfo.InvariantCulture.CompareInfo.IndexOf(text, part, CompareOptions.IgnoreCase | CompareOptions.IgnoreWidth) >= 0));
}

/// <summary>The members of a class, for its staff.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Members">Staff first, then by student number and name; removed ones are among them.</param>
public sealed record MemberList(ClassSeat Seat, IReadOnlyList<MemberEntry> Members)
{
    public IEnumerable<MemberEntry> Present => Members.Where(entry => entry.Member.IsEnrolled());

    public IEnumerable<MemberEntry> Removed => Members.Where(entry => !entry.Member.IsEnrolled());

    /// <summary>Names of the groups that members are in.</summary>
    public IEnumerable<string> Groups => Present.Select(entry => entry.Member.GroupName).Where(name => name.Length > 0).Distinct().Order(StringComparer.CurrentCulture);
}

/// <summary>Reads the members of a class.</summary>
internal sealed class ClassMembers(ClassAccess access, KafkaQuizDbContext database, ContextReader reader)
{
    /// <returns>Null where the user may not see them.</returns>
    public async Task<MemberList?> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        var invited = await (
            from member in database.Set<ClassMember>()
            where member.ClassId == classId
            join invitation in database.Set<ClassInvitation>() on member.Id equals invitation.MemberId
            select new { member.Id, invitation.SentAt }).ToDictionaryAsync(one => one.Id, one => (DateTimeOffset?)one.SentAt, cancellationToken);
        // Invitations, announcements and reminders.
        var faults = (await (
            from member in database.Set<ClassMember>()
            where member.ClassId == classId
            join mail in database.Set<WaitingMail>() on member.Id equals mail.PersonId
            where mail.GivenUpAt != null
            orderby mail.WrittenAt
            select new { member.Id, mail.Fault }).ToListAsync(cancellationToken)).ToLookup(one => one.Id, one => one.Fault);
        var entries = await OfAsync(classId, cancellationToken);
        if (invited.Count + faults.Count == 0) return new(seat, entries);
        return new(seat, [.. entries.Select(entry => entry with { InvitedAt = invited.GetValueOrDefault(entry.Member.Id), MailFault = faults[entry.Member.Id].LastOrDefault() })]);
    }

    /// <summary>Names of those who teach the class, in the order in which they came.</summary>
    internal ValueTask<List<string>> TeachersAsync(Guid classId, CancellationToken cancellationToken) =>
        reader.ReadAsync(state => ClassLookups.InstructorNamesAsync(state, classId), cancellationToken);

    /// <summary>How many learners belong to the class.</summary>
    internal Task<int> CountAsync(Guid classId, CancellationToken cancellationToken) =>
        database.EnrolledLearners().CountAsync(member => member.ClassId == classId, cancellationToken);

    /// <summary>The members of a class that the caller has access to.</summary>
    internal async Task<IReadOnlyList<MemberEntry>> OfAsync(Guid classId, CancellationToken cancellationToken)
    {
        var entries = ToEntries(
            await reader.ReadManyAsync(state => MemberAccount.ReadAsync(state, classId, OrganisationClaims.Number), cancellationToken));
        var shared = SharedNumbers(entries.Where(IsPresentLearner).Select(entry => entry.Member.StudentNumber));
        bool hasRoster = RosterReview.HasRoster(entries);
        return PendingClaims.Mark([.. entries.Select(entry => Flagged(entry, shared, hasRoster))]);
    }

    /// <summary>Adds <see cref="MemberEntry.IsDuplicate"/> and <see cref="MemberEntry.AwaitsApproval"/> to a member that was read alone.</summary>
    internal async Task<MemberEntry> FlagAsync(MemberEntry entry, CancellationToken cancellationToken)
    {
        var classId = entry.Member.ClassId;
        var numbers = await database.EnrolledLearners()
            .Where(member => member.ClassId == classId)
            .Select(member => member.StudentNumber)
            .ToListAsync(cancellationToken);
        return Flagged(entry, SharedNumbers(numbers), await AwaitsApprovalAsync(entry.Member, cancellationToken));
    }

    internal async Task<bool> AwaitsApprovalAsync(ClassMember member, CancellationToken cancellationToken) =>
        member.IsUnverified && await reader.ReadAsync(state => ClassLookups.HasRosterAsync(state, member.ClassId), cancellationToken);

    /// <summary>How many accounts of a class await approval.</summary>
    internal async Task<int> CountAwaitingApprovalAsync(Guid classId, CancellationToken cancellationToken)
    {
        var roster = RosterRule.Entries(database.Set<ClassMember>(), classId);
        return await database.EnrolledLearners()
            .Where(member => member.ClassId == classId)
            .CountAsync(member => member.IsUnverified && roster.Any(), cancellationToken);
    }

    /// <summary>How many student numbers belong to more than one learner of a class.</summary>
    internal async Task<int> CountSharedNumbersAsync(Guid classId, CancellationToken cancellationToken)
    {
        var numbers = database.EnrolledLearners().Where(member => member.ClassId == classId).Select(member => member.StudentNumber);
        return SharedNumbers(await numbers.ToListAsync(cancellationToken)).Count;
    }

    private static bool IsPresentLearner(MemberEntry entry) => entry.Member.IsEnrolledLearner();

    private static HashSet<string> SharedNumbers(IEnumerable<string> numbers) =>
        [.. numbers.CountBy(StudentNumbers.Normalize).Where(number => number.Key.Length > 0 && number.Value > 1).Select(number => number.Key)];

    private static MemberEntry Flagged(MemberEntry entry, HashSet<string> sharedNumbers, bool hasRoster)
    {
        if (!IsPresentLearner(entry)) return entry;
        bool isDuplicate = sharedNumbers.Count > 0 && sharedNumbers.Contains(StudentNumbers.Normalize(entry.Member.StudentNumber));
        bool awaitsApproval = hasRoster && entry.Member.IsUnverified;
        return (isDuplicate, awaitsApproval) == (entry.IsDuplicate, entry.AwaitsApproval)
            ? entry
            : entry with { IsDuplicate = isDuplicate, AwaitsApproval = awaitsApproval };
    }

    /// <summary>One of them, or null.</summary>
    internal async Task<MemberEntry?> FindAsync(Guid classId, Guid id, CancellationToken cancellationToken) =>
        (await ReadAsync(database.Set<ClassMember>().Where(member => member.ClassId == classId && member.Id == id), cancellationToken)).SingleOrDefault();

    /// <summary>Those that a query finds in classes that the caller has access to.</summary>
    internal async Task<IReadOnlyList<MemberEntry>> ReadAsync(IQueryable<ClassMember> members, CancellationToken cancellationToken)
    {
        var rows = await members.AsNoTracking()
            .LeftJoin(database.Set<User>(), member => member.UserId, account => account.Id, (member, account) => new MemberAccount(
                member,
                account == null ? null : account.DisplayName,
                account == null ? null : account.Email,
                account != null && account.EmailConfirmed && !account.ConfirmedWithoutSignIn,
                !member.IsUnverified ? null : database.UserClaims
                    .Where(claim => claim.UserId == member.UserId && claim.ClaimType == OrganisationClaims.Number)
                    .Max(claim => claim.ClaimValue)))
            .ToListAsync(cancellationToken);
        return ToEntries(rows);
    }

    private static List<MemberEntry> ToEntries(List<MemberAccount> rows)
    {
        return [.. from row in rows
                   let name = row.Member.ErasedAt is not null ? T("삭제된 학습자", "Deleted learner") : row.Member.Name.Length > 0 ? row.Member.Name : row.Name ?? ""
                   let entry = new MemberEntry(row.Member, name, row.Email ?? row.Member.Email)
                   {
                       IsEmailConfirmed = row.IsConfirmed,
                       IsNumberProvided = row.ProvidedNumber is not null
                           && StudentNumbers.Normalize(row.ProvidedNumber) is { Length: > 0 } provided
                           && provided == StudentNumbers.Normalize(row.Member.StudentNumber),
                   }
                   // The ids keep namesakes in the same order in every list and export.
                   orderby row.Member.Role descending, row.Member.ErasedAt is not null, row.Member.StudentNumber, entry.Name,
                       row.Member.UserId, row.Member.Id
                   select entry];
    }
}
