using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Completion;

/// <summary>How one member's result of an assignment developed, by today's points and rules.</summary>
/// <param name="Steps">Oldest first: from when each result, in millionths, was in force.</param>
public sealed record ResultTimeline(IReadOnlyList<(DateTimeOffset At, int Result)> Steps)
{
    /// <summary>Up to so many members are read one by one, and more with the whole class.</summary>
    private const int MaxSingleReads = 20;

    /// <summary>The result at a given time; null before the first.</summary>
    public int? GetResult(DateTimeOffset at) => Steps.Where(step => step.At <= at).Select(step => (int?)step.Result).LastOrDefault();

    /// <summary>Reads the timelines of an assignment, by member.</summary>
    /// <param name="standings">Its standings that are asked for.</param>
    /// <param name="decisions">Its grade history by member, oldest first.</param>
    public static async ValueTask<Dictionary<Guid, ResultTimeline>> ReadAsync(
        IReadTransaction database, Assignment assignment, IReadOnlyList<AssignmentStanding> standings, ILookup<Guid, GradeChange> decisions)
    {
        var worksOfAll = standings.Count > MaxSingleReads ? await AssignmentResults.WorksOfAllAsync(database, assignment) : null;
        var timelines = new Dictionary<Guid, ResultTimeline>();
        foreach (var standing in standings)
        {
            var member = standing.MemberId;
            var works = worksOfAll?.Invoke(standing) ?? await AssignmentResults.WorksAsync(database, assignment, standing, member);
            timelines[member] = Create(assignment, standing, works, decisions[member]);
        }

        return timelines;
    }

    private static ResultTimeline Create(
        Assignment assignment, AssignmentStanding standing, List<HandedIn> works, IEnumerable<GradeChange> decisions)
    {
        var steps = new List<(DateTimeOffset At, int Result)>();
        for (int count = 1; count <= works.Count; count++)
            steps.Add((works[count - 1].HandedInAt, AssignmentResults.Of(assignment, standing, works[..count]).Earned));

        // A kept lab result does not follow from the work that counts today.
        if (standing is { Earned: { } earned, HandedInAt: { } handedInAt } && (steps.Count == 0 || steps[^1].Result != earned))
            steps = [(handedInAt, earned)];
        if (standing.Given is not { } given) return new(steps);

        // Grades that the staff entered replace whatever was earned since the first of them that was not withdrawn.
        var entered = decisions.Reverse().TakeWhile(change => change.Given is not null)
            .Select(change => (change.At, Result: change.Given!.Value))
            .Reverse().ToList();
        if (standing.DecidedAt is { } decidedAt && (entered.Count == 0 || entered[^1].Result != given)) entered = [(decidedAt, given)];
        if (entered.Count == 0) return new(entered);

        // A grade is dated by the work that it is for, so that slow marking makes nobody late.
        entered = entered.ConvertAll(grade => (FindLastHandIn(grade.At) ?? grade.At, grade.Result));

        // Offline work was done on its day. A later change of its grade may be for a retake, and keeps its own date.
        if (assignment.Kind == AssignmentKind.Offline && AssignmentTimes.Of(assignment, standing).DueAt is { } day && day < entered[0].At)
            entered[0] = (day, entered[0].Result);
        return new([.. steps.Where(step => step.At < entered[0].At), .. entered]);

        DateTimeOffset? FindLastHandIn(DateTimeOffset until) => steps.Where(step => step.At <= until).Max(step => (DateTimeOffset?)step.At);
    }
}
