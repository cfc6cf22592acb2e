using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Features.Completion.OfClasses;

namespace KafkaQuiz.Web.Features.Completion.Finishing;

/// <summary>The validated part of a <see cref="FinishForm"/> that decides who gets a certificate, and what it prints.</summary>
/// <param name="Imprint">What all certificates print.</param>
/// <param name="Contact">May be empty.</param>
/// <param name="Names">By member, of those who get a new certificate.</param>
/// <param name="Excused">The members who complete although they are excused from every requirement.</param>
internal sealed record CertificateOrder(ClassImprint Imprint, string Contact, Dictionary<Guid, string> Names, List<Guid> Excused)
{
    /// <summary>Precedes a member's id in the name of a field.</summary>
    public const string NameField = "names.";

    /// <returns>An order that is valid only if nothing was added to <paramref name="errors"/>.</returns>
    public static CertificateOrder Parse(FinishForm form, FinishState state, DateTimeOffset now, FormErrors errors)
    {
        var imprint = ReadImprint(form, state, now, errors);
        var excused = ReadExcused(form, state, errors);
        List<LearnerOutcome> recipients = [.. state.GetRecipients(imprint), .. excused];
        string contact = ReadText("contact", form.Contact, state.Contact, IssuedCertificate.IssuerMaxLength, errors);
        if (imprint.Issuer != state.Issuer && !state.MayNameIssuer)
            errors["issuer"] = T("발급 기관은 관리자만 바꿀 수 있습니다.", "Only an administrator can change the issuer.");
        if (recipients.Count > 0 && imprint.Issuer.Length == 0)
            errors.TryAdd("issuer", T("수료증을 발급하는 기관의 이름을 입력해 주세요.", "Enter the organisation that issues the certificates."));
        if (recipients.Count > 0 && contact.Length == 0 && !state.HasLastingAddress)
            errors.TryAdd("contact", T("진위 확인 문의를 받을 전화번호나 이메일을 입력해 주세요.", "Enter a phone number or e-mail address for verification."));

        var members = state.Learners.Select(learner => learner.MemberId.ToString());
        if (form.Names?.Keys.Except(members).FirstOrDefault() is { } unknown)
            errors["names"] = T($"이 수업의 학습자가 아닙니다: {unknown}", $"Not a learner of this class: {unknown}");

        var names = new Dictionary<Guid, string>();
        foreach (var learner in recipients)
        {
            if (ReadName(learner, form, imprint, errors) is { } name) names[learner.MemberId] = name;
        }

        return new(imprint, contact, names, excused.ConvertAll(learner => learner.MemberId));
    }

    private static ClassImprint ReadImprint(FinishForm form, FinishState state, DateTimeOffset now, FormErrors errors)
    {
        string name = ReadText("className", form.ClassName, state.Class.Name, User.DisplayNameMaxLength, errors);
        string term = ReadText("term", form.Term, state.Class.Term, User.DisplayNameMaxLength, errors);
        string issuer = ReadText("issuer", form.Issuer, state.Issuer, IssuedCertificate.IssuerMaxLength, errors);
        if (name.Length == 0) errors["className"] = T("수업 이름을 입력해 주세요.", "Enter the name of the class.");

        var stored = SetTrainingDetails.ToForm(state.Class);
        var training = new TrainingForm(form.Start ?? stored.Start, form.End ?? stored.End, form.Hours ?? stored.Hours);
        var (start, end, minutes) = SetTrainingDetails.Parse(training, errors);
        return new(name, term, issuer, start, end, minutes) { CompletedOn = ReadCompletionDay(form, state, now, errors) };
    }

    private static DateOnly? ReadCompletionDay(FinishForm form, FinishState state, DateTimeOffset now, FormErrors errors)
    {
        const string Field = "completedOn";
        if (string.IsNullOrWhiteSpace(form.CompletedOn)) return null;

        var day = ClassCalendar.ParseDay(Field, form.CompletedOn, errors);
        if (day > new ClassCalendar(state.Class).GetDay(now))
            errors[Field] = T("오늘이나 그 이전의 날짜를 입력해 주세요.", "Enter today's date or an earlier one.");
        if (form.Replace != true)
            errors.TryAdd(Field, T("수료일을 바꾸려면 재발급을 선택하세요.", "To change the date, choose to replace issued certificates."));
        return day;
    }

    private static List<LearnerOutcome> ReadExcused(FinishForm form, FinishState state, FormErrors errors)
    {
        var chosen = (form.Excused ?? []).ToHashSet();

        // A repeated request names learners who have completed by now.
        var known = state.Learners.Where(learner => chosen.Contains(learner.MemberId) && (learner.IsExcused || learner.Completes)).ToList();
        if (known.Count < chosen.Count)
        {
            errors["excused"] = T(
                "모든 수료 조건을 면제받은 학습자만 선택할 수 있습니다.", "Only a learner who is excused from every requirement can be chosen.");
        }

        return known.FindAll(learner => learner.IsExcused);
    }

    /// <returns>Null if the learner gets no new certificate.</returns>
    private static string? ReadName(LearnerOutcome learner, FinishForm form, ClassImprint imprint, FormErrors errors)
    {
        string typed = form.Names?.GetValueOrDefault(learner.MemberId.ToString()) ?? learner.Name;
        if (string.IsNullOrWhiteSpace(typed)) return null;

        string field = NameField + learner.MemberId;
        if (IssueCertificate.ReadName(typed, out string error) is not { } name)
        {
            errors[field] = error;
            return null;
        }

        if (learner.Certificate is not { } issued) return name;
        if (form.Replace == true) return issued.Name == name && !learner.IsOutdated(imprint) ? null : name;
        if (issued.Name != name)
        {
            errors[field] = T(
                $"이미 ‘{issued.Name}’ 이름으로 발급했습니다. 바꾸려면 재발급을 선택하세요.",
                $"It was already issued to “{issued.Name}”. To change the name, choose to replace issued certificates.");
        }

        return null;
    }

    private static string ReadText(string field, string? typed, string current, int maxLength, FormErrors errors)
    {
        if (typed is null || typed == current) return current;
        if (string.IsNullOrWhiteSpace(typed)) return "";
        if (IssueCertificate.ReadName(typed, out string error, maxLength) is { } text) return text;

        errors[field] = error;
        return current;
    }
}
