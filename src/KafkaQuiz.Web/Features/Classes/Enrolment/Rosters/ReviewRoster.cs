using System.Security.Claims;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>A merge, swap or split as the staff reads it.</summary>
/// <param name="Change">The row.</param>
/// <param name="Member">The first member before the change: name and number.</param>
/// <param name="Other">The second; empty for a split.</param>
public sealed record RosterChangeEntry(RosterChange Change, string Member, string Other)
{
    /// <summary>Whether it merged an unverified account with a roster entry.</summary>
    public bool IsApproval { get; init; }
}

/// <summary>The page on which the staff decides who is who.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Review">What is open.</param>
/// <param name="Changes">The latest changes, newest first.</param>
public sealed record RosterReviewView(ClassSeat Seat, RosterReview Review, IReadOnlyList<RosterChangeEntry> Changes)
{
    /// <summary>All members of the class.</summary>
    public IReadOnlyList<MemberEntry> Members { get; init; } = [];
}

/// <summary>The result of approving claims in bulk.</summary>
/// <param name="Approved">Accounts that were linked to their roster entries.</param>
/// <param name="Waiting">Claims that still need a decision.</param>
public sealed record ApprovedClaims(int Approved, int Waiting);

/// <summary>An instructor's word that an account belongs to the person of the roster entry that it claims.</summary>
/// <param name="Member">Id of the member who joined.</param>
/// <param name="Entry">Id of the roster entry.</param>
public sealed record IdentifiedClaim(Guid Member, Guid Entry);

/// <summary>Lets instructors decide which account is which person of the roster.</summary>
internal sealed class ReviewRoster(
    ClassAccess access, ClassMembers members, RosterChanges changes, KafkaQuizDbContext database)
{
    private const int MaxListedChanges = 200;

    /// <returns>Null where the user may not change the class.</returns>
    public async Task<RosterReviewView?> ReadAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return null;
        var entries = await members.OfAsync(classId, cancellationToken);
        var accounts = entries.Where(entry => entry.Member.UserId is not null).ToDictionary(entry => entry.Member.Id, entry => entry.Email);
        var latest = await database.Set<RosterChange>().AsNoTracking()
            .Where(change => change.ClassId == classId)
            .OrderByDescending(change => change.Sequence)
            .Take(MaxListedChanges)
            .ToListAsync(cancellationToken);
        return new(seat, new RosterReview(entries), latest.ConvertAll(Describe)) { Members = entries };

        RosterChangeEntry Describe(RosterChange change)
        {
            var before = RosterChanges.ReadSnapshot(change).Before;
            return new(change, Label(before[0]), Label(before[1]))
            {
                IsApproval = change.Kind == RosterChangeKind.Merge && before[0].Identity.IsUnverified != before[1].Identity.IsUnverified,
            };
        }

        string Label(MemberRecord record) =>
            string.Join(" · ", new[] { record.Identity.Name, record.Identity.Number, accounts.GetValueOrDefault(record.Id, "") }.Where(part => part.Length > 0));
    }

    /// <summary>Links proved and identified accounts to their entries. One whose grades differ from the entry's goes on waiting.</summary>
    /// <param name="user">Who approves.</param>
    /// <param name="classId">The class.</param>
    /// <param name="chosen">Of the accounts with proof, only these member ids; null for all.</param>
    /// <param name="identified">Claims without proof that the instructor has checked. One that has changed since goes on waiting.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<ClassAnswer<ApprovedClaims>> ApproveAsync(
        ClaimsPrincipal user, Guid classId, IReadOnlyCollection<Guid>? chosen, IReadOnlyCollection<IdentifiedClaim> identified,
        CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is null) return new Missing();
        var claims = new RosterReview(await members.OfAsync(classId, cancellationToken)).Claims;
        int approved = 0;
        // A transaction for each, so that learners' answers do not wait for a whole class.
        foreach (var claim in claims.Where(claim => IsProved(claim) || IsIdentified(claim)))
        {
            var answer = await database.InOneTransactionAsync(() => ApproveAsync(user.UserId(), claim, cancellationToken), cancellationToken);
            if (answer is FormErrors errors && !errors.ContainsKey(RosterChanges.KeepField)) return errors;
            if (answer.IsDone) approved++;
        }

        return new ApprovedClaims(approved, claims.Count - approved);

        bool IsProved(RosterClaim claim) => claim.IsMatch && chosen?.Contains(claim.Account.Member.Id) != false;

        bool IsIdentified(RosterClaim claim) =>
            claim.IsLikely && identified.Contains(new IdentifiedClaim(claim.Account.Member.Id, claim.Entry!.Member.Id));
    }

    /// <param name="user">Who merges.</param>
    /// <param name="classId">The class.</param>
    /// <param name="member">One entry of a person.</param>
    /// <param name="other">Another entry of the same person.</param>
    /// <param name="keep"><c>member</c> or <c>other</c>: whose grade counts where both have one. Empty to be asked.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public Task<ClassAnswer<RosterChange>> MergeAsync(
        ClaimsPrincipal user, Guid classId, Guid member, Guid other, string? keep, CancellationToken cancellationToken)
    {
        return ChangeAsync(user, classId, MergeOrRefuseAsync, cancellationToken);

        async Task<ClassAnswer<RosterChange>> MergeOrRefuseAsync()
        {
            if (keep is not (null or "" or "member" or "other"))
                return new FormErrors(RosterChanges.KeepField, T("member나 other를 입력해 주세요.", "Enter “member” or “other”."));
            bool? prefersOther = string.IsNullOrEmpty(keep) ? null : keep == "other";
            return await changes.MergeAsync(classId, member, other, prefersOther, user.UserId(), cancellationToken);
        }
    }

    public Task<ClassAnswer<RosterChange>> SwapAsync(ClaimsPrincipal user, Guid classId, Guid member, Guid other, CancellationToken cancellationToken) =>
        ChangeAsync(user, classId, () => changes.SwapAsync(classId, member, other, user.UserId(), cancellationToken), cancellationToken);

    public Task<ClassAnswer<RosterChange>> SplitAsync(ClaimsPrincipal user, Guid classId, Guid member, CancellationToken cancellationToken) =>
        ChangeAsync(user, classId, () => changes.SplitAsync(classId, member, user.UserId(), cancellationToken), cancellationToken);

    public Task<ClassAnswer<RosterChange>> UndoAsync(ClaimsPrincipal user, Guid classId, Guid change, CancellationToken cancellationToken) =>
        ChangeAsync(user, classId, () => changes.UndoAsync(classId, change, user.UserId(), cancellationToken), cancellationToken);

    private async Task<ClassAnswer<RosterChange>> ChangeAsync(
        ClaimsPrincipal user, Guid classId, Func<Task<ClassAnswer<RosterChange>>> change, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is null) return new Missing();
        return await database.InOneTransactionAsync(change, cancellationToken);
    }

    private async Task<ClassAnswer<RosterChange>> ApproveAsync(Guid by, RosterClaim claim, CancellationToken cancellationToken)
    {
        var account = claim.Account.Member;
        var entryId = claim.Entry!.Member.Id;
        // Somebody may have taken the entry, or linked the account, since the claims were read.
        int unchanged = await database.Set<ClassMember>().CountAsync(
            member => (member.Id == account.Id && member.IsUnverified) || (member.Id == entryId && member.UserId == null), cancellationToken);
        if (unchanged < 2) return new Missing();
        return await changes.MergeAsync(account.ClassId, account.Id, entryId, prefersOther: null, by, cancellationToken);
    }
}
