using System.Globalization;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Exams;
using KafkaQuiz.Web.Features.Exams.ExtraTime;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Features.Exams.Rooms;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Assignments.Json;

/// <summary>Assignments under <c>/api/v1/classes/{id}</c>: the same use cases as the pages.</summary>
internal static class AssignmentApi
{
    /// <summary>How a response writes a time.</summary>
    private const string ResponseTime = "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFzzz";

    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/assignments", ListAsync).WithSummary("List assignments with your results");
        classes.MapPost("{id:guid}/assignments", CreateAsync).ReportLosses().TakeOnce()
            .WithSummary("Create an assignment: a chapter quiz, a quiz of your own questions, a lab, or offline work such as a paper exam");
        classes.MapGet("{id:guid}/assignments/{assignment:guid}", GetAsync)
            .WithSummary("Get an assignment; an instructor can change the response and send it back to update it");
        classes.MapPut("{id:guid}/assignments/{assignment:guid}", ChangeAsync).ReportLosses()
            .WithSummary("Update an assignment or publish a draft; omitted fields are unchanged and results are updated immediately");
        classes.MapDelete("{id:guid}/assignments/{assignment:guid}", DeleteAsync).ReportLosses()
            .WithSummary("Delete an assignment that nobody has started");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/start", StartAsync).RequireRateLimiting(RateLimits.Costly).Queued()
            .WithSummary("Start a quiz attempt, or resume the attempt in progress");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/try", TryAsync)
            .WithSummary("Try a quiz as learners see it (class instructors only); "
                + "the attempt is not linked to an assignment and does not count");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/time", GiveTimeAsync).TakeOnce()
            .WithSummary("Grant extra time to some or all learners; applies immediately to attempts in progress");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/admissions", AdmitAsync)
            .WithSummary("Let learners take an exam from outside its allowed networks, or withdraw that");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/close", CloseAsync)
            .WithSummary("Close an assignment now for some or all members, submitting their attempts in progress");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/release", ReleaseAsync)
            .WithSummary("Release quiz results to learners now; releaseLevel (score, answers or keys) changes how much they see");
    }

    /// <param name="What">
    /// <c>quiz:4</c> for the quiz of chapter 4, <c>lab:six-partitions</c> for a lab, <c>questions</c> for a quiz of your own questions, or
    /// <c>offline</c> for work done elsewhere. It cannot be changed later.
    /// </param>
    /// <param name="Title">A custom title; empty to use the title from the course.</param>
    /// <param name="OpensAt">With a UTC offset, or in the class's time zone (<c>2027-03-02T09:00</c>); empty to open immediately.</param>
    /// <param name="DueAt">Same format as the opening time; empty for no due time.</param>
    /// <param name="ClosesAt">The deadline for late work; empty to close at the due time.</param>
    /// <param name="Attempts">Number of quiz attempts allowed; 0 for unlimited. Defaults to 1 for an exam, otherwise to 0.</param>
    /// <param name="Counting">Which attempts make the result.</param>
    /// <param name="Weight">Weight in the total, relative to the other assignments.</param>
    /// <param name="Late">Credit for late work, which needs a <c>closesAt</c> after the due time; empty for full credit.</param>
    /// <param name="Questions">The questions of a custom quiz. Attempts already started keep their questions.</param>
    /// <param name="Minutes">Time limit per attempt, which makes a quiz or a lab an exam; 0 for none.</param>
    /// <param name="Release">
    /// When results are released to learners. An exam defaults to <c>when-closed</c>, or to <c>by-hand</c> if it never closes.
    /// </param>
    /// <param name="ReleaseAt">The release time for <c>at-time</c>, in the same format as <paramref name="DueAt"/>.</param>
    /// <param name="Evidence">Evidence accepted for a lab. A new assignment accepts all by default.</param>
    /// <param name="MaxPoints">Maximum points for offline work; defaults to 100.</param>
    /// <param name="AlwaysCounts">Whether it always counts towards the total, even if the class drops the lowest results.</param>
    [WritesBack(typeof(AssignmentJson))]
    internal sealed record AssignmentInput(
        string? What,
        string? Title,
        string? OpensAt,
        string? DueAt,
        string? ClosesAt,
        int? Attempts,
        [Values(typeof(AttemptCounting))] string? Counting,
        decimal? Weight,
        IReadOnlyList<LateStepJson>? Late,
        PlanJson? Questions,
        int? Minutes,
        [Values(typeof(ResultRelease))] string? Release,
        string? ReleaseAt,
        [Values(typeof(LabEvidence))] IReadOnlyList<string>? Evidence,
        decimal? MaxPoints,
        bool? AlwaysCounts)
    {
        /// <summary>With <c>scope</c>, an alternative to <c>what</c>. It cannot be changed later.</summary>
        [Values(typeof(AssignmentKind))]
        public string? Kind { get; init; }

        /// <summary>The chapter of a chapter quiz, or the id of a lab. It cannot be changed later.</summary>
        public string? Scope { get; init; }

        /// <summary>
        /// Whether only class staff can see it. If omitted, a new assignment is published immediately. An assignment that someone has
        /// started cannot be a draft.
        /// </summary>
        public bool? Draft { get; init; }

        /// <summary>
        /// Whether a lab is a practical exam. If omitted, it is one if it has <c>minutes</c>.
        /// </summary>
        public bool? PracticalExam { get; init; }

        /// <summary>
        /// The labs of a practical exam, up to 8, with one time limit and one submission. The first is the assignment's <c>scope</c>, so
        /// <c>what</c> may be omitted. Only the weights can be changed later.
        /// </summary>
        public IReadOnlyList<ExamPartJson>? Parts { get; init; }

        /// <summary>
        /// Days after which a learner who failed an exam may take it again, also once it has closed; 0 for never. A quiz with retakes
        /// releases only its score.
        /// </summary>
        public int? RetakeAfterDays { get; init; }

        /// <summary>The result, up to 100, below which a learner may retake it; defaults to 60.</summary>
        public int? RetakeBelow { get; init; }

        /// <summary>The code that learners must send to start a quiz attempt, 4 to 40 characters; empty for none.</summary>
        public string? AccessCode { get; init; }

        /// <summary>Whether a learner's account gets nothing else from the site during an attempt. Requires <c>minutes</c>.</summary>
        public bool? ClosedBook { get; init; }

        /// <summary>IP addresses, CIDR blocks or ranges from which learners may take it; empty for anywhere.</summary>
        public IReadOnlyList<string>? AllowedNetworks { get; init; }

        /// <summary>Restricts the assignment to one section (a member's <c>group</c>); empty for all.</summary>
        public string? AudienceGroup { get; init; }

        /// <summary>Restricts the assignment to one team; empty for all.</summary>
        public string? AudienceTeam { get; init; }

        /// <summary>
        /// The name of its category (see <c>/categories</c>); empty to leave it out of the total. Required for new weighted work if the
        /// class has several.
        /// </summary>
        public string? Category { get; init; }

        /// <summary>Greater than 0 for extra credit: the points that full marks add to the total.</summary>
        public decimal? Bonus { get; init; }

        /// <summary>Whether changing <c>maxPoints</c> keeps the points already entered. If omitted, their percentages are kept.</summary>
        public bool? KeepPoints { get; init; }

        /// <summary>
        /// True withholds already released results until the time set by <c>release</c>; false keeps them released. Defaults to false, or
        /// to true when an open assignment changes from <c>at-once</c> to another setting.
        /// </summary>
        public bool? WithholdAgain { get; init; }

        /// <summary>
        /// What the release of a quiz shows: <c>score</c>, <c>answers</c> (also the questions, the learner's answers and their points) or
        /// <c>keys</c> (also the correct answers). Defaults to <c>score</c> with exam-only questions, otherwise to <c>keys</c>.
        /// </summary>
        [Values(typeof(ReleaseLevel))]
        public string? ReleaseLevel { get; init; }

        /// <summary>
        /// Leaves out the computed values that were only sent back. Saved, they would fix the course's title in one language, and replace
        /// the planned release time with the actual one.
        /// </summary>
        public AssignmentInput WithoutComputed(AssignmentJson current)
        {
            bool keepsRelease = (Release ?? current.Release) == current.Release
                && DateTimeOffset.TryParseExact(ReleaseAt, ResponseTime, CultureInfo.InvariantCulture, DateTimeStyles.None, out var sent)
                && sent == current.ReleaseAt;
            var change = this with { Title = Title == current.Title ? null : Title, ReleaseAt = keepsRelease ? null : ReleaseAt };

            // Only a response has both.
            bool isSentBack = What is not null && Kind is not null;
            return isSentBack ? change.WithoutUnchangedExamSettings(current) : change;
        }

        /// <summary>What homework had is no choice for the exam that it becomes, so <see cref="ExamDefaults"/> may replace it.</summary>
        private AssignmentInput WithoutUnchangedExamSettings(AssignmentJson current)
        {
            bool keepsPool = Questions is not null && Questions.ExamPool == current.Questions?.ExamPool;
            return this with
            {
                Attempts = Attempts == current.Attempts ? null : Attempts,
                Release = Release == current.Release ? null : Release,
                ReleaseLevel = ReleaseLevel == current.ReleaseLevel ? null : ReleaseLevel,
                Questions = keepsPool && Questions!.ExamPool == false ? Questions with { ExamPool = null } : Questions,
            };
        }

        public AssignmentForm ToForm() => new(
            AssignmentSubject.GetWhat(this), Title, OpensAt, DueAt, ClosesAt, Attempts?.ToString(CultureInfo.InvariantCulture),
            Counting, Weight?.ToString(CultureInfo.InvariantCulture),
            Late is null ? null : [.. Late.OfType<LateStepJson>().Select(step => ((string?)step.Hours.ToString(CultureInfo.InvariantCulture), (string?)step.Percent.ToString(CultureInfo.InvariantCulture)))])
        {
            Questions = Questions?.ToForm(),
            Minutes = Minutes?.ToString(CultureInfo.InvariantCulture),
            Options = new(AccessCode, AudienceGroup, AudienceTeam)
            {
                ClosedBook = ClosedBook,
                AllowedNetworks = AllowedNetworks is null ? null : string.Join(',', AllowedNetworks),
            },
            Release = Release,
            ReleaseAt = ReleaseAt,
            ReleaseLevel = ReleaseLevel,
            WithholdAgain = WithholdAgain,
            WithholdsIfUnclear = true,
            IsPracticalExam = PracticalExam,
            Parts = Parts is null ? null : new([.. Parts.OfType<ExamPartJson>().Select(part => part.ToTyped())]),
            Retakes = new(RetakeAfterDays?.ToString(CultureInfo.InvariantCulture), RetakeBelow?.ToString(CultureInfo.InvariantCulture)),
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

    /// <summary>A lab or an incident of a practical exam.</summary>
    /// <param name="Lab">The lab's id.</param>
    /// <param name="Weight">Its share of the exam beside the weights of the other labs, 1 to 1000; defaults to 1.</param>
    internal sealed record ExamPartJson(string Lab, int? Weight = null)
    {
        public (string Lab, string? Weight) ToTyped() => (Lab ?? "", Weight?.ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>The questions of a quiz composed by an instructor.</summary>
    /// <param name="Draw">Questions drawn separately for each attempt.</param>
    /// <param name="Pick">Full ids (<c>4.3/idle-consumer</c>) of the questions that every learner gets.</param>
    /// <param name="Levels">Levels to draw from; empty for all.</param>
    /// <param name="Kinds">Question kinds to draw from; empty for all.</param>
    internal sealed record PlanJson(
        IReadOnlyList<PartJson>? Draw,
        IReadOnlyList<string>? Pick,
        [Values(typeof(Level))] IReadOnlyList<string>? Levels,
        [Values(typeof(QuestionKind))] IReadOnlyList<string>? Kinds)
    {
        /// <summary>
        /// Whether every learner gets the questions in the same order: <c>pick</c> as listed, then the drawn questions. If omitted, each
        /// attempt is shuffled.
        /// </summary>
        public bool? FixedOrder { get; init; }

        /// <summary>
        /// Whether <c>draw</c> takes the course's exam-only questions first, with the same sections and levels for every learner. It
        /// needs a time limit or an access code, and makes <c>score</c> the default release level. An exam draws them by default.
        /// </summary>
        public bool? ExamPool { get; init; }

        /// <summary>
        /// Points per question, keyed by the id of a picked question or by the <c>from</c> of a draw. Other questions keep their own
        /// points.
        /// </summary>
        public IReadOnlyDictionary<string, decimal>? Points { get; init; }

        public static PlanJson? Of(Assignment assignment)
        {
            if (assignment.Kind != AssignmentKind.Quiz) return null;
            var plan = QuizPlan.Read(assignment.Questions);
            return new([.. plan.Parts.Select(part => new PartJson(part.Scope, part.Count))], plan.Picked, plan.Levels, plan.Kinds)
            {
                FixedOrder = plan.FixedOrder,
                ExamPool = plan.ExamPool,
                Points = plan.Points,
            };
        }

        // A list may hold nulls, whatever its type promises.
        public QuizPlanForm ToForm() => new(
            [.. Draw?.OfType<PartJson>().Select(part => (part.From ?? "", (string?)part.Count.ToString(CultureInfo.InvariantCulture))) ?? []],
            [.. Pick?.OfType<string>() ?? []], [.. Levels?.OfType<string>() ?? []], [.. Kinds?.OfType<string>() ?? []])
        {
            FixedOrder = FixedOrder == true,
            ExamPool = ExamPool,
            Points = Points?.ToDictionary(entry => entry.Key, entry => (string?)entry.Value.ToString(CultureInfo.InvariantCulture)) ?? [],
        };
    }

    /// <param name="From">Section (<c>4.3</c>) or chapter (<c>4</c>).</param>
    /// <param name="Count">Number of questions to draw.</param>
    internal sealed record PartJson(string From, int Count);

    /// <param name="Members">Number of members who were given extra time.</param>
    /// <param name="HandedIn">Number of members who got no extra minutes because they had already submitted the practical exam.</param>
    /// <param name="Grant">The id with which the minutes can be undone; null if nobody got any.</param>
    internal sealed record TimeGivenJson(int Members, int HandedIn, Guid? Grant);

    /// <param name="Members">
    /// Submits only these members' attempts and leaves the assignment open. If omitted, the assignment closes for everyone.
    /// </param>
    internal sealed record CloseJson(IReadOnlyList<Guid>? Members);

    /// <param name="Running">Number of attempts that were in progress.</param>
    internal sealed record ClosedJson(int Running);

    /// <param name="Hours">Applies up to this many hours after the due time.</param>
    /// <param name="Percent">Percentage of the points awarded.</param>
    internal sealed record LateStepJson(int Hours, int Percent);

    /// <summary>An assignment.</summary>
    /// <param name="Id">Its id.</param>
    /// <param name="Kind">The kind of work.</param>
    /// <param name="Scope">The chapter, or the lab's id; empty for a quiz of the instructor's own questions and for offline work.</param>
    /// <param name="Title">The display title.</param>
    /// <param name="OpensAt">UTC; null if it is open from the start.</param>
    /// <param name="DueAt">UTC; null if there is no due time.</param>
    /// <param name="ClosesAt">UTC; null if it stays open.</param>
    /// <param name="Attempts">Number of quiz attempts allowed; 0 for unlimited.</param>
    /// <param name="Counting">Which attempts make the result.</param>
    /// <param name="Weight">Weight in the total.</param>
    /// <param name="Late">Credit for late work.</param>
    /// <param name="Minutes">Time limit per attempt; 0 allows as long as the assignment is open.</param>
    /// <param name="Release">When results are released to learners.</param>
    /// <param name="ReleaseAt">UTC; null if results are released immediately or the time is not yet known.</param>
    /// <param name="Evidence">Evidence accepted for a lab.</param>
    /// <param name="MaxPoints">
    /// The maximum points used when grading offline work; 100 for other kinds. Results are always out of 100.
    /// </param>
    /// <param name="AlwaysCounts">Whether it always counts towards the total, even if the class drops the lowest results.</param>
    internal sealed record AssignmentJson(
        Guid Id,
        [Values(typeof(AssignmentKind))] string Kind,
        string Scope,
        string Title,
        DateTimeOffset? OpensAt,
        DateTimeOffset? DueAt,
        DateTimeOffset? ClosesAt,
        int Attempts,
        [Values(typeof(AttemptCounting))] string Counting,
        decimal Weight,
        IReadOnlyList<LateStepJson> Late,
        int Minutes,
        [Values(typeof(ResultRelease))] string Release,
        DateTimeOffset? ReleaseAt,
        [Values(typeof(LabEvidence))] IReadOnlyList<string> Evidence,
        decimal MaxPoints,
        bool AlwaysCounts)
    {
        /// <summary><c>kind</c> and <c>scope</c> in one value, as a new assignment takes it.</summary>
        public string What { get; init; } = "";

        /// <summary>Whether it is a lab that is taken as a practical exam.</summary>
        public bool PracticalExam { get; init; }

        /// <summary>The labs of a practical exam; empty for other work.</summary>
        public IReadOnlyList<ExamPartJson> Parts { get; init; } = [];

        /// <summary>Days after which a learner who failed may take it again; 0 for never.</summary>
        public int RetakeAfterDays { get; init; }

        /// <summary>The result below which a learner may retake it; 0 without retakes.</summary>
        public int RetakeBelow { get; init; }

        /// <summary>The name of its category; empty for none.</summary>
        public string Category { get; init; } = "";

        /// <summary>The questions of a custom quiz; returned only to instructors.</summary>
        public PlanJson? Questions { get; init; }

        /// <summary>Whether only class staff can see it. Drafts are never returned to learners.</summary>
        public bool Draft { get; init; }

        /// <summary>What the release shows.</summary>
        [Values(typeof(ReleaseLevel))]
        public string ReleaseLevel { get; init; } = "keys";

        /// <summary>Whether learners need an access code to start an attempt.</summary>
        public bool HasAccessCode { get; init; }

        /// <summary>The access code; returned only to instructors.</summary>
        public string? AccessCode { get; init; }

        /// <summary>Whether a learner's account gets nothing else from the site during an attempt.</summary>
        public bool ClosedBook { get; init; }

        /// <summary>The address ranges from which learners may take it; empty for anywhere.</summary>
        public IReadOnlyList<string> AllowedNetworks { get; init; } = [];

        /// <summary>The section it is restricted to; empty for all.</summary>
        public string AudienceGroup { get; init; } = "";

        /// <summary>The team it is restricted to; empty for all.</summary>
        public string AudienceTeam { get; init; } = "";

        /// <summary>Greater than 0 for extra credit: the points that full marks add to the total.</summary>
        public decimal Bonus { get; init; }

        /// <summary>After a change: settings that were saved but have no effect, each with its remedy.</summary>
        public IReadOnlyList<string> Warnings { get; init; } = [];

        /// <summary>The same for an instructor of the class, who just changed it.</summary>
        public static AssignmentJson Of(Assignment assignment, CourseContent content, Classroom classroom) =>
            Of(assignment, AssignmentTimes.Of(assignment, null), content, classroom) with
            {
                Questions = PlanJson.Of(assignment),
                AccessCode = assignment.AccessCode,
                Warnings =
                    [.. new[] { LateCreditWarning.Describe(assignment), EvidenceWarning.Describe(assignment, content) }.OfType<string>()],
            };

        public static AssignmentJson Of(Assignment assignment, AssignmentTimes times, CourseContent content, Classroom classroom) => new(
            assignment.Id, AssignmentTexts.Key(assignment.Kind), assignment.Scope, AssignmentTexts.Title(assignment, content), times.OpensAt, times.DueAt, times.ClosesAt,
            assignment.Attempts, AssignmentTexts.Key(assignment.Counting), (decimal)assignment.Weight / Assignment.WeightUnit,
            [.. LateCredit.Steps(assignment.LateCredit).Select(step => new LateStepJson(step.Hours, step.Percent))],
            (int)(times.Limit?.TotalMinutes ?? 0), AssignmentTexts.Key(assignment.Release), assignment.ReleaseAt,
            assignment.Kind == AssignmentKind.Lab ? [.. Enum.GetValues<LabEvidence>().Where(assignment.Accepts).Select(kind => AssignmentTexts.Key(kind))] : [],
            assignment.FullMarks, assignment.AlwaysCounts)
        {
            What = AssignmentForm.FormatWhat(assignment.Kind, assignment.Scope),
            PracticalExam = assignment.IsPracticalExam(),
            Parts = assignment.IsPracticalExam() ? [.. assignment.GetParts().Select(part => new ExamPartJson(part.Lab, part.Weight))] : [],
            RetakeAfterDays = assignment.RetakeAfterDays,
            RetakeBelow = assignment.RetakeBelow,
            Category = TotalSettings.GetCategoryName(assignment, classroom),
            Bonus = assignment.Bonus / 100m,
            Draft = assignment.IsDraft,
            ReleaseLevel = ReleaseLevelTexts.Key(assignment.ReleaseLevel),
            HasAccessCode = assignment.AccessCode.Length > 0,
            ClosedBook = assignment.IsClosedBook,
            AllowedNetworks = ExamNetworks.Split(assignment.AllowedNetworks),
            AudienceGroup = assignment.AudienceGroup,
            AudienceTeam = assignment.AudienceTeam,
        };

        /// <summary>With the times and the access code that apply to one member.</summary>
        public static AssignmentJson Of(AssignedWork work, CourseContent content) =>
            Of(work.Assignment, work.Times, content, work.Seat.Class) with { HasAccessCode = work.AccessCode.Length > 0 };
    }

    /// <summary>An assignment with your status and result.</summary>
    /// <param name="Assignment">The assignment, with the times that apply to you.</param>
    /// <param name="MayBegin">Whether you can start or resume it now.</param>
    /// <param name="AttemptsLeft">Null if attempts are unlimited.</param>
    /// <param name="Running">Your attempt in progress, or null.</param>
    /// <param name="Result">Your result, 0 to 100; null if there is none.</param>
    /// <param name="Excused">Whether you are excused, so that it does not count for you.</param>
    /// <param name="Late">Whether the work that counts was submitted late.</param>
    /// <param name="Comment">Your instructor's comment.</param>
    /// <param name="HandedInAt">UTC; null if nothing has been submitted.</param>
    /// <param name="HeldBack">Whether you have submitted but the results are not yet released.</param>
    /// <param name="VerifiedBy">The evidence that a lab result is based on; null if there is none.</param>
    /// <param name="Dropped">Whether the result is dropped from your total as one of the lowest.</param>
    internal sealed record AssignedJson(
        AssignmentJson Assignment,
        bool MayBegin,
        int? AttemptsLeft,
        Guid? Running,
        decimal? Result,
        bool Excused,
        bool Late,
        string Comment,
        DateTimeOffset? HandedInAt,
        bool HeldBack,
        [Values(typeof(LabEvidence))] string? VerifiedBy,
        bool Dropped)
    {
        /// <summary>Your result out of the assignment's <c>maxPoints</c>; null if there is none.</summary>
        public decimal? Points { get; init; }

        /// <summary>The percentage of credit that work submitted now would receive.</summary>
        public int LateCreditNow { get; init; }

        /// <summary>Whether your result is pending because an essay is not yet marked.</summary>
        public bool Waiting { get; init; }

        /// <summary>From when you can retake an exam that you failed, UTC; otherwise null.</summary>
        public DateTimeOffset? RetakeAt { get; init; }
    }

    /// <param name="Attempt">For a quiz: the attempt to continue at <c>/api/v1/attempts/{id}</c>.</param>
    /// <param name="Lab">For a lab: its id. Work graded while the assignment is open counts.</param>
    internal sealed record BegunJson(Guid? Attempt, string? Lab);

    /// <param name="Attempt">Client-generated id for the new attempt; if omitted, the server generates one.</param>
    internal sealed record StartJson(Guid? Attempt)
    {
        /// <summary>The assignment's access code, if it has one. Not needed to resume an attempt in progress.</summary>
        public string? AccessCode { get; init; }
    }

    private static async Task<Results<Ok<IReadOnlyList<AssignedJson>>, NotFound>> ListAsync(
        HttpContext http, Guid id, ReadClass read, CurrentCourse course, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User, id, cancellationToken) is { } view
            ? TypedResults.Ok<IReadOnlyList<AssignedJson>>([.. view.Works.Select(work => new AssignedJson(
                AssignmentJson.Of(work, course.Content),
                work.MayBegin, work.Left, work.Running,
                work.Standing?.InForce is { } result ? AssignmentTexts.Exact(result) : null, work.Standing?.Excused ?? false, work.Standing?.IsLate ?? false, work.Standing?.Comment ?? "",
                work.Standing?.HandedInAt, work.IsHeldBack, work.Standing?.VerifiedBy is { } evidence ? AssignmentTexts.Key(evidence) : null,
                view.Dropped.Contains(work.Assignment.Id))
            {
                Points = GradeTexts.Points(work.Standing?.InForce, work.Assignment),
                LateCreditNow = work.LateCreditPercent,
                Waiting = work.Standing?.IsWaiting == true,
                RetakeAt = work.RetakeAt,
            })])
            : TypedResults.NotFound();

    private static async Task<Results<Ok<AssignmentJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, Guid assignment, ReadAssignment read, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User, id, assignment, cancellationToken) is { } found
            ? TypedResults.Ok(found)
            : TypedResults.NotFound();

    private static async Task<Results<Ok<AssignmentJson>, NotFound, ValidationProblem>> CreateAsync(
        HttpContext http, Guid id, AssignmentInput body, EditAssignment edit, ReadAssignment read, CancellationToken cancellationToken)
    {
        var report = AssignmentSubject.CheckNew(body);
        SettingsWithoutEffect.Report(report, body, current: null);
        if (report.ToRefusal() is { } refusal) return refusal;
        var answer = await edit.HandleAsync(http.User, id, null, body.ToForm(), cancellationToken);
        return await read.ToApiAsync(answer, cancellationToken);
    }

    private static async Task<Results<Ok<AssignmentJson>, NotFound, ValidationProblem>> ChangeAsync(
        HttpContext http, Guid id, Guid assignment, AssignmentInput body, EditAssignment edit, ReadAssignment read,
        CancellationToken cancellationToken)
    {
        if (await read.FindForEditingAsync(http.User, id, assignment, cancellationToken) is not { } current) return TypedResults.NotFound();
        var change = body.WithoutComputed(current);
        var report = AssignmentSubject.CheckUnchanged(change, current);
        SettingsWithoutEffect.Report(report, change, current);
        if (report.ToRefusal() is { } refusal) return refusal;
        var answer = await edit.HandleAsync(http.User, id, assignment, change.ToForm(), cancellationToken);
        return await read.ToApiAsync(answer, cancellationToken);
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> DeleteAsync(
        HttpContext http, Guid id, Guid assignment, EditAssignment edit, CancellationToken cancellationToken) =>
        (await edit.DeleteAsync(http.User, id, assignment, cancellationToken)).ToApi();

    private static async Task<Results<Ok<BegunJson>, NotFound, ValidationProblem>> StartAsync(
        HttpContext http, Guid id, Guid assignment, StartJson? body, StartAssignment start, DeviceLog devices, TimeProvider time,
        CancellationToken cancellationToken)
    {
        var attempt = body?.Attempt ?? SentId.ForNew(http) ?? Guid.CreateVersion7(time.GetUtcNow());
        var answer = await start.HandleAsync(
            http.User, id, assignment, attempt, body?.AccessCode, http.Connection.RemoteIpAddress, cancellationToken);
        if (answer is BegunWork { Attempt: { } running }) await devices.RecordAsync(http, running);
        return answer.ToApi(begun => new BegunJson(begun.Attempt, begun.Lab));
    }

    private static async Task<Results<Ok<BegunJson>, NotFound, ValidationProblem>> TryAsync(
        HttpContext http, Guid id, Guid assignment, StartJson? body, TryAssignment tries, TimeProvider time, CancellationToken cancellationToken) =>
        (await tries.HandleAsync(http.User, id, assignment, body?.Attempt ?? SentId.ForNew(http) ?? Guid.CreateVersion7(time.GetUtcNow()), cancellationToken)).ToApi(begun => new BegunJson(begun.Attempt, begun.Lab));

    private static async Task<Results<Ok<TimeGivenJson>, NotFound, ValidationProblem>> GiveTimeAsync(
        HttpContext http, Guid id, Guid assignment, TimeForm body, GiveTime give, CancellationToken cancellationToken) =>
        (await give.HandleAsync(http.User, id, assignment, body, cancellationToken))
            .ToApi(given => new TimeGivenJson(given.Members, given.HandedIn, given.Grant));

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> AdmitAsync(
        HttpContext http, Guid id, Guid assignment, AdmissionForm body, AdmitLearners admit, CancellationToken cancellationToken) =>
        (await admit.HandleAsync(http.User, id, assignment, body, cancellationToken)).ToApi();

    private static async Task<Results<Ok<ClosedJson>, NotFound, ValidationProblem>> CloseAsync(
        HttpContext http, Guid id, Guid assignment, CloseJson? body, CloseAssignment close, CancellationToken cancellationToken) =>
        (body?.Members is { } members
            ? await close.HandInAsync(http.User, id, assignment, members, cancellationToken)
            : await close.HandleAsync(http.User, id, assignment, cancellationToken)).ToApi(running => new ClosedJson(running));

    private static async Task<Results<Ok<AssignmentJson>, NotFound, ValidationProblem>> ReleaseAsync(
        HttpContext http, Guid id, Guid assignment, [Values(typeof(ReleaseLevel))] string? releaseLevel, ReleaseResults release,
        ReadAssignment read, CancellationToken cancellationToken) =>
        await read.ToApiAsync(await release.HandleAsync(http.User, id, assignment, releaseLevel, cancellationToken), cancellationToken);
}
