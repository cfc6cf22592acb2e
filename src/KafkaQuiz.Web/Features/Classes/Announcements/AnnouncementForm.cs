using System.Text.Json.Serialization;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Classes.Announcements;

/// <summary>The input for an announcement. When editing one, null fields are left unchanged.</summary>
/// <param name="Title">A single line of up to 100 characters.</param>
/// <param name="Text">Plain text of up to 5000 characters; URLs become links.</param>
/// <param name="ByMail">
/// Whether a new announcement is also emailed to members with a confirmed address; defaults to true if the server can send email.
/// </param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record AnnouncementForm(string? Title, string? Text, bool? ByMail)
{
    /// <summary>Writes the form into an announcement.</summary>
    /// <returns>What is wrong with it; nothing is written then.</returns>
    internal FormErrors Fill(ClassAnnouncement announcement)
    {
        var errors = new FormErrors();
        // It becomes the subject of a mail.
        var title = Title is null ? announcement.Title : string.Join(' ', Remark.Read(Title).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        var text = Text is null ? announcement.Text : Remark.Read(Text);
        if (title.Length == 0) errors["title"] = T("제목을 입력해 주세요.", "Enter a title.");
        else if (Remark.Fault(title, ClassAnnouncement.TitleMaxLength) is { } fault) errors["title"] = fault;
        if (text.Length == 0) errors["text"] = T("공지 내용을 입력해 주세요.", "Enter the text of the announcement.");
        else if (Remark.Fault(text, ClassAnnouncement.TextMaxLength) is { } fault) errors["text"] = fault;
        else if (MarkdownTables.FindExcess(text) is not null) errors["text"] = MarkdownTables.TooLarge.Shown();
        if (errors.Count == 0) (announcement.Title, announcement.Text) = (title, text);
        return errors;
    }
}
