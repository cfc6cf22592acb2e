using KafkaQuiz.Content;
using KafkaQuiz.Data.Classes.Exams;

namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>How far a learner is, in the order in which the table has them.</summary>
public enum LiveState
{
    /// <summary>Nothing new for long beside the others (<see cref="Pace"/>).</summary>
    Stuck,

    Working,

    /// <summary>Nothing new for so long that they will be elsewhere, or the page of the lab is closed.</summary>
    Away,

    NotBegun,

    /// <summary>Handed in, out of time, or all tasks done.</summary>
    Finished,
}

/// <summary>What ended a learner's practical exam.</summary>
public enum PracticalExamEnd
{
    HandIn,

    /// <summary>Their time ran out or the assignment closed. Extra time reopens the exam.</summary>
    TimeUp,
}

/// <summary>How far a learner is with one question or task.</summary>
public enum LiveCell
{
    Open,

    /// <summary>Left open, though something that comes later was answered.</summary>
    Skipped,

    /// <summary>What they are at: the next open one after their last answer.</summary>
    Now,

    /// <summary>The same, for too long.</summary>
    Stuck,

    /// <summary>Answered and not graded yet.</summary>
    Answered,

    Right,

    Partly,

    Wrong,

    /// <summary>A lab's task that is done.</summary>
    Done,

    /// <summary>As it must be, and to be kept so.</summary>
    Holding,

    /// <summary>Was to be kept and was not.</summary>
    Broken,

    NotGradable,
}

/// <summary>A column of the table.</summary>
/// <param name="Key">Id of the question or task; null if each learner gets a different question at this position.</param>
/// <param name="Stopped">The number of learners who struggle with it.</param>
/// <param name="Reached">The number of learners who have reached it.</param>
public sealed record LiveColumn(string? Key, int Stopped, int Reached);

/// <summary>A question or task that learners struggle with.</summary>
/// <param name="Key">Its id.</param>
/// <param name="Stopped">The number of learners who are stuck on it, skipped it, or had it wrong on submission.</param>
/// <param name="Reached">The number of learners who have reached it.</param>
public sealed record LiveObstacle(string Key, int Stopped, int Reached);

/// <summary>A learner's line.</summary>
/// <param name="Member">Id of the member.</param>
/// <param name="Name">Who.</param>
/// <param name="StudentNumber">May be empty.</param>
/// <param name="State">How far they are.</param>
/// <param name="Cells">In the order of the columns.</param>
public sealed record LiveRow(Guid Member, string Name, string StudentNumber, LiveState State, IReadOnlyList<LiveCell> Cells)
{
    /// <summary>Of a quiz the attempt, of a lab the session; null before anything was begun.</summary>
    public Guid? Work { get; init; }

    /// <summary>Of who is stuck: minutes since there was anything new.</summary>
    public int? Quiet { get; init; }

    /// <inheritdoc cref="ClassMember.MoreTime"/>
    public int MoreTime { get; init; }

    /// <summary>When the exam ends that they are taking; null for all others.</summary>
    public DateTimeOffset? EndsAt { get; init; }

    /// <summary>What ended their practical exam; null while it has not ended, and for other assignments.</summary>
    public PracticalExamEnd? EndedBy { get; init; }

    /// <summary>Whether they have not begun, and are in the exam's waiting room.</summary>
    public bool IsWaiting { get; init; }

    /// <summary>Whether they have asked for help with this lab and are still waiting.</summary>
    internal bool AsksForHelp { get; init; }

    /// <summary>Their entry on the exam's roll; null unless the board is that of a sitting.</summary>
    internal LiveCandidate? Candidate { get; init; }

    /// <summary>Whether somebody else of the class has the same name: then the student number stands beside it.</summary>
    public bool HasNamesake { get; init; }

    /// <summary>Questions that are answered, or tasks that are done.</summary>
    public int Done { get; init; }

    /// <summary>Lines are sorted by it: by state, then as on the roster.</summary>
    public int Place { get; init; }

    /// <summary>Whether a page that shows the other need not be told of this one.</summary>
    public bool IsSame(LiveRow other) => this with { Cells = other.Cells } == other && Cells.SequenceEqual(other.Cells);
}

/// <summary>Where the learners of a class are with an assignment.</summary>
/// <param name="Assignment">What they do.</param>
/// <param name="At">When it was read.</param>
/// <param name="Columns">Its questions or tasks; none before anybody has begun a quiz.</param>
/// <param name="Rows">By their places.</param>
/// <param name="Worst">What stops most learners; null where nothing stops two of them.</param>
/// <param name="EndsAt">When the last attempt that runs ends, or else the assignment closes; null: never.</param>
public sealed record LiveBoard(
    Assignment Assignment, DateTimeOffset At, IReadOnlyList<LiveColumn> Columns, IReadOnlyList<LiveRow> Rows, LiveObstacle? Worst, DateTimeOffset? EndsAt)
{
    /// <summary>The course with the class's private questions and labs; null if the assignment has none.</summary>
    internal CourseContent? OwnContent { get; init; }

    /// <summary>Whether the exam's waiting room is open, or somebody is still in it.</summary>
    internal bool ShowsWaitingRoom { get; init; }

    /// <summary>Roster entries whose person is in <see cref="Rows"/> with an unapproved account. Only the API lists them.</summary>
    internal IReadOnlyList<LiveRow> ClaimedRows { get; init; } = [];

    /// <summary>The members who are in the waiting room.</summary>
    internal IReadOnlySet<Guid> Waiting { get; init; } = new HashSet<Guid>();

    /// <summary>What the rows were made from.</summary>
    internal IReadOnlyList<LiveWork> Works { get; init; } = [];

    /// <summary>The ids of the columns' questions or tasks; null if each learner has different ones.</summary>
    internal IReadOnlyList<string>? Keys { get; init; }

    /// <summary>The sitting that the rows are limited to; null for the whole class.</summary>
    internal ScheduledSitting? Sitting { get; init; }

    /// <summary>The end without anybody's own time (<see cref="RoomClock"/>); null if there is none.</summary>
    internal DateTimeOffset? RoomEndsAt { get; init; }

    /// <summary>A board for each sitting of an exam; none for other assignments.</summary>
    internal IReadOnlyList<LiveBoard> Sittings { get; init; } = [];

    public bool IsLab => Assignment.Kind == AssignmentKind.Lab;

    public int Count(LiveState state) => Rows.Count(row => row.State == state);

    /// <summary>Whether lines of the one table fit into the other.</summary>
    public bool HasColumnsOf(LiveBoard other) => Columns.Select(column => column.Key).SequenceEqual(other.Columns.Select(column => column.Key));

    /// <summary>The lines that are new to a page which shows another state; null where it needs the whole table: it has none yet, other columns, or the line of somebody who has left.</summary>
    public IReadOnlyList<LiveRow>? NewTo(LiveBoard? shown)
    {
        if (shown is null || !HasColumnsOf(shown) || (Sitting is null) != (shown.Sitting is null)) return null;
        var before = shown.Rows.ToDictionary(row => row.Member);
        return before.Keys.Except(Rows.Select(row => row.Member)).Any()
            ? null
            : [.. Rows.Where(row => !(before.TryGetValue(row.Member, out var old) && old.IsSame(row)))];
    }
}

/// <summary>A learner who has a lab page open.</summary>
/// <param name="Member">Id of the member.</param>
/// <param name="Name">Who.</param>
/// <param name="StudentNumber">May be empty.</param>
/// <param name="Session">Of the lab.</param>
/// <param name="Lab">Its id.</param>
/// <param name="Done">Tasks that are done.</param>
/// <param name="Tasks">All of them.</param>
/// <param name="Since">When a task was last completed or, if none has been, when the lab was started.</param>
public sealed record LabNow(
    Guid Member, string Name, string StudentNumber, Guid Session, string Lab, int Done, int Tasks, DateTimeOffset Since)
{
    /// <summary>The title of an instructor's lab; null for one of the course.</summary>
    internal LocalizedText? OwnTitle { get; init; }
}
