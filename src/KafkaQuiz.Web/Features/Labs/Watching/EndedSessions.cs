using System.Net.ServerSentEvents;
using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>Answers the stream of a page that was left open while its lab was started anew elsewhere.</summary>
internal static class EndedSessions
{
    /// <summary>A refusal would look like a lost connection, so the session's owner is told instead.</summary>
    public static async Task<IResult> ExplainAsync(
        KafkaQuizDbContext database, TimeProvider time, Guid learner, Guid id, CancellationToken cancellationToken)
    {
        bool hasEnded = await database.Set<LabSession>()
            .AnyAsync(session => session.Id == id && session.LearnerId == learner && session.EndedAt != null, cancellationToken);
        if (!hasEnded) return TypedResults.NotFound();

        SseItem<string>[] events = [new("true", "ended")];
        return new EventStream(events.ToAsyncEnumerable(), time);
    }
}
