using System.Text.Json;
using KafkaQuiz.Data.Events;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Platform.Events;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>
/// The outbox reader for grades. It only marks the courses of a changed class as due, and never calls an LMS: the outbox has one queue
/// for all courses, and an LMS that is down must not hold up the others.
/// </summary>
internal sealed class GradeEventReader(Scoped<KafkaQuizDbContext> contexts, TimeProvider time) : IOutboxReader
{
    public string Name => "lms-grades";

    public string Subject => "Changed grades";

    public string Destination => "the queue of linked LMS courses";

    public IReadOnlyCollection<string> Types => [FactTypes.LtiResultChanged];

    public async Task DeliverAsync(IReadOnlyList<OutboxEvent> events, Action<OutboxEvent> acknowledge, CancellationToken cancellationToken)
    {
        var classes = events
            .Select(waiting => JsonSerializer.Deserialize<LtiResultChanged>(waiting.Data, JsonSerializerOptions.Web)!.Class)
            .Distinct()
            .ToList();
        var now = time.GetUtcNow();

        // A course that pauses after a failure keeps its pause. Its next round reads all grades anyway.
        await contexts.RunAsync(database => database.Set<LtiCourse>()
            .Where(course => classes.Contains(course.ClassId) && (course.GradeFailures == 0 || course.GradesLeasedUntil != null))
            .ExecuteUpdateAsync(set => set.SetProperty(course => course.GradesDueAt, now), cancellationToken));
        foreach (var delivered in events) acknowledge(delivered);
    }
}
