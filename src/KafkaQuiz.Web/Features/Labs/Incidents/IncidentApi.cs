using System.ComponentModel.DataAnnotations;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Practice.Applications;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Json;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Workbench.Incidents;

namespace KafkaQuiz.Web.Features.Labs.Incidents;

/// <summary>Incidents under <c>/api/v1</c>: the same use cases as the page.</summary>
internal static class IncidentApi
{
    public static void MapIncidentApi(this RouteGroupBuilder sessions)
    {
        sessions.MapGet("practice/incident", GetIncidentAsync)
            .WithSummary("Get an incident's applications, metrics and logs, and the steps you have taken");
        sessions.MapPost("practice/applications", ChangeApplicationAsync)
            .WithSummary("Reconfigure, scale or restart an application in an incident");
        sessions.MapPost("review", OpenIncidentReviewAsync)
            .WithSummary("Open an incident's review; this ends grading if the incident is unsolved");
    }

    /// <param name="Name">The application.</param>
    /// <param name="Settings">The application's properties file; unchanged if null. A change restarts the application.</param>
    /// <param name="Instances">0 to 12; null leaves the number of instances unchanged.</param>
    /// <param name="Restart">Restart it even if the settings are unchanged.</param>
    internal sealed record ApplicationChangeJson([property: Required] string? Name, string? Settings, int? Instances, bool? Restart);

    /// <summary>Times use the cluster's clock.</summary>
    internal sealed record IncidentJson(
        DateTimeOffset Now,
        DateTimeOffset? TicketAt,
        IReadOnlyList<IncidentApplicationJson> Applications,
        IReadOnlyList<IncidentSampleJson> Samples,
        IReadOnlyList<IncidentLogJson> Logs,
        IReadOnlyList<IncidentStepJson> Steps);

    /// <summary>
    /// An application in an incident. The role is producer, consumer or tracer; the error is the reason it failed to start.
    /// </summary>
    internal sealed record IncidentApplicationJson(
        string Name, [Values(typeof(ApplicationRole))] string Role, int Instances, string Settings, string? Error);

    /// <summary>A sample of an incident's metrics. The written and processed rates are in records per minute.</summary>
    internal sealed record IncidentSampleJson(
        DateTimeOffset At, long Lag, long LargestLag, int Written, int Processed, int SmallestIsr, int UnderReplicated, int? DiskPercent,
        IncidentSymptomsJson Symptoms);

    /// <summary>The events that are overdue at a sample, and those processed out of order, repeated or lost since the last one.</summary>
    internal sealed record IncidentSymptomsJson(int Overdue, int OutOfOrder, int Repeated, int Lost);

    internal sealed record IncidentLogJson(string Name, IReadOnlyList<string> Lines);

    internal sealed record IncidentStepJson(DateTimeOffset At, string Text);

    /// <summary>
    /// The review of an incident. The cause is one of the values of the <c>cause</c> answer; the text fields are Markdown.
    /// </summary>
    internal sealed record IncidentReviewJson(
        string Cause, string Happened, string Signal, string Remedy, IReadOnlyList<IncidentChangeJson> Changes);

    /// <summary>
    /// One of your changes. The effect is helped, needless, reverted, risky or harmful; the reason explains the last two.
    /// </summary>
    internal sealed record IncidentChangeJson(
        DateTimeOffset At, string Description, [Values(typeof(ChangeEffect))] string Effect, string? Reason);

    private static async Task<Results<Ok<IncidentJson>, ProblemHttpResult>> GetIncidentAsync(
        HttpContext http, Guid session, WorkPractice work, CancellationToken cancellationToken)
    {
        var bench = await work.FindAsync(http.User.UserId(), session, cancellationToken);
        if (await IncidentView.ReadAsync(bench?.Bench) is not (var snapshot, var logs))
            return NoIncident();

        var applications = snapshot.Applications.Select(application => new IncidentApplicationJson(
            application.Name, Names.Kebab(application.Role), application.Instances, application.Settings, application.Error));
        var samples = snapshot.Samples.Select(sample => new IncidentSampleJson(
            sample.At, sample.Lag, sample.LargestLag, sample.Written, sample.Processed, sample.SmallestIsr, sample.UnderReplicated,
            sample.DiskPercent, new(sample.Symptoms.Overdue, sample.Symptoms.OutOfOrder, sample.Symptoms.Repeated, sample.Symptoms.Lost)));
        return TypedResults.Ok(new IncidentJson(
            snapshot.Now,
            snapshot.TicketAt,
            [.. applications],
            [.. samples],
            [.. logs.Select(log => new IncidentLogJson(log.Key, log.Value))],
            [.. snapshot.Steps.Select(step => new IncidentStepJson(step.At, step.Text))]));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> ChangeApplicationAsync(
        HttpContext http, Guid session, ApplicationChangeJson body, ChangeApplication change, CancellationToken cancellationToken)
    {
        var request = new ChangeApplication.Request(body.Name, body.Settings, body.Instances, body.Restart == true);
        var problem = await change.HandleAsync(http.User.UserId(), session, request, SentId.ForNew(http), cancellationToken);
        if (problem is null)
            return TypedResults.NoContent();
        return ReferenceEquals(problem, WorkPractice.Gone) ? NoIncident() : TypedResults.Problem(problem.Shown(), statusCode: 422);
    }

    private static async Task<Results<Ok<IncidentReviewJson>, ProblemHttpResult>> OpenIncidentReviewAsync(
        HttpContext http, Guid session, IncidentReviews reviews, WorkPractice work, CancellationToken cancellationToken)
    {
        if (await reviews.OpenAsync(http.User.UserId(), session, cancellationToken) is not { } run)
            return NoIncident();
        if (IncidentReviews.Find(run) is not IncidentCause { Review: var review } cause)
            return TypedResults.Problem(IncidentReviews.Withheld.Shown(), statusCode: 422);

        var bench = await work.FindAsync(http.User.UserId(), session, cancellationToken);
        var changes = (await IncidentReviews.ListChangesAsync(run, bench?.Bench)).Select(
            change => new IncidentChangeJson(change.At, change.Description.Shown(), Names.Kebab(change.Effect), change.Reason?.Shown()));
        return TypedResults.Ok(
            new IncidentReviewJson(cause.Id, review.Happened.Shown(), review.Signal.Shown(), review.Remedy.Shown(), [.. changes]));
    }

    private static ProblemHttpResult NoIncident() =>
        TypedResults.Problem(T("이 세션에는 실행 중인 장애 대응 실습이 없습니다.", "This session has no running incident."), statusCode: 404);
}
