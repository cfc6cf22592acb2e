using KafkaQuiz.Content.Korean;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Mailing;
using KafkaQuiz.Web.Features.Classes.Enrolment.Invitations;
using KafkaQuiz.Web.Platform.Mail;

namespace KafkaQuiz.Web.Features.Classes.Announcements;

/// <summary>Somebody who gets the mails of a class.</summary>
/// <param name="Member">Their place in it.</param>
/// <param name="Address">Where they go.</param>
/// <param name="Language">In which their frame is written: <c>ko</c> or <c>en</c>; empty for both, if they have not joined.</param>
internal sealed record MailedMember(ClassMember Member, string Address, string Language);

/// <summary>How mail reaches a learner.</summary>
/// <param name="Outcome">Whether it does, or why not.</param>
/// <param name="To">Null unless it does.</param>
internal sealed record MailRoute(MailingOutcome Outcome, MailedMember? To);

/// <summary>Mails from a class to its members. Each is written with the next save, as all mails are.</summary>
internal sealed class ClassMail(
    KafkaQuizDbContext database, Mailbox box, UnsubscribeLinks links, FollowUpInvitations invitations, Settings settings)
{
    /// <summary>
    /// Whether mails of a class may go to the address of an account. Anybody can sign up with an address that is not theirs: it counts once its owner opened a link that was mailed to
    /// it, or where the class's own roster has the same one.
    /// </summary>
    public static bool MayGoTo(string? address, bool isConfirmed, string onRoster) =>
        !string.IsNullOrEmpty(address) && (isConfirmed || address.Equals(onRoster, StringComparison.OrdinalIgnoreCase));

    /// <summary>The members who get mails: they have joined, want them, and have an address to which they may go.</summary>
    /// <returns>Also how many have joined.</returns>
    public async Task<(List<MailedMember> Reached, int Joined)> MembersAsync(Guid classId, CancellationToken cancellationToken)
    {
        var joined = await (
            from member in database.EnrolledMembers().AsNoTracking()
            where member.ClassId == classId && member.ErasedAt == null
            join account in database.Set<User>() on member.UserId equals account.Id
            select new { Member = member, account.Email, account.EmailConfirmed, account.NoClassMail, account.Language }).ToListAsync(cancellationToken);
        var reached = from one in joined
                      where !one.NoClassMail && MayGoTo(one.Email, one.EmailConfirmed, one.Member.Email)
                      select new MailedMember(one.Member, one.Email!, one.Language);
        return ([.. reached], joined.Count);
    }

    /// <param name="to">For whom it is. It is erased with their place in the class.</param>
    /// <param name="classroom">The class.</param>
    /// <param name="subject">Behind the name of the class.</param>
    /// <param name="text">What it says; below it stand the way to the class and the one to be rid of such mails.</param>
    /// <param name="goodFor">How long it is of use; null for two weeks.</param>
    public void Put(MailedMember to, Classroom classroom, string subject, string text, TimeSpan? goodFor = null)
    {
        // Somebody without an account unsubscribes their roster entry.
        string? unsubscribe = settings.PublicSite is { } site ? site + links.Create(to.Member.UserId ?? to.Member.Id) : null;
        string invitation = to.Member.UserId is null ? invitations.CreateCode(to.Member) : "";
        box.Put(Write(to, classroom, subject, text, invitation, unsubscribe), to.Member.Id, goodFor);
    }

    /// <summary>The mail that <see cref="Put"/> writes, except that its personal links have no codes.</summary>
    public Letter Preview(MailedMember to, Classroom classroom, string subject, string text) =>
        Write(to, classroom, subject, text, "…", settings.PublicSite is { } site ? $"{site}{UnsubscribeLinks.Path}?code=…" : null);

    /// <summary>One of two texts, or both for a reader whose language is not known.</summary>
    public static string Localise(string language, string ko, string en, string separator) =>
        language.Length == 0 ? ko + separator + en : language == English ? en : ko;

    /// <summary>Whether a mail to chosen learners can be addressed to a member: a present learner, whether or not they have joined.</summary>
    public static bool IsAddressable(ClassMember member) =>
        member.IsNamedLearner() && member.LeftAt is null && (member.UserId is not null || member.LeaveRequestedAt is null);

    /// <summary>How each of these members who <see cref="IsAddressable"/> is reached, by their id.</summary>
    public async Task<Dictionary<Guid, MailRoute>> FindLearnerRoutesAsync(
        Guid classId, List<Guid> members, CancellationToken cancellationToken)
    {
        var optOuts = database.Set<RosterOptOut>();
        var learners = await database.EnrolledLearners().AsNoTracking()
            .Where(member => member.ClassId == classId && EF.Parameter(members).Contains(member.Id))
            .LeftJoin(database.Set<User>(), member => member.UserId, account => account.Id, (member, account) => new
            {
                Member = member,
                Address = account == null ? member.Email : account.Email,
                IsConfirmed = account != null && account.EmailConfirmed,
                Language = account == null ? null : account.Language,
                HasOptedOut = account == null ? optOuts.Any(optOut => optOut.MemberId == member.Id) : account.NoClassMail,
            }).ToListAsync(cancellationToken);

        // Somebody who has not joined this class may have turned class mail off in their account.
        var silent = new HashSet<string?>(StringComparer.OrdinalIgnoreCase);
        if (learners.Exists(learner => learner.Member.UserId is null))
            silent.UnionWith(await database.Users.Where(user => user.NoClassMail).Select(user => user.Email).ToListAsync(cancellationToken));

        return learners.Where(learner => IsAddressable(learner.Member)).ToDictionary(learner => learner.Member.Id, learner =>
        {
            if (learner.HasOptedOut || silent.Contains(learner.Address)) return new MailRoute(MailingOutcome.OptedOut, null);
            if (!MayGoTo(learner.Address, learner.IsConfirmed, learner.Member.Email)) return new MailRoute(MailingOutcome.NoAddress, null);
            string language = learner.Language switch { null => "", English => English, _ => Korean };
            return new MailRoute(MailingOutcome.Queued, new(learner.Member, learner.Address!, language));
        });
    }

    private Letter Write(MailedMember to, Classroom classroom, string subject, string text, string invitation, string? unsubscribe)
    {
        var footer = to.Member.UserId is null ? WriteRosterFooter(invitation, unsubscribe) : WriteMemberFooter(classroom, to.Language);
        string body = string.Join("\n\n", footer.OfType<string>().Prepend(text));
        return new Letter(to.Address, $"[{classroom.Name}] {subject}", body) { UnsubscribeUrl = unsubscribe };
    }

    private string?[] WriteMemberFooter(Classroom classroom, string language)
    {
        // A server that sends mail knows its address. Without one, an administrator hands the files on.
        var site = settings.PublicSite;
        KoreanSentence whyKo = $"‘{classroom.Name}’ 수업에 참여하고 있어 보냈습니다. 수업 메일을 받지 않으려면 내 계정에서 끄세요.";
        var why = In(language, whyKo, $"You received this e-mail because you are a member of the class “{classroom.Name}”. To stop e-mails from classes, turn them off under My account.");
        return site is null ? ["--", why] : [$"{site}/classes/{classroom.Id}", "--", why, $"{site}/account#mail"];
    }

    private string?[] WriteRosterFooter(string invitation, string? unsubscribe)
    {
        string join = settings.PublicSite is { } site
            ? "본인 전용 링크로 수업에 참여하세요(전달 금지). · Join the class with your personal link (do not forward it):\n"
                + site + InviteMembers.Path + invitation
            : "초대 메일의 링크로 수업에 참여하세요. · Join the class with the link in your invitation.";
        return
        [
            join,
            "--",
            "수업 명단에 이 이메일이 있어 보냈습니다. · You received this e-mail because your address is on the class roster.",
            unsubscribe is null ? null : $"수신 거부 · Unsubscribe: {unsubscribe}",
        ];
    }
}
