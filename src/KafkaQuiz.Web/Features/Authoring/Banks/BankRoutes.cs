using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>Guards every address of a bank, of pages and API alike. An endpoint that names no role is for the owner alone.</summary>
internal static class BankRoutes
{
    public static RouteGroupBuilder MapBanks(this IEndpointRouteBuilder routes) =>
        routes.MapGroup("/banks").RequireAuthorization(AccountPolicies.Instructor);

    public static RouteGroupBuilder MapOneBank(this RouteGroupBuilder banks) => banks.MapGroup("/{bank}")
        .AddEndpointFilter((call, next) => call.HttpContext.RequestServices.GetRequiredService<BankGuard>().InvokeAsync(call, next));

    public static RouteHandlerBuilder For(this RouteHandlerBuilder endpoint, BankRole role) => endpoint.WithMetadata(new NeededRole(role));
}

internal sealed record NeededRole(BankRole Role);

internal sealed class BankGuard(BankAccess access, ExamineeKeys keys)
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var http = call.HttpContext;
        var needed = http.GetEndpoint()!.Metadata.GetMetadata<NeededRole>()?.Role ?? BankRole.Owner;
        bool isOpen = await access.TryOpenAsync(http.User, (string)http.GetRouteValue("bank")!, needed, http.RequestAborted);
        bool hasValidName = http.GetRouteValue("name") is not string name || QuestionTexts.IsName(name);
        if (!isOpen || !hasValidName) return TypedResults.NotFound();
        return await IsWithheldAsync(http, access.Opened((string)http.GetRouteValue("bank")!)) ? ExamineeKeysFilter.Refuse(http) : await next(call);
    }

    /// <summary>A bank that a colleague has shared stays closed to somebody who sits an exam from it. Its owner wrote the keys.</summary>
    private async Task<bool> IsWithheldAsync(HttpContext http, OpenBank bank)
    {
        if (bank.Role == BankRole.Owner) return false;
        var withheld = await keys.WithheldAsync(http.User, http.RequestAborted);
        return withheld.Any(question => OwnQuestion.GetBankKey(question) == bank.Key);
    }
}
