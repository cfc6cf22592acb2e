using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Completion.Plans;

internal static class OwnPlanApi
{
    /// <summary>An assignment, a completion requirement, or both.</summary>
    /// <param name="Title">In the caller's language.</param>
    /// <param name="State">The state of the work.</param>
    /// <param name="Required">False for optional work.</param>
    /// <param name="Assignment">Null for a requirement that is not assigned.</param>
    /// <param name="Chapter">The chapter whose quiz it is, or null.</param>
    /// <param name="Lab">The id of its lab, or null.</param>
    /// <param name="ExpectedAt">Its due time, or its share of the time to the deadline; null if there is neither.</param>
    internal sealed record OwnPlanItemJson(
        string Title,
        [Values(typeof(WorkState))] string State,
        bool Required,
        Guid? Assignment,
        string? Chapter,
        string? Lab,
        DateTimeOffset? ExpectedAt)
    {
        /// <summary>The id of its note, or null.</summary>
        public string? Note { get; init; }
    }

    /// <summary>What a class asks of the caller.</summary>
    /// <param name="State">The caller's pace.</param>
    /// <param name="Reasons">Why the caller is behind, as in the class's overview.</param>
    /// <param name="CompleteBy">The caller's deadline, or null.</param>
    /// <param name="MinutesLeft">An estimate for the required work that remains.</param>
    /// <param name="Next">The index of the item to do next; null if there is nothing to do now.</param>
    /// <param name="Items">In the order of the class's list.</param>
    internal sealed record OwnPlanJson(
        [Values(typeof(PaceState))] string State,
        [Values(typeof(BehindReasons), Except = ["none"])] IReadOnlyList<string> Reasons,
        DateTimeOffset? CompleteBy,
        int MinutesLeft,
        int? Next,
        IReadOnlyList<OwnPlanItemJson> Items);

    public static void Map(IEndpointRouteBuilder classes) =>
        classes.MapGet("{id:guid}/plan/own", GetAsync).WithSummary("Get your plan in a class: its items, the next step and the time left");

    private static async Task<Results<Ok<OwnPlanJson>, NotFound>> GetAsync(
        HttpContext http,
        Guid id,
        ClassAccess access,
        ReadOwnPlan plans,
        ProgressReader progress,
        CurrentCourse course,
        CancellationToken cancellationToken)
    {
        var seat = await access.FindAsync(http.User, id, ClassAct.See, cancellationToken);
        if (seat is not { Member.Role: ClassRole.Learner }) return TypedResults.NotFound();
        var own = await plans.HandleAsync(seat, cancellationToken);
        var inCourse = await progress.OfAsync(course.Content, seat.Member.UserId, cancellationToken);
        var items = own.Plan.Agenda.ToList();
        return TypedResults.Ok(new OwnPlanJson(
            PaceTexts.Key(own.Plan.State),
            PlanTexts.ListKeys(own.Plan.Reasons),
            own.Plan.CompleteBy,
            (int)Math.Ceiling(own.GetTimeLeft(course.Content, inCourse.Course).TotalMinutes),
            own.Plan.Next is { } next ? items.IndexOf(next) : null,
            items.ConvertAll(ToJson)));

        OwnPlanItemJson ToJson(PlanItem item) => new(
            own.GetTitle(item, course.Content),
            PlanTexts.Key(item.State),
            item.IsRequired,
            item.Assignment?.Id,
            item.Chapter,
            item.Lab,
            item.ExpectedAt)
        {
            Note = item.Note,
        };
    }
}
