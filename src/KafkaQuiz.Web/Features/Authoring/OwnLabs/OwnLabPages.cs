using System.Globalization;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Incidents;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs;

/// <summary>What the editor of a lab shows.</summary>
/// <param name="Stored">The lab as it is saved now.</param>
/// <param name="Yaml">The text in the editor.</param>
/// <param name="Revision">The revision that the next save begins from.</param>
/// <param name="Problems">Errors and warnings of <paramref name="Yaml"/>.</param>
public sealed record LabEditorState(InstructorLab Stored, string Yaml, int Revision, IReadOnlyList<LabProblem> Problems)
{
    /// <summary>What was not done; null if nothing was refused.</summary>
    public string? Refused { get; init; }

    public IReadOnlyList<string> Reasons { get; init; } = [];

    public bool HasConflict { get; init; }

    /// <summary>Whether the text in the editor has just been saved.</summary>
    public bool IsSaved { get; init; }

    /// <summary>Whether the page answers a form, and so may hold work that is not saved.</summary>
    public bool IsPosted { get; init; }
}

/// <summary>
/// The list of an instructor's labs, their editor and their history. The pressed button says what the editor's form does.
/// </summary>
internal static class OwnLabPages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var labs = site.MapGroup("/own-labs").RequireAuthorization(AccountPolicies.Instructor);
        labs.MapGet("", ListAsync);
        labs.MapPost("", CreateAsync).TakeOnce();
        labs.MapGet("/schema", () => TypedResults.Text(OwnLab.Schema(ContentLanguage.Chosen), "application/json"));
        labs.MapGet("/{lab}", ShowAsync);
        labs.MapPost("/{lab}", EditAsync).WithMetadata(AtBench.Here).WithLargeLab();
        labs.MapGet("/{lab}/versions", VersionsAsync);
        labs.MapPost("/{lab}/delete", DeleteAsync);
        LabTestPages.Map(labs);
        ProgramLabEndpoints.MapPages(labs);
        OwnIncidentPages.Map(site, labs);
        LabSharingEndpoints.MapPages(labs);
    }

    private static async Task<IResult> ListAsync(HttpContext http, bool? deleted, ManageLabs labs, CancellationToken cancellationToken) =>
        OwnLabListPage.Render(new(await labs.ListAsync(http.User.UserId(), cancellationToken), [], deleted ?? false));

    private static async Task<IResult> CreateAsync(
        HttpContext http, IFormCollection form, ManageLabs labs, CancellationToken cancellationToken)
    {
        var (lab, errors) = await labs.CreateAsync(http.User.UserId(), form["copyOf"], cancellationToken);
        if (lab is null) return await RenderListAsync(http, labs, errors, cancellationToken);
        if (ManageLabs.IsIncident(lab)) return new SeeOther(OwnIncidentPages.Address(lab.Id));
        return new SeeOther(ManageLabs.IsProgram(lab) ? EditProgramLab.Address(lab.Id) : ManageLabs.Address(lab.Id));
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http, string lab, string? saved, ManageLabs labs, SaveLab save, ReadLabEditorPage editor, ReadLabUse use,
        CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (await labs.FindAsync(user, lab, cancellationToken) is { } stored)
        {
            var state = new LabEditorState(stored, stored.Yaml, stored.Revision, save.Validate(stored, stored.Yaml));
            return await editor.HandleAsync(user, state with { IsSaved = saved is not null }, cancellationToken);
        }

        return await labs.FindReadableAsync(user, lab, cancellationToken) is { } shared
            ? SharedLabPage.Render(new(shared, await use.HandleAsync(user, shared, cancellationToken)))
            : TypedResults.NotFound();
    }

    private static async Task<IResult> EditAsync(
        HttpContext http, string lab, IFormCollection form, ManageLabs labs, SaveLab save, TestLab tests, ReadLabEditorPage editor,
        CancellationToken cancellationToken)
    {
        var owner = http.User.UserId();
        if (await labs.FindAsync(owner, lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        string action = form["do"].ToString();
        string yaml = SaveLab.Normalize(form["yaml"]);
        int revision = int.TryParse(form["revision"], NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : 0;
        if (action is not ("draft" or "try" or "test" or "publish"))
        {
            var previewed = new LabEditorState(stored, yaml, revision, save.Validate(stored, yaml)) { IsPosted = true };
            return await editor.HandleAsync(owner, previewed, cancellationToken);
        }

        var refusal = await save.SaveAsync(lab, yaml, revision, cancellationToken);
        bool isSaved = refusal is null;
        if (isSaved && action == "try") refusal = await save.TryAsync(owner, lab, yaml, cancellationToken);
        if (isSaved && action is "test" or "publish")
        {
            refusal = await tests.StartAsync(owner, lab, yaml, publish: action == "publish", cancellationToken);
            if (refusal is null) return new SeeOther(TestLab.Address(lab) + "?saved=1");
        }

        if (refusal is null) return new SeeOther(action == "try" ? LabPages.Address(lab) : ManageLabs.Address(lab) + "?saved=1");

        if (await labs.FindAsync(owner, lab, cancellationToken) is not { } current) return TypedResults.NotFound();

        // The next save may replace only a text that the author has seen: their own, or one that the page compares with theirs.
        bool isSeen = current.Yaml == yaml || refusal.IsConflict;
        var state = new LabEditorState(current, yaml, isSeen ? current.Revision : revision, save.Validate(current, yaml))
        {
            Refused = DescribeRefusal(isSaved, action),
            Reasons = refusal.Reasons,
            HasConflict = refusal.IsConflict,
            IsSaved = current.Yaml == yaml,
            IsPosted = true,
        };
        return await editor.HandleAsync(owner, state, cancellationToken);
    }

    private static async Task<IResult> VersionsAsync(HttpContext http, string lab, ManageLabs labs, CancellationToken cancellationToken)
    {
        if (await labs.FindReadableAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        return LabVersionsPage.Render(new() { Lab = stored, Versions = await labs.ListVersionsAsync(stored, cancellationToken) });
    }

    private static async Task<IResult> DeleteAsync(HttpContext http, string lab, ManageLabs labs, CancellationToken cancellationToken)
    {
        if (await labs.FindOwnedAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        var errors = await labs.DeleteAsync(stored, cancellationToken);
        return errors.Count == 0 ? new SeeOther("/own-labs?deleted=true") : await RenderListAsync(http, labs, errors, cancellationToken);
    }

    private static string DescribeRefusal(bool isSaved, string action)
    {
        if (!isSaved) return T("저장하지 않았습니다", "Nothing was saved");
        return action == "try"
            ? T("초안은 저장했지만 실습을 시작하지 못했습니다", "The draft is saved, but the lab could not be started")
            : T("초안은 저장했지만 게시하지 않았습니다", "The draft is saved, but not published");
    }

    public static async Task<IResult> RenderListAsync(
        HttpContext http, ManageLabs labs, FormErrors errors, CancellationToken cancellationToken)
    {
        var owned = await labs.ListAsync(http.User.UserId(), cancellationToken);
        return OwnLabListPage.Render(new(owned, errors)).WithStatus(errors);
    }
}
