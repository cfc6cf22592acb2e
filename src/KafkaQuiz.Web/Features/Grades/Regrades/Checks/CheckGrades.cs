using System.Security.Claims;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Checks;

/// <summary>Lists the grades of a class that are out of date, and the work that is not counted. It changes nothing.</summary>
internal sealed class CheckGrades(
    ClassAccess access,
    ClassMembers members,
    KafkaQuizDbContext database,
    IDatabaseReader reader,
    PublishedBanks banks,
    ShownVariants variants,
    ShownFigures figures,
    ExamineeKeys keys,
    EarlierMerges merges,
    OverviewCache overview,
    TimeProvider time)
{
    /// <returns>Null unless the user is an instructor of the class.</returns>
    public async Task<GradeCheck?> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return null;
        GradeCheckOpenItems.Forget(overview, classId);
        var check = await FindAsync(seat, assignmentId: null, cancellationToken);

        // Whose points would change gives the key away, and the user may be sitting an exam with that question elsewhere.
        var visible = new List<GradeDifference>();
        foreach (var difference in check.Differences)
        {
            if (!await keys.WithholdsAsync(user, difference.QuestionId, cancellationToken)) visible.Add(difference);
        }

        return check with { Differences = visible, Learners = await ReadLearnersAsync(check, cancellationToken) };
    }

    /// <summary>The same without names, for one assignment or all. The caller has checked access.</summary>
    public async Task<GradeCheck> FindAsync(ClassSeat seat, Guid? assignmentId, CancellationToken cancellationToken)
    {
        var published = await database.Published().AsNoTracking()
            .Where(assignment => assignment.ClassId == seat.Class.Id)
            .OrderBy(assignment => assignment.CreatedAt)
            .ToListAsync(cancellationToken);
        var assignments = published.FindAll(assignment => assignmentId is null || assignment.Id == assignmentId);
        var content = await banks.ForClassAsync(seat.Class.Id, cancellationToken);
        var differences = new List<GradeDifference>();
        foreach (var quiz in assignments.Where(assignment => assignment.Kind is not (AssignmentKind.Lab or AssignmentKind.Offline)))
        {
            differences.AddRange(await reader.ReadAsync(
                state => new AssignmentCheck(state, quiz, content, variants, figures).RunAsync(), cancellationToken));
        }

        var incomplete =
            from plan in await merges.PlanAsync(seat.Class.Id, cancellationToken)
            let moving = assignments.FindAll(assignment => plan.TakenOver.Contains(assignment.Id) || plan.Combined.Contains(assignment.Id))
            where moving.Count > 0
            select new IncompleteMerge(plan.Before[1].Id, plan.Before[0].Id, moving);

        // Only an assignment for a section or team can be given work that was done for another.
        var audited = assignments is [{ AudienceGroup: "", AudienceTeam: "" }] ? assignments : published;
        var audit = await reader.ReadAsync(state => WorkAudit.ReadAsync(state, seat.Class, audited), cancellationToken);
        var check = new GradeCheck(seat, differences, [.. incomplete])
        {
            Labs = audit.FindOutdatedLabs().FindAll(lab => assignments.Contains(lab.Assignment)),
            Quizzes = await reader.ReadAsync(
                state => EarlierRuleResults.FindQuizzesAsync(state, seat.Class.Id, assignments), cancellationToken),
            Uncounted = audit.FindUncounted(time.GetUtcNow()).FindAll(work => assignments.Contains(work.Assignment)),
        };
        if (assignmentId is null) RegradeInboxRows.Remember(overview, check);
        return check;
    }

    private async Task<Dictionary<Guid, string>> ReadLearnersAsync(GradeCheck check, CancellationToken cancellationToken)
    {
        if (check.Count + check.Uncounted.Count == 0) return [];
        var roster = await members.OfAsync(check.Seat.Class.Id, cancellationToken);
        var learners = roster.ToDictionary(entry => entry.Member.Id, entry => $"{entry.Name} {entry.Member.StudentNumber}".Trim());
        var assignments = check.Differences.Select(difference => difference.Assignment.Id).Distinct().ToList();
        var attempts = database.Set<AssignedAttempt>().AsNoTracking().Where(assigned => assignments.Contains(assigned.AssignmentId));
        foreach (var assigned in await attempts.ToListAsync(cancellationToken))
            learners[assigned.AttemptId] = learners.GetValueOrDefault(assigned.MemberId, "");
        return learners;
    }
}
