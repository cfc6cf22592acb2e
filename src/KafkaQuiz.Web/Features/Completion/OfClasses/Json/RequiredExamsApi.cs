using System.Text.Json.Serialization;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Completion.OfClasses.Json;

/// <summary>The exams that completion requires. They have their own route, because they also apply to a class without a rule.</summary>
internal static class RequiredExamsApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/completion/exams", GetAsync).WithSummary("Get which exams learners must take to complete the class");
        classes.MapPut("{id:guid}/completion/exams", SetAsync)
            .WithSummary("Set which exams learners must take to complete the class; completions wait for one hour after a change");
    }

    /// <param name="NeedsExams">Whether every published, weighted exam needs a score above 0. Unchanged if omitted.</param>
    /// <param name="OptionalExams">The ids of the exams that are exempt from that. Unchanged if omitted.</param>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    internal sealed record RequiredExamsJson(bool? NeedsExams, IReadOnlyList<Guid>? OptionalExams);

    private static async Task<Results<Ok<RequiredExamsJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, ClassAccess access, ContextReader reader, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Oversee, cancellationToken) is not { } seat) return TypedResults.NotFound();
        var assignments = await reader.ReadAsync(state => CompletionLookups.AssignmentsAsync(state, id), cancellationToken);
        var optional = assignments.Where(exam => exam.IsOptionalExam).OrderBy(exam => exam.CreatedAt).Select(exam => exam.Id);
        return TypedResults.Ok(new RequiredExamsJson(seat.Class.NeedsExams ?? false, [.. optional]));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SetAsync(
        HttpContext http, Guid id, RequiredExamsJson body, SetClassRule set, CancellationToken cancellationToken)
    {
        var options = new RuleOptions { NeedsExams = body.NeedsExams, OptionalExams = body.OptionalExams };
        return (await set.SetOptionsAsync(http.User, id, options, cancellationToken)).ToApi();
    }
}
