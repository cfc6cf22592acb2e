using System.Security.Claims;
using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.Blocked;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Completion.Grounds;
using KafkaQuiz.Web.Features.Completion.Reports;
using KafkaQuiz.Web.Features.Grades;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>What of a class's completions is asked for.</summary>
/// <param name="Search">Part of a name, a student number or an address.</param>
/// <param name="Group">Only members of that group.</param>
/// <param name="State"><c>done</c>, <c>open</c>, <c>revoked</c>, <c>late</c>, <c>blocked</c> or a state of the pace; empty for all.</param>
/// <param name="Sort"><c>number</c>, <c>name</c>, <c>date</c> or <c>missing</c>; with <c>-</c> before it the other way round.</param>
/// <param name="Page">From 1.</param>
public sealed record ClassCompletionQuery(string? Search, string? Group, string? State, string? Sort, int? Page)
{
    /// <summary>Only learners of that department; <c>-</c> for those without one.</summary>
    public string? Department { get; init; }

    internal static ClassCompletionQuery Everybody { get; } = new(null, null, null, null, null);

    /// <summary>An empty value asks for everybody, so learners without a department need a key of their own.</summary>
    internal static string GetDepartmentKey(string department) => department.Length > 0 ? department : "-";
}

/// <summary>A learner of the class.</summary>
/// <param name="Entry">Who.</param>
/// <param name="Completion">The newest, also one that was taken back; null while something is open.</param>
/// <param name="Certificate">Number of the certificate that counts; null where there is none.</param>
/// <param name="Requirements">What the class asks for, and how the learner stands with it; of who completed it, how it was then.</param>
public sealed record ClassCompletionRow(MemberEntry Entry, CompletedCourse? Completion, string? Certificate, IReadOnlyList<Requirement> Requirements)
{
    private static readonly CompletionFacts NoFacts = new();
    private static readonly CompletionDecision NoDecision = CompletionDecision.Decide(NoFacts);

    private readonly CompletionFacts _facts = NoFacts;

    /// <summary>
    /// Every requirement with its score and the date of the work. Unlike <see cref="Requirements"/>, it also covers learners who have not
    /// joined, and a completion that came with the course.
    /// </summary>
    public IReadOnlyList<Requirement> Details { get; init; } = [];

    /// <summary>Null for somebody whom the class's figures leave out.</summary>
    public LearnerPace? Pace { get; init; }

    /// <summary>What has changed since the completion.</summary>
    internal CompletionReview Review { get; init; } = CompletionReview.Unchanged;

    /// <summary>What decides whether the learner completes.</summary>
    internal CompletionFacts Facts
    {
        get => _facts;
        init => (_facts, Decision) = (value, CompletionDecision.Decide(value));
    }

    internal CompletionDecision Decision { get; private init; } = NoDecision;

    /// <summary>The time zone of the certificate's dates; null without a completion.</summary>
    internal TimeZoneInfo? Zone { get; init; }

    public IEnumerable<Requirement> Missing => Requirements.Where(one => !one.IsMet);

    /// <summary>Of somebody whose data was erased the class knows only whether they had completed it.</summary>
    public string State => Decision.Status switch
    {
        CompletionStatus.Revoked => "revoked",
        _ => Decision.HasCompleted ? "done" : "open",
    };

    /// <summary>What they cannot meet without the staff. Once the grades are locked, there is nothing left to decide.</summary>
    internal IEnumerable<PlanItem> GetBlockedItems(Classroom classroom) =>
        classroom.GradesLocked || Entry.Member.UserId is null ? [] : Pace?.Plan?.Blocked ?? [];

    /// <summary>The learner's own deadline; null if the class has none.</summary>
    internal DateTimeOffset? GetDeadline(Classroom classroom) => CompletionDeadline.For(classroom, Entry.Member).CompleteBy;

    /// <summary>Whether they joined or finished their work after it. Waiting for results or for a set date makes nobody late.</summary>
    internal bool IsLate(Classroom classroom)
    {
        if (!classroom.HasDeadline || Completion is not { RevokedAt: null } completion) return false;
        var deadline = GetDeadline(classroom);
        var workDates = Details.Where(requirement => requirement.Kind != RequirementKind.Day).Select(requirement => requirement.MetAt);
        return PacePlan.IsLate(completion.CompletedAt, deadline)
            && PacePlan.IsLate(workDates.Append(Entry.Member.AddedAt).Max(), deadline);
    }
}

/// <summary>Who completed a class when, and who lacks what.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Rule">Null where the class is completed with the course.</param>
/// <param name="Assignments">Those of the class.</param>
/// <param name="Rows">Those that were asked for, all pages.</param>
/// <param name="Completed">How many of all learners completed the class.</param>
/// <param name="Learners">How many there are.</param>
/// <param name="Groups">Names of the groups.</param>
/// <param name="Query">What was asked for.</param>
public sealed record ClassCompletionTable(
    ClassSeat Seat, ClassRule? Rule, IReadOnlyList<Assignment> Assignments, IReadOnlyList<ClassCompletionRow> Rows, int Completed, int Learners, IReadOnlyList<string> Groups,
    ClassCompletionQuery Query)
{
    public const int PageSize = 100;

    /// <summary>Whether the class has no completion. Who completed it before is still there.</summary>
    public bool HasNone => Rule is { NoCompletion: true };

    /// <summary>When a rule that was changed a moment ago begins to complete the class; null where it does already.</summary>
    public DateTimeOffset? RuleWaitsUntil { get; init; }

    /// <summary>The pace of all learners, whatever was asked for; null if the class has no completion.</summary>
    public ClassPace? Pace { get; init; }

    /// <summary>The departments of all learners; an empty name stands for those without one.</summary>
    public IReadOnlyList<string> Departments { get; init; } = [];

    /// <summary>How many of all learners meet the requirements, and complete when those take effect or the class is finished.</summary>
    internal int WillComplete { get; init; }

    /// <summary>Pages and files show somebody who awaits approval once. The JSON has both members, each with its id.</summary>
    internal IEnumerable<ClassCompletionRow> People => Rows.Where(row => !row.Entry.IsClaimed);

    public int Pages => Math.Max(1, (People.Count() + PageSize - 1) / PageSize);

    public int Page => Math.Clamp(Query.Page ?? 1, 1, Pages);

    public IEnumerable<ClassCompletionRow> Shown => People.Skip((Page - 1) * PageSize).Take(PageSize);
}

/// <summary>Reads who completed a class, for its staff.</summary>
internal sealed class ClassCompletionReport(
    ClassAccess access, Gradebook gradebook, ClassCompletionRows completions, WorkHistories histories, JudgeClass judge, TimeProvider time)
{
    /// <summary>The values of <see cref="ClassCompletionQuery.State"/>.</summary>
    public static IReadOnlyList<string> States { get; } =
    [
        "done", "open", "revoked", CompletionStates.Late, .. Enum.GetValues<PaceState>().Select(PaceTexts.Key), BlockedLearners.State,
        .. StatusTexts.OwnKeys,
    ];

    /// <summary>The values of <see cref="ClassCompletionQuery.Sort"/>.</summary>
    public static IReadOnlyList<string> Orders { get; } = ["number", "name", "date", "missing", "-number", "-name", "-date", "-missing"];

    /// <returns>Null where the user may not see it.</returns>
    public async Task<ClassCompletionTable?> HandleAsync(ClaimsPrincipal user, Guid classId, ClassCompletionQuery query, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        return await ReadAsync(seat, query, cancellationToken);
    }

    /// <summary>The same for a file, which education managers may download too.</summary>
    public async Task<ClassCompletionTable?> ExportAsync(
        ClaimsPrincipal user, Guid classId, ClassCompletionQuery query, CancellationToken cancellationToken)
    {
        if (await access.FindForFollowUpAsync(user, classId, cancellationToken) is not { } seat) return null;
        var table = await ReadAsync(seat, query, cancellationToken);

        // A class that does not track completion gives a manager no reason to see its learners.
        return table.HasNone && !seat.IsStaff ? table with { Rows = [.. table.Rows.Where(row => row.State == "done")] } : table;
    }

    /// <summary>The same for a caller that has checked access.</summary>
    public async Task<ClassCompletionTable> ReadAsync(ClassSeat seat, ClassCompletionQuery query, CancellationToken cancellationToken) =>
        await ReadAsync(seat, await gradebook.ReadClassAsync(seat.Class, cancellationToken), query, cancellationToken);

    /// <summary>The same for one that has read the grades too. The table's counts cover only the members that those do.</summary>
    public async Task<ClassCompletionTable> ReadAsync(
        ClassSeat seat, ClassGrades grades, ClassCompletionQuery query, CancellationToken cancellationToken)
    {
        var (rule, assignments, rows, pace) = await completions.ReadAsync(grades, cancellationToken);
        rows = await histories.DateLateCompletionsAsync(seat.Class, rows, cancellationToken);
        var listed = rows.Where(row => Matches(row, query, seat.Class));
        var waitsUntil = RecordClassCompletions.GetWaitEnd(await judge.FindRuleAsync(seat.Class.Id, cancellationToken), time.GetUtcNow());
        var counted = rows.FindAll(row => !row.Entry.AwaitsApproval);
        int completed = counted.Count(row => seat.Class.FinishedAt is null ? row.State == "done" : row.Decision.Completes);
        return new(
            seat, rule, assignments, [.. Sorted(listed, query.Sort)], completed, counted.Count,
            [.. rows.Select(row => row.Entry.Member.GroupName).Where(name => name.Length > 0).Distinct().Order(StringComparer.CurrentCulture)], query)
        {
            RuleWaitsUntil = rule is { NoCompletion: true } ? null : waitsUntil,
            Pace = rule is { NoCompletion: true } ? null : pace,
            WillComplete = counted.Count(row => row.Decision.Status == CompletionStatus.WillComplete),
            Departments = [.. rows.Select(row => row.Entry.Listed.Department).Distinct().Order(StringComparer.CurrentCulture)],
        };
    }

    private static bool Matches(ClassCompletionRow row, ClassCompletionQuery query, Classroom classroom)
    {
        bool hasState = string.IsNullOrWhiteSpace(query.State)
            || row.State == query.State
            || StatusTexts.Describe(row, classroom).Key == query.State
            || (query.State == BlockedLearners.State && row.GetBlockedItems(classroom).Any())
            || (query.State == CompletionStates.Late && row.IsLate(classroom))
            || (row.Pace is { } pace && PaceTexts.Key(pace.State) == query.State);
        bool hasDepartment = string.IsNullOrEmpty(query.Department)
            || ClassCompletionQuery.GetDepartmentKey(row.Entry.Listed.Department) == query.Department;
        return hasState && hasDepartment && row.Entry.Matches(query.Group, query.Search);
    }

    private static IEnumerable<ClassCompletionRow> Sorted(IEnumerable<ClassCompletionRow> rows, string? by)
    {
        var sorted = by?.TrimStart('-') switch
        {
            "name" => rows.OrderBy(row => row.Entry.Name, StringComparer.CurrentCulture),
            // Who has not completed the class comes last, by what is left.
            "date" => rows.OrderBy(row => row.Completion?.CompletedAt ?? DateTimeOffset.MaxValue).ThenBy(row => row.Missing.Count()),
            "missing" => rows.OrderBy(row => row.Missing.Count()),
            // By number, as the members come.
            _ => rows,
        };
        return by is ['-', ..] ? sorted.Reverse() : sorted;
    }
}
