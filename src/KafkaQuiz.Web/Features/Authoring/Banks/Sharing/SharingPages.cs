using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.Banks.Pages;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Sharing;

/// <summary>The forms for a bank's classes and its owner, and the administrator's list of banks without an owner.</summary>
internal static class SharingPages
{
    public const string OwnerlessAddress = "/admin/ownerless-banks";

    public static void Map(IEndpointRouteBuilder site, RouteGroupBuilder bank)
    {
        bank.MapPost("/classes", SetAccessAsync);
        bank.MapPost("/owner", TransferAsync).TakeOnce();

        var ownerless = site.MapGroup(OwnerlessAddress).RequireAuthorization(AccountPolicies.Administrator);
        ownerless.MapGet("", ListOwnerlessAsync);
        ownerless.MapPost("/{key}/owner", AssignOwnerAsync).TakeOnce();
    }

    private static async Task<IResult> SetAccessAsync(
        string bank, IFormCollection form, BankAccess access, BankClasses classes, BankPages pages, CancellationToken cancellationToken)
    {
        Guid? classId = Guid.TryParse(form["class"], out var id) ? id : null;
        var errors = await classes.SetAccessAsync(access.Opened(bank), classId, form["access"], cancellationToken);
        if (errors.Count > 0) return await pages.RenderSettingsAsync(bank, errors, cancellationToken);
        return new SeeOther($"/banks/{bank}/settings");
    }

    private static async Task<IResult> TransferAsync(
        string bank, IFormCollection form, BankAccess access, TransferBank transfer, BankPages pages, CancellationToken cancellationToken)
    {
        var errors = await transfer.HandleAsync(bank, access.Opened(bank).UserId, form["owner"], cancellationToken);
        return errors.Count == 0 ? new SeeOther("/banks") : await pages.RenderSettingsAsync(bank, errors, cancellationToken);
    }

    private static async Task<IResult> ListOwnerlessAsync(TransferBank transfer, CancellationToken cancellationToken) =>
        OwnerlessBanksPage.Render(new() { Banks = await transfer.ListOwnerlessAsync(cancellationToken) });

    private static async Task<IResult> AssignOwnerAsync(
        string key, IFormCollection form, TransferBank transfer, CancellationToken cancellationToken)
    {
        var errors = await transfer.HandleAsync(key, oldOwner: null, form["owner"], cancellationToken);
        if (errors.Count == 0) return new SeeOther(OwnerlessAddress);
        var banks = await transfer.ListOwnerlessAsync(cancellationToken);
        return OwnerlessBanksPage.Render(new() { Banks = banks, Errors = errors, RefusedKey = key }).WithStatus(errors);
    }
}
