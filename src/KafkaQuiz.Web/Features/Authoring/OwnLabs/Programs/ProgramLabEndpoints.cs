using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;

/// <summary>The page on which a programming lab is written. Each of its buttons saves the form first.</summary>
internal static class ProgramLabEndpoints
{
    /// <summary>For a request with a whole lab. A Korean character takes nine bytes in a form, but much of a lab is ASCII.</summary>
    public static BodyLimit Limit { get; } = new(5L * OwnLab.MaxProgramLength);

    public static RouteHandlerBuilder WithLargeLab(this RouteHandlerBuilder route) => route.WithMetadata(Limit)
        .WithFormOptions(valueCountLimit: 2 * ExerciseYaml.MaxParts, valueLengthLimit: (int)Limit.MaxRequestBodySize!.Value);

    public static void MapPages(IEndpointRouteBuilder labs)
    {
        labs.MapGet("/{lab}/program", ShowAsync);
        labs.MapPost("/{lab}/program", ChangeAsync).WithMetadata(AtBench.Here).WithLargeLab();
    }

    public static void MapApi(IEndpointRouteBuilder labs) => labs.MapPut("/{lab}/model", KeepModelAsync).WithMetadata(AtBench.Here)
        .WithSummary("Save the results that your trial of a programming lab has recorded from its model solution");

    private static async Task<IResult> ShowAsync(
        HttpContext http, string lab, string? saved, ManageLabs labs, EditProgramLab edit, ReadProgramLabPage page,
        CancellationToken cancellationToken)
    {
        if (await labs.FindAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        return edit.Read(stored) is { } read
            ? await page.HandleAsync(http.User.UserId(), stored, read, cancellationToken, isSaved: saved is not null)
            : new SeeOther(ManageLabs.Address(lab));
    }

    private static async Task<IResult> ChangeAsync(
        HttpContext http, string lab, IFormCollection form, ManageLabs labs, EditProgramLab edit, TestLab tests, ReadProgramLabPage page,
        CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (await labs.FindAsync(user, lab, cancellationToken) is not { } before) return TypedResults.NotFound();
        if (edit.Read(before) is not { } original) return new SeeOther(ManageLabs.Address(lab));

        string action = form["do"].ToString();
        if (action == "keep")
        {
            if (await edit.KeepModelAsync(user, before, original, cancellationToken) is { } unkept)
                return await page.HandleAsync(user, before, original, cancellationToken, refusal: unkept);
            return new SeeOther(EditProgramLab.Address(lab) + (form["step"] == "publish" ? "#publish" : "#model"));
        }

        var fields = new ProgramForm(form);
        if (await edit.SaveAsync(before, original, fields, cancellationToken) is { } unsaved)
            return await page.HandleAsync(user, before, original, cancellationToken, refusal: unsaved, posted: form, errors: fields.Errors);
        if (await labs.FindAsync(user, lab, cancellationToken) is not { } stored || edit.Read(stored) is not { } read)
            return new SeeOther(ManageLabs.Address(lab));

        var (refusal, next) = action switch
        {
            "record" => (await edit.StartRecordingAsync(user, stored, read, cancellationToken), LabPages.Address(lab)),
            "model" or "starter" =>
                (await edit.StartAsync(user, read, stored.Yaml, action == "starter", cancellationToken), LabPages.Address(lab)),
            "publish" => (await tests.StartAsync(user, lab, stored.Yaml, publish: true, cancellationToken), TestLab.Address(lab)),
            _ => (null, EditProgramLab.Address(lab) + "?saved=1"),
        };
        return refusal is null ? new SeeOther(next) : await page.HandleAsync(user, stored, read, cancellationToken, refusal: refusal);
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> KeepModelAsync(
        HttpContext http, string lab, ManageLabs labs, EditProgramLab edit, CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (await labs.FindAsync(user, lab, cancellationToken) is not { } stored || edit.Read(stored) is not { } read)
            return TypedResults.NotFound();
        return await edit.KeepModelAsync(user, stored, read, cancellationToken) is { } refusal
            ? new FormErrors("yaml", string.Join('\n', refusal.Reasons)).ToProblem()
            : TypedResults.NoContent();
    }
}
