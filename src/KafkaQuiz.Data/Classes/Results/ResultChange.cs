using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Classes.Results;

/// <summary>Why a result changed.</summary>
public enum ResultCause
{
    /// <summary>The learner handed in an attempt, or a lab was graded.</summary>
    NewWork,

    /// <summary>A person decided, gave time or edited the assignment.</summary>
    Decision,

    /// <summary>The work was graded again.</summary>
    Regrade,

    /// <summary>The result was withheld until now.</summary>
    Release,

    /// <summary>The roster entry got an account, or work moved between entries or accounts.</summary>
    Enrolment,
}

/// <summary>A member's result as it is now.</summary>
/// <param name="Member">The member, who may have no account yet.</param>
/// <param name="Standing">The result after the change.</param>
/// <param name="Cause">Why it changed.</param>
/// <param name="At">When it changed.</param>
public sealed record ResultChange(
    Assignment Assignment, ClassMember Member, AssignmentStanding Standing, ResultCause Cause, DateTimeOffset At);

/// <summary>Hears from <see cref="ResultWriter"/> of every change of a result, but not before the member may know it.</summary>
public interface IResultListener
{
    /// <summary>
    /// Runs in the transaction of the change, which may be retried or rolled back. So a listener only writes to the database;
    /// whatever must reach another system goes through the outbox.
    /// </summary>
    ValueTask ResultChangedAsync(IWriteTransaction database, ResultChange change);
}
