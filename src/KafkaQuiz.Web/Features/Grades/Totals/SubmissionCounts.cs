using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>How many learners have a result of an assignment. The figures are those of its overview.</summary>
/// <param name="HandedIn">Learners who count and have submitted. An absence and a lab in progress are no submissions.</param>
/// <param name="Expected">Learners who count and are in the audience, or have a result from before they moved out of it.</param>
/// <param name="Unapproved">Accounts with a result that await approval; the other two figures leave them out.</param>
public sealed record SubmissionCount(int HandedIn, int Expected, int Unapproved);

internal static class SubmissionCounts
{
    /// <summary>The states that <see cref="Summarise"/> gives, in the order of the overview.</summary>
    public static IReadOnlyList<WorkState> States { get; } =
        [WorkState.Done, WorkState.InProgress, WorkState.ToDo, WorkState.Missing, WorkState.Excused, WorkState.Absent];

    /// <returns>By the id of each published assignment.</returns>
    public static Dictionary<Guid, SubmissionCount> Count(ClassGrades grades) => Count(grades, _ => true);

    /// <summary>The same for only some of them.</summary>
    public static Dictionary<Guid, SubmissionCount> Count(ClassGrades grades, Func<Assignment, bool> isWanted)
    {
        var columns = grades.Assignments.Index().Where(column => isWanted(column.Item)).ToList();
        var states = columns.ConvertAll(column => new WorkStates(grades.Class, column.Item, grades.Now));
        var counts = new (int HandedIn, int Expected, int Unapproved)[states.Count];
        foreach (var row in grades.Rows)
        {
            bool isCounted = row.Entry.Counts;
            for (int at = 0; at < counts.Length; at++)
            {
                int column = columns[at].Index;
                var cell = row.Cells[column];
                if (isCounted && !cell.IsOutsideAudience) counts[at].Expected++;
                var state = states[at].GetState(row.Entry.Member, row.Standings[column], isRunning: false);
                if (Summarise(state, cell) != WorkState.Done) continue;
                if (isCounted) counts[at].HandedIn++;
                else if (row.Entry is { AwaitsApproval: true, Member.LeftAt: null }) counts[at].Unapproved++;
            }
        }

        return columns.Zip(counts).ToDictionary(
            pair => pair.First.Item.Id, pair => new SubmissionCount(pair.Second.HandedIn, pair.Second.Expected, pair.Second.Unapproved));
    }

    /// <summary>Offline work awaits its result once its day has passed, but nobody knows yet whether it was handed in.</summary>
    public static WorkState Summarise(WorkState state, GradeCell cell) => state switch
    {
        WorkState.Done or WorkState.AwaitingResult when cell.HasWork => WorkState.Done,
        WorkState.InProgress or WorkState.Missing or WorkState.Absent or WorkState.Excused => state,
        _ => WorkState.ToDo,
    };
}
