namespace KafkaQuiz.Web.Features.Classes.Mailings;

/// <summary>A mail to some learners of a class.</summary>
/// <param name="Members">The member ids of the recipients, whether or not they have joined.</param>
/// <param name="Subject">A single line of up to 100 characters.</param>
/// <param name="Text">Plain text of up to 5000 characters.</param>
public sealed record MailingForm(IReadOnlyList<Guid>? Members, string? Subject, string? Text)
{
    /// <summary>Returns the subject and the text as they are sent, and adds what is wrong with them to the errors.</summary>
    internal (string Subject, string Text) Read(FormErrors errors)
    {
        string subject = string.Join(' ', Remark.Read(Subject).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        string text = Remark.Read(Text);
        if (subject.Length == 0) errors["subject"] = T("제목을 입력해 주세요.", "Enter a subject.");
        else if (Remark.Fault(subject, ClassMailing.SubjectMaxLength) is { } fault) errors["subject"] = fault;
        if (text.Length == 0) errors["text"] = T("내용을 입력해 주세요.", "Enter a message.");
        else if (Remark.Fault(text, ClassMailing.TextMaxLength) is { } fault) errors["text"] = fault;
        return (subject, text);
    }
}
