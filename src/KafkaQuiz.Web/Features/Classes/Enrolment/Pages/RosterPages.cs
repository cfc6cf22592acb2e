using System.Globalization;
using System.Text.Json;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Pages;

/// <summary>Import of a roster: choose a file, look at every row, confirm.</summary>
internal static class RosterPages
{
    /// <summary>Before the number of a doubtful row that is taken all the same.</summary>
    public const string TakeField = "take";

    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/roster", ShowAsync);
        classes.MapPost("{id:guid}/roster", PreviewAsync).WithLargeForm(SheetUpload.PreviewLimit);
        classes.MapPost("{id:guid}/roster/import", ImportAsync).WithLargeForm(SheetUpload.ConfirmLimit)
            .AddEndpointFilter(PreviewAgainAsync)
            .PreviewLosses()
            .TakeOnce();
    }

    /// <summary>Somebody in the form that confirms: with the row's number and whether it needs a decision.</summary>
    internal sealed record Confirmed(int Row, bool IsSure, RosterEntry Person);

    private static async Task<IResult> ShowAsync(HttpContext http, Guid id, string? sheet, ClassAccess access, CancellationToken cancellationToken) =>
        await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken) is { } seat ? Page(seat, [], sheet) : TypedResults.NotFound();

    private static async Task<IResult> PreviewAsync(HttpContext http, Guid id, IFormCollection form, ImportRoster import, ClassAccess access, CancellationToken cancellationToken)
    {
        if (await SheetUpload.ReadAsync(form, cancellationToken) is not { } file)
        {
            return await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken) is { } seat
                ? Page(seat, new FormErrors("file", T("명단 파일을 선택해 주세요.", "Choose the roster file.")), form["sheet"])
                : TypedResults.NotFound();
        }

        using var content = new MemoryStream(file);
        return await import.PreviewAsync(http.User, id, content, SheetChoice.FromForm(form).ToOptions(canAsk: true), cancellationToken) switch
        {
            null => TypedResults.NotFound(),
            { Refusal: { } refusal } refused => Page(refused.Seat, new FormErrors("file", MemberTexts.Describe(refused.Seat.Class, refusal))),
            var preview => RosterPreviewPage.Render(
                new() { Preview = preview, File = new ReadOnlyMemory<byte>(file), Errors = new FormErrors() }),
        };
    }

    /// <summary>Answers a changed preview with a new one. It comes before <c>TakeOnce</c>, which would store that page with all its names.</summary>
    private static async ValueTask<object?> PreviewAgainAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var http = call.HttpContext;
        if (!http.Request.HasFormContentType || !SheetChoice.NeedsNewPreview(http.Request.Form)) return await next(call);
        var (import, access) = (call.Arguments.OfType<ImportRoster>().Single(), call.Arguments.OfType<ClassAccess>().Single());
        return await PreviewAsync(http, call.Arguments.OfType<Guid>().Single(), http.Request.Form, import, access, http.RequestAborted);
    }

    private static async Task<IResult> ImportAsync(HttpContext http, Guid id, IFormCollection form, ImportRoster import, ClassAccess access, CancellationToken cancellationToken)
    {
        if (Read(form["people"]) is not { } people) return TypedResults.BadRequest();
        var taken = form[TakeField].ToHashSet();
        var chosen = people.Where(one => one.IsSure || taken.Contains(one.Row.ToString(CultureInfo.InvariantCulture))).Select(one => one.Person).ToList();
        return await import.HandleAsync(http.User, id, chosen, cancellationToken) switch
        {
            ImportedRoster imported => new SeeOther(string.Create(CultureInfo.InvariantCulture, $"{LearnersLink.Details(id)}&added={imported.Added}&updated={imported.Updated}")),
            FormErrors errors => Page((await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken))!, new FormErrors("", errors.Values.First())),
            Missing => TypedResults.NotFound(),
        };
    }

    private static RazorComponentResult Page(ClassSeat seat, FormErrors errors, string? sheet = null) =>
        RosterPage.Render(new() { Seat = seat, Errors = errors, Sheet = sheet }).WithStatus(errors);

    private static List<Confirmed>? Read(string? json)
    {
        try
        {
            return JsonSerializer.Deserialize<List<Confirmed>>(json ?? "", JsonSerializerOptions.Web) is { } people && people.All(one => one?.Person is not null) ? people : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
