using System.Globalization;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Platform.Mail;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Invitations;

/// <summary>The invitation counts for a roster.</summary>
/// <param name="Sent">The number of emails being sent.</param>
/// <param name="Later">The number of people who were emailed within the last day or exceed the limit for one request; retry later.</param>
/// <param name="WithoutAddress">The number of people with no email address on the roster.</param>
public sealed record InvitedMembers(int Sent, int Later, int WithoutAddress);

/// <summary>Mails people of the roster who have not joined yet a link of their own, which leads to their place whichever account they use.</summary>
internal sealed class InviteMembers(ClassAccess access, KafkaQuizDbContext database, Mailbox box, Settings settings, TimeProvider time, ILogger<InviteMembers> log)
{
    /// <summary>Before the code of a personal link.</summary>
    public const string Path = "/invitations/";

    /// <summary>How long a link works.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(14);

    /// <summary>No address gets a second mail before, whoever asks for it and from whichever class.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromDays(1);

    /// <summary>Mails of one time, so that others who write do not wait long.</summary>
    private const int Most = 500;

    /// <param name="http">The instructor's request.</param>
    /// <param name="classId">The class.</param>
    /// <param name="chosen">Only these members; null for all who have not joined.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<ClassAnswer<InvitedMembers>> HandleAsync(HttpContext http, Guid classId, IReadOnlyCollection<Guid>? chosen, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        if (seat.Class.ArchivedAt is not null) return Archived();
        if (PublicAddress.ForOthers(settings, http.Request, Path) is not { } site) return new FormErrors("", ForgotPassword.NoAddress);
        var invited = await database.InOneTransactionAsync(() => InviteAsync(seat.Class, http.User.Identity?.Name ?? "", site, chosen, cancellationToken), cancellationToken);
        log.LogInformation("{User} invited {Count} people to the class {Class}", http.User.UserId(), invited.Sent, classId);
        return invited;
    }

    internal static FormErrors Archived() => new("", T("보관한 수업에는 아무도 참여할 수 없습니다.", "Nobody can join an archived class."));

    /// <summary>The roster entries that can be invited, and the invitations that they have, tracked and by entry.</summary>
    internal static async Task<(List<ClassMember> Entries, Dictionary<Guid, ClassInvitation> Invitations)> ReadExpectedAsync(
        KafkaQuizDbContext database, Guid classId, IReadOnlyCollection<Guid>? chosen, CancellationToken cancellationToken)
    {
        var entries = await database.EnrolledMembers().AsNoTracking()
            .Where(member => member.ClassId == classId && member.UserId == null && member.ErasedAt == null)
            .Where(member => member.LeaveRequestedAt == null).ToListAsync(cancellationToken);
        if (chosen is not null) entries.RemoveAll(member => !chosen.Contains(member.Id));
        var ids = entries.ConvertAll(member => member.Id);
        var invitations = await database.Set<ClassInvitation>().Where(invitation => EF.Parameter(ids).Contains(invitation.MemberId))
            .ToDictionaryAsync(invitation => invitation.MemberId, cancellationToken);
        return (entries, invitations);
    }

    private async Task<InvitedMembers> InviteAsync(Classroom classroom, string by, string site, IReadOnlyCollection<Guid>? chosen, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var (expected, earlier) = await ReadExpectedAsync(database, classroom.Id, chosen, cancellationToken);
        var recently = now - Pause;
        var had = (await database.Set<ClassInvitation>().Where(invitation => invitation.SentAt > recently).Select(invitation => invitation.Address).ToListAsync(cancellationToken)).ToHashSet(StringComparer.Ordinal);
        int sent = 0;
        foreach (var member in expected.Where(member => member.Email.Length > 0))
        {
            var address = member.Email.ToLowerInvariant();
            if (sent == Most || !had.Add(address)) continue;
            if (!earlier.TryGetValue(member.Id, out var invitation)) database.Add(invitation = new ClassInvitation { MemberId = member.Id });
            var code = Secret.Create();
            (invitation.Hash, invitation.Address, invitation.SentAt, invitation.ExpiresAt) = (Secret.Hash(code), address, now, now + Lifetime);
            box.Put(Write(classroom, member, by, site + code, invitation.ExpiresAt), member.Id, Lifetime);
            sent++;
        }

        await database.SaveChangesAsync(cancellationToken);
        int without = expected.Count(member => member.Email.Length == 0);
        return new(sent, expected.Count - without - sent, without);
    }

    /// <summary>In both languages: nobody knows yet which one the reader prefers.</summary>
    private Letter Write(Classroom classroom, ClassMember member, string by, string link, DateTimeOffset until)
    {
        var last = TimeZoneInfo.ConvertTime(until, ReaderZone.Find(classroom.TimeZone)!);
        var name = member.Name.Length > 0 ? member.Name : member.StudentNumber;
        var title = classroom.Term.Length > 0 ? $"{classroom.Name} ({classroom.Term})" : classroom.Name;
        var (howKo, howEn) = settings.RegistrationOpen
            ? ("가입하거나 로그인하면 참여합니다. 이미 다른 이메일로 만든 계정이 있으면 그 계정을 써도 됩니다.", "sign up or sign in, with this e-mail address or an account you already have.")
            : ("로그인하면 참여합니다. 계정이 없으면 먼저 관리자에게 요청하세요.", "sign in. If you have no account, ask an administrator for one first.");
        return new Letter(
            member.Email,
            $"수업 초대 · Class invitation: {classroom.Name}",
            $"""
            {(name.Length > 0 ? name + " 님, " : "")}안녕하세요.

            {by} 강사가 KafkaQuiz 수업에 초대합니다: {title}

            아래 주소를 열고 {howKo} {last.ToString("yyyy년 M월 d일", CultureInfo.InvariantCulture)}까지 한 번 쓸 수 있고, 본인만 쓰는 주소이니 남에게 보내지 마세요.

            {link}

            수업 명단에 이 이메일이 있어 보냈습니다. 듣는 수업이 아니라면 이 메일을 무시하세요.

            --

            Hello{(name.Length > 0 ? " " + name : "")},

            {by} invites you to a class on KafkaQuiz: {title}

            Open the link above and {howEn} The link can be used once, until {last.ToString("d MMMM yyyy", CultureInfo.InvariantCulture)}, and is personal, so do not share it.

            You received this e-mail because your address is on the class roster. If this is not your class, ignore it.
            """);
    }
}
