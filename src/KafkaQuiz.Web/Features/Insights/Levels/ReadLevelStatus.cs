using KafkaQuiz.Data.Levels;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Insights.Levels;

/// <summary>A class's level check for one of its learners.</summary>
/// <param name="Class">The class.</param>
/// <param name="Round">What it assigned.</param>
/// <param name="Run">The learner's check for it; null before they start.</param>
public sealed record AssignedLevelCheck(Classroom Class, LevelRound Round, LevelRun? Run);

/// <summary>A learner's level checks, newest first, and those that their classes assigned and that are open or begun.</summary>
public sealed record LevelStatus(IReadOnlyList<LevelRun> Runs, IReadOnlyList<AssignedLevelCheck> Assigned)
{
    internal static LevelStatus None { get; } = new([], []);

    /// <summary>The unfinished check that belongs to no class.</summary>
    internal LevelRun? Running => Runs.FirstOrDefault(run => run is { IsFinished: false, Check.RoundId: null });

    internal LevelRun? Latest => Runs.Where(run => run.IsFinished).MaxBy(run => run.Check.FinishedAt);
}

/// <summary>What the home page and <c>/level</c> say about a learner's level checks.</summary>
internal sealed class ReadLevelStatus(KafkaQuizDbContext database, ReadLevelChecks checks, TimeProvider time)
{
    public async Task<LevelStatus> HandleAsync(Guid learner, IEnumerable<ClassSeat> seats, CancellationToken cancellationToken)
    {
        var runs = await checks.ListAsync(learner, cancellationToken);
        return new(runs, await ListAssignedAsync(runs, seats, cancellationToken));
    }

    /// <summary>Only a learner of a running class has assigned checks.</summary>
    private async Task<List<AssignedLevelCheck>> ListAssignedAsync(
        List<LevelRun> runs, IEnumerable<ClassSeat> seats, CancellationToken cancellationToken)
    {
        var classes = seats.Where(StartLevelCheck.MayTakePart).ToDictionary(seat => seat.Class.Id, seat => seat.Class);
        if (classes.Count == 0) return [];

        List<Guid> ids = [.. classes.Keys];
        var rounds = await database.Set<LevelRound>().AsNoTracking()
            .Where(round => ids.Contains(round.ClassId)).OrderBy(round => round.OpensAt).ThenBy(round => round.Phase)
            .ToListAsync(cancellationToken);
        var assigned = rounds.Select(
            round => new AssignedLevelCheck(classes[round.ClassId], round, runs.Find(run => run.Check.RoundId == round.Id)));
        return [.. assigned.Where(one => one.Run is not null || one.Round.IsOpen(time.GetUtcNow()))];
    }
}
