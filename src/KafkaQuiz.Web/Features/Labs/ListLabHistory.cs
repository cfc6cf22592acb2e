using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>A lab that a learner has started.</summary>
/// <param name="LabId">The lab.</param>
/// <param name="Title">In the reader's language.</param>
/// <param name="StartedAt">When the learner first started it.</param>
/// <param name="CompletedAt">When the learner first completed it; null until then.</param>
/// <param name="Score">Of the attempt in use; null if it has none to show.</param>
public sealed record LabHistoryEntry(string LabId, string Title, DateTimeOffset StartedAt, DateTimeOffset? CompletedAt, Fraction? Score);

/// <summary>The labs of the course that a learner has started, with the latest start or completion first.</summary>
internal sealed class ListLabHistory(KafkaQuizDbContext database, CurrentCourse course, ReadLabScores readScores)
{
    public async Task<IReadOnlyList<LabHistoryEntry>> HandleAsync(Guid learner, CancellationToken cancellationToken)
    {
        var starts = await database.Set<LabSession>()
            .Where(session => session.LearnerId == learner)
            .Select(session => new { session.LabId, session.StartedAt })
            .ToListAsync(cancellationToken);
        var completions = await database.Set<LabCompletion>().AsNoTracking()
            .Where(completion => completion.LearnerId == learner)
            .ToDictionaryAsync(completion => completion.LabId, completion => (DateTimeOffset?)completion.CompletedAt, cancellationToken);

        var scores = await readScores.HandleAsync(learner, cancellationToken);
        var entries = new List<LabHistoryEntry>();
        foreach (var sessions in starts.GroupBy(start => start.LabId))
        {
            if (course.Content.Lab(sessions.Key) is not { } lab) continue;
            var firstStart = sessions.Min(session => session.StartedAt);
            Fraction? score = scores.TryGetValue(lab.Id, out var share) ? share : null;
            entries.Add(new(lab.Id, lab.Title.Shown(), firstStart, completions.GetValueOrDefault(lab.Id), score));
        }

        return [.. entries.OrderByDescending(entry => entry.CompletedAt ?? entry.StartedAt)];
    }
}
