using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Progress;

namespace KafkaQuiz.Assessment.Tests.Plans;

/// <summary>Plans on day 50 of a class whose deadline is day 100.</summary>
public sealed class LearnerPlanTests
{
    private static readonly DateTimeOffset Start = new(2027, 3, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Now = Start.AddDays(50);
    private static readonly PlanFacts Class = new(new PacePlan(Start, Start.AddDays(100)));

    [Theory]
    [InlineData(0, 60, 70, WorkState.InProgress, false)]
    [InlineData(50, 60, 70, WorkState.InProgress, false)]
    [InlineData(100, 60, 70, WorkState.Done, false)]
    [InlineData(0, 40, 70, WorkState.InProgress, true)]
    [InlineData(50, 40, 70, WorkState.Done, false)]
    [InlineData(0, 40, 45, WorkState.Missing, true)]
    public void A_lab_is_in_progress_until_it_is_finished_or_due_and_no_points_are_no_submission(
        int score, int due, int closes, WorkState state, bool isMissed)
    {
        var lab = Work(WorkKind.Lab, "lab", Scored(score), due: due, closes: closes);

        Assert.Equal((state, isMissed, state == WorkState.InProgress), (lab.State, lab.IsMissed, lab.IsToDo));
    }

    [Theory]
    [InlineData(WorkKind.Offline, true, false, WorkState.Absent)]
    [InlineData(WorkKind.Offline, false, false, WorkState.Done)]
    [InlineData(WorkKind.Quiz, false, false, WorkState.Absent)]
    [InlineData(WorkKind.Quiz, false, true, WorkState.Done)]
    public void An_entered_zero_is_an_absence_if_the_staff_say_so_or_nothing_was_submitted_online(
        WorkKind kind, bool isMarked, bool isSubmitted, WorkState state) =>
        Assert.Equal(state, Work(kind, "", new() { Result = 0, IsEntered = true, IsAbsent = isMarked, IsSubmitted = isSubmitted }).State);

    [Fact]
    public void A_requirement_is_an_item_and_shares_it_with_its_assignment()
    {
        var plan = Create(Class with { Assignments = [Quiz("1", Scored(90))], Requirements = [Chapter("1", 90), OpenLab("lab")] });

        Assert.Equal([WorkState.Done, WorkState.ToDo], plan.Items.Select(item => item.State));
        Assert.Equal((1, 2, "lab"), (plan.Done, plan.Required, plan.Next!.Lab));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(400)]
    public void Three_missed_assignments_are_a_reason_with_and_without_a_deadline(int? deadline)
    {
        var plan = Create(new(new PacePlan(Start, Day(deadline)))
        {
            Assignments = [Quiz("1", Scored(100)), Quiz("2", due: 10, closes: 10), Quiz("3", due: 20, closes: 20), Quiz("4", due: 30)],
            Requirements = [OpenLab("lab")],
        });

        Assert.Equal((PaceState.Behind, BehindReasons.MissedWork, 3), (plan.State, plan.Reasons, plan.Missed));
    }

    [Theory]
    [InlineData(60, null)]
    [InlineData(49, null)]
    [InlineData(null, 51)]
    public void Work_that_has_barely_opened_or_is_not_due_is_not_expected(int? opens, int? due)
    {
        string[] later = ["2", "3", "4"];
        var plan = Create(Class with
        {
            Assignments = [Quiz("1", Scored(100)), .. later.Select(chapter => Quiz(chapter, opens: opens, due: due))],
            Requirements = [Chapter("1", 100), .. later.Select(chapter => Chapter(chapter, null))],
        });

        Assert.Equal((PaceState.OnTrack, false), (plan.State, plan.NeedsReminder));
    }

    [Fact]
    public void A_requirement_is_expected_at_its_due_date_unless_it_waits_for_the_staff()
    {
        var facts = Class with { Requirements = [Chapter("1", null)], StartedAt = Start };
        var late = Create(facts with { Assignments = [Quiz("1", due: 10)] });
        var withheld = Create(facts with { Assignments = [Quiz("1", new() { IsSubmitted = true }, due: 10)] });

        Assert.Equal((BehindReasons.Pace, true), (late.Reasons, late.NeedsReminder));
        Assert.Equal((BehindReasons.None, null), (withheld.Reasons, withheld.Next));
    }

    [Theory]
    [InlineData(39, PaceState.OnTrack)]
    [InlineData(41, PaceState.Overdue)]
    public void Work_that_awaits_its_result_is_overdue_only_if_it_was_submitted_after_the_deadline(int submitted, PaceState state)
    {
        var quiz = PlanItem.FromAssignment(Quiz("1").Assignment!, new() { IsSubmitted = true }, Day(submitted), Now);
        var plan = Create(new(new PacePlan(Start, Day(40))) { Assignments = [quiz], Requirements = [Chapter("1", null)] });

        Assert.Equal(state, plan.State);
    }

    [Theory]
    [InlineData(WorkKind.Quiz, 39, true, PaceState.OnTrack)]
    [InlineData(WorkKind.Quiz, 41, true, PaceState.Overdue)]
    [InlineData(WorkKind.Quiz, 39, false, PaceState.Overdue)]
    [InlineData(WorkKind.Offline, 39, true, PaceState.OnTrack)]
    [InlineData(WorkKind.Offline, 41, true, PaceState.Overdue)]
    public void A_minimum_total_is_not_overdue_while_it_lacks_only_results(WorkKind kind, int day, bool isRestDone, PaceState state)
    {
        var pending = kind == WorkKind.Offline
            ? Work(kind, "", default, due: day)
            : PlanItem.FromAssignment(Quiz("1").Assignment!, new() { IsSubmitted = true }, Day(day), Now);
        var plan = Create(new(new PacePlan(Start, Day(40)))
        {
            Assignments = [pending, Quiz("2", isRestDone ? Scored(100) : default)],
            Requirements = [new(RequirementKind.Total, "", 70, 50, null)],
        });

        Assert.Equal(state, plan.State);
    }

    [Theory]
    [InlineData(59, false)]
    [InlineData(60, true)]
    public void Overdue_and_late_both_begin_after_the_deadline_s_minute(int seconds, bool isPast)
    {
        var plan = Create(new(new PacePlan(Start, Now.AddSeconds(-seconds))) { Requirements = [OpenLab("lab")] });

        Assert.Equal((isPast, isPast), (plan.State == PaceState.Overdue, PacePlan.IsLate(Now, plan.CompleteBy)));
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void A_failed_quiz_that_has_closed_is_left_to_do_only_if_the_quiz_of_the_course_counts(bool needsAssigned, bool isToDo)
    {
        var quiz = Quiz("1", Scored(65), due: 10, closes: 10);
        var requirement = Chapter("1", 65) with { AssignmentId = needsAssigned ? quiz.Assignment!.Id : null };
        var plan = Create(Class with { Assignments = [quiz], Requirements = [requirement] });

        Assert.Equal((WorkState.NotPassed, isToDo, isToDo), (plan.Items[0].State, plan.Next is not null, plan.NeedsReminder));
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void A_failed_exam_blocks_a_chapter_unless_another_exam_on_it_is_open(bool isSecondAnExam, bool isBlocked)
    {
        var (failed, second) = (Quiz("1", Scored(40) with { IsExhausted = true }), Quiz("1"));
        var work = new ClassWork([], [], new Dictionary<string, decimal?>(), null)
        {
            AssignedQuizzes = [new("1", failed.Assignment!.Id, true, 40, Now), new("1", second.Assignment!.Id, isSecondAnExam, null, Now)],
        };
        var standing = ClassStanding.Of(new ClassRule { Chapters = [new("1", 70)] }, work, Now);

        Assert.Equal(isBlocked, Create(Class with { Assignments = [failed, second], Requirements = standing.Requirements }).Blocked.Any());
    }

    [Theory]
    [InlineData(WorkKind.Lab, BehindReasons.None)]
    [InlineData(WorkKind.Quiz, BehindReasons.LowTotal)]
    public void A_total_is_not_low_because_of_work_in_progress(WorkKind kind, BehindReasons reasons) =>
        Assert.Equal(reasons, Create(Class with { Assignments = [Work(kind, "", Scored(25))], Total = 25 }).Reasons);

    [Fact]
    public void Nobody_is_behind_who_has_met_the_requirements_awaits_approval_or_has_nothing_open()
    {
        var idle = Class with { Assignments = [Quiz("1", due: 10), Quiz("2", due: 20)] };

        Assert.Equal(BehindReasons.NotStarted | BehindReasons.MissedWork, Create(idle).Reasons);
        Assert.Equal(BehindReasons.MissedWork, Create(idle with { CompletedAt = Now }).Reasons);
        Assert.False(Create(idle with { CompletedAt = Now, Requirements = [Chapter("3", 90)] }).IsBehind);
        Assert.False(Create(idle with { AwaitsApproval = true }).IsBehind);
        Assert.False(Create(Class with { Assignments = [Quiz("1", opens: 60)] }).IsBehind);
    }

    [Fact]
    public void A_completion_is_awaited_from_the_last_required_work_until_it_is_recorded()
    {
        var met = Class with { Requirements = [Chapter("1", 90), new(RequirementKind.Day, "", null, null, null)] };

        Assert.True(Create(met).AwaitsCompletion);
        Assert.False(Create(met with { Requirements = [Chapter("1", 90), OpenLab("lab")] }).AwaitsCompletion);
        Assert.False(Create(met with { CompletedAt = Now }).AwaitsCompletion);
        Assert.False(Create(met with { IsRevoked = true }).AwaitsCompletion);
        Assert.False(Create(Class).AwaitsCompletion);
    }

    [Fact]
    public void A_running_attempt_comes_first_then_due_dates_then_what_is_begun()
    {
        var plan = Create(Class with
        {
            Assignments = [Quiz("1", due: 70), Quiz("2", due: 60), Quiz("3", new() { IsRunning = true }), Quiz("4", opens: 55, due: 56)],
            Requirements = [OpenLab("new"), OpenLab("begun")],
            BegunLabs = ["begun"],
        });

        Assert.Equal(["3", "2", "1", "begun", "new"], plan.ToDo.Select(item => item.Chapter ?? item.Lab));
    }

    private static LearnerPlan Create(PlanFacts facts) => LearnerPlan.Create(facts, Now);

    private static DateTimeOffset? Day(int? day) => day is null ? null : Start.AddDays(day.Value);

    private static WorkRecord Scored(int percent) => new() { Result = percent * 10_000, IsSubmitted = true };

    private static Requirement Chapter(string number, int? score) =>
        new(RequirementKind.Chapter, number, 70, score, score >= 70 ? Start : null);

    private static Requirement OpenLab(string id) => new(RequirementKind.Lab, id, null, null, null);

    private static PlanItem Quiz(string chapter, WorkRecord record = default, int? opens = null, int? due = null, int? closes = null) =>
        Work(WorkKind.ChapterQuiz, chapter, record, opens, due, closes);

    private static PlanItem Work(WorkKind kind, string scope, WorkRecord record, int? opens = null, int? due = null, int? closes = null) =>
        PlanItem.FromAssignment(new(Guid.NewGuid(), kind, scope, IsRequired: true, Day(opens), Day(due), Day(closes)), record, null, Now);
}
