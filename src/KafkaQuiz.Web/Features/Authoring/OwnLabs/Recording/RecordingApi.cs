using System.Text.Json.Nodes;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Recording;

/// <summary>A lab to record.</summary>
/// <param name="Title">Its title.</param>
/// <param name="Section">A section of the course, such as <c>3.1</c>.</param>
/// <param name="Brokers">1 (the default) to 5.</param>
internal sealed record NewRecordingBody(string? Title, string? Section, int? Brokers)
{
    /// <summary>Whether clients must log in with SCRAM and are subject to ACLs. The terminal then has <c>admin.properties</c>.</summary>
    public bool? Logins { get; init; }
}

/// <summary>The recording of a lab.</summary>
/// <param name="Id">The lab's id.</param>
/// <param name="Session">Work on the cluster under <c>/lab-sessions/{session}/practice</c>. Null if it is not running.</param>
/// <param name="Part">The part that is being recorded: 0 for the preparation, or a task's number.</param>
/// <param name="Tasks">The finished tasks, then the one that is being recorded.</param>
internal sealed record RecordingJson(string Id, Guid? Session, int Part, IReadOnlyList<RecordedTaskJson> Tasks);

/// <summary>A recorded task.</summary>
/// <param name="Ask">Its text.</param>
/// <param name="Points">Its points.</param>
/// <param name="Checks">The checks proposed from what changed.</param>
/// <param name="Facts">The questions proposed from what its commands printed.</param>
/// <param name="Questions">Its questions with a fixed answer.</param>
/// <param name="Commands">Its commands, as a <c>redo</c> takes them.</param>
internal sealed record RecordedTaskJson(
    string Ask,
    int Points,
    IReadOnlyList<ProposalJson> Checks,
    IReadOnlyList<ProposalJson> Facts,
    IReadOnlyList<ValueQuestion> Questions,
    IReadOnlyList<CommandText> Commands)
{
    /// <summary>Whether learners see its requirements below its text.</summary>
    public bool ShowsRequirements { get; init; }

    /// <summary>The tools, options and settings that were typed, and that no ticked check requires.</summary>
    public IReadOnlyList<string> Uncovered { get; init; } = [];
}

/// <summary>A proposed check or question.</summary>
/// <param name="Id">Identifies it in a change.</param>
/// <param name="Text">What it requires or asks.</param>
/// <param name="IsTicked">Whether it is part of the task.</param>
/// <param name="Untold">The values that a check requires, although neither a text nor a listed requirement has them.</param>
internal sealed record ProposalJson(string Id, string Text, bool IsTicked, IReadOnlyList<string> Untold)
{
    /// <summary>For a check: the choice in force, as a change takes it.</summary>
    public CheckChoice? Choice { get; init; }

    /// <summary>For a check: whether it requires more than the text says, and waits for one of a change's <c>answers</c>.</summary>
    public bool IsOpen { get; init; }

    /// <summary>For a ticked check: what stands for its value in the task's text, such as <c>{partitions}</c>; null if nothing does.</summary>
    public string? Placeholder { get; init; }
}

/// <summary>The recorder under <c>/api/v1</c>.</summary>
internal static class RecordingApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var labs = api.MapGroup("/own-labs").RequireAuthorization(AccountPolicies.Instructor).WithTags("banks");
        labs.MapPost("/recordings", CreateAsync).AddEndpointFilter(ReadAfterCommitAsync).TakeOnce().RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Create a lab and start recording it on a practice cluster");
        labs.MapGet("/{lab}/recording", ReadAsync).WithMetadata(AtBench.Recording)
            .WithSummary("Get a recording, with the checks and questions proposed for each task");
        labs.MapPut("/{lab}/recording", ChangeAsync).WithMetadata(AtBench.Recording)
            .WithSummary("Edit, finish or redo a part of a recording; finished parts are saved in the lab's YAML");
    }

    private static async Task<Results<Ok<RecordingJson>, NotFound, ValidationProblem>> CreateAsync(
        HttpContext http, NewRecordingBody body, RecordLab recorder, CancellationToken cancellationToken)
    {
        var (id, problem) = await recorder.CreateAsync(
            http.User.UserId(), body.Title, body.Section, body.Brokers, body.Logins == true, cancellationToken);
        return id is null ? new FormErrors("", problem!).ToProblem() : await ReadAsync(http, id, recorder, cancellationToken);
    }

    /// <summary>The answer that is kept for an idempotency key is made before the cluster starts, so it names no session.</summary>
    private static async ValueTask<object?> ReadAfterCommitAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var answer = await next(call);
        if (answer is not KeptAnswer { Status: StatusCodes.Status200OK } kept) return answer;

        var http = call.HttpContext;
        string lab = JsonNode.Parse(kept.Body)!["id"]!.GetValue<string>();
        return await ReadAsync(http, lab, call.Arguments.OfType<RecordLab>().Single(), http.RequestAborted);
    }

    private static async Task<Results<Ok<RecordingJson>, NotFound, ValidationProblem>> ReadAsync(
        HttpContext http, string lab, RecordLab recorder, CancellationToken cancellationToken) =>
        await recorder.ReadAsync(http.User.UserId(), lab, cancellationToken) is { } view
            ? TypedResults.Ok(new RecordingJson(lab, view.Bench?.Session, view.Recording.Open, view.Lab.Tasks.ConvertAll(ToJson)))
            : TypedResults.NotFound();

    private static async Task<Results<Ok<RecordingJson>, NotFound, ValidationProblem>> ChangeAsync(
        HttpContext http, string lab, RecordingChange body, RecordLab recorder, ManageLabs labs, CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (await labs.FindAsync(user, lab, cancellationToken) is not { Recording: not null }) return TypedResults.NotFound();
        return await recorder.ChangeAsync(user, lab, body, cancellationToken) is { } problem
            ? new FormErrors("", problem).ToProblem()
            : await ReadAsync(http, lab, recorder, cancellationToken);
    }

    private static RecordedTaskJson ToJson(RecordedTask task) => new(
        task.Part.Ask,
        task.Part.Points,
        task.Checks.ConvertAll(check => ToJson(check, task)),
        task.Facts.ConvertAll(fact => new ProposalJson(fact.Id, fact.Ask.Shown(), task.Part.Facts.ContainsKey(fact.Id), [])),
        task.Part.Questions,
        CommandEdits.List(task.Part))
    {
        ShowsRequirements = task.Part.ShowsRequirements,
        Uncovered = UncoveredInput.List(task),
    };

    private static ProposalJson ToJson(DecidedCheck check, RecordedTask task)
    {
        var untold = task.Part.ShowsRequirements && !check.IsToFindOut ? [] : check.Untold.ConvertAll(value => value.Text.Shown());
        var amount = check.Adjusted.Amount;
        string? comparison = check.AllowsAny ? CheckChoice.Any : amount?.Comparison;
        return new(check.Proposed.Id, check.Adjusted.Sentence.Shown(), check.IsTicked, untold)
        {
            Choice = new(check.IsTicked, comparison, amount?.Number, amount?.UpTo) { IsToFindOut = check.IsToFindOut },
            IsOpen = OtherWays.IsOpen(check, task),
            Placeholder = task.Values.Placeholders.GetValueOrDefault(check.Proposed.Id),
        };
    }
}
