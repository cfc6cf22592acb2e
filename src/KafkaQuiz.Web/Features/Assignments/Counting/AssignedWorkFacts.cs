using KafkaQuiz.Assessment.Assignments;

namespace KafkaQuiz.Web.Features.Assignments.Counting;

internal static class AssignedWorkFacts
{
    /// <summary>The facts about work that the learner does on the course's own pages at some time.</summary>
    public static WorkFacts FactsAt(this AssignedWork work, DateTimeOffset doneAt) =>
        work.Assignment.WorkFacts(work.Seat.Class, work.Seat.Member!, work.Standing, doneAt);
}
