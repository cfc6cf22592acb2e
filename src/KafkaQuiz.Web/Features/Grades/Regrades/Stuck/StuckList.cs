using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Labs.Observations;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Stuck;

/// <summary>The learners who have not finished an assigned lab, by task and by what the grader observed.</summary>
/// <param name="Seat">Who is looking.</param>
/// <param name="Groups">In the order of the tasks, the largest first.</param>
/// <param name="Accepted">The class's acceptances in force for this lab.</param>
/// <param name="IsTruncated">Only the most recently graded learners were read.</param>
public sealed record StuckList(
    ClassSeat Seat, Assignment Assignment, IReadOnlyList<StuckGroup> Groups, IReadOnlyList<RegradeRun> Accepted, bool IsTruncated);

/// <summary>Learners who fail one task in the same way.</summary>
/// <param name="Observation">What they have in common.</param>
/// <param name="Lab">The lab of one of them.</param>
/// <param name="Learners">By name.</param>
/// <param name="IsUntouched">The same was observed before any work on the task.</param>
public sealed record StuckGroup(Observation Observation, Lab Lab, IReadOnlyList<StuckLearner> Learners, bool IsUntouched)
{
    /// <summary>From 1.</summary>
    public int TaskNumber => Lab.Tasks.TakeWhile(task => task.Id != Observation.Task).Count() + 1;

    public LabTask Task => Lab.Tasks[TaskNumber - 1];

    public bool CanBeAccepted => Observation.CanBeAcceptedIn(Lab.Definition);

    /// <summary>A range of amounts that can be accepted instead of this result alone; null if there is none to offer.</summary>
    internal Observation? Wider { get; init; }
}

/// <summary>A learner in a group.</summary>
/// <param name="Member">The id of their enrolment.</param>
/// <param name="Name">As on the roster.</param>
/// <param name="Evaluation">The id of the evaluation that was read.</param>
public sealed record StuckLearner(Guid Member, string Name, Guid Evaluation);
