using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Lti.Registering;

/// <summary>What the administrator's LMS pages do, for programs.</summary>
internal static class RegistrationApi
{
    /// <param name="Url">The URL to enter in the LMS. It can register one LMS and is valid for a week.</param>
    internal sealed record RegistrationLinkJson(string Url);

    /// <param name="Id">The key id, as in the published key set.</param>
    /// <param name="CreatedAt">When the key was created.</param>
    internal sealed record SigningKeyJson(string Id, DateTimeOffset CreatedAt);

    public static void Map(IEndpointRouteBuilder api)
    {
        var lms = api.MapGroup("/admin/lms").RequireAuthorization(AccountPolicies.Administrator)
            .WithMetadata(new TokenScope(TokenScope.Admin)).WithTags("administration");
        lms.MapGet("/registrations", ListAsync).WithSummary("List the registered learning management systems");
        lms.MapPost("/registrations", AddAsync).TakeOnce().WithSummary("Register an LMS manually");
        lms.MapPut("/registrations/{id:guid}", ReplaceAsync).WithSummary("Replace all settings of a registration");
        lms.MapDelete("/registrations/{id:guid}", DeleteAsync).WithSummary("Delete a disabled registration");
        lms.MapPost("/links", CreateLink).WithSummary("Create a dynamic registration link from a name, a product and sites");
        lms.MapGet("/signing-key", ReadKeyAsync).WithSummary("Get the key used to sign messages to an LMS");
        lms.MapPost("/keys/{key}/retire", RetireKeyAsync).WithSummary("Retire a signing key and switch to the next one");
        lms.MapGet("/failures", ListFailuresAsync)
            .WithSummary("List the most recent failed launches, registrations, roster reads and score submissions");
    }

    private static async Task<Ok<List<RegisteredLms>>> ListAsync(ManageRegistrations registrations, CancellationToken cancellationToken) =>
        TypedResults.Ok(await registrations.ListAsync(cancellationToken));

    private static async Task<Results<Ok<RegisteredLms>, NotFound, ValidationProblem>> AddAsync(
        RegistrationForm body, ManageRegistrations registrations, CancellationToken cancellationToken) =>
        (await registrations.SaveAsync(null, body, cancellationToken)).ToApi(saved => saved);

    private static async Task<Results<Ok<RegisteredLms>, NotFound, ValidationProblem>> ReplaceAsync(
        Guid id, RegistrationForm body, ManageRegistrations registrations, CancellationToken cancellationToken) =>
        (await registrations.SaveAsync(id, body, cancellationToken)).ToApi(saved => saved);

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> DeleteAsync(
        Guid id, ManageRegistrations registrations, CancellationToken cancellationToken) =>
        (await registrations.DeleteAsync(id, cancellationToken)).ToApi();

    private static Results<Ok<RegistrationLinkJson>, NotFound, ValidationProblem> CreateLink(
        HttpContext http, RegistrationForm body, DynamicRegistration registration) =>
        registration.CreateLink(http.Request, body).ToApi(url => new RegistrationLinkJson(url));

    private static async Task<Ok<SigningKeyJson>> ReadKeyAsync(ToolKeys keys, CancellationToken cancellationToken)
    {
        var signing = (await keys.ActiveAsync(cancellationToken))[0];
        return TypedResults.Ok(new SigningKeyJson(signing.Id, signing.CreatedAt));
    }

    private static async Task<Ok<SigningKeyJson>> RetireKeyAsync(string key, ToolKeys keys, CancellationToken cancellationToken)
    {
        await keys.RetireAsync(key, cancellationToken);
        return await ReadKeyAsync(keys, cancellationToken);
    }

    private static async Task<Ok<List<LmsFailure>>> ListFailuresAsync(
        [Values(typeof(LtiActivity), IgnoresCase = true)] string? activity, Diagnostics diagnostics, CancellationToken cancellationToken) =>
        TypedResults.Ok(await diagnostics.ListAsync(activity, cancellationToken));
}
