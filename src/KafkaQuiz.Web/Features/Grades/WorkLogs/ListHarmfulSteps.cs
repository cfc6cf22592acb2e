using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Web.Features.Labs.WorkLogs;
using KafkaQuiz.Workbench.WorkLogs;

namespace KafkaQuiz.Web.Features.Grades.WorkLogs;

/// <summary>A kind of step by which learners harmed a task.</summary>
/// <param name="Lab">The lab's id. An exam may have several.</param>
/// <param name="Task">The task's id.</param>
/// <param name="Step">What they did, without names and values, such as <c>kafka-topics --delete</c>.</param>
/// <param name="Learners">How many took it at least once.</param>
public sealed record HarmfulStep(string Lab, string Task, string Step, int Learners);

/// <summary>Counts the harmful steps of a class, for a caller who has checked that the user is its staff. It names nobody.</summary>
internal sealed class ListHarmfulSteps(AssignedSessions sessions, KafkaQuizDbContext database)
{
    private const int MaxPerTask = 3;
    private const int SessionsPerQuery = 200;

    /// <returns>The most common ones of each task, the most common first.</returns>
    public async Task<List<HarmfulStep>> HandleAsync(Assignment assignment, CancellationToken cancellationToken)
    {
        HashSet<(string Lab, string Task, string Step, Guid Member)> taken = [];
        foreach (var chunk in (await sessions.ListWithHarmAsync(assignment, cancellationToken)).Chunk(SessionsPerQuery))
        {
            var byId = chunk.ToDictionary(session => session.Id);
            var ids = byId.Keys.ToList();
            var rows = await database.Set<WorkLogStep>().Where(step => ids.Contains(step.SessionId) && step.IsKey && step.IsHarmful)
                .Select(step => new { step.SessionId, step.Content }).ToListAsync(cancellationToken);
            taken.UnionWith(
                from row in rows
                let session = byId[row.SessionId]
                let step = WorkStep.Parse(row.Content)
                where session.Until is null || step.At <= session.Until
                from effect in step.Effects
                where effect is { IsHarmful: true, Task: not null }
                select (session.LabId, effect.Task!, Generalize(step), session.Member));
        }

        var counted = taken.CountBy(entry => (entry.Lab, entry.Task, entry.Step))
            .Select(entry => new HarmfulStep(entry.Key.Lab, entry.Key.Task, entry.Key.Step, entry.Value))
            .OrderByDescending(step => step.Learners).ThenBy(step => step.Step, StringComparer.Ordinal);
        return [.. counted.GroupBy(step => (step.Lab, step.Task)).SelectMany(ofTask => ofTask.Take(MaxPerTask))];
    }

    private static string Generalize(WorkStep step) => step.Kind switch
    {
        StepKind.Command => CommandText.ToPattern(step.Text),
        StepKind.Broker => StepWords.Title(step with { Text = step.Text.Split(' ')[0] }, lab: null),
        StepKind.Answer => T("답 저장", "Saved an answer"),
        StepKind.FileSave => T("파일 저장", "Saved a file"),
        _ => StepWords.Title(step, lab: null),
    };
}
