using KafkaQuiz.Data.Banks;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Sharing;

/// <summary>A class's access to a bank.</summary>
/// <param name="Class">The id of a class that uses the bank.</param>
/// <param name="Access">Which questions the class may use.</param>
internal sealed record BankClassBody(Guid? Class, [Values(typeof(BankClassAccess), Except = ["existing"])] string? Access);

/// <summary>The new owner of a bank.</summary>
/// <param name="Owner">The e-mail address of an instructor's account.</param>
internal sealed record BankOwnerBody(string? Owner);

/// <summary>The classes and the owner of a bank, under <c>/api/v1</c>.</summary>
internal static class SharingApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var bank = api.MapBanks().WithTags("banks").MapOneBank();
        bank.MapGet("/classes", ListClassesAsync).WithSummary("List the classes that use a bank, with their staff and access");
        bank.MapPut("/classes", SetAccessAsync).WithSummary("Revoke a class's access to a bank, or give it every question");
        bank.MapPut("/owner", TransferAsync).WithSummary("Transfer a bank to another instructor; you remain an editor");

        var ownerless = api.MapGroup(SharingPages.OwnerlessAddress).RequireAuthorization(AccountPolicies.Administrator).WithTags("banks");
        ownerless.MapGet("", ListOwnerlessAsync).WithSummary("List the banks that have no owner");
        ownerless.MapPut("/{key}/owner", AssignOwnerAsync).WithSummary("Give an owner to a bank that has none");
    }

    private static Results<NoContent, NotFound, ValidationProblem> ToResult(FormErrors errors) =>
        errors.Count > 0 ? errors.ToProblem() : TypedResults.NoContent();

    private static async Task<Results<Ok<List<BankClass>>, NotFound>> ListClassesAsync(
        string bank, BankAccess access, BankClasses classes, CancellationToken cancellationToken) =>
        TypedResults.Ok(await classes.ListAsync(access.Opened(bank), cancellationToken));

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SetAccessAsync(
        string bank, BankClassBody body, BankAccess access, BankClasses classes, CancellationToken cancellationToken) =>
        ToResult(await classes.SetAccessAsync(access.Opened(bank), body.Class, body.Access, cancellationToken));

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> TransferAsync(
        string bank, BankOwnerBody body, BankAccess access, TransferBank transfer, CancellationToken cancellationToken) =>
        ToResult(await transfer.HandleAsync(bank, access.Opened(bank).UserId, body.Owner, cancellationToken));

    private static async Task<Ok<List<OwnerlessBank>>> ListOwnerlessAsync(TransferBank transfer, CancellationToken cancellationToken) =>
        TypedResults.Ok(await transfer.ListOwnerlessAsync(cancellationToken));

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> AssignOwnerAsync(
        string key, BankOwnerBody body, TransferBank transfer, CancellationToken cancellationToken) =>
        ToResult(await transfer.HandleAsync(key, oldOwner: null, body.Owner, cancellationToken));
}
