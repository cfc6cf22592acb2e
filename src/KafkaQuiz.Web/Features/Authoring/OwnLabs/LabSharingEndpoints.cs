using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Authoring.Banks.Json;
using KafkaQuiz.Web.Features.Authoring.Banks.Sharing;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs;

/// <summary>The colleagues and the owner of a lab, on its page and under <c>/api/v1</c>. Only the owner finds them.</summary>
internal static class LabSharingEndpoints
{
    public static void MapPages(RouteGroupBuilder labs)
    {
        labs.MapGet("/{lab}/shares", ShowAsync);
        labs.MapPost("/{lab}/shares", PostShareAsync);
        labs.MapPost("/{lab}/owner", PostOwnerAsync).TakeOnce();
    }

    public static void MapApi(RouteGroupBuilder labs)
    {
        labs.MapGet("/{lab}/shares", ListAsync).WithSummary("List the colleagues a lab is shared with");
        labs.MapPut("/{lab}/shares", PutShareAsync).WithSummary("Share a lab with a colleague, or stop sharing it");
        labs.MapPut("/{lab}/owner", PutOwnerAsync).WithSummary("Transfer a lab to another instructor; you remain an editor");
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http, string lab, ManageLabs labs, ShareLab share, CancellationToken cancellationToken)
    {
        if (await labs.FindOwnedAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        return await RenderAsync(stored, share, [], cancellationToken);
    }

    private static async Task<IResult> PostShareAsync(
        HttpContext http, string lab, IFormCollection form, ManageLabs labs, ShareLab share, CancellationToken cancellationToken)
    {
        if (await labs.FindOwnedAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        var errors = await share.HandleAsync(stored, form["email"], form["access"], cancellationToken);
        if (errors.Count > 0) return await RenderAsync(stored, share, errors, cancellationToken);
        return new SeeOther(ManageLabs.Address(lab) + "/shares");
    }

    private static async Task<IResult> PostOwnerAsync(
        HttpContext http, string lab, IFormCollection form, ManageLabs labs, ShareLab share, CancellationToken cancellationToken)
    {
        if (await labs.FindOwnedAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        var errors = await share.TransferAsync(stored, form["owner"], cancellationToken);
        return errors.Count == 0 ? new SeeOther("/own-labs") : await RenderAsync(stored, share, errors, cancellationToken);
    }

    private static async Task<Results<Ok<List<BankColleague>>, NotFound>> ListAsync(
        HttpContext http, string lab, ManageLabs labs, ShareLab share, CancellationToken cancellationToken)
    {
        if (await labs.FindOwnedAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        return TypedResults.Ok(await share.ListAsync(stored, cancellationToken));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> PutShareAsync(
        HttpContext http, string lab, BankShareBody body, ManageLabs labs, ShareLab share, CancellationToken cancellationToken)
    {
        if (await labs.FindOwnedAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        var errors = await share.HandleAsync(stored, body.Email, body.Access, cancellationToken);
        return errors.Count > 0 ? errors.ToProblem() : TypedResults.NoContent();
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> PutOwnerAsync(
        HttpContext http, string lab, BankOwnerBody body, ManageLabs labs, ShareLab share, CancellationToken cancellationToken)
    {
        if (await labs.FindOwnedAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        var errors = await share.TransferAsync(stored, body.Owner, cancellationToken);
        return errors.Count > 0 ? errors.ToProblem() : TypedResults.NoContent();
    }

    private static async Task<IResult> RenderAsync(InstructorLab lab, ShareLab share, FormErrors errors, CancellationToken cancellationToken)
    {
        var colleagues = await share.ListAsync(lab, cancellationToken);
        return LabSharingPage.Render(new(lab, colleagues, errors)).WithStatus(errors);
    }
}
