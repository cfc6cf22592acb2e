using System.Globalization;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Api;
using KafkaQuiz.Web.Features.Classes.Assignments;
using KafkaQuiz.Web.Features.Classes.Totals;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Host;
using KafkaQuiz.Web.Host.Repeats;
using Microsoft.AspNetCore.Http.HttpResults;

namespace KafkaQuiz.Web.Features.Classes.Json;

/// <summary>Assignments under <c>/api/v1/classes/{id}</c>: the same use cases as the pages.</summary>
internal static class AssignmentApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/assignments", ListAsync).WithSummary("List assignments with your results");
        classes.MapPost("{id:guid}/assignments", CreateAsync).TakeOnce()
            .WithSummary("Create an assignment: a chapter quiz, a quiz of your own questions, a lab, or offline work such as a paper exam");
        classes.MapPut("{id:guid}/assignments/{assignment:guid}", ChangeAsync)
            .WithSummary("Update an assignment or publish a draft; omitted fields are unchanged and results are updated immediately");
        classes.MapDelete("{id:guid}/assignments/{assignment:guid}", DeleteAsync)
            .WithSummary("Delete an assignment that nobody has started");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/start", StartAsync).RequireRateLimiting(RateLimits.Costly).Queued()
            .WithSummary("Start a quiz attempt, or resume the attempt in progress");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/try", TryAsync)
            .WithSummary("Try a quiz as learners see it (class instructors only); "
                + "the attempt is not linked to an assignment and does not count");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/time", GiveTimeAsync).TakeOnce()
            .WithSummary("Grant extra time to some or all learners; applies immediately to attempts in progress");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/close", CloseAsync)
            .WithSummary("Close an assignment now for some or all members, submitting their attempts in progress");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/release", ReleaseAsync)
            .WithSummary("Release quiz results to learners now");
    }

    /// <param name="What">
    /// <c>quiz:4</c> for the quiz of chapter 4, <c>lab:six-partitions</c> for a lab, <c>questions</c> for a quiz of your own questions, <c>offline</c> for work that is done
    /// elsewhere; only for a new assignment.
    /// </param>
    /// <param name="Title">Your own title; empty for the course's.</param>
    /// <param name="OpensAt">With its distance from UTC, or by the clock of the class (<c>2027-03-02T09:00</c>); empty: open at once.</param>
    /// <param name="DueAt">The same; empty: no due time.</param>
    /// <param name="ClosesAt">Until when late work is taken; empty: it closes when it is due.</param>
    /// <param name="Attempts">Of a quiz; 0: as many as one likes.</param>
    /// <param name="Counting"><c>best</c>, <c>last</c> or <c>mean</c>.</param>
    /// <param name="Weight">In the total, beside those of the other assignments.</param>
    /// <param name="Late">What late work earns; empty: all of it.</param>
    /// <param name="Questions">What a quiz of your own asks; attempts that have begun keep their questions.</param>
    /// <param name="Minutes">How long an attempt lasts; 0: as long as the assignment is open.</param>
    /// <param name="Release">When learners see results of a quiz: <c>at-once</c>, <c>when-closed</c>, <c>at-time</c> or <c>by-hand</c>.</param>
    /// <param name="ReleaseAt">The time of <c>at-time</c>, typed as <paramref name="DueAt"/>.</param>
    /// <param name="Evidence">What counts for a lab: <c>practice-cluster</c>, <c>own-cluster</c>, <c>self-reported</c>. A new assignment takes all.</param>
    /// <param name="MaxPoints">Full marks of offline work; left out, 100.</param>
    /// <param name="AlwaysCounts">The total never leaves it out, though the class drops the lowest results.</param>
    internal sealed record AssignmentInput(
        string? What, string? Title, string? OpensAt, string? DueAt, string? ClosesAt, int? Attempts, string? Counting, decimal? Weight, IReadOnlyList<LateStepJson>? Late,
        PlanJson? Questions, int? Minutes, string? Release, string? ReleaseAt, IReadOnlyList<string>? Evidence, decimal? MaxPoints, bool? AlwaysCounts)
    {
        /// <summary>Whether only the staff of the class sees it; left out, a new assignment is published at once. One that somebody has begun is no draft any more.</summary>
        public bool? Draft { get; init; }

        /// <summary>Makes a lab a practical exam, which needs <c>minutes</c> and may have <c>release</c> and <c>accessCode</c>.</summary>
        public bool? PracticalExam { get; init; }

        /// <summary>What learners must send to begin an attempt of a quiz, 4 to 40 characters; empty for nothing.</summary>
        public string? AccessCode { get; init; }

        /// <summary>The only section (a member's <c>group</c>) that gets it; empty for all.</summary>
        public string? AudienceGroup { get; init; }

        /// <summary>The only team that gets it; empty for all.</summary>
        public string? AudienceTeam { get; init; }

        /// <summary>The name of its category (see <c>/categories</c>); empty for none.</summary>
        public string? Category { get; init; }

        /// <summary>Above 0 for extra credit: the points that full marks add to the total.</summary>
        public decimal? Bonus { get; init; }

        /// <summary>Whether a new <c>maxPoints</c> keeps the points that were entered; left out, it keeps their percentages.</summary>
        public bool? KeepPoints { get; init; }

        /// <summary>
        /// True hides results that are out until the time that <c>release</c> names; false keeps them released. The default is
        /// false, but true when an open assignment moves away from <c>at-once</c>.
        /// </summary>
        public bool? WithholdAgain { get; init; }

        public AssignmentForm ToForm() => new(
            What, Title, OpensAt, DueAt, ClosesAt, Attempts?.ToString(CultureInfo.InvariantCulture), Counting, Weight?.ToString(CultureInfo.InvariantCulture),
            Late is null ? null : [.. Late.OfType<LateStepJson>().Select(step => ((string?)step.Hours.ToString(CultureInfo.InvariantCulture), (string?)step.Percent.ToString(CultureInfo.InvariantCulture)))])
        {
            Questions = Questions?.ToForm(),
            Minutes = Minutes?.ToString(CultureInfo.InvariantCulture),
            Options = new(AccessCode, AudienceGroup, AudienceTeam),
            Release = Release,
            ReleaseAt = ReleaseAt,
            WithholdAgain = WithholdAgain,
            WithholdsIfUnclear = true,
            IgnoresLabTimeLimit = true,
            IsPracticalExam = PracticalExam,
            Evidence = Evidence?.OfType<string>().ToList(),
            MaxPoints = MaxPoints?.ToString(CultureInfo.InvariantCulture),
            AlwaysCounts = AlwaysCounts,
            Category = Category,
            KeepPoints = KeepPoints == true,
            Bonus = Bonus?.ToString(CultureInfo.InvariantCulture),
            Draft = Draft,
            MayEndAttempts = true,
            MayTakeNoLateWork = true,
        };
    }

    /// <summary>What a quiz asks that an instructor composed.</summary>
    /// <param name="Draw">Drawn anew for each attempt.</param>
    /// <param name="Pick">Full ids (<c>4.3/idle-consumer</c>) of questions that everybody gets.</param>
    /// <param name="Levels">Only these are drawn: <c>recall</c>, <c>understand</c>, <c>apply</c>, <c>analyse</c>; empty for all.</param>
    /// <param name="Kinds">Only these are drawn: <c>single-choice</c>, …; empty for all.</param>
    internal sealed record PlanJson(IReadOnlyList<PartJson>? Draw, IReadOnlyList<string>? Pick, IReadOnlyList<string>? Levels, IReadOnlyList<string>? Kinds)
    {
        /// <summary>Whether everybody gets the questions in one order: those of <c>pick</c> as listed, then the drawn ones. Left out, each attempt is shuffled.</summary>
        public bool? FixedOrder { get; init; }

        /// <summary>Points by the id of a picked question, or by the <c>from</c> of a draw for each of its questions. Other questions keep their own.</summary>
        public IReadOnlyDictionary<string, decimal>? Points { get; init; }

        public static PlanJson? Of(Assignment assignment)
        {
            if (assignment.Kind != AssignmentKind.Quiz) return null;
            var plan = QuizPlan.Read(assignment.Questions);
            return new([.. plan.Parts.Select(part => new PartJson(part.Scope, part.Count))], plan.Picked, plan.Levels, plan.Kinds)
            {
                FixedOrder = plan.FixedOrder,
                Points = plan.Points,
            };
        }

        // A list may hold nulls, whatever its type promises.
        public QuizPlanForm ToForm() => new(
            [.. Draw?.OfType<PartJson>().Select(part => (part.From ?? "", (string?)part.Count.ToString(CultureInfo.InvariantCulture))) ?? []],
            [.. Pick?.OfType<string>() ?? []], [.. Levels?.OfType<string>() ?? []], [.. Kinds?.OfType<string>() ?? []])
        {
            FixedOrder = FixedOrder == true,
            Points = Points?.ToDictionary(entry => entry.Key, entry => (string?)entry.Value.ToString(CultureInfo.InvariantCulture)) ?? [],
        };
    }

    /// <param name="From">Section (<c>4.3</c>) or chapter (<c>4</c>).</param>
    /// <param name="Count">So many questions.</param>
    internal sealed record PartJson(string From, int Count);

    /// <param name="Members">How many members got more time.</param>
    /// <param name="HandedIn">How many got no minutes because they have handed in the practical exam.</param>
    internal sealed record TimeGivenJson(int Members, int HandedIn);

    /// <param name="Members">Only the attempts of these members are handed in, and the assignment stays open; left out, it closes for everybody.</param>
    internal sealed record CloseJson(IReadOnlyList<Guid>? Members) : GuardedBody
    {
        protected override bool IsUnlimited => Members is null;
    }

    /// <param name="Running">How many attempts were running.</param>
    internal sealed record ClosedJson(int Running);

    /// <param name="Hours">Up to so many hours after the due time.</param>
    /// <param name="Percent">So much of the points is left.</param>
    internal sealed record LateStepJson(int Hours, int Percent);

    /// <summary>An assignment.</summary>
    /// <param name="Id">Its id.</param>
    /// <param name="Kind"><c>chapter-quiz</c>, <c>quiz</c>, <c>lab</c> or <c>offline</c>.</param>
    /// <param name="Scope">The chapter, or the lab's id; empty for a quiz of the instructor's own questions and for offline work.</param>
    /// <param name="Title">As pages name it.</param>
    /// <param name="OpensAt">UTC; null: open from the beginning.</param>
    /// <param name="DueAt">UTC; null: no due time.</param>
    /// <param name="ClosesAt">UTC; null: it stays open.</param>
    /// <param name="Attempts">Of a quiz; 0: as many as one likes.</param>
    /// <param name="Counting"><c>best</c>, <c>last</c> or <c>mean</c>.</param>
    /// <param name="Weight">In the total.</param>
    /// <param name="Late">What late work earns.</param>
    /// <param name="Minutes">How long an attempt lasts; 0: as long as the assignment is open.</param>
    /// <param name="Release">When learners see results: <c>at-once</c>, <c>when-closed</c>, <c>at-time</c> or <c>by-hand</c>.</param>
    /// <param name="ReleaseAt">UTC; null where it is at once, and while nobody can say.</param>
    /// <param name="Evidence">What counts for a lab.</param>
    /// <param name="MaxPoints">Full marks, in which people give grades of offline work; 100 for all other. Results are always out of 100.</param>
    /// <param name="AlwaysCounts">The total never leaves it out, though the class drops the lowest results.</param>
    internal sealed record AssignmentJson(
        Guid Id, string Kind, string Scope, string Title, DateTimeOffset? OpensAt, DateTimeOffset? DueAt, DateTimeOffset? ClosesAt, int Attempts, string Counting,
        decimal Weight, IReadOnlyList<LateStepJson> Late, int Minutes, string Release, DateTimeOffset? ReleaseAt, IReadOnlyList<string> Evidence, decimal MaxPoints, bool AlwaysCounts)
    {
        /// <summary>What a quiz of the instructor's own asks; for instructors alone.</summary>
        public PlanJson? Questions { get; init; }

        /// <summary>Only the staff of the class sees it. Learners are told of no draft.</summary>
        public bool Draft { get; init; }

        /// <summary>Whether learners need an access code to begin an attempt.</summary>
        public bool HasAccessCode { get; init; }

        /// <summary>The code; for instructors alone.</summary>
        public string? AccessCode { get; init; }

        /// <summary>The only section that gets it; empty for all.</summary>
        public string AudienceGroup { get; init; } = "";

        /// <summary>The only team that gets it; empty for all.</summary>
        public string AudienceTeam { get; init; } = "";

        /// <summary>Above 0 for extra credit: the points that full marks add to the total.</summary>
        public decimal Bonus { get; init; }

        /// <summary>The same for an instructor of the class, who just changed it.</summary>
        public static AssignmentJson Of(Assignment assignment, CourseContent content) =>
            Of(assignment, AssignmentTimes.Of(assignment, null), content) with { Questions = PlanJson.Of(assignment), AccessCode = assignment.AccessCode };

        public static AssignmentJson Of(Assignment assignment, AssignmentTimes times, CourseContent content) => new(
            assignment.Id, AssignmentTexts.Key(assignment.Kind), assignment.Scope, AssignmentTexts.Title(assignment, content), times.OpensAt, times.DueAt, times.ClosesAt,
            assignment.Attempts, AssignmentTexts.Key(assignment.Counting), (decimal)assignment.Weight / Assignment.WeightUnit,
            [.. LateCredit.Steps(assignment.LateCredit).Select(step => new LateStepJson(step.Hours, step.Percent))],
            (int)(times.Limit?.TotalMinutes ?? 0), AssignmentTexts.Key(assignment.Release), assignment.ReleaseAt,
            assignment.Kind == AssignmentKind.Lab ? [.. Enum.GetValues<LabEvidence>().Where(assignment.Accepts).Select(kind => AssignmentTexts.Key(kind))] : [],
            assignment.FullMarks, assignment.AlwaysCounts)
        {
            Bonus = assignment.Bonus / 100m,
            Draft = assignment.IsDraft,
            HasAccessCode = assignment.AccessCode.Length > 0,
            AudienceGroup = assignment.AudienceGroup,
            AudienceTeam = assignment.AudienceTeam,
        };
    }

    /// <summary>An assignment as you meet it.</summary>
    /// <param name="Assignment">With the times that hold for you.</param>
    /// <param name="MayBegin">Whether you can begin or go on now.</param>
    /// <param name="AttemptsLeft">Null for as many as you like.</param>
    /// <param name="Running">Your attempt that runs, or null.</param>
    /// <param name="Result">Your result, 0 to 100; null where there is none.</param>
    /// <param name="Excused">It does not count for you.</param>
    /// <param name="Late">What counts was handed in late.</param>
    /// <param name="Comment">What your instructor wrote.</param>
    /// <param name="HandedInAt">UTC; null while nothing was.</param>
    /// <param name="HeldBack">You handed in, and the results are not released yet.</param>
    /// <param name="VerifiedBy">What the result of a lab rests on; null where there is none.</param>
    /// <param name="Dropped">Your total leaves the result out, as it is one of the lowest.</param>
    internal sealed record AssignedJson(
        AssignmentJson Assignment, bool MayBegin, int? AttemptsLeft, Guid? Running, decimal? Result, bool Excused, bool Late, string Comment, DateTimeOffset? HandedInAt,
        bool HeldBack, string? VerifiedBy, bool Dropped)
    {
        /// <summary>Your result out of the assignment's <c>maxPoints</c>; null if there is none.</summary>
        public decimal? Points { get; init; }

        /// <summary>The percentage of its points that work handed in now keeps.</summary>
        public int LateCreditNow { get; init; }

        /// <summary>You have no result yet, because an essay is not marked.</summary>
        public bool Waiting { get; init; }
    }

    /// <param name="Attempt">Of a quiz: go on at <c>/api/v1/attempts/{id}</c>.</param>
    /// <param name="Lab">Of a lab: its id. What is graded while the assignment is open counts.</param>
    internal sealed record BegunJson(Guid? Attempt, string? Lab);

    /// <param name="Attempt">Id of the new attempt, chosen by the client; left out, the server chooses.</param>
    internal sealed record StartJson(Guid? Attempt)
    {
        /// <summary>The assignment's access code, if it has one. An attempt in progress goes on without it.</summary>
        public string? AccessCode { get; init; }
    }

    private static async Task<Results<Ok<IReadOnlyList<AssignedJson>>, NotFound>> ListAsync(
        HttpContext http, Guid id, ReadClass read, CurrentCourse course, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User, id, cancellationToken) is { } view
            ? TypedResults.Ok<IReadOnlyList<AssignedJson>>([.. view.Works.Select(work => new AssignedJson(
                AssignmentJson.Of(work.Assignment, work.Times, course.Content), work.MayBegin, work.Left, work.Running,
                work.Standing?.InForce is { } result ? AssignmentTexts.Exact(result) : null, work.Standing?.Excused ?? false, work.Standing?.IsLate ?? false, work.Standing?.Comment ?? "",
                work.Standing?.HandedInAt, work.IsHeldBack, work.Standing?.VerifiedBy is { } evidence ? AssignmentTexts.Key(evidence) : null,
                view.Dropped.Contains(work.Assignment.Id))
            {
                Points = GradeTexts.Points(work.Standing?.InForce, work.Assignment),
                LateCreditNow = work.LateCreditPercent,
                Waiting = work.Standing?.IsWaiting == true,
            })])
            : TypedResults.NotFound();

    private static async Task<Results<Ok<AssignmentJson>, NotFound, ValidationProblem>> CreateAsync(
        HttpContext http, Guid id, AssignmentInput body, EditAssignment edit, CurrentCourse course, CancellationToken cancellationToken) =>
        (await edit.HandleAsync(http.User, id, null, body.ToForm(), cancellationToken)).ToApi(one => AssignmentJson.Of(one, course.Content));

    private static async Task<Results<Ok<AssignmentJson>, NotFound, ValidationProblem>> ChangeAsync(
        HttpContext http, Guid id, Guid assignment, AssignmentInput body, EditAssignment edit, CurrentCourse course, CancellationToken cancellationToken) =>
        (await edit.HandleAsync(http.User, id, assignment, body.ToForm(), cancellationToken)).ToApi(one => AssignmentJson.Of(one, course.Content));

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> DeleteAsync(
        HttpContext http, Guid id, Guid assignment, EditAssignment edit, CancellationToken cancellationToken) =>
        (await edit.DeleteAsync(http.User, id, assignment, cancellationToken)).ToApi();

    private static async Task<Results<Ok<BegunJson>, NotFound, ValidationProblem>> StartAsync(
        HttpContext http, Guid id, Guid assignment, StartJson? body, StartAssignment start, DeviceLog devices, TimeProvider time,
        CancellationToken cancellationToken)
    {
        var attempt = body?.Attempt ?? SentId.ForNew(http) ?? Guid.CreateVersion7(time.GetUtcNow());
        var answer = await start.HandleAsync(http.User, id, assignment, attempt, body?.AccessCode, cancellationToken);
        if (answer.Value?.Attempt is { } running) await devices.RecordAsync(http, running);
        return answer.ToApi(begun => new BegunJson(begun.Attempt, begun.Lab));
    }

    private static async Task<Results<Ok<BegunJson>, NotFound, ValidationProblem>> TryAsync(
        HttpContext http, Guid id, Guid assignment, StartJson? body, TryAssignment tries, TimeProvider time, CancellationToken cancellationToken) =>
        (await tries.HandleAsync(http.User, id, assignment, body?.Attempt ?? SentId.ForNew(http) ?? Guid.CreateVersion7(time.GetUtcNow()), cancellationToken)).ToApi(begun => new BegunJson(begun.Attempt, begun.Lab));

    private static async Task<Results<Ok<TimeGivenJson>, NotFound, ValidationProblem>> GiveTimeAsync(
        HttpContext http, Guid id, Guid assignment, TimeForm body, GiveTime give, CancellationToken cancellationToken) =>
        (await give.HandleAsync(http.User, id, assignment, body, cancellationToken))
            .ToApi(given => new TimeGivenJson(given.Members, given.HandedIn));

    private static async Task<Results<Ok<ClosedJson>, NotFound, ValidationProblem>> CloseAsync(
        HttpContext http, Guid id, Guid assignment, CloseJson? body, CloseAssignment close, CancellationToken cancellationToken) =>
        (body?.Members is { } members
            ? await close.HandInAsync(http.User, id, assignment, members, cancellationToken)
            : await close.HandleAsync(http.User, id, assignment, cancellationToken)).ToApi(running => new ClosedJson(running));

    private static async Task<Results<Ok<AssignmentJson>, NotFound, ValidationProblem>> ReleaseAsync(
        HttpContext http, Guid id, Guid assignment, ReleaseResults release, CurrentCourse course, CancellationToken cancellationToken) =>
        (await release.HandleAsync(http.User, id, assignment, cancellationToken)).ToApi(one => AssignmentJson.Of(one, course.Content));
}
