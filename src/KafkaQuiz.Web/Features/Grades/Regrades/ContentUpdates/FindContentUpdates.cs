using System.Text.Json.Nodes;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Grades.Regrades.ContentUpdates;

/// <summary>Compares started assignments with today's course. The caller has checked access.</summary>
internal sealed class FindContentUpdates(
    KafkaQuizDbContext database, CurrentCourse course, KeptQuestions questions, LabCatalog labs, OverviewCache cache, TimeProvider time)
{
    /// <summary>The assignments that learners can still start, and that wait for an instructor's decision.</summary>
    public async Task<List<ContentUpdate>> ListUndecidedAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        if (!seat.Manages || seat.Class.GradesLocked) return [];

        var now = time.GetUtcNow();
        var assignments = await database.Published().AsNoTracking()
            .Where(assignment => assignment.ClassId == seat.Class.Id && (assignment.ContentHash != "" || !assignment.IsUpgradeAcknowledged))
            .OrderBy(assignment => assignment.CreatedAt)
            .ToListAsync(cancellationToken);
        var updates = new List<ContentUpdate>();
        foreach (var assignment in assignments)
        {
            if (assignment.GetLastClosingTime() <= now) continue;
            updates.Add(await CompareAsync(assignment, listsTasks: false, cancellationToken));
        }
        return updates.FindAll(update => update.NeedsDecision);
    }

    /// <returns>Null if the class has no such assignment.</returns>
    public async Task<ContentUpdate?> FindAsync(Guid classId, Guid assignmentId, CancellationToken cancellationToken)
    {
        var assignment = await database.Set<Assignment>().AsNoTracking()
            .SingleOrDefaultAsync(row => row.Id == assignmentId && row.ClassId == classId, cancellationToken);
        return assignment is null ? null : await CompareAsync(assignment, listsTasks: true, cancellationToken);
    }

    private static List<ContentChange> ListChanges(Dictionary<string, Item> before, Dictionary<string, Item> after) =>
    [
        .. from id in before.Keys.Union(after.Keys)
           let old = before.GetValueOrDefault(id)
           let current = after.GetValueOrDefault(id)
           where old?.Version != current?.Version
           select new ContentChange(id, old?.GetText(), current?.GetText()),
    ];

    private static Dictionary<string, Item> ListTasks(LabDefinition lab)
    {
        // An incident's tasks are generated, so its file has none.
        var written = JsonNode.Parse(lab.Canonical)!["tasks"] as JsonArray ?? [];
        return lab.For(0).Tasks.Zip(written)
            .ToDictionary(task => task.First.Id, task => new Item(task.Second!.ToJsonString(), () => task.First.Ask));
    }

    private static Dictionary<string, Item> ListQuestions(QuestionSnapshot snapshot, Assignment assignment, QuizPlan plan)
    {
        return snapshot.Entries.Where(CanBeAsked)
            .ToDictionary(entry => entry.Question.Id, entry => new Item(entry.Question.ContentHash, () => entry.Question.SampleAsk));

        bool CanBeAsked(QuestionSnapshot.Entry entry)
        {
            if (plan.Picked.Contains(entry.Question.Id)) return true;
            if (entry.IsExamOnly && !plan.ExamPool) return false;
            return assignment.Kind == AssignmentKind.Quiz ? ComposedQuiz.Fits(entry.Question, plan) : !entry.Question.Info.IsAdvanced;
        }
    }

    private async Task<ContentUpdate> CompareAsync(Assignment assignment, bool listsTasks, CancellationToken cancellationToken)
    {
        if (assignment.Kind is AssignmentKind.Quiz or AssignmentKind.ChapterQuiz)
            return await CompareQuizAsync(assignment, cancellationToken);
        if (course.Content.Lab(assignment.Scope) is not { } current) return new(assignment, null, []);

        string given = assignment.ContentHash.Length > 0 ? assignment.ContentHash : current.ContentHash;
        var learners = database.EnrolledLearners().Where(member => member.ClassId == assignment.ClassId);
        var started = database.Set<LabSession>()
            .Where(session => session.LabId == assignment.Scope && session.StartedAt >= (assignment.OpensAt ?? assignment.CreatedAt))
            .Where(session => learners.Any(member => member.UserId == session.LearnerId))
            .Select(session => session.LabHash);
        bool isOlder = given != current.ContentHash;
        var kept = isOlder && listsTasks ? await labs.FindKeptAsync(assignment, cancellationToken) : null;
        return new(assignment, isOlder ? current.ContentHash : null, kept is null ? [] : ListChanges(ListTasks(kept), ListTasks(current)))
        {
            WasChangedByUpgrade = (await ListEarlierVersionsAsync(assignment, started, cancellationToken)).Exists(hash => hash != given),
        };
    }

    private async Task<ContentUpdate> CompareQuizAsync(Assignment assignment, CancellationToken cancellationToken)
    {
        var plan = QuizPlan.Read(assignment.Questions);
        var (kept, current, content) = await questions.FindAsync(assignment, plan);
        var changes = kept.Hash == current.Hash
            ? []
            : ListChanges(ListQuestions(kept, assignment, plan), ListQuestions(current, assignment, plan));

        var asked =
            from attempt in database.Set<AssignedAttempt>()
            where attempt.AssignmentId == assignment.Id
            join item in database.Set<AttemptItem>() on attempt.AttemptId equals item.AttemptId
            where !item.QuestionId.StartsWith(OwnQuestion.BankPrefix)
            select item.ContentHash;
        var earlier = await ListEarlierVersionsAsync(assignment, asked, cancellationToken);
        return new(assignment, changes.Count > 0 ? current.Hash : null, changes)
        {
            WasChangedByUpgrade = earlier.Exists(hash => content.QuestionByHash(hash) is null),
        };
    }

    /// <summary>Every staff page counts the inbox, and what learners got before the upgrade no longer changes, so it is cached.</summary>
    private async Task<List<string>> ListEarlierVersionsAsync(
        Assignment assignment, IQueryable<string> hashes, CancellationToken cancellationToken)
    {
        if (assignment.IsUpgradeAcknowledged) return [];

        var key = ("versions-before-upgrade", assignment.Id);
        if (cache.Find<List<string>>(key) is { } known) return known;
        var found = await hashes.Distinct().ToListAsync(cancellationToken);
        cache.Set(key, found, OverviewCache.AssignmentAge);
        return found;
    }

    private sealed record Item(string Version, Func<LocalizedText> GetText);
}
