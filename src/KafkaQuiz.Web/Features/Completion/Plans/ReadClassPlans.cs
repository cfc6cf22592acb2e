using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Grades;

namespace KafkaQuiz.Web.Features.Completion.Plans;

/// <summary>Computes the plans of a whole class from its gradebook, without a query per learner.</summary>
internal sealed class ReadClassPlans(KafkaQuizDbContext database, ContextReader reader, PaceHistories histories)
{
    /// <param name="grades">The class.</param>
    /// <param name="scope">What its plans are made of.</param>
    /// <param name="requirements">By member; needed only if the scope has requirements.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <param name="due">The completions that have yet to be recorded.</param>
    /// <returns>By member, for the learners who count and for those who completed the class before they left it.</returns>
    public async Task<Dictionary<Guid, LearnerPlan>> HandleAsync(
        ClassGrades grades, PlanScope scope, Dictionary<Guid, IReadOnlyList<Requirement>> requirements, CancellationToken cancellationToken,
        IEnumerable<CompletedCourse>? due = null)
    {
        var columns = await ReadColumnsAsync(grades, FindFailed(scope, requirements), cancellationToken);
        var completions = await ReadCompletionsAsync(grades, cancellationToken);
        foreach (var completion in due ?? []) completions.TryAdd(completion.LearnerId, completion.CompletedAt);
        var begunLabs = await ReadBegunLabsAsync(grades, scope, cancellationToken);
        Dictionary<Guid, DateTimeOffset?>? starts = null;

        var plans = new Dictionary<Guid, LearnerPlan>(grades.Counted.Count);
        foreach (var counted in grades.Counted)
        {
            // This person has joined, and their work is with an account that awaits approval.
            if (counted.Entry.IsClaimed) continue;
            var member = counted.Entry.Member;
            var row = grades.FindReleased(member.Id)!;
            var items = ListAssignments(columns, row, grades.Now);
            bool countsPractice = scope.CountsPractice(items.Count);
            if (countsPractice) starts ??= await histories.ReadStartsAsync(grades.Class, database.MembersOf(grades), cancellationToken);
            var facts = CreateFacts(member, items, row.Total) with
            {
                BegunLabs = [.. begunLabs[member.Id]],
                StartedAt = countsPractice ? starts!.GetValueOrDefault(member.Id) : null,
                HasJoined = !row.Entry.IsExpected,
            };
            plans[member.Id] = LearnerPlan.Create(facts, grades.Now);
        }

        var former = grades.Entries.Where(entry => entry is { Counts: false, AwaitsApproval: false, Member.Role: ClassRole.Learner });
        foreach (var entry in former)
        {
            if (CreateFacts(entry.Member, [], total: null) is { CompletedAt: not null } facts)
                plans[entry.Member.Id] = LearnerPlan.Create(facts, grades.Now);
        }

        return plans;

        PlanFacts CreateFacts(ClassMember member, List<PlanItem> items, int? total)
        {
            var facts = scope.CreateFacts(member, items, requirements.GetValueOrDefault(member.Id, []), total);
            if (member.UserId is { } learner && completions.TryGetValue(learner, out var completedAt))
                return facts with { CompletedAt = completedAt, IsRevoked = completedAt is null };

            // Of an erased learner only the fact of the completion is left, without its date.
            return member.HadCompleted ? facts with { CompletedAt = member.ErasedAt ?? member.AddedAt } : facts;
        }
    }

    private static List<PlanItem> ListAssignments(List<Column> columns, GradeRow row, DateTimeOffset now)
    {
        var member = row.Entry.Member;
        var items = new List<PlanItem>(columns.Count);
        for (int index = 0; index < columns.Count; index++)
        {
            var (column, standing) = (columns[index], row.Standings[index]);
            bool isRunning = column.Running.Contains(member.Id);
            if (!isRunning && !column.States.IsInPlan(member, standing)) continue;
            var item = column.States.GetItem(member, standing, isRunning, GetWorkTime(column.Assignment, standing));
            if (!isRunning && column.IsExhausted(standing))
                item = PlanItem.FromAssignment(item.Assignment!, item.Record with { IsExhausted = true }, item.WorkedAt, now);
            items.Add(item);
        }

        return items;
    }

    /// <summary>Work on paper was done on its day, however much later it was graded.</summary>
    private static DateTimeOffset? GetWorkTime(Assignment assignment, AssignmentStanding? standing) =>
        standing?.HandedInAt ?? (assignment.DueAt < standing?.DecidedAt ? assignment.DueAt : standing?.DecidedAt);

    /// <summary>The chapters and assignments in which somebody's result is too low. Attempts left matter only there.</summary>
    private static HashSet<string> FindFailed(PlanScope scope, Dictionary<Guid, IReadOnlyList<Requirement>> requirements) =>
    [
        .. from requirement in scope.HasRequirements ? requirements.Values.SelectMany(own => own) : []
           where requirement is { IsMet: false, Result: not null, Kind: RequirementKind.Chapter or RequirementKind.Assignment }
           select requirement.Of,
    ];

    private async Task<List<Column>> ReadColumnsAsync(ClassGrades grades, HashSet<string> failed, CancellationToken cancellationToken)
    {
        var classId = grades.Class.Id;
        var attempts = await (
            from attempt in database.Set<AssignedAttempt>()
            join assignment in database.Set<Assignment>() on attempt.AssignmentId equals assignment.Id
            where assignment.ClassId == classId && attempt.HandedInAt == null
            select new { attempt.AssignmentId, attempt.MemberId }).ToListAsync(cancellationToken);
        var takingQuiz = attempts.ToLookup(attempt => attempt.AssignmentId, attempt => attempt.MemberId);

        var columns = new List<Column>();
        foreach (var (index, assignment) in grades.Assignments.Index())
        {
            var running = assignment.IsPracticalExam() && MayBeRunning(grades, index)
                ? await reader.ReadAsync(state => AssignedLabs.MembersAtWorkAsync(state, assignment, grades.Now), cancellationToken)
                : [.. takingQuiz[assignment.Id]];
            bool isFailed = failed.Contains(assignment.Id.ToString()) || failed.Contains(AssignedChapters.FindChapter(assignment) ?? "");
            var begun = isFailed ? await CountAttemptsAsync(grades, assignment, cancellationToken) : null;
            columns.Add(new(assignment, new WorkStates(grades.Class, assignment, grades.Now), running, begun));
        }

        return columns;
    }

    /// <returns>By member; null if attempts are not limited.</returns>
    private async Task<Dictionary<Guid, int>?> CountAttemptsAsync(
        ClassGrades grades, Assignment assignment, CancellationToken cancellationToken)
    {
        if (!assignment.HasAttempts() || assignment.StartFacts(null, 0).AttemptsLeft is null) return null;
        if (assignment.IsPracticalExam())
        {
            var roll = await reader.ReadAsync(state => ExamRoll.ReadAsync(state, assignment), cancellationToken);
            return roll.Attempts.CountBy(attempt => attempt.MemberId).ToDictionary();
        }

        var attempts = database.Set<AssignedAttempt>().Where(attempt => attempt.AssignmentId == assignment.Id);
        var members = database.MembersOf(grades).Select(member => member.Id);
        if (!grades.IsWholeClass) attempts = attempts.Where(attempt => members.Contains(attempt.MemberId));
        return await attempts.GroupBy(attempt => attempt.MemberId)
            .Select(own => new { own.Key, Count = own.Count() })
            .ToDictionaryAsync(own => own.Key, own => own.Count, cancellationToken);
    }

    private static bool MayBeRunning(ClassGrades grades, int column) =>
        grades.Counted.Any(row => AssignmentTimes.Of(grades.Assignments[column], row.Standings[column]).IsOpen(grades.Now));

    /// <returns>By account: the time of the valid completion, or null if there is only a revoked one.</returns>
    private async Task<Dictionary<Guid, DateTimeOffset?>> ReadCompletionsAsync(ClassGrades grades, CancellationToken cancellationToken)
    {
        var completions = await database.CompletionsOf(grades)
            .Select(completed => new { completed.LearnerId, completed.CompletedAt, IsValid = completed.RevokedAt == null })
            .ToListAsync(cancellationToken);
        return completions.GroupBy(completed => completed.LearnerId)
            .ToDictionary(own => own.Key, own => own.FirstOrDefault(completed => completed.IsValid)?.CompletedAt);
    }

    /// <summary>It decides only whether somebody has started, so it is read only for learners who have earned nothing yet.</summary>
    private async Task<ILookup<Guid, string>> ReadBegunLabsAsync(ClassGrades grades, PlanScope scope, CancellationToken cancellationToken)
    {
        var since = scope.CountsFrom;
        var labs = grades.Assignments.Where(assignment => assignment.Kind == AssignmentKind.Lab).Select(lab => lab.Scope).ToList();
        var begun =
            from member in database.MembersOf(grades).Enrolled()
            where member.Role == ClassRole.Learner
                && !database.Set<AssignmentStanding>().Any(standing => standing.MemberId == member.Id && standing.Earned != null)
            join session in database.Set<LabSession>() on member.UserId equals session.LearnerId
            where labs.Contains(session.LabId) && session.StartedAt >= since && session.StartedAt >= member.AddedAt
            select new { member.Id, session.LabId };
        bool isNeeded = labs.Count > 0 && grades.Counted.Any(row => !row.Standings.HasEarned);
        return (isNeeded ? await begun.ToListAsync(cancellationToken) : []).ToLookup(row => row.Id, row => row.LabId);
    }

    private sealed record Column(Assignment Assignment, WorkStates States, HashSet<Guid> Running, Dictionary<Guid, int>? AttemptsBegun)
    {
        public bool IsExhausted(AssignmentStanding? standing) => AttemptsBegun is not null && standing is not null
            && Assignment.StartFacts(standing, AttemptsBegun.GetValueOrDefault(standing.MemberId)).AttemptsLeft <= 0;
    }
}
