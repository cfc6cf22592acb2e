using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Mailings.Pages;

/// <summary>The pages behind <see cref="WriteToThem"/>: writing a mail, its preview, and the record of what was sent.</summary>
internal static class MailingPages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/mail", ShowSentAsync);
        classes.MapPost("{id:guid}/mail", SendAsync).TakeOnce();
        classes.MapPost("{id:guid}/mail/preview", PreviewAsync);
        // Switching the language on the preview loads its address without the form.
        classes.MapGet("{id:guid}/mail/preview", ShowSentAsync);
    }

    public static string Address(Guid id) => ClassPages.Address(id) + "/mail";

    /// <summary>The ids share one field, because a form may have only 1,024 values.</summary>
    public static string JoinMembers(IEnumerable<Guid> members) => string.Join(' ', members.Select(member => member.ToString("N")));

    private static MailingForm Read(IFormCollection form)
    {
        string[] ids = form["members"].ToString().Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return new([.. ids.Select(id => Guid.TryParse(id, out var member) ? member : Guid.Empty)], form["subject"], form["text"]);
    }

    private static async Task<IResult> ShowSentAsync(
        HttpContext http, Guid id, int? page, Guid? sent, ReadMailings read, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User, id, page, cancellationToken) is (var seat, var mailings)
            ? SentMailPage.Render(new() { Seat = seat, Sent = mailings, JustSent = sent })
            : TypedResults.NotFound();

    private static async Task<IResult> PreviewAsync(
        HttpContext http, Guid id, IFormCollection form, WriteToLearners write, CancellationToken cancellationToken)
    {
        var typed = Read(form);
        if (await write.PreviewAsync(http.User, id, typed, cancellationToken) is not (var seat, var preview, var errors))
            return TypedResults.NotFound();

        // A list sends only its learners, and the fields that are still empty are no mistake.
        bool isEditing = !form.ContainsKey("text") || form.ContainsKey("edit");
        if (isEditing)
        {
            errors.Remove("subject");
            errors.Remove("text");
        }

        var page = WriteMailPage.Render(new()
        {
            Seat = seat,
            Form = typed,
            Preview = preview,
            Errors = errors,
            IsEditing = isEditing || errors.Count > 0,
        });
        return isEditing ? page : page.WithStatus(errors);
    }

    private static async Task<IResult> SendAsync(
        HttpContext http, Guid id, IFormCollection form, WriteToLearners write, CancellationToken cancellationToken) =>
        await write.HandleAsync(http.User, id, Read(form), cancellationToken) switch
        {
            QueuedMailing queued => new SeeOther($"{Address(id)}?sent={queued.Id}"),
            FormErrors => await PreviewAsync(http, id, form, write, cancellationToken),
            Missing => TypedResults.NotFound(),
        };
}
