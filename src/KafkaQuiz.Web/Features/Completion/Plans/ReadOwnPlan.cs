using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Course.OwnNotes;
using KafkaQuiz.Web.Features.Grades;

namespace KafkaQuiz.Web.Features.Completion.Plans;

/// <summary>Reads the plans of one learner. The caller has checked access to the seats.</summary>
internal sealed class ReadOwnPlan(
    AssignedWorks assigned,
    OwnClassCompletion completions,
    JudgeClass judge,
    ClassMembers members,
    PaceHistories histories,
    NoteCatalog notes,
    NoteReadings readings,
    ContextReader reader,
    CurrentCourse course,
    TimeProvider time)
{
    /// <summary>The plans in the running classes that ask the user for anything, with completed classes last.</summary>
    public async Task<List<OwnPlan>> ListAsync(IEnumerable<ClassSeat> seats, CancellationToken cancellationToken)
    {
        var plans = new List<OwnPlan>();
        foreach (var seat in seats.Where(seat => seat is { IsStaff: false, Class.ArchivedAt: null }))
            plans.Add(await HandleAsync(seat, cancellationToken));
        return [.. plans.Where(own => !own.IsEmpty || own.UnreadNotes.Any()).OrderBy(own => own.Plan.State == PaceState.Complete)];
    }

    public async Task<OwnPlan> HandleAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        var scope = await ReadScopeAsync(seat, cancellationToken);
        bool needsCompletion = scope.HasRequirements || await completions.IsRecordedAsync(seat, cancellationToken);
        var completion = needsCompletion ? await completions.OfAsync(seat, cancellationToken) : null;
        var works = await assigned.OfAsync([seat], cancellationToken);
        bool awaitsApproval = await members.AwaitsApprovalAsync(seat.Member!, cancellationToken);
        return await CreateAsync(seat, scope, works, completion, awaitsApproval, cancellationToken);
    }

    /// <summary>The same for the class's page, which has read most of it already.</summary>
    public async Task<OwnPlan> HandleAsync(ClassView view, OwnCompletion? completion, CancellationToken cancellationToken)
    {
        var scope = completion?.Scope ?? await ReadScopeAsync(view.Seat, cancellationToken);
        return await CreateAsync(view.Seat, scope, view.Works, completion, view.AwaitsApproval, cancellationToken);
    }

    private async Task<PlanScope> ReadScopeAsync(ClassSeat seat, CancellationToken cancellationToken) =>
        new(seat.Class, await judge.ReadRuleAsync(seat.Class.Id, cancellationToken), course.Content);

    private async Task<OwnPlan> CreateAsync(
        ClassSeat seat,
        PlanScope scope,
        IReadOnlyList<AssignedWork> works,
        OwnCompletion? completion,
        bool awaitsApproval,
        CancellationToken cancellationToken)
    {
        var (member, now) = (seat.Member!, time.GetUtcNow());

        // In the gradebook's order, so that a requirement attaches to the same one of two assignments as it does for the staff.
        List<PlanItem> items =
        [
            .. from work in works
               let states = new WorkStates(seat.Class, work.Assignment, work.Now)
               where work.IsRunning || states.IsInPlan(member, work.Standing)
               orderby work.Assignment.DueAt ?? DateTimeOffset.MaxValue, work.Assignment.CreatedAt
               select states.GetItem(work),
        ];
        var standings = works.Select(work => work.Standing).OfType<AssignmentStanding>();
        int? total = Gradebook.ComputeOwnTotal(seat.Class, member, works.Select(work => work.Assignment), standings, now);
        var recorded = completion?.Completion;
        var requirements = recorded is null ? completion?.Requirements : ClassCompletionRows.ListMet(OwnClassCompletion.Read(recorded));
        var list = await ReadListAsync(seat, scope, works, awaitsApproval, cancellationToken);
        var facts = scope.CreateFacts(member, items, requirements ?? [], total) with
        {
            GetPosition = item => list.TakeWhile(listed => !listed.Matches(item)).Count(),
            CompletedAt = recorded is { RevokedAt: null } ? recorded.CompletedAt : null,
            IsRevoked = recorded is { RevokedAt: not null },
            AwaitsApproval = awaitsApproval,
        };

        var plan = await AddUngradedWorkAsync(seat, scope, LearnerPlan.Create(facts, now), cancellationToken);
        if (completion is { Completion: null, Requirements.Count: > 0 } && plan.CompleteBy is not null)
            completion = completion with { Pace = new(plan.State, plan.Expected) };
        var wait = plan.AwaitsCompletion ? CompletionWait.Find(await judge.FindRuleAsync(seat.Class.Id, cancellationToken), now) : null;
        var read = member.UserId is { } learner && list.Exists(item => item.IsNote)
            ? await readings.ListReadAsync(learner, seat.Class.Id, cancellationToken)
            : [];
        return new(seat, plan, works, completion) { Wait = wait, List = list, ReadNotes = read };
    }

    /// <summary>The class's list, without the optional notes that the learner cannot open yet, or no longer can.</summary>
    private async Task<List<WorkItem>> ReadListAsync(
        ClassSeat seat, PlanScope scope, IReadOnlyList<AssignedWork> works, bool awaitsApproval, CancellationToken cancellationToken)
    {
        var list = await notes.AddOwnNotesAsync(scope.CreateList(works.Select(work => work.Assignment)), cancellationToken);
        if (!list.Exists(item => item.OwnNote is not null)) return list;
        var revoked = await notes.ListRevokedBanksAsync(seat.Class.Id, cancellationToken);
        return list.FindAll(item => item.IsRequired || item.OwnNote is null || !(awaitsApproval || revoked.Contains(item.OwnNote.BankKey)));
    }

    /// <summary>Opened labs and practice are read only where they can change the plan.</summary>
    private async Task<LearnerPlan> AddUngradedWorkAsync(
        ClassSeat seat, PlanScope scope, LearnerPlan plan, CancellationToken cancellationToken)
    {
        var (member, facts) = (seat.Member!, plan.Facts);
        if (plan.Items.Any(item => item is { Lab: not null, State: WorkState.ToDo }))
        {
            var labs = await reader.ReadAsync(
                state => AssignedLabs.BegunAsync(state, member.UserId!.Value, scope.GetLabsFrom(member)), cancellationToken);
            facts = facts with { BegunLabs = labs };
        }

        if (!plan.HasStarted && scope.CountsPractice(facts.Assignments.Count))
        {
            var starts = await histories.ReadStartsAsync(seat.Class, member.Id, cancellationToken);
            facts = facts with { StartedAt = starts.GetValueOrDefault(member.Id) };
        }

        return LearnerPlan.Create(facts, plan.Now);
    }
}
