using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Recording;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;

/// <summary>The page on which a lab is tested and published. Other pages embed its forms, and name themselves in <c>back</c>.</summary>
internal static class LabTestPages
{
    public static void Map(IEndpointRouteBuilder labs)
    {
        labs.MapGet("/{lab}/test", ShowAsync);
        labs.MapPost("/{lab}/test", RunAsync);
        labs.MapPost("/{lab}/test/mistakes/{mistake}", ResolveAsync).TakeOnce();
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http, string lab, ManageLabs labs, ReadLabTestPage page, CancellationToken cancellationToken) =>
        await labs.FindAsync(http.User.UserId(), lab, cancellationToken) is { } stored
            ? await page.HandleAsync(http.User.UserId(), stored, cancellationToken)
            : TypedResults.NotFound();

    private static async Task<IResult> RunAsync(
        HttpContext http, string lab, IFormCollection form, ManageLabs labs, TestLab tests, ReadLabTestPage page,
        CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (await labs.FindAsync(user, lab, cancellationToken) is not { } stored) return TypedResults.NotFound();

        string action = form["do"].ToString();
        if (action == "cancel") await tests.CancelAsync(stored, cancellationToken);
        var refusal = action switch
        {
            "test" or "publish" => await tests.StartAsync(user, lab, stored.Yaml, action == "publish", cancellationToken),

            // The author has reviewed the report of one revision, and must not publish another with it.
            "publish-reviewed" or "own-work" when form["revision"] != $"{stored.Revision}" => ResolveMistake.Outdated,
            "publish-reviewed" => await tests.PublishAsync(user, lab, stored.Yaml, cancellationToken),
            "own-work" => await tests.TakeOwnWorkMarkingAsync(user, stored, cancellationToken),
            _ => null,
        };
        return await page.RespondAsync(user, stored, form, refusal, cancellationToken);
    }

    private static async Task<IResult> ResolveAsync(
        HttpContext http,
        string lab,
        string mistake,
        IFormCollection form,
        ManageLabs labs,
        ResolveMistake resolve,
        ReadLabTestPage page,
        CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (await labs.FindAsync(user, lab, cancellationToken) is not { } stored) return TypedResults.NotFound();

        var resolution =
            new MistakeResolution(form["do"], form["hint"], form["hintEn"], ReadBound(form["atLeast"]), ReadBound(form["atMost"]));
        var refusal = await resolve.HandleAsync(user, stored, mistake, resolution, cancellationToken);
        return await page.RespondAsync(user, stored, form, refusal, cancellationToken);
    }

    private static long? ReadBound(string? text) => string.IsNullOrWhiteSpace(text) ? null : RecorderForm.ReadLong(text);
}
