using KafkaQuiz.Content;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Accounts.Mailing;
using KafkaQuiz.Web.Host;
using KafkaQuiz.Web.Mail;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Classes.Announcements;

/// <summary>Somebody who gets the mails of a class.</summary>
/// <param name="Member">Their place in it.</param>
/// <param name="Address">Where they go.</param>
/// <param name="Language">In which their frame is written: <c>ko</c> or <c>en</c>.</param>
internal sealed record MailedMember(ClassMember Member, string Address, string Language);

/// <summary>Mails from a class to its members. Each is written with the next save, as all mails are.</summary>
internal sealed class ClassMail(KafkaQuizDbContext database, Mailbox box, UnsubscribeLinks links, Settings settings)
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
        // A server that sends mail knows its address. Without one, an administrator hands the files on.
        var site = settings.PublicSite;
        KoreanSentence whyKo = $"‘{classroom.Name}’ 수업에 참여하고 있어 보냈습니다. 수업 메일을 받지 않으려면 내 계정에서 끄세요.";
        var why = In(to.Language, whyKo, $"You received this e-mail because you are a member of the class “{classroom.Name}”. To stop e-mails from classes, turn them off under My account.");
        string[] parts = site is null ? [text, "--", why] : [text, $"{site}/classes/{classroom.Id}", "--", why, $"{site}/account#mail"];
        var letter = new Letter(to.Address, $"[{classroom.Name}] {subject}", string.Join("\n\n", parts))
        {
            UnsubscribeUrl = site is not null && to.Member.UserId is { } user ? site + links.Create(user) : null,
        };
        box.Put(letter, to.Member.Id, goodFor);
    }
}
