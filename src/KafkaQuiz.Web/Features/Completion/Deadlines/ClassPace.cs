using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>One learner's pace.</summary>
/// <param name="Entry">Who.</param>
/// <param name="History">What they did, and when.</param>
/// <param name="State">Where they stand now.</param>
public sealed record LearnerPace(MemberEntry Entry, PaceHistory History, PaceState State)
{
    /// <summary>Whether they are behind in the wide sense, which includes those who are overdue, or have not joined or started.</summary>
    public bool IsBehind => State != PaceState.Complete && (Plan?.IsBehind ?? State != PaceState.OnTrack);

    /// <summary>The plan of which this is a view; null only if another program made the record.</summary>
    internal LearnerPlan? Plan { get; init; }

    internal bool NeedsReminder => Plan is { NeedsReminder: true };
}

/// <summary>How many learners are in each state.</summary>
/// <param name="NotStarted">Have not joined, or have begun nothing.</param>
/// <param name="Behind">Have missed work, a low total, or fewer requirements than the plan expects.</param>
/// <param name="OnTrack">Have started and are not behind.</param>
/// <param name="Complete">Have completed the class.</param>
/// <param name="Overdue">Have not completed it, and the date has passed.</param>
public sealed record PaceCounts(int NotStarted, int Behind, int OnTrack, int Complete, int Overdue)
{
    /// <summary>The number of learners.</summary>
    public int Total => NotStarted + Behind + OnTrack + Complete + Overdue;

    internal static PaceCounts From(IEnumerable<PaceState> states)
    {
        var counts = states.CountBy(state => state).ToDictionary();
        return new(
            counts.GetValueOrDefault(PaceState.NotStarted),
            counts.GetValueOrDefault(PaceState.Behind),
            counts.GetValueOrDefault(PaceState.OnTrack),
            counts.GetValueOrDefault(PaceState.Complete),
            counts.GetValueOrDefault(PaceState.Overdue));
    }

    internal int Get(PaceState state) => state switch
    {
        PaceState.NotStarted => NotStarted,
        PaceState.Behind => Behind,
        PaceState.OnTrack => OnTrack,
        PaceState.Complete => Complete,
        _ => Overdue,
    };
}

/// <summary>The counts at one time.</summary>
/// <param name="At">The time, UTC.</param>
/// <param name="Counts">Today's learners, judged by today's requirements and dates.</param>
public sealed record PacePoint(DateTimeOffset At, PaceCounts Counts);

/// <summary>The pace of a class's learners, including those on the roster who have not joined.</summary>
/// <param name="Class">The class.</param>
/// <param name="Now">The time of the learners' states.</param>
/// <param name="Learners">In the order of the member list.</param>
public sealed record ClassPace(Classroom Class, PacePlan Plan, DateTimeOffset Now, IReadOnlyList<LearnerPace> Learners)
{
    private const int MaxPoints = 13;

    public PaceCounts Counts => PaceCounts.From(Learners.Select(learner => learner.State));

    /// <summary>The departments by name, with the learners who have none last.</summary>
    internal IEnumerable<(string Name, ClassPace Pace)> Departments => Learners
        .GroupBy(learner => learner.Entry.Member.Department, StringComparer.Ordinal)
        .OrderBy(group => group.Key.Length == 0)
        .ThenBy(group => group.Key, StringComparer.CurrentCulture)
        .Select(group => (group.Key, this with { Learners = [.. group] }));

    /// <summary>A class without a date to complete by is followed from its first day.</summary>
    internal static PacePlan GetPlan(Classroom classroom) =>
        new(classroom.PaceStartsAt ?? classroom.TermStartsAt ?? classroom.CreatedAt, classroom.CompleteBy);

    /// <summary>The counts from the start of the plan until now: daily, or at whole weeks once that would be too many.</summary>
    internal List<PacePoint> GetTimeline()
    {
        int days = Math.Max(0, (int)(Now - Plan.Start).TotalDays);
        int step = days < MaxPoints ? 1 : 7 * ((days / (7 * MaxPoints)) + 1);
        var times = Enumerable.Range(0, (days / step) + 1).Reverse().Select(back => Now.AddDays(-back * step));
        return [.. times.Select(at => new PacePoint(at, PaceCounts.From(Learners.Select(learner => GetState(learner, at)))))];

        PaceState GetState(LearnerPace learner, DateTimeOffset at) => learner.Plan?.GetState(at) ?? Plan.GetState(learner.History, at);
    }
}

/// <summary>A learner's own pace towards the date to complete a class by.</summary>
/// <param name="State">Where they stand.</param>
/// <param name="Expected">How many requirements the plan expects by now.</param>
public sealed record OwnClassPace(PaceState State, int Expected);
