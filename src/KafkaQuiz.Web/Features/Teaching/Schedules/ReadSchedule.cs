using System.Security.Claims;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Completion.Plans;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Course.OwnNotes;

namespace KafkaQuiz.Web.Features.Teaching.Schedules;

/// <summary>The schedule of a class, for its instructors.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Assignments">By due date, drafts included.</param>
public sealed record ClassSchedule(ClassSeat Seat, IReadOnlyList<Assignment> Assignments)
{
    /// <summary>The ids of the assignments that are open now, if only for a learner with an extension.</summary>
    internal IReadOnlySet<Guid> Open { get; init; } = new HashSet<Guid>();

    /// <summary>The class's list of work.</summary>
    internal IReadOnlyList<WorkItem> Items { get; init; } = [];

    /// <summary>The published notes of the banks that the instructor can open.</summary>
    internal IReadOnlyList<NoteEntry> AddableNotes { get; init; } = [];

    /// <summary>What completes the class; null if the whole course does.</summary>
    internal ClassRule? Rule { get; init; }

    /// <summary>When a changed rule takes effect; null if it has.</summary>
    internal DateTimeOffset? RuleWaitsUntil { get; init; }
}

internal sealed class ReadSchedule(
    ClassAccess access, JudgeClass judge, CurrentCourse course, NoteCatalog notes, KafkaQuizDbContext database, TimeProvider time)
{
    /// <returns>Null if the user may not manage the class.</returns>
    public async Task<ClassSchedule?> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken) =>
        await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is { } seat ? await ReadAsync(seat, cancellationToken) : null;

    /// <summary>The caller has checked that the user is staff.</summary>
    public async Task<ClassSchedule> ReadAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        var classId = seat.Class.Id;
        var assignments = await database.Set<Assignment>().AsNoTracking()
            .Where(assignment => assignment.ClassId == classId)
            .OrderBy(assignment => assignment.CreatedAt)
            .ToListAsync(cancellationToken);
        var stored = await judge.FindRuleAsync(classId, cancellationToken);
        var rule = stored is null ? null : CompletionJson.Read<ClassRule?>(stored.Rule);
        return new(seat, [.. assignments.OrderBy(assignment => assignment.DueAt ?? DateTimeOffset.MaxValue)])
        {
            Open = await FindOpenAsync(classId, assignments, cancellationToken),
            Rule = rule,
            Items = await notes.AddOwnNotesAsync(ClassWorkList.Create(seat.Class, rule, assignments, course.Content), cancellationToken),
            AddableNotes = seat is { Manages: true, Member.UserId: { } user } ? await notes.ListAddableAsync(user, cancellationToken) : [],
            RuleWaitsUntil = rule is { NoCompletion: true } ? null : RecordClassCompletions.GetWaitEnd(stored, time.GetUtcNow()),
        };
    }

    private async Task<HashSet<Guid>> FindOpenAsync(Guid classId, List<Assignment> assignments, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var extensions = await (
            from standing in database.Set<AssignmentStanding>().AsNoTracking()
            join assignment in database.Set<Assignment>() on standing.AssignmentId equals assignment.Id
            where assignment.ClassId == classId && (standing.ClosesAt > now || standing.MoreMinutes > 0)
            select standing).ToListAsync(cancellationToken);
        var byAssignment = extensions.ToLookup(standing => standing.AssignmentId);
        bool IsOpen(Assignment assignment) =>
            byAssignment[assignment.Id].Append(null).Any(standing => AssignmentTimes.Of(assignment, standing).IsOpen(now));
        return [.. assignments.Where(assignment => !assignment.IsDraft && IsOpen(assignment)).Select(assignment => assignment.Id)];
    }
}
