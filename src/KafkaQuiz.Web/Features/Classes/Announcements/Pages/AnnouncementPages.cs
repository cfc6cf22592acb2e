using System.Globalization;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Announcements.Pages;

/// <summary>The pages on which the staff of a class writes and corrects announcements. They are read on the page of the class.</summary>
internal static class AnnouncementPages
{
    /// <summary>In the address of the class's page: to how many members an announcement was just mailed.</summary>
    public const string Mailed = "mailed";

    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/announcements/new", ShowNewAsync);
        classes.MapPost("{id:guid}/announcements", WriteAsync).TakeOnce();
        // The page after a mistake, when it is loaded again.
        classes.MapGet("{id:guid}/announcements", ShowNewAsync);
        classes.MapGet("{id:guid}/announcements/{announcement:guid}", ShowAsync);
        classes.MapPost("{id:guid}/announcements/{announcement:guid}", ChangeAsync);
        classes.MapPost("{id:guid}/announcements/{announcement:guid}/delete", DeleteAsync);
    }

    public static string Address(Guid id) => ClassPages.Address(id) + "/announcements";

    private static Task<IResult> ShowNewAsync(HttpContext http, Guid id, ClassAccess access, ClassMail mail, Settings settings, CancellationToken cancellationToken) =>
        NewAsync(http, id, access, mail, new(null, null, settings.Smtp is not null), [], cancellationToken);

    private static async Task<IResult> NewAsync(
        HttpContext http, Guid id, ClassAccess access, ClassMail mail, AnnouncementForm form, FormErrors errors, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Oversee, cancellationToken) is not { } seat) return TypedResults.NotFound();
        var (reached, joined) = await mail.MembersAsync(id, cancellationToken);
        var user = http.User.UserId();
        return NewAnnouncementPage.Render(new()
        {
            Seat = seat,
            Form = form,
            Errors = errors,
            Reached = reached.Count(one => one.Member.UserId != user),
            // Nobody gets a mail of what they wrote.
            Others = joined - (seat.Member is null ? 0 : 1),
        }).WithStatus(errors);
    }

    private static async Task<IResult> WriteAsync(
        HttpContext http, Guid id, IFormCollection form, WriteAnnouncement write, ClassAccess access, ClassMail mail, CancellationToken cancellationToken)
    {
        var typed = new AnnouncementForm(form["title"], form["text"], form["mail"] == "1");
        return await write.HandleAsync(http.User, id, typed, cancellationToken) switch
        {
            Announced announced => new SeeOther(string.Create(CultureInfo.InvariantCulture, $"{ClassPages.Address(id)}?{Mailed}={announced.Mailed}")),
            FormErrors errors => await NewAsync(http, id, access, mail, typed, errors, cancellationToken),
            Missing => TypedResults.NotFound(),
        };
    }

    private static Task<IResult> ShowAsync(HttpContext http, Guid id, Guid announcement, WriteAnnouncement write, CancellationToken cancellationToken) =>
        EditAsync(http, id, announcement, write, null, [], cancellationToken);

    private static async Task<IResult> EditAsync(
        HttpContext http, Guid id, Guid announcement, WriteAnnouncement write, AnnouncementForm? typed, FormErrors errors, CancellationToken cancellationToken) =>
        await write.FindAsync(http.User, id, announcement, cancellationToken) is (var seat, var found)
            ? EditAnnouncementPage.Render(new(seat, found, typed ?? new(found.Title, found.Text, null), errors)).WithStatus(errors)
            : TypedResults.NotFound();

    private static async Task<IResult> ChangeAsync(
        HttpContext http, Guid id, Guid announcement, IFormCollection form, WriteAnnouncement write, CancellationToken cancellationToken) =>
        await write.ChangeAsync(http.User, id, announcement, Read(form.Changes()), cancellationToken) switch
        {
            Data.Classes.ClassAnnouncement => new SeeOther(ClassPages.Address(id)),
            FormErrors errors => await EditAsync(http, id, announcement, write, Read(form), errors, cancellationToken),
            Missing => TypedResults.NotFound(),
        };

    private static async Task<IResult> DeleteAsync(HttpContext http, Guid id, Guid announcement, WriteAnnouncement write, CancellationToken cancellationToken) =>
        (await write.DeleteAsync(http.User, id, announcement, cancellationToken)).IsDone ? new SeeOther(ClassPages.Address(id)) : TypedResults.NotFound();

    private static AnnouncementForm Read(IFormCollection form) => new(form["title"], form["text"], null);
}
