using System.Security.Claims;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Tokens;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Classes;

/// <summary>What somebody wants to do in a class.</summary>
internal enum ClassAct
{
    /// <summary>See the class, what is assigned, and one's own results.</summary>
    See,

    /// <summary>Do what is assigned.</summary>
    Work,

    /// <summary>See a member's work for an assignment and what it earned; members see their own.</summary>
    SeeWork,

    /// <summary>See the members, all their work and grades, and grade it.</summary>
    Oversee,

    /// <summary>Change the class, its members and its assignments.</summary>
    Manage,
}

/// <summary>Somebody's place in a class, as far as it lets them do what they asked for.</summary>
/// <param name="Class">The class.</param>
/// <param name="Member">Their row; null for an administrator who is no member.</param>
/// <param name="Role">What they may act as.</param>
public sealed record ClassSeat(Classroom Class, ClassMember? Member, ClassRole Role)
{
    public bool IsStaff => Role != ClassRole.Learner;

    public bool Manages => Role == ClassRole.Instructor;

    /// <summary>
    /// Whether an assignment of the class is there for them: of drafts only the staff knows (<see cref="PublishedAssignments"/>). A learner
    /// who has work in it keeps seeing it after they move to another section or team.
    /// </summary>
    public bool Sees(Assignment assignment, bool hasWork) =>
        IsStaff || (!assignment.IsDraft && (hasWork || Member is null || assignment.IsFor(Member)));

    /// <summary>Whether there is an announcement that they have not seen; only <see cref="ClassAccess.OfAsync"/> looks.</summary>
    public bool HasNews { get; init; }
}

/// <summary>
/// Who may see and do what in a class. Every use case of this feature asks here first; what is not allowed below is refused, and looks like a
/// class that does not exist. Only two things need no class: making one takes the role of an instructor, joining one takes its code.
/// </summary>
internal sealed class ClassAccess(KafkaQuizDbContext database, ContextReader reader, WithheldAccess withheld)
{
    private static readonly Dictionary<ClassAct, ClassRole[]> Allowed = new()
    {
        [ClassAct.See] = [ClassRole.Learner, ClassRole.Assistant, ClassRole.Instructor],
        // Whoever teaches may try an assignment; the gradebook lists learners only.
        [ClassAct.Work] = [ClassRole.Learner, ClassRole.Assistant, ClassRole.Instructor],
        [ClassAct.SeeWork] = [ClassRole.Assistant, ClassRole.Instructor],
        [ClassAct.Oversee] = [ClassRole.Assistant, ClassRole.Instructor],
        [ClassAct.Manage] = [ClassRole.Instructor],
    };

    /// <returns>The user's place in the class, or null where there is no such class or they may not do this in it.</returns>
    public Task<ClassSeat?> FindAsync(ClaimsPrincipal user, Guid classId, ClassAct act, CancellationToken cancellationToken) =>
        FindAsync(user, classId, act, null, cancellationToken);

    /// <param name="user">Who wants to do something.</param>
    /// <param name="classId">Where.</param>
    /// <param name="act">What.</param>
    /// <param name="of">For <see cref="ClassAct.SeeWork"/>: the member whose work it is.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <returns>The user's place in the class, or null where there is no such class or they may not do this in it.</returns>
    public async Task<ClassSeat?> FindAsync(ClaimsPrincipal user, Guid classId, ClassAct act, Guid? of, CancellationToken cancellationToken)
    {
        if (!user.HasAccount() || !Allowed.TryGetValue(act, out var roles)) return null;
        var id = user.UserId();
        var (classroom, member) = await reader.ReadAsync(state => ClassLookups.FindWithMemberAsync(state, classId, id), cancellationToken);
        if (classroom is null) return null;
        bool isOwn = act == ClassAct.SeeWork && member is not null && member.Id == of;
        bool isAllowed = withheld.Allows(user, caller => RoleOf(caller, member) is { } role && (roles.Contains(role) || isOwn));
        return isAllowed ? new ClassSeat(classroom, member, RoleOf(user, member)!.Value) : null;
    }

    /// <summary>Who may write to learners and export completions: the staff, and education managers, whose seat allows no more.</summary>
    public async Task<ClassSeat?> FindForFollowUpAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is { } seat) return seat;
        if (!withheld.Allows(user, caller => caller.IsEducationManager() && !IsLimited(caller))) return null;
        var classroom = await database.Set<Classroom>().AsNoTracking().SingleOrDefaultAsync(row => row.Id == classId, cancellationToken);
        return classroom is null ? null : new ClassSeat(classroom, null, ClassRole.Learner);
    }

    /// <summary>The classes of a user, the newest first; for a visitor or a guest none.</summary>
    /// <param name="user">Who asks.</param>
    /// <param name="all">Whether an administrator is told of the classes of others too.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<IReadOnlyList<ClassSeat>> OfAsync(ClaimsPrincipal user, bool all, CancellationToken cancellationToken)
    {
        if (!user.HasAccount()) return [];
        var id = user.UserId();
        var members = database.EnrolledMembers().AsNoTracking().Where(member => member.UserId == id);
        var classes = database.Set<Classroom>().AsNoTracking();
        var rows = all && user.IsAdministrator()
            ? from classroom in classes select new { Class = classroom, Member = members.FirstOrDefault(member => member.ClassId == classroom.Id) }
            : from member in members join classroom in classes on member.ClassId equals classroom.Id select new { Class = classroom, Member = (ClassMember?)member };
        var found = await rows.ToListAsync(cancellationToken);
        if (found.Count == 0) return [];
        var withMessages =
            from member in members
            join recipient in database.Set<ClassMailingRecipient>() on member.Id equals recipient.MemberId
            join mailing in database.Set<ClassMailing>() on recipient.MailingId equals mailing.Id
            where member.Role == ClassRole.Learner && mailing.By != null && mailing.By != id
            where member.NewsReadAt == null || mailing.At > member.NewsReadAt
            select mailing.ClassId;
        var news = await (
            from member in members
            join announcement in database.Set<ClassAnnouncement>() on member.ClassId equals announcement.ClassId
            where announcement.By != id && (member.NewsReadAt == null || announcement.At > member.NewsReadAt)
            select announcement.ClassId).Union(withMessages).ToListAsync(cancellationToken);
        return [.. from row in found
                   orderby row.Class.CreatedAt descending
                   select new ClassSeat(row.Class, row.Member, RoleOf(user, row.Member)!.Value) { HasNews = news.Contains(row.Class.Id) }];
    }

    private static ClassRole? RoleOf(ClaimsPrincipal user, ClassMember? member)
    {
        // An administrator can open every class: somebody must be able to when its instructor is gone.
        if (member is null) return user.IsAdministrator() ? ClassRole.Instructor : null;
        return member.Role switch
        {
            // Who is no instructor any more keeps no class either.
            ClassRole.Instructor when !user.IsInstructor() => ClassRole.Learner,
            // A token without the admin scope acts as a learner, whatever its owner is.
            ClassRole.Assistant when IsLimited(user) => ClassRole.Learner,
            var role => role,
        };
    }

    private static bool IsLimited(ClaimsPrincipal user) =>
        user.Identity?.AuthenticationType == TokenAuthentication.SchemeName && !user.HasClaim(TokenAuthentication.ScopeClaim, TokenScope.Admin);
}
