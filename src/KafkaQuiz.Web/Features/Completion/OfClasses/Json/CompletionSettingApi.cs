using System.Globalization;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Platform.Api.Input;

namespace KafkaQuiz.Web.Features.Completion.OfClasses.Json;

/// <summary>Applying a changed rule at once, and what a class's certificates state, under <c>/api/v1/classes/{id}</c>.</summary>
internal static class CompletionSettingApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/completion/apply", PreviewAsync)
            .WithSummary("Preview who would complete the class if the changed requirements were applied now");
        classes.MapPost("{id:guid}/completion/apply", ApplyAsync)
            .WithSummary("Apply the changed requirements now, skipping the one-hour delay");
        classes.MapGet("{id:guid}/completion/certificate", GetTrainingAsync)
            .WithSummary("Get the period and hours shown on new class certificates");
        classes.MapPut("{id:guid}/completion/certificate", SetTrainingAsync)
            .WithSummary("Change the period and hours shown on new class certificates");
    }

    /// <param name="Member">Id of the member.</param>
    /// <param name="Name">The learner's name.</param>
    /// <param name="StudentNumber">May be empty.</param>
    internal sealed record CompletingJson(Guid Member, string Name, string StudentNumber);

    /// <param name="WaitsUntil">When the requirements take effect automatically, UTC; null if they are already in effect.</param>
    /// <param name="Completing">The learners who would complete the class under these requirements.</param>
    /// <param name="Version">Pass this when you apply the requirements.</param>
    internal sealed record RulePreviewJson(DateTimeOffset? WaitsUntil, IReadOnlyList<CompletingJson> Completing, string Version);

    /// <param name="Version">If given, the request is rejected if the preview is out of date.</param>
    internal sealed record ApplyRuleJson(string? Version);

    /// <param name="Start">The first day, yyyy-MM-dd. If both dates are omitted, the period runs from enrolment to completion.</param>
    /// <param name="End">The last day, yyyy-MM-dd.</param>
    /// <param name="Hours">Null for none.</param>
    internal sealed record TrainingJson(string? Start, string? End, decimal? Hours);

    private static async Task<Results<Ok<RulePreviewJson>, NotFound>> PreviewAsync(
        HttpContext http, Guid id, ApplyClassRule apply, CancellationToken cancellationToken)
    {
        if (await apply.PreviewAsync(http.User, id, cancellationToken) is not { } preview) return TypedResults.NotFound();
        return TypedResults.Ok(ToJson(preview));
    }

    private static async Task<Results<Ok<RulePreviewJson>, NotFound, ValidationProblem>> ApplyAsync(
        HttpContext http, Guid id, ApplyRuleJson body, ApplyClassRule apply, CancellationToken cancellationToken) =>
        (await apply.HandleAsync(http.User, id, body.Version, cancellationToken)).ToApi(ToJson);

    private static async Task<Results<Ok<TrainingJson>, NotFound>> GetTrainingAsync(
        HttpContext http, Guid id, ClassAccess access, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken) is not { } seat) return TypedResults.NotFound();
        var form = SetTrainingDetails.ToForm(seat.Class);
        return TypedResults.Ok(new TrainingJson(form.Start, form.End, TrainingHours.FromMinutes(seat.Class.TrainingMinutes)));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SetTrainingAsync(
        HttpContext http, Guid id, TrainingJson body, ClassAccess access, SetTrainingDetails training, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken) is not { } seat) return TypedResults.NotFound();
        var (sent, stored) = (SentFields.Of(http), SetTrainingDetails.ToForm(seat.Class));
        var form = new TrainingForm(
            sent.Has(nameof(body.Start)) ? body.Start : stored.Start,
            sent.Has(nameof(body.End)) ? body.End : stored.End,
            sent.Has(nameof(body.Hours)) ? body.Hours?.ToString(CultureInfo.InvariantCulture) : stored.Hours);
        return (await training.HandleAsync(http.User, id, form, cancellationToken)).ToApi();
    }

    private static RulePreviewJson ToJson(RulePreview preview)
    {
        var completing = preview.Completing.Select(entry => new CompletingJson(entry.Member.Id, entry.Name, entry.Member.StudentNumber));
        return new(preview.WaitsUntil, [.. completing], preview.Version);
    }
}
