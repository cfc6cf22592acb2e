using System.Security.Claims;
using KafkaQuiz.Assessment.Levels;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Insights.Levels;

/// <summary>One of a class's level checks, and the maps of the learners who finished it, by user.</summary>
public sealed record LevelRoundResult(LevelRound Round, IReadOnlyDictionary<Guid, LevelMap> Maps)
{
    /// <summary>How many learners are at a level in a chapter.</summary>
    internal int Count(int chapter, ChapterLevel level) => Maps.Values.Count(map => map.GetLevel(chapter) == level);
}

/// <summary>The change among the learners who finished both checks. Comparing everybody would mix in who took part.</summary>
/// <param name="Learners">How many finished both.</param>
/// <param name="Improved">How many of them rose in more chapters than they fell.</param>
/// <param name="KnownBefore">Their mean number of known chapters before the course.</param>
/// <param name="KnownAfter">The same after it.</param>
public sealed record LevelGain(int Learners, int Improved, double KnownBefore, double KnownAfter);

/// <summary>The level checks of a class, for its staff. Pages and the API show only counts.</summary>
/// <param name="Seat">Who reads it.</param>
/// <param name="Learners">The number of the class's learners who have an account.</param>
/// <param name="Rounds">The assigned checks, the one before the course first.</param>
public sealed record ClassLevels(ClassSeat Seat, int Learners, IReadOnlyList<LevelRoundResult> Rounds)
{
    internal LevelDatesForm Dates => AssignLevelChecks.ToForm(Seat.Class, [.. Rounds.Select(result => result.Round)]);

    /// <returns>Null while nobody has finished both.</returns>
    internal LevelGain? GetGain()
    {
        if (Rounds is not [var before, var after]) return null;
        var pairs = before.Maps.Keys.Intersect(after.Maps.Keys)
            .Select(user => (Before: before.Maps[user], After: after.Maps[user])).ToList();
        if (pairs.Count == 0) return null;

        return new(
            pairs.Count,
            pairs.Select(pair => pair.After.CompareWith(pair.Before)).Count(change => change.Rose > change.Fell),
            pairs.Average(pair => pair.Before.Count(ChapterLevel.Known)),
            pairs.Average(pair => pair.After.Count(ChapterLevel.Known)));
    }
}

/// <summary>Reads the checks that a class's present learners took for it. Their own checks are never counted.</summary>
internal sealed class ReadClassLevels(ClassAccess access, KafkaQuizDbContext database, ReadLevelChecks checks, CurrentCourse course)
{
    /// <returns>Null unless the user is on the class's staff.</returns>
    public async Task<ClassLevels?> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        return await ReadAsync(seat, cancellationToken);
    }

    /// <summary>The same for a caller that has checked access.</summary>
    public async Task<ClassLevels> ReadAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        var classId = seat.Class.Id;
        var learners = database.EnrolledLearners().Where(member => member.ClassId == classId && member.UserId != null);
        var rounds = await database.Set<LevelRound>().AsNoTracking()
            .Where(round => round.ClassId == classId).OrderBy(round => round.Phase).ToListAsync(cancellationToken);
        var results = new List<LevelRoundResult>();
        foreach (var round in rounds)
        {
            var finished = database.Set<LevelCheck>()
                .Where(check => check.RoundId == round.Id && check.FinishedAt != null)
                .Where(check => learners.Any(member => member.UserId == check.LearnerId));
            // Merged accounts may have one each.
            var runs = (await checks.ReadAsync(finished, cancellationToken)).DistinctBy(run => run.Check.LearnerId);
            results.Add(new(round, runs.ToDictionary(run => run.Check.LearnerId, run => run.GetMap(course.Content))));
        }

        return new(seat, await learners.CountAsync(cancellationToken), results);
    }
}
