using KafkaQuiz.Web.Features.Exams.Sittings;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Exams.Live.Json;

/// <summary>Absences and make-ups, as on the rows of the live view.</summary>
internal static class ProctorApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/absences", MarkAbsentAsync)
            .WithSummary("Mark a learner who has not started an exam as absent, which counts as 0, or undo that");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/make-ups", AssignMakeUpAsync).TakeOnce()
            .WithSummary("Move a learner who has not taken an exam to a later sitting, or to a new one; assistants may do this too");
    }

    /// <summary>An absence from an exam.</summary>
    /// <param name="Member">The member id.</param>
    /// <param name="Absent">False undoes it; defaults to true.</param>
    internal sealed record AbsenceJson(Guid Member, bool? Absent);

    /// <summary>A make-up for one learner.</summary>
    /// <param name="Member">The member id.</param>
    /// <param name="Sitting">An existing sitting; omit it to add one.</param>
    /// <param name="OpensAt">When the new sitting opens, with a UTC offset or in the class's time zone.</param>
    /// <param name="ClosesAt">When the new sitting closes.</param>
    internal sealed record MakeUpJson(Guid Member, Guid? Sitting, string? OpensAt, string? ClosesAt)
    {
        /// <summary>The new sitting's access code; omit it to use the exam's.</summary>
        public string? AccessCode { get; init; }
    }

    /// <summary>Where the learner now takes the exam.</summary>
    /// <param name="Sitting">The sitting's id.</param>
    internal sealed record AssignedMakeUpJson(Guid Sitting);

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> MarkAbsentAsync(
        HttpContext http, Guid id, Guid assignment, AbsenceJson body, MarkAbsent absences, CancellationToken cancellationToken) =>
        (await absences.HandleAsync(http.User, id, assignment, body.Member, body.Absent ?? true, cancellationToken)).ToApi();

    private static async Task<Results<Ok<AssignedMakeUpJson>, NotFound, ValidationProblem>> AssignMakeUpAsync(
        HttpContext http, Guid id, Guid assignment, MakeUpJson body, EditSittings sittings, CancellationToken cancellationToken)
    {
        var answer = await sittings.NameInMakeUpAsync(
            http.User, id, assignment, body.Member, body.Sitting, body.OpensAt, body.ClosesAt, body.AccessCode, cancellationToken);
        return answer.ToApi(sitting => new AssignedMakeUpJson(sitting.Id));
    }
}
