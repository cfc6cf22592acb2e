using KafkaQuiz.Web.Features.Accounts.Tokens;
using KafkaQuiz.Web.Platform.Api.Input;
using Microsoft.Extensions.Options;
using JsonOptions = Microsoft.AspNetCore.Http.Json.JsonOptions;

namespace KafkaQuiz.Web.Platform.Api;

/// <summary>
/// Checks the scopes and the input of every API call. It is middleware because ASP.NET Core refuses a body that it cannot bind before
/// any endpoint filter runs, and without saying why.
/// </summary>
internal sealed class ApiCallCheck(RequestDelegate next, Settings settings, IOptions<JsonOptions> json)
{
    public Task InvokeAsync(HttpContext http) =>
        http.GetEndpoint()?.Metadata.GetMetadata<EndpointInput>() is { } input ? CheckAsync(http, input) : next(http);

    private async Task CheckAsync(HttpContext http, EndpointInput input)
    {
        var refusal = MissingScopes.Check(http, settings) ?? await input.CheckAsync(http, json.Value.SerializerOptions);
        if (refusal is not null)
        {
            await refusal.ExecuteAsync(http);
            return;
        }

        await next(http);

        // Use cases answer "not found" for what the caller may not access, but a token's owner already knows that it exists.
        bool isNotFound = http.Response is { StatusCode: StatusCodes.Status404NotFound, HasStarted: false };
        if (isNotFound && http.RequestServices.GetRequiredService<WithheldAccess>().WasNeeded)
            await MissingScopes.ToProblem(http, settings, [TokenScope.Admin]).ExecuteAsync(http);
    }
}
