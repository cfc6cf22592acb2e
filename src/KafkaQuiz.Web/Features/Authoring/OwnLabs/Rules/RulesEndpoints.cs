using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Rules;

/// <summary>The form for a company's rules, and the same under <c>/api/v1</c>.</summary>
internal static class RulesEndpoints
{
    public static void MapPages(IEndpointRouteBuilder site)
    {
        var labs = site.MapGroup("/own-labs").RequireAuthorization(AccountPolicies.Instructor);
        labs.MapGet("/rules", ShowNewAsync);
        labs.MapPost("/rules", SubmitNewAsync).TakeOnce();
        labs.MapGet("/{lab}/rules", ShowAsync);
        labs.MapPost("/{lab}/rules", SubmitAsync);
    }

    public static void MapApi(IEndpointRouteBuilder api)
    {
        var labs = api.MapGroup("/own-labs").RequireAuthorization(AccountPolicies.Instructor).WithTags("banks");
        labs.MapGet("/rules", ListAsync).WithSummary("List your company rules and those shared with you");
        labs.MapPost("/rules", CreateAsync).TakeOnce().RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Create company rules and the lab that they generate; if publishing fails, they stay as a draft");
        labs.MapGet("/{lab}/rules", FindAsync).WithSummary("Get the company rules that a lab was generated from");
        labs.MapPut("/{lab}/rules", SaveAsync).RequireRateLimiting(RateLimits.Costly).ProducesProblem(StatusCodes.Status409Conflict)
            .WithSummary("Change company rules and generate their lab again; returns 409 if it has been saved since your revision");
    }

    private static async Task<IResult> ShowNewAsync(HttpContext http, EditRules rules, CancellationToken cancellationToken) =>
        RulesPage.Render(new() { Sets = await rules.ListAsync(http.User.UserId(), cancellationToken) });

    private static async Task<IResult> SubmitNewAsync(
        HttpContext http, IFormCollection form, EditRules rules, TestLab tests, CancellationToken cancellationToken)
    {
        var fields = RulesForm.Read(form);
        var (id, errors) = await rules.CreateAsync(http.User.UserId(), fields, cancellationToken);
        return id is null
            ? RulesPage.Render(new() { Posted = form, Errors = errors }).WithStatus(errors)
            : await ContinueAsync(http, id, fields, tests, cancellationToken);
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http, string lab, string? saved, ManageLabs labs, EditRules rules, CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (await labs.FindAsync(user, lab, cancellationToken) is { } stored && rules.Read(stored) is { } set)
            return RulesPage.Render(new() { Stored = set, IsSaved = saved is not null });

        // That page shows a reader the lab, and an editor its errors.
        return await labs.FindReadableAsync(user, lab, cancellationToken) is null
            ? TypedResults.NotFound()
            : new SeeOther(ManageLabs.Address(lab));
    }

    private static async Task<IResult> SubmitAsync(
        HttpContext http, string lab, IFormCollection form, ManageLabs labs, EditRules rules, TestLab tests,
        CancellationToken cancellationToken)
    {
        if (await labs.FindAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        if (rules.Read(stored) is not { } set) return new SeeOther(ManageLabs.Address(lab));

        var fields = RulesForm.Read(form);
        var (errors, _) = await rules.SaveAsync(set, fields, cancellationToken);
        return errors.Count > 0
            ? RulesPage.Render(new() { Stored = set, Posted = form, Errors = errors }).WithStatus(errors)
            : await ContinueAsync(http, lab, fields, tests, cancellationToken);
    }

    /// <summary>The rules are saved. The page of the lab's test shows how publishing goes, or offers to start it again.</summary>
    private static async Task<IResult> ContinueAsync(
        HttpContext http, string lab, RulesForm form, TestLab tests, CancellationToken cancellationToken)
    {
        if (form.Publish != true) return new SeeOther(EditRules.Address(lab) + "?saved=1");
        var refusal = await tests.StartAsync(http.User.UserId(), lab, form.WriteLab(), publish: true, cancellationToken);
        return new SeeOther((refusal is null ? TestLab.Address(lab) : EditRules.Address(lab)) + "?saved=1");
    }

    private static async Task<Ok<List<RuleSet>>> ListAsync(HttpContext http, EditRules rules, CancellationToken cancellationToken) =>
        TypedResults.Ok(await rules.ListAsync(http.User.UserId(), cancellationToken));

    private static async Task<Results<Ok<RuleSet>, NotFound>> FindAsync(
        HttpContext http, string lab, ManageLabs labs, EditRules rules, CancellationToken cancellationToken) =>
        await labs.FindReadableAsync(http.User.UserId(), lab, cancellationToken) is { } stored && rules.Read(stored) is { } set
            ? TypedResults.Ok(set)
            : TypedResults.NotFound();

    private static async Task<Results<Ok<RuleSet>, NotFound, ValidationProblem, ProblemHttpResult>> CreateAsync(
        HttpContext http, RulesForm body, ManageLabs labs, EditRules rules, TestLab tests, CancellationToken cancellationToken)
    {
        var (id, errors) = await rules.CreateAsync(http.User.UserId(), body, cancellationToken);
        return id is null ? errors.ToProblem() : await FinishAsync(http, id, body, labs, rules, tests, cancellationToken);
    }

    private static async Task<Results<Ok<RuleSet>, NotFound, ValidationProblem, ProblemHttpResult>> SaveAsync(
        HttpContext http, string lab, RulesForm body, ManageLabs labs, EditRules rules, TestLab tests, CancellationToken cancellationToken)
    {
        if (await labs.FindAsync(http.User.UserId(), lab, cancellationToken) is not { } stored || rules.Read(stored) is not { } set)
            return TypedResults.NotFound();

        var (errors, isConflict) = await rules.SaveAsync(set, body, cancellationToken);
        if (isConflict) return TypedResults.Problem(errors[""], statusCode: StatusCodes.Status409Conflict);
        return errors.Count > 0 ? errors.ToProblem() : await FinishAsync(http, lab, body, labs, rules, tests, cancellationToken);
    }

    private static async Task<Results<Ok<RuleSet>, NotFound, ValidationProblem, ProblemHttpResult>> FinishAsync(
        HttpContext http, string lab, RulesForm body, ManageLabs labs, EditRules rules, TestLab tests, CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (body.Publish == true && await tests.PublishAsync(user, lab, body.WriteLab(), cancellationToken) is { } refusal)
            return new FormErrors("publish", string.Join('\n', refusal.Reasons)).ToProblem();
        return await labs.FindAsync(user, lab, cancellationToken) is { } stored && rules.Read(stored) is { } set
            ? TypedResults.Ok(set)
            : TypedResults.NotFound();
    }
}
