using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Platform.Api.Input;

namespace KafkaQuiz.Web.Features.Completion.Validity;

/// <summary>The validity of a class's completions, for its form and the API.</summary>
internal static class ValidityEndpoints
{
    /// <summary>The box with which an instructor agrees that existing completions stop expiring.</summary>
    public const string ConfirmedField = "liftsExpiries";

    private const string Route = "{id:guid}/completion/validity";

    public static string Address(Guid classId) => ClassPages.Address(classId) + "/completion/validity";

    public static void MapPages(IEndpointRouteBuilder classes) => classes.MapPost(Route, SubmitAsync);

    public static void MapApi(IEndpointRouteBuilder classes)
    {
        classes.MapGet(Route, GetAsync).WithSummary("Get how long completions of the class are valid, and what renews them");
        classes.MapPut(Route, SetAsync).WithSummary("Set how long new completions are valid and what renews them, or remove the expiry");
    }

    private static async Task<Results<Ok<ValidityForm>, NotFound>> GetAsync(
        HttpContext http, Guid id, ClassAccess access, SetValidity validity, CancellationToken cancellationToken) =>
        await access.FindAsync(http.User, id, ClassAct.See, cancellationToken) is null
            ? TypedResults.NotFound()
            : TypedResults.Ok(await validity.ReadAsync(id, cancellationToken));

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SetAsync(
        HttpContext http, Guid id, ValidityForm body, SetValidity validity, CancellationToken cancellationToken)
    {
        var stored = await validity.ReadAsync(id, cancellationToken);
        var form = SentFields.Of(http).Has(nameof(body.Months))
            ? body with { Renewal = body.Renewal ?? stored.Renewal }
            // A list without stored months would have no effect. 0 is refused with the allowed range.
            : new(stored.Months ?? (body.Renewal is [_, ..] ? 0 : null), body.Renewal ?? stored.Renewal);
        return (await validity.HandleAsync(http.User, id, form, cancellationToken)).ToApi();
    }

    private static async Task<IResult> SubmitAsync(
        HttpContext http, Guid id, IFormCollection form, ClassAccess access, SetValidity validity, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken) is not { } seat) return TypedResults.NotFound();

        // Text that is not a number becomes 0, which is refused with the allowed range.
        string months = form["months"].ToString();
        var typed = new ValidityForm(
            string.IsNullOrWhiteSpace(months) ? null : TypedNumber.Whole(months, "개월") ?? 0, [.. form["renewal"].OfType<string>()]);
        int lifted =
            typed.Months is null && !form.ContainsKey(ConfirmedField) ? await validity.CountExpiringAsync(id, cancellationToken) : 0;
        if (lifted > 0)
        {
            var stored = await validity.ReadSettingsAsync(id, cancellationToken);
            return ValidityPage.Render(
                new() { Seat = seat, Settings = stored, Typed = typed, Lifted = lifted }, StatusCodes.Status409Conflict);
        }

        var answer = await validity.HandleAsync(http.User, id, typed, cancellationToken);
        if (answer is not FormErrors errors) return new SeeOther($"{ClassPages.Address(id)}/schedule?saved=validity#validity");

        var settings = await validity.ReadSettingsAsync(id, cancellationToken);
        return ValidityPage.Render(new() { Seat = seat, Settings = settings, Typed = typed, Errors = errors })
            .WithStatus(errors);
    }
}
