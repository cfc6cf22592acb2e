using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Incidents.Own;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Incidents;

/// <summary>What the form of an incident shows.</summary>
/// <param name="Stored">The lab as it is saved now.</param>
/// <param name="Draft">The values in the form.</param>
/// <param name="Errors">By the names of its fields.</param>
public sealed record IncidentFormState(InstructorLab Stored, IncidentDraft Draft, FormErrors Errors)
{
    /// <summary>Whether the values in the form have just been saved.</summary>
    public bool IsSaved { get; init; }

    /// <summary>Why the pressed button did not do all that it says.</summary>
    public IReadOnlyList<string> Reasons { get; init; } = [];

    public bool HasConflict { get; init; }

    /// <summary>The revision that the next save begins from.</summary>
    public int Revision { get; init; } = Stored.Revision;
}

/// <summary>The list of an instructor's incidents, and the form that edits one's YAML. Each of its buttons saves the form first.</summary>
internal static class OwnIncidentPages
{
    public const string ListAddress = "/own-incidents";

    public const string SchemaAddress = ListAddress + "/schema";

    public static string Address(string id) => ManageLabs.Address(id) + "/incident";

    public static void Map(IEndpointRouteBuilder site, IEndpointRouteBuilder labs)
    {
        site.MapGet(ListAddress, ListAsync).RequireAuthorization(AccountPolicies.Instructor);
        site.MapGet(SchemaAddress, () => TypedResults.Text(OwnIncident.Schema(ContentLanguage.Chosen), "application/json"))
            .RequireAuthorization(AccountPolicies.Instructor);
        labs.MapGet("/{lab}/incident", ShowAsync);
        labs.MapPost("/{lab}/incident", ChangeAsync).WithMetadata(AtBench.Here).WithLargeLab();
    }

    private static async Task<IResult> ListAsync(HttpContext http, ManageLabs labs, CancellationToken cancellationToken)
    {
        var entries = await labs.ListAsync(http.User.UserId(), cancellationToken);
        return OwnIncidentListPage.Render(new(entries.FindAll(entry => entry.IsIncident)));
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http, string lab, string? saved, ManageLabs labs, CurrentCourse course, ReadIncidentFormPage page,
        CancellationToken cancellationToken)
    {
        if (await labs.FindAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        if (IncidentDraft.Parse(stored.Yaml) is not { } draft) return new SeeOther(ManageLabs.Address(lab));

        // Nothing is wrong yet with a form that was never filled in.
        var errors = draft == IncidentDraft.Empty ? [] : FindErrors(draft, course);
        var state = new IncidentFormState(stored, draft, errors) { IsSaved = saved is not null };
        return await page.HandleAsync(http.User.UserId(), state, StatusCodes.Status200OK, cancellationToken);
    }

    private static async Task<IResult> ChangeAsync(
        HttpContext http, string lab, IFormCollection form, ManageLabs labs, SaveLab save, TestLab tests, CurrentCourse course,
        ReadIncidentFormPage page, CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (await labs.FindAsync(user, lab, cancellationToken) is not { } before) return TypedResults.NotFound();
        var draft = IncidentDraft.Create(
            key => form[key].ToString(), key => new LocalizedText(form[key + "-ko"].ToString(), form[key + "-en"].ToString()));
        int revision = int.TryParse(form["revision"], NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : 0;

        // An unchanged form keeps the layout and the comments of the YAML.
        string yaml = draft == IncidentDraft.Parse(before.Yaml) ? before.Yaml : draft.ToYaml();
        var refusal = await save.SaveAsync(lab, yaml, revision, cancellationToken);
        bool isSaved = refusal is null;
        var errors = FindErrors(draft, course);
        if (isSaved && errors.Count == 0)
        {
            string action = form["do"].ToString();
            if (action == "try") refusal = await save.TryAsync(user, lab, yaml, cancellationToken);
            if (action == "publish") refusal = await tests.PublishAsync(user, lab, yaml, cancellationToken);
            if (refusal is null) return new SeeOther(action == "try" ? LabPages.Address(lab) : Address(lab) + "?saved=1");
        }

        if (await labs.FindAsync(user, lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        bool hasConflict = refusal is { IsConflict: true };
        var state = new IncidentFormState(stored, draft, errors)
        {
            IsSaved = isSaved,
            Reasons = errors.Count == 0 || hasConflict ? refusal!.Reasons : [],
            HasConflict = hasConflict,

            // The next save may replace only a text that the author has seen: their own, or one that the page compares with theirs.
            Revision = hasConflict || stored.Yaml == yaml ? stored.Revision : revision,
        };
        int status = hasConflict ? StatusCodes.Status409Conflict : StatusCodes.Status422UnprocessableEntity;
        return await page.HandleAsync(user, state, status, cancellationToken);
    }

    private static FormErrors FindErrors(IncidentDraft draft, CurrentCourse course)
    {
        FormErrors errors = [];
        foreach (var (key, message) in IncidentDraftRules.FindErrors(draft, course.Content)) errors[key] = message.Shown();
        return errors;
    }
}
