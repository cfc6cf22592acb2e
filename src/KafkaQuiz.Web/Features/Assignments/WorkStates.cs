using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Plans;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>Applies <see cref="WorkRule"/> to the stored rows of one assignment. One instance serves all learners of a class.</summary>
internal sealed class WorkStates(Classroom classroom, Assignment assignment, DateTimeOffset now)
{
    private readonly WorkTerms _commonTerms = CreateTerms(assignment, null);
    private readonly bool _isWithheld = assignment.HoldsResults(now);

    /// <summary>A learner who moved to another section keeps the work that they have submitted.</summary>
    public bool IsInPlan(ClassMember member, AssignmentStanding? standing) =>
        assignment.IsFor(member)
        || GetRecord(member, standing, _isWithheld) is { IsExcused: false } and ({ IsSubmitted: true } or { IsEntered: true });

    /// <summary>The state for the staff, who know results before they are released.</summary>
    public WorkState GetState(ClassMember member, AssignmentStanding? standing, bool isRunning) =>
        WorkRule.GetState(
            GetTerms(standing), GetRecord(member, standing, isWithheld: false) with { IsRunning = isRunning }, member.JudgedAt(now));

    /// <summary>The item of a learner's plan, which gives no withheld result away.</summary>
    public PlanItem GetItem(ClassMember member, AssignmentStanding? standing, bool isRunning, DateTimeOffset? workedAt) =>
        PlanItem.FromAssignment(
            GetTerms(standing), GetRecord(member, standing, _isWithheld) with { IsRunning = isRunning }, workedAt, now);

    /// <summary>The same where the learner's attempts are known too.</summary>
    public PlanItem GetItem(AssignedWork work)
    {
        var record = GetRecord(work.Seat.Member, work.Standing, _isWithheld && !work.Seat.IsStaff);
        record = record with
        {
            IsRunning = work.IsRunning,
            IsExhausted = _commonTerms.Kind == WorkKind.Lab ? record.IsExhausted : !work.MayBegin,
            HasMakeUp = work.IsMakeUp,
        };
        var terms = GetTerms(work.Standing);
        if (work.NeedsApproval) terms = terms with { DueAt = work.Times.DueAt, ClosesAt = work.Times.ClosesAt };
        return PlanItem.FromAssignment(terms, record, work.Standing?.HandedInAt, now);
    }

    private static WorkTerms CreateTerms(Assignment assignment, AssignmentStanding? standing)
    {
        var kind = assignment.Kind switch
        {
            AssignmentKind.ChapterQuiz => WorkKind.ChapterQuiz,
            AssignmentKind.Lab => assignment.IsPracticalExam() ? WorkKind.PracticalExam : WorkKind.Lab,
            AssignmentKind.Offline => WorkKind.Offline,
            _ => WorkKind.Quiz,
        };
        var times = AssignmentTimes.Of(assignment, standing);
        bool isRequired = assignment is { Weight: > 0, Bonus: 0 };
        return new(assignment.Id, kind, assignment.Scope, isRequired, times.OpensAt, times.DueAt, times.EndsAt);
    }

    private WorkTerms GetTerms(AssignmentStanding? standing) =>
        standing is null or { DueAt: null, ClosesAt: null, SittingOpensAt: null, MoreMinutes: 0 }
            ? _commonTerms
            : CreateTerms(assignment, standing);

    private WorkRecord GetRecord(ClassMember? member, AssignmentStanding? standing, bool isWithheld)
    {
        var record = new WorkRecord
        {
            IsExcused = standing is { Excused: true },
            IsSubmitted = standing is { Earned: not null } or { HandedInAt: not null } or { AwaitsMarking: true },
            IsExhausted = classroom.GradesLocked || (member is not null && !assignment.IsFor(member)),
        };
        if (standing is null || isWithheld) return record;

        // A lab that was finished too late for any credit must not stay in progress for ever.
        bool earnsNothing = standing is { Earned: 0, IsLate: true } && _commonTerms.Kind == WorkKind.Lab
            && assignment.CreditAt(standing, now) == Fraction.Zero;
        return record with
        {
            Result = standing.InForce,
            IsEntered = standing.Given is not null,
            IsAbsent = standing.IsAbsent,
            IsExhausted = record.IsExhausted || earnsNothing,
        };
    }
}
