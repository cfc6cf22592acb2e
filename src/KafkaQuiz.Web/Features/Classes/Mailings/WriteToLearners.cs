using System.Security.Claims;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Announcements;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Classes.Mailings;

/// <summary>A mail before it is sent.</summary>
/// <param name="Recipients">Who is addressed, and whether the mail reaches them.</param>
/// <param name="Subject">The subject as the first recipient gets it; empty while the mail is incomplete.</param>
/// <param name="Text">The same for the whole text, with its footer.</param>
public sealed record MailingPreview(IReadOnlyList<MailingRecipient> Recipients, string Subject, string Text);

/// <summary>The outcome of sending a mail.</summary>
/// <param name="Id">Id of its record.</param>
/// <param name="Queued">The number of learners who get it by e-mail.</param>
public sealed record QueuedMailing(Guid Id, int Queued);

/// <summary>Mails chosen learners of a class, including those who have not joined, and stores the message for their class page.</summary>
internal sealed class WriteToLearners(
    ClassAccess access, ClassMembers members, ClassMail mail, LongWriteGuard longWrites, KafkaQuizDbContext database, TimeProvider time)
{
    /// <summary>The recipients are listed even if the form has errors, because the page shows them beside the empty form.</summary>
    /// <returns>Null if the user may not write to the class.</returns>
    public async Task<(ClassSeat Seat, MailingPreview Preview, FormErrors Errors)?> PreviewAsync(
        ClaimsPrincipal user, Guid classId, MailingForm form, CancellationToken cancellationToken)
    {
        if (await access.FindForFollowUpAsync(user, classId, cancellationToken) is not { } seat) return null;
        var draft = await PrepareAsync(user, seat.Class, form, cancellationToken);
        List<MailingRecipient> recipients = [.. draft.Addressed.Select(to => MailingRecipient.From(to.Entry, to.Route.Outcome))];
        if (draft.Errors.Count > 0) return (seat, new(recipients, "", ""), draft.Errors);

        if (draft.Mailed.FirstOrDefault() is not { } first) return (seat, new(recipients, draft.Subject, draft.SignedText), draft.Errors);

        var letter = mail.Preview(first, seat.Class, draft.Subject, draft.SignedText);
        return (seat, new(recipients, letter.Subject, letter.Text), draft.Errors);
    }

    public async Task<ClassAnswer<QueuedMailing>> HandleAsync(
        ClaimsPrincipal user, Guid classId, MailingForm form, CancellationToken cancellationToken)
    {
        if (await access.FindForFollowUpAsync(user, classId, cancellationToken) is not { } seat) return new Missing();
        return await database.InOneTransactionAsync(() => SendAsync(user, seat.Class, form, cancellationToken), cancellationToken);
    }

    private async Task<ClassAnswer<QueuedMailing>> SendAsync(
        ClaimsPrincipal user, Classroom classroom, MailingForm form, CancellationToken cancellationToken)
    {
        bool isLong = form.Members?.Count > LongWriteGuard.MaxLearners;
        if (isLong && await longWrites.CheckAsync(classroom, cancellationToken) is { } refusal) return refusal;

        var draft = await PrepareAsync(user, classroom, form, cancellationToken);
        if (draft.Errors.Count > 0) return draft.Errors;

        var now = time.GetUtcNow();
        var id = Guid.CreateVersion7(now);
        database.Add(new ClassMailing
        {
            Id = id,
            ClassId = classroom.Id,
            Subject = draft.Subject,
            Text = draft.Text,
            By = user.UserId(),
            At = now,
        });
        foreach (var (entry, route) in draft.Addressed)
            database.Add(new ClassMailingRecipient { MailingId = id, MemberId = entry.Member.Id, Outcome = route.Outcome });
        foreach (var to in draft.Mailed) mail.Put(to, classroom, draft.Subject, draft.SignedText);
        await database.SaveChangesAsync(cancellationToken);
        return new QueuedMailing(id, draft.Mailed.Count());
    }

    private async Task<Draft> PrepareAsync(ClaimsPrincipal user, Classroom classroom, MailingForm form, CancellationToken cancellationToken)
    {
        var errors = new FormErrors();
        var (subject, text) = form.Read(errors);
        var chosen = (form.Members ?? []).ToHashSet();
        var routes = await mail.FindLearnerRoutesAsync(classroom.Id, [.. chosen], cancellationToken);
        var addressable = routes.Keys.ToList();
        var entries = await members.ReadAsync(
            database.Set<ClassMember>().Where(member => EF.Parameter(addressable).Contains(member.Id)), cancellationToken);
        var addressed = entries.Select(entry => (entry, routes[entry.Member.Id]));
        var draft = new Draft([.. addressed], subject, text, user.Identity?.Name ?? "", errors);

        if (classroom.ArchivedAt is not null)
        {
            errors[""] = T("보관한 수업에서는 메일을 보낼 수 없습니다.", "An archived class cannot send mail.");
        }
        else if (chosen.Count == 0 || draft.Addressed.Count < chosen.Count)
        {
            errors[""] = T(
                "받는 사람이 없거나, 이 수업의 학습자가 아닌 사람이 있습니다. 목록으로 돌아가 다시 선택하세요.",
                "Nobody is selected, or somebody selected is not a learner of this class. Go back to the list and select again.");
        }
        else if (!draft.Mailed.Any() && draft.Addressed.TrueForAll(to => to.Entry.Member.UserId is null))
        {
            errors[""] = T("선택한 학습자 중 메일을 받을 수 있는 사람이 없습니다.", "None of the selected learners can be reached by e-mail.");
        }

        return draft;
    }

    private sealed record Draft(
        List<(MemberEntry Entry, MailRoute Route)> Addressed, string Subject, string Text, string Author, FormErrors Errors)
    {
        public IEnumerable<MailedMember> Mailed => Addressed.Select(to => to.Route.To).OfType<MailedMember>();

        public string SignedText => $"{Text}\n\n{Author}".TrimEnd();
    }
}
