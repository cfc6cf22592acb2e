using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>How far a room is with a lab.</summary>
/// <param name="Title">Of the lab.</param>
/// <param name="Started">How many learners have started it.</param>
/// <param name="Tasks">In the lab's order.</param>
/// <param name="Mistake">Null while no two learners share one.</param>
public sealed record LabProgress(string Title, int Started, IReadOnlyList<TaskProgress> Tasks, SharedMistake? Mistake);

/// <summary>How far a room is with a task.</summary>
/// <param name="Id">Of the task.</param>
/// <param name="Ask">Its first paragraph, as Markdown.</param>
/// <param name="Done">How many learners have finished it.</param>
public sealed record TaskProgress(string Id, string Ask, int Done);

/// <summary>Counts the work of a class on the lab that its lesson has called it to, whether or not that lab is assigned.</summary>
internal sealed class ReadLabProgress(IDatabaseReader reader, CurrentCourse course, LabCatalog labs, TimeProvider time)
{
    /// <summary>Enough variants of a lab to tell which words of its tasks differ between learners.</summary>
    private static readonly ulong[] SampleSeeds = [0, 1, 2, 3, 4, 5];

    private Dictionary<WorkMark, LabVerdict?> _verdicts = [];

    /// <param name="Learner">The member and their session.</param>
    /// <param name="Tasks">Of the newest verdict; empty before the first.</param>
    /// <param name="IsWorking">Whether their lab page is open.</param>
    internal sealed record Work(LiveLearner Learner, IReadOnlyList<TaskVerdict> Tasks, bool IsWorking);

    public async Task<LabProgress?> HandleAsync(Lesson lesson, CancellationToken cancellationToken)
    {
        var lab = course.Content.Lab(lesson.Target)
            ?? (await labs.ListAssignedAsync(lesson.ClassId, cancellationToken)).Find(own => own.Id == lesson.Target);
        if (lab is null) return null;

        var works = await ListWorkAsync(lesson, cancellationToken);
        var done = works.SelectMany(work => work.Tasks).Where(task => task.State == TaskState.Done).ToLookup(task => task.Id);
        var tasks =
            from task in SampleSeeds.SelectMany(seed => lab.For(seed).Tasks)
            group Words.FirstParagraph(task.Ask) by task.Id into versions
            select new TaskProgress(versions.Key, SharedWording.From([.. versions]), done[versions.Key].Count());

        // The hints of an incident depend on a cause that learners are still looking for.
        var current = works.Where(work => work.IsWorking && lab.Kind != LabKind.Incident).SelectMany(work => work.Tasks);
        return new(lab.Title.Shown(), works.Count, [.. tasks], SharedMistake.Find(current));
    }

    /// <summary>The learners who have started. Only verdicts that are new since the last call are read.</summary>
    public async Task<List<Work>> ListWorkAsync(Lesson lesson, CancellationToken cancellationToken)
    {
        var learners = await reader.ReadAsync(state => LiveReads.AtLabAsync(state, lesson.ClassId, lesson.Target), cancellationToken);
        var marks = learners.Select(learner => learner.Mark).OfType<WorkMark>().Distinct().ToList();
        var missing = marks.Where(mark => !_verdicts.ContainsKey(mark)).Select(mark => mark.Id).ToList();
        var added = missing.Count == 0 ? [] : await reader.ReadAsync(state => LiveReads.VerdictsAsync(state, missing), cancellationToken);
        _verdicts = marks.ToDictionary(
            mark => mark,
            mark => added.TryGetValue(mark.Id, out string? json) ? VerdictJson.ReadVerdict(json) : _verdicts.GetValueOrDefault(mark));

        var now = time.GetUtcNow();
        var works =
            from learner in learners
            where learner.Work is not null
            let verdict = learner.Mark is { } mark ? _verdicts[mark] : null
            select new Work(learner, verdict?.Tasks ?? [], !(learner.OpenUntil <= now) || verdict?.TakenAt >= lesson.StageStartedAt);
        return [.. works];
    }
}
