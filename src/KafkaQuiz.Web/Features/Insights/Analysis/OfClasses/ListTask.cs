using System.Security.Claims;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Insights.Analysis.OfClasses;

/// <summary>A task of a lab with what each learner of a class earned for it.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Results">Who earned least first.</param>
public sealed record TaskResults(ClassSeat Seat, AssignmentFigures Lab, TaskFigures Task, IReadOnlyList<TaskResult> Results);

/// <param name="Entry">The learner.</param>
/// <param name="Evaluation">The evaluation that counts, with what was seen.</param>
/// <param name="Verdict">On the task.</param>
public sealed record TaskResult(MemberEntry Entry, LearnerVerdict Evaluation, TaskVerdict Verdict)
{
    /// <summary>The learner's newest evaluation, if that is not the one that counts.</summary>
    internal HandedIn? Latest { get; init; }
}

/// <summary>Lists what stands behind the figures of a task, for the class's staff.</summary>
internal sealed class ListTask(AnalyseClass analysis, ClassMembers members, ContextReader reader)
{
    /// <returns>Null where there is no such task, or the user may not see it.</returns>
    public async Task<TaskResults?> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignment, string? labId, string task, CancellationToken cancellationToken)
    {
        if (await analysis.HandleAsync(user, classId, assignment, AttemptRule.First, cancellationToken) is not { Assignments: [var lab] } found
            || lab.Tasks.FirstOrDefault(one => one.Lab == (labId ?? lab.Assignment.Scope) && one.Id == task) is not { } figures) return null;
        var learners = await members.OfAsync(classId, cancellationToken);
        var latest = await reader.ReadAsync(state => LabGradingRow.ReadLatestAsync(state, lab.Assignment, figures.Lab), cancellationToken);
        var results = from one in lab.Verdicts
                      from verdict in one.Verdict.Tasks
                      where one.Lab == figures.Lab && verdict.Id == task
                      join entry in learners on one.Member equals entry.Member.Id
                      orderby verdict.Points, entry.Name
                      let newest = latest.GetValueOrDefault(one.Member)
                      select new TaskResult(entry, one, verdict) { Latest = newest?.Id == one.Evaluation ? null : newest };
        return new(found.Seat, lab, figures, [.. results]);
    }
}
