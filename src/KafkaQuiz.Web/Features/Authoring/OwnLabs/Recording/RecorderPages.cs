using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Recording;

/// <summary>The recorder's page and forms. Its terminals, files and brokers use the forms of any practice cluster.</summary>
internal static class RecorderPages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var labs = site.MapGroup("/own-labs").RequireAuthorization(AccountPolicies.Instructor);
        labs.MapPost("/recordings", CreateAsync).TakeOnce().RequireRateLimiting(RateLimits.Costly);
        labs.MapGet("/recordings", () => new SeeOther("/own-labs"));
        labs.MapGet("/{lab}/record", ShowAsync).WithMetadata(AtBench.Recording);
        labs.MapPost("/{lab}/record", ChangeAsync).WithMetadata(AtBench.Recording);
    }

    private static async Task<IResult> CreateAsync(
        HttpContext http, IFormCollection form, RecordLab recorder, ManageLabs labs, CancellationToken cancellationToken)
    {
        int? brokers = RecorderForm.ReadNumber(form["brokers"]);
        var (id, problem) = await recorder.CreateAsync(
            http.User.UserId(), form["title"], form["section"], brokers, form.ContainsKey("logins"), cancellationToken);
        return id is null
            ? await OwnLabPages.RenderListAsync(http, labs, new FormErrors("", problem!), cancellationToken)
            : new SeeOther(RecordingAddress.Page(id));
    }

    /// <summary>A page that only refreshes itself must not pause the cluster that its author is working on in another window.</summary>
    private static async Task<IResult> ShowAsync(HttpContext http, string lab, RecordLab recorder, CancellationToken cancellationToken) =>
        IsQuiet(http) && await recorder.IsCrowdedOutAsync(http.User.UserId(), lab, cancellationToken)
            ? TypedResults.NoContent()
            : await RenderAsync(http, lab, recorder, null, cancellationToken);

    private static async Task<IResult> ChangeAsync(
        HttpContext http,
        string lab,
        IFormCollection form,
        RecordLab recorder,
        ManageLabs labs,
        SaveLab save,
        TestLab tests,
        ReadLabTestPage testPage,
        CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (await labs.FindAsync(user, lab, cancellationToken) is not { Recording: not null }) return TypedResults.NotFound();
        string? problem = await recorder.ChangeAsync(user, lab, RecorderForm.Read(form), cancellationToken);
        if (IsQuiet(http))
            return problem is null
                ? TypedResults.NoContent()
                : TypedResults.Problem(problem, statusCode: StatusCodes.Status422UnprocessableEntity);
        string action = form["do"].ToString();
        if (problem is not null && action != "answer") return await RenderAsync(http, lab, recorder, problem, cancellationToken);

        if (await labs.FindAsync(user, lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        if (action == "answer") return await ReturnToTestAsync(user, stored, form, problem, tests, testPage, cancellationToken);
        var refusal = action switch
        {
            "try" => await save.TryAsync(user, lab, stored.Yaml, cancellationToken),
            "publish" when StoredTest.Find(stored) is not null => null,
            "finish" or "test" or "publish" when form["part"] != "0" =>
                await tests.StartAsync(user, lab, stored.Yaml, publish: false, cancellationToken),
            _ => null,
        };
        return action switch
        {
            "try" or "test" or "publish" when refusal is not null =>
                await RenderAsync(http, lab, recorder, string.Join(' ', refusal.Reasons), cancellationToken),
            "try" => new SeeOther(LabPages.Address(lab)),
            "publish" => new SeeOther(TestLab.Address(lab)),
            _ => new SeeOther(RecordingAddress.Page(lab)),
        };
    }

    /// <summary>The answers about other right ways come from the test's page. If they changed a check, the lab is tested again.</summary>
    private static async Task<IResult> ReturnToTestAsync(
        Guid user, InstructorLab stored, IFormCollection form, string? problem, TestLab tests, ReadLabTestPage testPage,
        CancellationToken cancellationToken)
    {
        var refusal = problem is null ? null : new LabRefusal([problem]);
        if (refusal is null && OtherWayFields.Read(form).Count > 0 && StoredTest.Find(stored) is null)
            refusal = await tests.StartAsync(user, stored.Id, stored.Yaml, publish: false, cancellationToken);
        return await testPage.RespondAsync(user, stored, form, refusal, cancellationToken);
    }

    private static bool IsQuiet(HttpContext http) => http.Request.Headers.ContainsKey("X-Quiet");

    private static async Task<IResult> RenderAsync(
        HttpContext http, string lab, RecordLab recorder, string? problem, CancellationToken cancellationToken)
    {
        if (await recorder.ReadAsync(http.User.UserId(), lab, cancellationToken) is not { } view) return TypedResults.NotFound();

        // The script refreshes only the left column: the picture and the terminals come over the live stream.
        var picture = view.Bench is null || IsQuiet(http) ? null : await view.Bench.LookAsync();
        return RecorderPage.Render(new()
        {
            View = view,
            Picture = picture,
            Problem = problem,
        }, problem is null ? StatusCodes.Status200OK : StatusCodes.Status422UnprocessableEntity);
    }
}
