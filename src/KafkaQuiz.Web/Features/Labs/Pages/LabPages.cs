using System.Security.Claims;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Relay;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;
using Microsoft.Extensions.Primitives;

namespace KafkaQuiz.Web.Features.Labs.Pages;

/// <summary>The pages of labs; every form works without a script.</summary>
internal static class LabPages
{
    public static void MapLabRoutes(this IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup("/labs").ExcludeFromDescription();
        pages.MapGet("", ListAsync);
        pages.MapGet("{lab}", ShowAsync);
        pages.MapPost("{lab}/start", StartAsync);
        // A session belongs to somebody: who is not signed in any more signs in, and comes back to the lab.
        var own = pages.MapGroup("").RequireAuthorization();
        own.MapPost("{lab}/sessions/{session:guid}/cluster", ConnectAsync).RequireRateLimiting(RateLimits.Costly);
        own.MapPost("{lab}/sessions/{session:guid}/disconnect", DisconnectAsync);
        own.MapPost("{lab}/sessions/{session:guid}/prepare", PrepareAsync).RequireRateLimiting(RateLimits.Costly);
        own.MapPost("{lab}/sessions/{session:guid}/answers", AnswerAsync);
        own.MapPost("{lab}/sessions/{session:guid}/evaluate", EvaluateAsync).RequireRateLimiting(RateLimits.Costly);
        // A form that was refused is shown at its own address, which people open again from their history.
        pages.MapGet("{lab}/sessions/{session:guid}/{form}", (string lab) => new SeeOther(Address(lab)));
    }

    /// <summary>Before the id of an answer, in forms and addresses.</summary>
    private const string AnswerField = "answer-";

    /// <summary>Before the id of an answer as the form showed it.</summary>
    public const string ShownField = "shown-";

    /// <summary>In a form or an address, marks its answers as unsaved: they are shown in their fields, or for confirmation.</summary>
    public const string UnsavedField = "unsaved";

    /// <summary>The value of <see cref="UnsavedField"/> that asks for confirmation.</summary>
    public const string Confirm = "confirm";

    /// <summary>Longest address that a browser is sent to.</summary>
    private const int LongestAddress = 4_000;

    public static string Address(string lab) => $"/labs/{lab}";

    private static async Task<IResult> ListAsync(
        HttpContext http, CurrentCourse course, ProgressReader reader, LabRecords records, CancellationToken cancellationToken)
    {
        var content = course.Content;
        var progress = await reader.OfAsync(content, http.User.FindUserId(), cancellationToken);
        return LabList.Render(new()
        {
            Labs = content.Full.Labs,
            Content = content,
            Passed = progress.PassedLabs,
            Next = CourseWalk.List(content, progress.Course, progress.PassedLabs)
                .FirstOrDefault(item => item.Step?.Kind == NextKind.DoLab)?.Step?.Scope,
            Started = http.User.FindUserId() is { } user ? await records.ListStartedAsync(user, cancellationToken) : [],
        });
    }

    /// <summary>The page; with answers in its address that could not be read, they stand in their fields with what is wrong.</summary>
    private static async Task<IResult> ShowAsync(HttpContext http, string lab, LabView view, CancellationToken cancellationToken)
    {
        // The playground shares the forms of practice clusters, which lead back here.
        if (lab == LabSession.PlaygroundId) return new SeeOther(PlaygroundPages.Address);
        if (RecordingAddress.FindPage(lab) is { } recorder) return new SeeOther(recorder);
        if (await view.OfAsync(http.User, lab, cancellationToken) is not { } model) return TypedResults.NotFound();
        Programs.ProgramLanguage.Remember(http);
        var typed = Answers(http.Request.Query);
        if (http.Request.Query.TryGetValue(UnsavedField, out var purpose))
            return ShowUnsaved(model, typed, isConfirming: purpose == Confirm);
        return typed.Count > 0 && model.Run is { } run && SaveAnswers.ProblemsOf(run, typed) is { Count: > 0 } problems
            ? LabPage.Render(new()
            {
                View = model,
                Answers = typed.Where(answer => problems.ContainsKey(answer.Key)).ToDictionary(),
                AnswerProblems = problems,
            })
            : LabPage.Render(new() { View = model });
    }

    /// <summary>The address of the page with answers that are not saved.</summary>
    public static string AddressWithUnsaved(string lab, IEnumerable<KeyValuePair<string, string?>> typed, bool isConfirming)
    {
        var answers = QueryString.Create(typed.Select(answer => KeyValuePair.Create(AnswerField + answer.Key, answer.Value)));
        return Address(lab) + answers.Add(UnsavedField, isConfirming ? Confirm : "draft");
    }

    private static async Task<IResult> ReturnUnsavedAsync(
        ClaimsPrincipal user, string lab, Dictionary<string, string?> typed, bool isConfirming, LabView view,
        CancellationToken cancellationToken)
    {
        var address = AddressWithUnsaved(lab, typed, isConfirming);
        if (address.Length <= LongestAddress) return new SeeOther(address + (isConfirming ? "#answer-form" : "#tasks"));
        if (await view.OfAsync(user, lab, cancellationToken) is not { } model) return TypedResults.NotFound();
        return ShowUnsaved(model, typed, isConfirming);
    }

    private static RazorComponentResult<LabPage> ShowUnsaved(LabViewModel model, Dictionary<string, string?> typed, bool isConfirming) =>
        LabPage.Render(new() { View = model, Answers = typed, IsConfirming = isConfirming });

    private static async Task<IResult> StartAsync(
        HttpContext http, string lab, IFormCollection form, Guests guests, StartLab start, StartPractice practice, StartRelay relay,
        LabView view, CancellationToken cancellationToken)
    {
        if (await guests.EnsureUserAsync(http) is not { } learner) return TypedResults.LocalRedirect($"/sign-in?returnUrl={Address(lab)}");
        var started = await start.HandleAsync(learner, lab, form["restart"] == "1", SentId.ForNew(http), cancellationToken);
        if (started is not { Run: var run }) return TypedResults.NotFound();
        var problem = started.Refusal?.Problem ?? form["cluster"].ToString() switch
        {
            LabSession.PracticeServers => (await practice.HandleAsync(learner, run.Session.Id, cancellationToken))?.Problem,
            // A page that was left open must not delete a practice cluster that was started since.
            LabSession.RelayServers when !run.Cluster.IsHosted =>
                (await relay.HandleAsync(learner, run.Session.Id, http.Request, cancellationToken))?.Problem,
            _ => null,
        };
        if (problem is not null) return await ViewAsync(http, lab, view, learner, problem.Shown(), null, cancellationToken);
        // On a phone the command stands below the tasks.
        return new SeeOther(Address(lab) + (form["cluster"] == LabSession.RelayServers && run.Baseline is null ? "#relay" : ""));
    }

    private static async Task<IResult> ConnectAsync(
        HttpContext http, string lab, Guid session, IFormCollection form, ConnectCluster connect, LabView view, CancellationToken cancellationToken)
    {
        if (http.User.FindUserId() is not { } learner) return TypedResults.NotFound();
        var named = new ClusterForm(form["servers"], form["tls"] == "1", form["ca"], form["mechanism"], form["user"], form["password"]);
        return await connect.HandleAsync(learner, session, named, cancellationToken) switch
        {
            null => TypedResults.NotFound(),
            { Connected: true } => new SeeOther(Address(lab)),
            var refused => await ViewAsync(http, lab, view, refused.Problem!.Shown(), named, cancellationToken),
        };
    }

    private static async Task<IResult> DisconnectAsync(
        HttpContext http, string lab, Guid session, DisconnectCluster disconnect, CancellationToken cancellationToken) =>
        http.User.FindUserId() is { } learner && await disconnect.HandleAsync(learner, session, cancellationToken)
            ? new SeeOther(Address(lab))
            : TypedResults.NotFound();

    private static async Task<IResult> PrepareAsync(
        HttpContext http, string lab, Guid session, RequestPreparation prepare, LabView view, CancellationToken cancellationToken)
    {
        if (http.User.FindUserId() is not { } learner) return TypedResults.NotFound();
        return await prepare.HandleAsync(learner, session, cancellationToken) switch
        {
            null => TypedResults.NotFound(),
            { Ready: true } => new SeeOther(Address(lab)),
            var refused => await ViewAsync(http, lab, view, refused.Problem!.Shown(), null, cancellationToken),
        };
    }

    private static async Task<IResult> AnswerAsync(
        HttpContext http, string lab, Guid session, IFormCollection form, SaveAnswers save, LabView view, CancellationToken cancellationToken)
    {
        if (http.User.FindUserId() is not { } learner) return TypedResults.NotFound();
        if (form[UnsavedField] == Confirm)
            return await ReturnUnsavedAsync(http.User, lab, Answers(form), isConfirming: true, view, cancellationToken);
        var typed = ChangedAnswers(form);
        if (await save.HandleAsync(learner, session, typed, cancellationToken) is not { } result) return TypedResults.NotFound();
        return result.Problems.Count == 0
            ? new SeeOther(Address(lab) + "#answers")
            : await ReturnProblemsAsync(http.User, lab, typed, result, view, cancellationToken);
    }

    private static async Task<IResult> ReturnProblemsAsync(
        ClaimsPrincipal user, string lab, Dictionary<string, string?> typed, SaveAnswers.Result result, LabView view,
        CancellationToken cancellationToken)
    {
        var again = Address(lab) + QueryString.Create(result.Problems.Keys.Select(id => KeyValuePair.Create(AnswerField + id, typed[id])));
        if (again.Length <= LongestAddress) return new SeeOther(again);
        if (await view.OfAsync(user, lab, cancellationToken) is not { } model) return TypedResults.NotFound();
        return LabPage.Render(
            new() { View = model, Answers = typed, AnswerProblems = result.Problems }, StatusCodes.Status422UnprocessableEntity);
    }

    /// <summary>
    /// The button sends the form of the answers along, and they are saved first. A diagnosis is final once it is saved, so that stays in
    /// its fields until the learner confirms it.
    /// </summary>
    private static async Task<IResult> EvaluateAsync(
        HttpContext http, string lab, Guid session, LabSessions sessions, SaveAnswers save, EvaluateLab evaluate, LabView view,
        CancellationToken cancellationToken)
    {
        if (http.User.FindUserId() is not { } learner) return TypedResults.NotFound();
        var typed = http.Request.HasFormContentType ? ChangedAnswers(await http.Request.ReadFormAsync(cancellationToken)) : [];
        bool saves = typed.Count > 0 && await sessions.FindAsync(learner, session, cancellationToken) is { Lab.Incident: null };
        var saved = saves ? await save.HandleAsync(learner, session, typed, cancellationToken) : null;
        if (await evaluate.HandleAsync(learner, session, cancellationToken) is null) return TypedResults.NotFound();

        if (saved is { Problems.Count: > 0 }) return await ReturnProblemsAsync(http.User, lab, typed, saved, view, cancellationToken);
        return typed.Count == 0 || saves
            ? new SeeOther(Address(lab) + "#tasks")
            : await ReturnUnsavedAsync(http.User, lab, typed, isConfirming: false, view, cancellationToken);
    }

    /// <summary>
    /// A page that stood open sends back what it showed. Only what its reader changed may replace an answer that was given elsewhere.
    /// </summary>
    private static Dictionary<string, string?> ChangedAnswers(IFormCollection form) => Answers(form)
        .Where(answer => !form.TryGetValue(ShownField + answer.Key, out var shown) || shown.ToString() != answer.Value)
        .ToDictionary();

    private static Dictionary<string, string?> Answers(IEnumerable<KeyValuePair<string, StringValues>> fields) =>
        fields.Where(field => field.Key.StartsWith(AnswerField, StringComparison.Ordinal))
            .ToDictionary(field => field.Key[AnswerField.Length..], field => (string?)field.Value.ToString(), StringComparer.Ordinal);

    internal static async Task<IResult> ViewAsync(
        HttpContext http, string lab, LabView view, string? problem, ClusterForm? typed, CancellationToken cancellationToken)
    {
        if (lab == LabSession.PlaygroundId) return await view.ShowPlaygroundAsync(http, problem, cancellationToken);
        if (RecordingAddress.FindPage(lab) is not null)
            return TypedResults.Text(problem, statusCode: StatusCodes.Status422UnprocessableEntity);
        return await ViewAsync(http, lab, view, http.User.FindUserId(), problem, typed, cancellationToken);
    }

    private static async Task<IResult> ViewAsync(
        HttpContext http, string lab, LabView view, Guid? learner, string? problem, ClusterForm? typed, CancellationToken cancellationToken)
    {
        if (await view.OfAsync(learner, http.User.HasAccount(), lab, cancellationToken) is not { } model)
            return TypedResults.NotFound();
        return LabPage.Render(new()
        {
            View = model,
            Problem = problem,
            Typed = typed,
        }, problem is null ? StatusCodes.Status200OK : StatusCodes.Status422UnprocessableEntity);
    }
}
