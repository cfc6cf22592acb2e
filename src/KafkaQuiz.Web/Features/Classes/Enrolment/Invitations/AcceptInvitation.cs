using System.Security.Claims;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Invitations;

/// <summary>What a personal link leads to.</summary>
/// <param name="Invitation">The class.</param>
/// <param name="Member">The place on its roster.</param>
public sealed record KeptPlace(Invitation Invitation, ClassMember Member);

/// <summary>Lets whoever has a personal link or code take the place on the roster that it is for, once.</summary>
internal sealed class AcceptInvitation(
    KafkaQuizDbContext database, ClassMembers members, JoinClass join, RosterChanges changes, FollowUpInvitations followUps,
    TimeProvider time)
{
    /// <returns>Null for a link that is no longer good: it is too old, a newer one was sent, or somebody else has taken the place.</returns>
    public async Task<KeptPlace?> FindAsync(ClaimsPrincipal user, string code, CancellationToken cancellationToken)
    {
        var id = user.FindUserId();
        var followUp = followUps.Read(code);
        var entries = followUp is null ? FindInvited(code) : FindFollowedUp(followUp);
        var found = await (
            from member in entries.AsNoTracking()
            where member.UserId == null || member.UserId == id
            join classroom in database.Set<Classroom>().AsNoTracking() on member.ClassId equals classroom.Id
            where classroom.ArchivedAt == null
            select new { Member = member, Class = classroom }).SingleOrDefaultAsync(cancellationToken);
        if (found is null) return null;
        bool isFree = found.Member.UserId is null;
        if (isFree && await WentToSomebodyElseAsync(found.Member, code, followUp, cancellationToken)) return null;
        // Somebody who has an entry is in already, and this one stays free for whoever it belongs to. An unverified account may still take it.
        var isMember = id is not null && await OwnMember(found.Class.Id, id.Value).AnyAsync(
            member => !member.IsUnverified || member.Role != ClassRole.Learner || member.Id == found.Member.Id, cancellationToken);
        return new(new(found.Class, await members.TeachersAsync(found.Class.Id, cancellationToken), isMember), found.Member);
    }

    public async Task<ClassAnswer<Classroom>> HandleAsync(ClaimsPrincipal user, string code, Agreement agreement, CancellationToken cancellationToken)
    {
        if (!user.HasAccount() || await FindAsync(user, code, cancellationToken) is not { } place) return new Missing();
        if (place.Invitation.IsMember) return place.Invitation.Class;
        if (agreement.Read(out var fault) is not { } consent) return new FormErrors(Agreement.Field, fault);
        var linked = await database.InOneTransactionAsync(() => LinkAsync(user, code, cancellationToken), cancellationToken);
        if (linked.IsDone) return place.Invitation.Class;
        if (linked is FormErrors)
        {
            return new FormErrors("", T(
                "이미 이 수업에 참여하고 있지만 명단과 자동으로 연결할 수 없습니다. 강사에게 승인을 요청하세요.",
                "You are in this class already, but your account cannot be linked to the roster automatically. Ask your instructor to approve it."));
        }

        var now = time.GetUtcNow();
        var member = new ClassMember
        {
            RecordYears = RecordRetention.StatedYears(place.Invitation.Class),
            ClassId = place.Invitation.Class.Id,
            UserId = user.UserId(),
            AddedAt = now,
            ConsentVersion = consent,
            ConsentedAt = consent == 0 ? null : now,
        };
        if (await join.AddAsync(member, place.Member.Id, cancellationToken)) return place.Invitation.Class;
        // The button was pressed twice, somebody else was quicker, or they have been removed from the class.
        var after = await FindAsync(user, code, cancellationToken);
        if (after is null) return new Missing();
        return after.Invitation.IsMember ? after.Invitation.Class : JoinClass.Removed();
    }

    /// <summary>For somebody who joined with the class code before: the link proves which entry is theirs.</summary>
    /// <returns>Nothing where the user is not such a member.</returns>
    private async Task<ClassAnswer<RosterChange>> LinkAsync(ClaimsPrincipal user, string code, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, code, cancellationToken) is not { Invitation.IsMember: false, Member: var entry }) return new Missing();
        if (await OwnMember(entry.ClassId, user.UserId()).AsNoTracking().SingleOrDefaultAsync(cancellationToken) is not { } own) return new Missing();
        return await changes.MergeAsync(entry.ClassId, own.Id, entry.Id, prefersOther: null, user.UserId(), cancellationToken);
    }

    /// <summary>A link that was mailed to a wrong address must not open the entry once that is corrected.</summary>
    private async Task<bool> WentToSomebodyElseAsync(
        ClassMember entry, string code, FollowUpInvitation? followUp, CancellationToken cancellationToken)
    {
        if (followUp is not null) return followUp.Recipient != FollowUpInvitations.Identify(entry);
        if (PersonalCodes.Parse(code) is not null) return false;
        string? address = await database.Set<ClassInvitation>().Where(invitation => invitation.MemberId == entry.Id)
            .Select(invitation => invitation.Address).SingleOrDefaultAsync(cancellationToken);
        return !entry.Email.Equals(address, StringComparison.OrdinalIgnoreCase);
    }

    private IQueryable<ClassMember> FindInvited(string code)
    {
        var (hash, now) = (Secret.Hash(PersonalCodes.Parse(code) ?? code), time.GetUtcNow());
        return from invitation in database.Set<ClassInvitation>()
               where invitation.Hash == hash && invitation.ExpiresAt > now
               join member in database.EnrolledMembers() on invitation.MemberId equals member.Id
               select member;
    }

    /// <summary>Inviting somebody again ends all their earlier links.</summary>
    private IQueryable<ClassMember> FindFollowedUp(FollowUpInvitation link) => database.EnrolledMembers()
        .Where(member => member.Id == link.MemberId && member.LeaveRequestedAt == null)
        .Where(member => !database.Set<ClassInvitation>().Any(newer => newer.MemberId == member.Id && newer.SentAt > link.SentAt));

    private IQueryable<ClassMember> OwnMember(Guid classId, Guid user) =>
        database.EnrolledMembers().Where(member => member.ClassId == classId && member.UserId == user);
}
