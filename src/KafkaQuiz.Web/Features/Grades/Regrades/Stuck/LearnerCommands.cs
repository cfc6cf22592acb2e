using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Web.Features.Grades.WorkLogs;
using KafkaQuiz.Workbench.WorkLogs;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Stuck;

/// <summary>What a learner typed.</summary>
/// <param name="Learner">Who.</param>
/// <param name="Commands">The last ones, oldest first, with credentials masked.</param>
internal sealed record TypedCommands(StuckLearner Learner, IReadOnlyList<string> Commands);

/// <summary>
/// The commands by which a group came to its result, so that an instructor can tell another right way from a lucky mistake. They come
/// from the work logs that the staff may read.
/// </summary>
internal sealed class LearnerCommands(KafkaQuizDbContext database, AssignedSessions sessions)
{
    public const int MaxLearners = 3;

    /// <summary>Each costs a few queries, and a large group may have nobody with a log.</summary>
    private const int MaxTried = 12;

    private const int MaxCommands = 15;

    public async Task<IReadOnlyList<TypedCommands>> ReadAsync(Assignment assignment, StuckGroup group, CancellationToken cancellationToken)
    {
        List<TypedCommands> found = [];
        foreach (var learner in group.Learners.Take(MaxTried))
        {
            if (await FindSessionAsync(assignment, learner, cancellationToken) is not { Id: var id, Until: var until }) continue;
            var newest = await database.Set<WorkLogStep>().Where(step => step.SessionId == id && (until == null || step.At <= until))
                .OrderByDescending(step => step.Number).Take(2 * MaxCommands).Select(step => step.Content).ToListAsync(cancellationToken);
            var commands = newest.Select(WorkStep.Parse).Where(step => step.Kind == StepKind.Command).Take(MaxCommands)
                .Select(step => step.Text).Reverse().ToList();
            if (commands.Count > 0) found.Add(new(learner, commands));
            if (found.Count == MaxLearners) break;
        }

        return found;
    }

    private async Task<AssignedSession?> FindSessionAsync(Assignment assignment, StuckLearner learner, CancellationToken cancellationToken)
    {
        var graded = await database.Set<LabEvaluation>().Where(evaluation => evaluation.Id == learner.Evaluation)
            .Select(evaluation => evaluation.SessionId).SingleOrDefaultAsync(cancellationToken);
        var assigned = await sessions.ListAsync(assignment, learner.Member, cancellationToken);
        return assigned.Find(session => session.Id == graded && !session.IsHidden);
    }
}
