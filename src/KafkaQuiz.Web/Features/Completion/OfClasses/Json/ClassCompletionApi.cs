using System.Globalization;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Completion.Plans;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Completion.OfClasses.Json;

/// <summary>Completion under <c>/api/v1/classes/{id}</c>: the same use cases as the pages.</summary>
internal static class ClassCompletionApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/completion", ReportAsync)
            .WithSummary("List each learner's completion status, completion date and unmet requirements (class staff only)");
        ClassCompletionSheet.Map(classes);
        classes.MapPut("{id:guid}/completion/rule", SetAsync).ReportLosses()
            .WithSummary("Set the completion requirements, or turn completion off for the class; "
                + "requirements take effect after one hour, and existing completions are kept");
        classes.MapDelete("{id:guid}/completion/rule", ClearAsync)
            .WithSummary("Remove the completion requirements, so that completing the course completes the class");
        classes.MapPost("{id:guid}/completion/{member:guid}/revoke", RevokeAsync)
            .WithSummary("Revoke a learner's completion and its certificate");
        classes.MapPost("{id:guid}/completion/{member:guid}/restore", RestoreAsync).WithSummary("Restore a revoked completion");
        classes.MapGet("{id:guid}/completion/own", OwnAsync)
            .WithSummary("Get your remaining completion requirements and your class certificate");
        classes.MapPost("{id:guid}/certificate", IssueAsync).WithSummary("Issue your class certificate in the name that you confirm");
        ClassCertificateFiles.Map(classes);
        CompletionSettingApi.Map(classes);
        RequiredExamsApi.Map(classes);
        DeadlineApi.Map(classes);
    }

    /// <summary>The completion requirements of a class. An omitted field sets no requirement.</summary>
    /// <param name="Chapters">Minimum chapter quiz result, 0 to 100, keyed by chapter number.</param>
    /// <param name="Labs">Ids of labs.</param>
    /// <param name="Evidence">Accepted evidence. Defaults to all.</param>
    /// <param name="Assignments">Minimum assignment result, 0 to 100, keyed by assignment id.</param>
    /// <param name="Total">Minimum total, 0 to 100; unsubmitted work counts as 0.</param>
    /// <param name="JudgedFrom">
    /// The earliest completion time, with a UTC offset or in the class's time zone (<c>2027-06-20T18:00</c>). Required with a minimum
    /// total.
    /// </param>
    internal sealed record RuleJson(
        IReadOnlyDictionary<string, decimal?>? Chapters,
        IReadOnlyList<string>? Labs,
        [Values(typeof(LabEvidence))] IReadOnlyList<string>? Evidence,
        IReadOnlyDictionary<string, decimal?>? Assignments,
        decimal? Total,
        string? JudgedFrom)
    {
        /// <summary>
        /// Turns completion off: learners see no requirements and nothing is recorded. All other fields are then ignored.
        /// </summary>
        public bool NoCompletion { get; init; }

        /// <summary>
        /// Whether quizzes and labs from before the term are refused, as in a copied class. Unchanged if omitted or if the rule is deleted.
        /// </summary>
        public bool? NeedsNewWork { get; init; }

        /// <summary>
        /// Whether a chapter that has an assigned quiz is judged by that assignment, as in a new class. Unchanged if omitted.
        /// </summary>
        public bool? NeedsAssignedQuizzes { get; init; }

        /// <summary>The notes to mark as read: ids of sections, and of instructors' own notes.</summary>
        public IReadOnlyList<string>? Notes { get; init; }

        public ClassRuleForm ToForm() => new(Typed(Chapters), Labs ?? [], Evidence, Typed(Assignments), Typed(Total), JudgedFrom)
        {
            NoCompletion = NoCompletion,
            Notes = Notes ?? [],
        };

        public RuleOptions ToOptions() => new() { NeedsNewWork = NeedsNewWork, NeedsAssignedQuizzes = NeedsAssignedQuizzes };

        public static RuleJson Of(ClassRule rule) => new(
            rule.Chapters.ToDictionary(one => one.Of, one => (decimal?)one.Least), rule.Labs, [.. rule.Evidence.Select(AssignmentTexts.Key)],
            rule.Assignments.ToDictionary(one => one.Of, one => (decimal?)one.Least), rule.LeastTotal, rule.JudgedFrom?.ToString("O", CultureInfo.InvariantCulture))
        {
            NoCompletion = rule.NoCompletion,
            Notes = rule.Notes,
        };

        private static Dictionary<string, string?> Typed(IReadOnlyDictionary<string, decimal?>? results) =>
            (results ?? new Dictionary<string, decimal?>()).ToDictionary(one => one.Key, one => Typed(one.Value), StringComparer.Ordinal);

        private static string? Typed(decimal? result) => result?.ToString(CultureInfo.InvariantCulture);
    }

    /// <param name="Kind">What is required.</param>
    /// <param name="Of">The chapter number, or the id of the lab, note or assignment; otherwise empty.</param>
    /// <param name="Least">The minimum result, 0 to 100; null if no result is required.</param>
    /// <param name="Result">0 to 100; null if there is none.</param>
    /// <param name="Met">Whether it is met.</param>
    /// <param name="Text">The requirement as readable text.</param>
    internal sealed record RequirementJson(
        [Values(typeof(RequirementKind))] string Kind, string Of, decimal? Least, decimal? Result, bool Met, string Text);

    /// <param name="Member">Id of the member.</param>
    /// <param name="Name">The learner's name.</param>
    /// <param name="StudentNumber">May be empty.</param>
    /// <param name="Group">May be empty.</param>
    /// <param name="CompletedAt">UTC; null while any requirement is unmet.</param>
    /// <param name="RevokedAt">UTC; null unless the completion is revoked.</param>
    /// <param name="Certificate">Number of the valid certificate; null if there is none.</param>
    /// <param name="Missing">The unmet requirements.</param>
    internal sealed record LearnerJson(
        Guid Member, string Name, string StudentNumber, string Group, DateTimeOffset? CompletedAt, DateTimeOffset? RevokedAt, string? Certificate, IReadOnlyList<RequirementJson> Missing)
    {
        /// <summary>Whether they have a valid completion. This is all that remains for a learner whose data was erased.</summary>
        public bool Completed { get; init; }

        /// <summary>The same word as on every page and file.</summary>
        [Values(typeof(StatusTexts), From = nameof(StatusTexts.Keys))]
        public string Status { get; init; } = "";

        /// <summary>Whether the completion is valid today: not revoked, under review or expired.</summary>
        public bool Qualified { get; init; }

        /// <summary>UTC; null without a completion, or if it never expires.</summary>
        public DateTimeOffset? ValidUntil { get; init; }

        /// <summary>Whether they were removed from the class after completing it.</summary>
        public bool Removed { get; init; }

        /// <summary>Null if the class's figures leave them out.</summary>
        [Values(typeof(PaceState))]
        public string? Pace { get; init; }

        /// <summary>The learner's own deadline, UTC; null if the class has none.</summary>
        public DateTimeOffset? CompleteBy { get; init; }

        /// <summary>Whether they completed the class with work done after that deadline.</summary>
        public bool Late { get; init; }

        /// <summary>Whether this is an unapproved account, with the number that it typed. Any roster entry has its own row.</summary>
        public bool AwaitsApproval { get; init; }

        /// <summary>Whether this is the roster entry of such an account. Leave it out to count each person once.</summary>
        public bool Claimed { get; init; }

        /// <summary>The ids of the required assignments that they have not passed and cannot attempt again.</summary>
        public IReadOnlyList<Guid> BlockedBy { get; init; } = [];
    }

    /// <param name="Rule">Null if completing the course completes the class.</param>
    /// <param name="Learners">The learners who match the filters.</param>
    internal sealed record ReportJson(RuleJson? Rule, IReadOnlyList<LearnerJson> Learners);

    /// <param name="CompletedAt">UTC; null while any requirement is unmet.</param>
    /// <param name="RevokedAt">UTC; null unless the completion is revoked.</param>
    /// <param name="RevokedReason">The instructor's reason.</param>
    /// <param name="Certificate">The number of the latest certificate; null if none has been issued.</param>
    /// <param name="Requirements">
    /// The class's requirements or, once completed, the requirements as they stood then; empty if completion is turned off.
    /// </param>
    internal sealed record OwnJson(
        DateTimeOffset? CompletedAt, DateTimeOffset? RevokedAt, string? RevokedReason, string? Certificate, IReadOnlyList<RequirementJson> Requirements)
    {
        /// <summary>When the class is to be completed, UTC; null if it has no such date.</summary>
        public DateTimeOffset? CompleteBy { get; init; }

        /// <summary>Null without that date, and once completed.</summary>
        [Values(typeof(PaceState))]
        public string? Pace { get; init; }
    }

    /// <param name="Reason">Shown to the learner; up to 500 characters.</param>
    internal sealed record ReasonJson(string? Reason);

    /// <param name="Name">The name to print on the certificate; it cannot be changed later.</param>
    internal sealed record ConfirmedJson(string? Name);

    /// <param name="search">Part of a name, student number or e-mail address.</param>
    /// <param name="group">Only members of that group.</param>
    /// <param name="state">
    /// <c>done</c>, <c>open</c>, <c>revoked</c>, <c>not-started</c>, <c>behind</c>, <c>on-track</c>, <c>overdue</c>, <c>late</c> or
    /// <c>blocked</c>; defaults to all.
    /// </param>
    /// <param name="department">Only learners of that department; <c>-</c> for those without one.</param>
    /// <param name="sort"><c>number</c>, <c>name</c>, <c>date</c> or <c>missing</c>; prefix with <c>-</c> to reverse the order.</param>
    private static async Task<Results<Ok<ReportJson>, NotFound>> ReportAsync(
        HttpContext http,
        Guid id,
        string? search,
        string? group,
        [Values(typeof(ClassCompletionReport), From = nameof(ClassCompletionReport.States))] string? state,
        [Values(typeof(ClassCompletionReport), From = nameof(ClassCompletionReport.Orders))] string? sort,
        string? department,
        ClassCompletionReport report,
        CurrentCourse course,
        CancellationToken cancellationToken)
    {
        var query = new ClassCompletionQuery(search, group, state, sort, null) { Department = department };
        if (await report.HandleAsync(http.User, id, query, cancellationToken) is not { } table) return TypedResults.NotFound();
        var zone = ReaderZone.Find(table.Seat.Class.TimeZone)!;
        var rule = table.Rule is null ? null : RuleJson.Of(table.Rule) with
        {
            NeedsNewWork = table.Seat.Class.NeedsNewWork,
            NeedsAssignedQuizzes = table.Seat.Class.NeedsAssignedQuizzes,
        };
        return TypedResults.Ok(new ReportJson(rule, [.. table.Rows.Select(row => new LearnerJson(
            row.Entry.Member.Id, row.Entry.Name, row.Entry.Member.StudentNumber, row.Entry.Member.GroupName, row.Completion?.CompletedAt, row.Completion?.RevokedAt, row.Certificate,
            [.. row.Missing.Select(one => Of(one, RequirementTexts.Missing(one, course.Content, table.Assignments, zone)))])
        {
            Completed = row.State == "done",
            Status = StatusTexts.GetKey(row.Decision.Status),
            Qualified = row.Decision.IsQualified,
            ValidUntil = row.Completion?.ValidUntil,
            CompleteBy = row.GetDeadline(table.Seat.Class),
            Late = row.IsLate(table.Seat.Class),
            AwaitsApproval = row.Entry.AwaitsApproval,
            Claimed = row.Entry.IsClaimed,
            BlockedBy = [.. row.GetBlockedItems(table.Seat.Class).Select(item => item.Assignment!.Id)],
            Removed = !row.Entry.Member.IsEnrolled(),
            Pace = row.Pace is { } pace ? PaceTexts.Key(pace.State) : null,
        })]));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SetAsync(HttpContext http, Guid id, RuleJson body, SetClassRule set, CancellationToken cancellationToken) =>
        (await set.HandleAsync(http.User, id, body.ToForm(), body.ToOptions(), cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> ClearAsync(HttpContext http, Guid id, SetClassRule set, CancellationToken cancellationToken) =>
        (await set.HandleAsync(http.User, id, null, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> RevokeAsync(
        HttpContext http, Guid id, Guid member, ReasonJson body, RevokeClassCompletion revoke, CancellationToken cancellationToken) =>
        (await revoke.HandleAsync(http.User, id, member, body.Reason, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> RestoreAsync(
        HttpContext http, Guid id, Guid member, RevokeClassCompletion revoke, CancellationToken cancellationToken) =>
        (await revoke.RestoreAsync(http.User, id, member, cancellationToken)).ToApi();

    private static async Task<Results<Ok<OwnJson>, NotFound>> OwnAsync(
        HttpContext http, Guid id, ClassAccess access, ReadOwnPlan plans, OwnClassCompletion own, CurrentCourse course,
        CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.See, cancellationToken) is not { IsStaff: false } seat)
            return TypedResults.NotFound();
        var plan = await plans.HandleAsync(seat, cancellationToken);
        if ((plan.Completion ?? await own.OfAsync(seat, cancellationToken)) is not { } found) return TypedResults.NotFound();
        var (all, zone) = (found.Assignments, ReaderZone.Find(found.Class.TimeZone)!);
        return TypedResults.Ok(new OwnJson(
            found.Completion?.CompletedAt, found.Completion?.RevokedAt, found.Completion?.RevokedReason, found.Certificate?.Number,
            [.. found.Requirements.Select(one => Of(one, one.IsMet ? RequirementTexts.Asked(one, course.Content, all, zone) : RequirementTexts.Missing(one, course.Content, all, zone)))])
        {
            CompleteBy = CompletionDeadline.For(seat.Class, seat.Member!).CompleteBy,
            Pace = found.Pace is { } pace ? PaceTexts.Key(pace.State) : null,
        });
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> IssueAsync(
        HttpContext http, Guid id, ConfirmedJson body, OwnClassCompletion own, CancellationToken cancellationToken) =>
        await own.IssueAsync(http.User, id, body.Name, cancellationToken) switch
        {
            null => TypedResults.NotFound(),
            { Count: 0 } => TypedResults.NoContent(),
            var errors => errors.ToProblem(),
        };

    private static RequirementJson Of(Requirement requirement, string text) =>
        new(RequirementTexts.Key(requirement.Kind), requirement.Of, requirement.Least, requirement.Result, requirement.IsMet, text);
}
