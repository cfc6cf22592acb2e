using KafkaQuiz.Assessment.Assignments;

namespace KafkaQuiz.Assessment.Plans;

/// <summary>Where a learner is with one piece of work.</summary>
public enum WorkState
{
    /// <summary>It opens later.</summary>
    NotOpen,

    /// <summary>It is open, and the learner has not begun.</summary>
    ToDo,

    /// <summary>An attempt is running, or a lab has tasks left.</summary>
    InProgress,

    /// <summary>It waits for the staff to mark it, to enter its grade or to release its result.</summary>
    AwaitingResult,

    /// <summary>It has a result, which reaches the minimum if there is one.</summary>
    Done,

    /// <summary>Its result does not meet the completion requirement.</summary>
    NotPassed,

    /// <summary>It closed without a submission, or is a lab that closed without any points.</summary>
    Missing,

    /// <summary>The staff recorded an absence.</summary>
    Absent,

    /// <summary>It does not count for this learner.</summary>
    Excused,
}

/// <summary>The kinds of assignment whose states follow different rules.</summary>
public enum WorkKind
{
    /// <summary>The quiz of a chapter.</summary>
    ChapterQuiz,

    /// <summary>A quiz that an instructor composed.</summary>
    Quiz,

    /// <summary>A lab, which is graded continuously and never submitted.</summary>
    Lab,

    /// <summary>A lab with one timed attempt.</summary>
    PracticalExam,

    /// <summary>Work that is done elsewhere.</summary>
    Offline,
}

/// <summary>An assignment with a learner's own times. Learners without an extension or a sitting can share one instance.</summary>
/// <param name="Id">The assignment.</param>
/// <param name="Kind">What is to be done.</param>
/// <param name="Scope">The chapter's number or the lab's id; otherwise empty.</param>
/// <param name="IsRequired">False for work without weight, and for extra credit.</param>
/// <param name="OpensAt">Null if it is open from the beginning.</param>
/// <param name="DueAt">Null if it has no due date.</param>
/// <param name="ClosesAt">Null if it stays open.</param>
public sealed record WorkTerms(
    Guid Id, WorkKind Kind, string Scope, bool IsRequired, DateTimeOffset? OpensAt, DateTimeOffset? DueAt, DateTimeOffset? ClosesAt);

/// <summary>What is recorded of a learner's work on an assignment. The default value is a learner who has done nothing.</summary>
public readonly record struct WorkRecord
{
    /// <summary>Full marks, in the unit of <see cref="Result"/>.</summary>
    public const int FullMarks = 1_000_000;

    /// <summary>In millionths; null while there is none, or it is withheld.</summary>
    public int? Result { get; init; }

    /// <summary>A quiz was submitted, or a lab was graded.</summary>
    public bool IsSubmitted { get; init; }

    /// <summary>The staff entered the result.</summary>
    public bool IsEntered { get; init; }

    /// <summary>The staff entered it as an absence.</summary>
    public bool IsAbsent { get; init; }

    /// <summary>The assignment does not count for the learner.</summary>
    public bool IsExcused { get; init; }

    /// <summary>An attempt is in progress.</summary>
    public bool IsRunning { get; init; }

    /// <summary>No further work can earn points: for example, no attempt is left, or the grades are locked.</summary>
    public bool IsExhausted { get; init; }

    /// <summary>The staff granted more time or another attempt, which is unused.</summary>
    public bool HasMakeUp { get; init; }
}

/// <summary>The one rule for the state of an assignment. Plans, submission counts and reminders all use it.</summary>
public static class WorkRule
{
    /// <summary>The state at a given time. It knows no minimum, so it is never <see cref="WorkState.NotPassed"/>.</summary>
    public static WorkState GetState(WorkTerms terms, WorkRecord record, DateTimeOffset now)
    {
        if (record.IsExcused) return WorkState.Excused;
        if (record.IsEntered) return IsAbsence(terms, record) ? WorkState.Absent : WorkState.Done;
        if (terms.Kind == WorkKind.Lab && record.Result < WorkRecord.FullMarks) return GetUnfinishedLabState(terms, record, now);

        // A practical exam has a result from its first second.
        if (terms.Kind == WorkKind.PracticalExam && record is { IsRunning: true, Result: not WorkRecord.FullMarks })
            return WorkState.InProgress;

        if (record.Result is not null) return WorkState.Done;
        if (record.IsSubmitted) return WorkState.AwaitingResult;
        if (record.IsRunning) return WorkState.InProgress;
        if (now >= terms.ClosesAt) return WorkState.Missing;
        if (terms.Kind == WorkKind.Offline && now > terms.DueAt) return WorkState.AwaitingResult;
        return now < terms.OpensAt ? WorkState.NotOpen : WorkState.ToDo;
    }

    /// <summary>Whether the learner has yet to finish it, and still can.</summary>
    public static bool IsOutstanding(this WorkState state) => state is WorkState.NotOpen or WorkState.ToDo or WorkState.InProgress;

    /// <summary>A 0 for online work that was never submitted is an absence too. On paper, somebody may have earned it.</summary>
    private static bool IsAbsence(WorkTerms terms, WorkRecord record) =>
        record.Result == 0 && (record.IsAbsent || (terms.Kind != WorkKind.Offline && !record.IsSubmitted));

    /// <summary>Partial points stand as the submission once the lab is due. A check that earned nothing never does.</summary>
    private static WorkState GetUnfinishedLabState(WorkTerms terms, WorkRecord record, DateTimeOffset now)
    {
        bool isOver = now >= terms.ClosesAt || record.IsExhausted;
        if (record.Result == 0) return isOver ? WorkState.Missing : WorkState.InProgress;
        return isOver || now > Deadline.GetEnd(terms.DueAt) ? WorkState.Done : WorkState.InProgress;
    }
}
