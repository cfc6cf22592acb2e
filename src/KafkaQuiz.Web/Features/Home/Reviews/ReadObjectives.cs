using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Exams;

namespace KafkaQuiz.Web.Features.Home.Reviews;

/// <summary>How well a learner masters each objective, as far as they may know: what an exam holds back is not in the history.</summary>
internal sealed class ReadObjectives(KafkaQuizDbContext database, GradeHistory history, CurrentCourse course, LabExams exams)
{
    /// <param name="learner">Whose; null for a visitor without one.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <returns>The ideas, and the objectives in the same order. Those tried only in labs follow, and then the new ones.</returns>
    public async Task<(IReadOnlyList<IdeaProgress> Ideas, IReadOnlyList<ObjectiveProgress> Objectives)> OfAsync(
        Guid? learner, CancellationToken cancellationToken)
    {
        if (learner is not { } id) return ([], []);
        var grades = await history.OfAsync(id, cancellationToken);
        var ideas = IdeaProgress.List(course.Content, grades);
        var ranks = ideas.Index().ToDictionary(idea => (idea.Item.Section.Id, idea.Item.Objective), idea => idea.Index);
        var objectives = ObjectiveProgress.Of(course.Content, grades, await TasksAsync(id, cancellationToken))
            .OrderBy(progress => ranks.GetValueOrDefault((progress.Objective.Section, progress.Objective.Id), int.MaxValue))
            .ThenBy(progress => progress.Tried == 0);
        return (ideas, [.. objectives]);
    }

    /// <summary>What tasks of labs earned. One that earned nothing yet is still being worked at: it says nothing.</summary>
    private async Task<Dictionary<(string Lab, string Task), Fraction>> TasksAsync(Guid learner, CancellationToken cancellationToken)
    {
        var completed = await database.Set<LabCompletion>().Where(completion => completion.LearnerId == learner).Select(completion => completion.LabId).ToListAsync(cancellationToken);
        var open = await database.Set<LabSession>().Where(session => session.LearnerId == learner && session.EndedAt == null && !completed.Contains(session.LabId))
            .Select(session => new
            {
                session.Id,
                session.LabId,
                Verdict = database.Set<LabEvaluation>().Where(look => look.SessionId == session.Id && look.Graded).OrderByDescending(look => look.TakenAt)
                    .Select(look => look.Verdict).FirstOrDefault(),
            }).ToListAsync(cancellationToken);
        var withheld = await exams.ListRestrictedAsync(learner, cancellationToken);
        var earned = new Dictionary<(string Lab, string Task), Fraction>();
        foreach (var lab in completed)
            foreach (var task in course.Content.Lab(lab)?.Tasks ?? []) earned[(lab, task.Id)] = Fraction.One;
        foreach (var look in open)
        {
            if (look.Verdict is null || withheld.Contains(look.Id)) continue;
            foreach (var task in VerdictJson.ReadVerdict(look.Verdict).Tasks.Where(task => task.Points > 0))
                earned[(look.LabId, task.Id)] = Fraction.Of(task.Points) / Fraction.Of(task.MaxPoints);
        }

        return earned;
    }
}
