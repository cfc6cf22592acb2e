using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Clusters;
using CourseStep = KafkaQuiz.Assessment.Progress.NextStep;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>Where a learner goes on who has finished a lab.</summary>
/// <param name="Done">The lab that is finished; its section has questions about the same.</param>
/// <param name="Step">The next step of the course; null if there is none.</param>
public sealed record NextStep(LabDefinition Done, CourseStep? Step)
{
    /// <summary>What the queue puts before the course: class work, an unfinished attempt, a weak idea or the review.</summary>
    internal PlanStep? InPlan { get; init; }

    /// <summary>Whether the learner has such a plan, so that the course's step is optional.</summary>
    internal bool HasPlan { get; init; }

    /// <summary>Whether the lab is required and nothing else is, so that the certificate comes next.</summary>
    internal bool CompletesCourse { get; init; }

    /// <summary>The next lab for the same relay; null if this one used none, or none is left.</summary>
    internal LabDefinition? OnRelay { get; init; }

    /// <summary>The section that the course's step returns to, if it comes before the lab's own; else null.</summary>
    internal string? FindEarlierSection(CourseContent content)
    {
        // The first lab is meant to be done ahead of its section.
        if (this is not { InPlan: null, CompletesCourse: false, Step.Kind: NextKind.PractiseSection } || Done.Id == content.Course.FirstLab)
            return null;
        var order = content.Full.Course.Sections.Select(section => section.Id).ToList();
        return order.IndexOf(Step.Scope) < order.IndexOf(Done.Section) ? Step.Scope : null;
    }
}

/// <summary>Finds it: the same step as on the home page.</summary>
internal sealed class NextSteps(
    CurrentCourse course, ProgressReader progress, IPlanSteps plans, IStudyQueue queue, KafkaQuizDbContext database, TimeProvider time)
{
    /// <returns>Null for an author who has tried their own lab.</returns>
    public async Task<NextStep?> AfterAsync(LabRun run, CancellationToken cancellationToken)
    {
        string id = run.Session.LabId;
        if (OwnLab.IsOwn(id) && await database.LabsEditableBy(run.Session.LearnerId).AnyAsync(lab => lab.Id == id, cancellationToken))
            return null;

        var next = await AfterAsync(run.Session.LearnerId, run.Lab.Definition, cancellationToken);
        return run.Cluster is RelayedCluster ? next with { OnRelay = await FindLabForRelayAsync(run, cancellationToken) } : next;
    }

    public async Task<NextStep> AfterAsync(Guid learner, LabDefinition done, CancellationToken cancellationToken)
    {
        var content = course.Content;
        var read = await progress.OfAsync(content, learner, cancellationToken);
        var (step, hasPlan) = await plans.FindAsync(learner, read, done.Id, cancellationToken);
        if (hasPlan) return new NextStep(done, null) { InPlan = step, HasPlan = true };

        // The lab may have been finished a moment ago.
        var after = read.Course.AfterLab(content, done.Id, time.GetUtcNow());
        string[] passed = [.. read.PassedLabs, done.Id];
        bool completesCourse = after.Complete && after.RequiredLabs.ContainsKey(done.Id);
        var first = await queue.FindFirstAsync(learner, read with { Course = after, PassedLabs = passed }, done.Section, cancellationToken);
        return new NextStep(done, first?.Step)
        {
            CompletesCourse = completesCourse,
            InPlan = completesCourse || first is null or { Item.Kind: QueueKind.Course }
                ? null
                : new(first.Href, first.Action, first.Title, first.Reason),
        };
    }

    /// <summary>The next lab in the course's order that is not passed, or else the first that was skipped.</summary>
    private async Task<LabDefinition?> FindLabForRelayAsync(LabRun done, CancellationToken cancellationToken)
    {
        // Moving such a session to the relay would discard its progress.
        var learner = done.Session.LearnerId;
        var begunElsewhere = await database.Set<LabSession>()
            .Where(session => session.LearnerId == learner && session.EndedAt == null && session.Servers != LabSession.RelayServers)
            .Where(session => session.Servers != null || session.Baseline != null)
            .Select(session => session.LabId)
            .ToListAsync(cancellationToken);
        var passed = (await progress.OfAsync(course.Content, learner, cancellationToken)).PassedLabs;
        HashSet<string> excluded = [done.Session.LabId, .. passed, .. begunElsewhere];

        var labs = course.Content.Labs;
        return labs.SkipWhile(lab => lab.Id != done.Session.LabId).Concat(labs)
            .FirstOrDefault(lab => lab is { IsPracticeOnly: false, Cluster.Brokers: > 0 } && !excluded.Contains(lab.Id));
    }
}
