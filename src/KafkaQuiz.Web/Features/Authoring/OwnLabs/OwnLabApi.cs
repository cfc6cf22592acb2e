using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs;

/// <summary>A lab to create.</summary>
/// <param name="CopyOf">Id of the course lab, own lab or shared lab to copy; omit it to start from a small example.</param>
internal sealed record NewOwnLabBody(string? CopyOf);

/// <summary>A lab to save.</summary>
/// <param name="Yaml">The lab. It is saved as a draft, even with errors.</param>
/// <param name="Revision">The revision that this change is based on.</param>
/// <param name="Publish">Whether to also publish it as the next version. Publishing requires the lab's solution to pass its checks.</param>
[WritesBack(typeof(OwnLabJson))]
internal sealed record OwnLabBody(string? Yaml, int? Revision, bool? Publish);

/// <summary>An instructor's saved lab.</summary>
/// <param name="Id">Assignments refer to the lab as <c>lab:ID</c>.</param>
/// <param name="Title">Title of the last working copy that had no errors.</param>
/// <param name="Yaml">The working copy.</param>
/// <param name="Revision">Send this with the next save.</param>
/// <param name="PublishedVersion">The version that learners get; 0 if there is none yet.</param>
/// <param name="HasDraft">Whether it has unpublished changes.</param>
/// <param name="Problems">Errors and warnings of the working copy.</param>
internal sealed record OwnLabJson(
    string Id, string Title, string Yaml, int Revision, int PublishedVersion, bool HasDraft, IReadOnlyList<LabProblem> Problems)
{
    /// <summary>The mistakes that passed, or could not be judged, when the working copy was tested. They do not prevent publishing.</summary>
    public IReadOnlyList<LabMistakeJson> Warnings { get; init; } = [];
}

/// <summary>Instructors' labs under <c>/api/v1</c>: the same use cases as the pages.</summary>
internal static class OwnLabApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var labs = api.MapGroup("/own-labs").RequireAuthorization(AccountPolicies.Instructor).WithTags("banks");
        labs.MapGet("", ListAsync).WithSummary("List your labs and those shared with you");
        labs.MapPost("", CreateAsync).TakeOnce().WithSummary("Create a private lab from an example or by copying another lab");
        labs.MapGet("/{lab}", FindAsync).WithSummary("Get one of your labs as YAML, with its validation errors");
        labs.MapPut("/{lab}", SaveAsync).RequireRateLimiting(RateLimits.Costly).ProducesProblem(StatusCodes.Status409Conflict)
            .WithMetadata(ProgramLabEndpoints.Limit)
            .WithSummary("Save or publish a lab; returns 409 if it has been saved elsewhere since your revision");
        labs.MapDelete("/{lab}", DeleteAsync).WithSummary("Delete a lab that is not used by any assignment");
        LabSharingEndpoints.MapApi(labs);
        labs.MapGet("/{lab}/versions", ListVersionsAsync).WithSummary("List the published versions of a lab");
        labs.MapPost("/{lab}/trial", TryAsync).WithMetadata(AtBench.Here).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Start a new session of the saved draft on a practice cluster; retrieve it from /labs/{lab}/session");
        LabTestApi.Map(labs);
        ProgramLabEndpoints.MapApi(labs);
    }

    private static async Task<Ok<List<OwnLabEntry>>> ListAsync(HttpContext http, ManageLabs labs, CancellationToken cancellationToken) =>
        TypedResults.Ok(await labs.ListAsync(http.User.UserId(), cancellationToken));

    private static async Task<Results<Ok<OwnLabJson>, ValidationProblem>> CreateAsync(
        HttpContext http, NewOwnLabBody body, ManageLabs labs, SaveLab save, CancellationToken cancellationToken)
    {
        var (lab, errors) = await labs.CreateAsync(http.User.UserId(), body.CopyOf, cancellationToken);
        return lab is null ? errors.ToProblem() : TypedResults.Ok(ToJson(lab, save));
    }

    private static async Task<Results<Ok<OwnLabJson>, NotFound>> FindAsync(
        HttpContext http, string lab, ManageLabs labs, SaveLab save, CancellationToken cancellationToken) =>
        await labs.FindReadableAsync(http.User.UserId(), lab, cancellationToken) is { } stored
            ? TypedResults.Ok(ToJson(stored, save))
            : TypedResults.NotFound();

    private static async Task<Results<Ok<OwnLabJson>, NotFound, ValidationProblem, ProblemHttpResult>> SaveAsync(
        HttpContext http, string lab, OwnLabBody body, ManageLabs labs, SaveLab save, TestLab tests, CancellationToken cancellationToken)
    {
        var owner = http.User.UserId();
        if (await labs.FindAsync(owner, lab, cancellationToken) is null) return TypedResults.NotFound();

        string yaml = SaveLab.Normalize(body.Yaml);
        var refusal = await save.SaveAsync(lab, yaml, body.Revision, cancellationToken);
        if (refusal is null && body.Publish == true) refusal = await tests.PublishAsync(owner, lab, yaml, cancellationToken);
        if (refusal is { IsConflict: true }) return TypedResults.Problem(refusal.Reasons[0], statusCode: StatusCodes.Status409Conflict);
        if (refusal is not null) return ToProblem(refusal);

        if (await labs.FindAsync(owner, lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        return TypedResults.Ok(ToJson(stored, save));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> DeleteAsync(
        HttpContext http, string lab, ManageLabs labs, CancellationToken cancellationToken)
    {
        if (await labs.FindOwnedAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        var errors = await labs.DeleteAsync(stored, cancellationToken);
        return errors.Count == 0 ? TypedResults.NoContent() : errors.ToProblem();
    }

    private static async Task<Results<Ok<List<OwnLabVersionEntry>>, NotFound>> ListVersionsAsync(
        HttpContext http, string lab, ManageLabs labs, CancellationToken cancellationToken) =>
        await labs.FindReadableAsync(http.User.UserId(), lab, cancellationToken) is { } stored
            ? TypedResults.Ok(await labs.ListVersionsAsync(stored, cancellationToken))
            : TypedResults.NotFound();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> TryAsync(
        HttpContext http, string lab, ManageLabs labs, SaveLab save, CancellationToken cancellationToken)
    {
        var owner = http.User.UserId();
        if (await labs.FindAsync(owner, lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        return await save.TryAsync(owner, lab, stored.Yaml, cancellationToken) is { } refusal
            ? ToProblem(refusal)
            : TypedResults.NoContent();
    }

    private static ValidationProblem ToProblem(LabRefusal refusal) =>
        new FormErrors("yaml", string.Join('\n', refusal.Reasons)).ToProblem();

    private static OwnLabJson ToJson(InstructorLab lab, SaveLab save) =>
        new(lab.Id, lab.Title, lab.Yaml, lab.Revision, lab.PublishedVersion, lab.HasDraft, save.Validate(lab, lab.Yaml))
        {
            Warnings = LabTestApi.ListWarnings(lab),
        };
}
