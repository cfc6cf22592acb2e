using System.Security.Claims;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Assignments.Rules;

/// <summary>How far one company rule holds in one lab.</summary>
/// <param name="Lab">The lab's title. A practical exam can have several.</param>
/// <param name="Number">The rule's number.</param>
/// <param name="Rule">The rule, in Markdown.</param>
/// <param name="IsChecked">False if the lab cannot meet it.</param>
/// <param name="Reason">Why it is not checked, or not on all topics; null if it holds everywhere.</param>
public sealed record RuleInLab(string Lab, int Number, string Rule, bool IsChecked, string? Reason);

/// <summary>Published company rules that you can attach.</summary>
/// <param name="Id">The id of their lab.</param>
/// <param name="Title">Their title.</param>
/// <param name="IsAttached">Whether the assignment has exactly these rules.</param>
/// <param name="Rules">What the assignment would check.</param>
public sealed record RulesOffer(string Id, string Title, bool IsAttached, IReadOnlyList<RuleInLab> Rules);

/// <summary>The company rules of an assignment of labs.</summary>
/// <param name="Attached">What new sessions are graded by; empty if there are no rules.</param>
/// <param name="Offers">Your published rules, and those shared with you.</param>
public sealed record AssignmentRules(IReadOnlyList<RuleInLab> Attached, IReadOnlyList<RulesOffer> Offers);

/// <summary>
/// Gives an assignment a copy of a company's rules. Each session copies them again when it starts, so no later change reaches work that
/// has begun. <see cref="UncheckedRules"/> limits what such work earns.
/// </summary>
internal sealed class AttachRules(
    ClassAccess access, KafkaQuizDbContext database, LabCatalog catalog, CurrentCourse course, ResultWriter results, TimeProvider time)
{
    public async Task<(ClassSeat Seat, Assignment Assignment, AssignmentRules Rules)?> ReadAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, classId, assignmentId, cancellationToken) is not var (seat, assignment)) return null;

        var labs = await ListLabsAsync(assignment, cancellationToken);
        var attached = CompanyRules.Read(assignment.CompanyRules);
        var offers =
            from lab in await catalog.ListAssignableAsync(user.UserId(), cancellationToken)
            let rules = RulesLab.FindRules(lab)
            where rules is not null
            select new RulesOffer(lab.Id, lab.Title.Shown(), rules == attached, Fit(labs, rules!));
        return (seat, assignment, new AssignmentRules(attached is null ? [] : Fit(labs, attached), [.. offers]));
    }

    /// <summary>Attaches the published rules of the lab <c>rulesId</c>, or takes the rules off if that is empty.</summary>
    public async Task<ClassAnswer<Assignment>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, string? rulesId, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, classId, assignmentId, cancellationToken) is not var (_, assignment)) return new Missing();

        string stored = "";
        if (!string.IsNullOrEmpty(rulesId))
        {
            var source = (await catalog.ListAssignableAsync(user.UserId(), cancellationToken)).Find(lab => lab.Id == rulesId);
            if (source is null || RulesLab.FindRules(source) is not { } rules)
                return new FormErrors("rules", T("게시된 회사 규칙을 선택해 주세요.", "Choose company rules that are published."));
            if (await FindObstacleAsync(assignment, rules, cancellationToken) is { } obstacle) return new FormErrors("rules", obstacle);
            stored = rules.Write();
        }

        return await database.InOneTransactionAsync(
            () => StoreAsync(user.UserId(), assignmentId, stored, cancellationToken), cancellationToken);
    }

    private static List<RuleInLab> Fit(List<Lab> labs, CompanyRules rules) =>
    [
        .. from lab in labs
           from rule in RuleFit.Find(lab, rules)
           let sentence = rules.Describe(rule.Kind).Shown()
           select new RuleInLab(lab.Definition.Title.Shown(), rule.Number, sentence, rule.IsChecked, rule.Reason?.Shown()),
    ];

    /// <summary>Call it in a transaction. It reads the assignment again, because results must follow its present settings.</summary>
    private async Task<ClassAnswer<Assignment>> StoreAsync(Guid user, Guid id, string rules, CancellationToken cancellationToken)
    {
        var stored = database.Set<Assignment>().Where(row => row.Id == id);
        if (await stored.AsNoTracking().SingleOrDefaultAsync(cancellationToken) is not { } assignment) return new Missing();
        if (await database.CheckGradeLockAsync(assignment.ClassId, cancellationToken) is { } locked) return locked;
        if (!CompanyRules.Covers(assignment.CompanyRules, rules) && await IsExamBegunAsync(assignment, cancellationToken))
        {
            return new FormErrors("rules", T(
                "이미 시험을 시작한 학습자가 있어 규칙을 추가하거나 강화할 수 없습니다. 이 규칙으로 채점하려면 시험을 새로 만드세요.",
                "Learners have already started this exam, so its rules cannot be added to or tightened. Create a new exam instead."));
        }

        await stored.ExecuteUpdateAsync(set => set.SetProperty(row => row.CompanyRules, rules), cancellationToken);
        await database.MarkClassDueAsync(assignment.ClassId);
        assignment.CompanyRules = rules;
        var edit = new ResultEdit(GradeChangeKind.SettingsChanged, user, StandardReasons.RulesChanged, time.GetUtcNow());
        await results.RecountAssignmentAsync(new ContextStatements(database), assignment, edit);
        return assignment;
    }

    /// <summary>An examinee cannot start again under new rules, so they would be graded more leniently than those who come later.</summary>
    private async Task<bool> IsExamBegunAsync(Assignment assignment, CancellationToken cancellationToken)
    {
        if (!assignment.IsPracticalExam()) return false;
        var roll = await ExamRoll.ReadAsync(new ContextStatements(database), assignment);
        var starters = roll.Attempts.Select(attempt => attempt.MemberId).ToList();
        return await database.Set<ClassMember>()
            .AnyAsync(member => EF.Parameter(starters).Contains(member.Id) && member.Role == ClassRole.Learner, cancellationToken);
    }

    private async Task<string?> FindObstacleAsync(Assignment assignment, CompanyRules rules, CancellationToken cancellationToken)
    {
        var fitted = Fit(await ListLabsAsync(assignment, cancellationToken), rules);
        if (!fitted.Exists(rule => rule.IsChecked))
        {
            return T("이 실습에는 어느 규칙도 적용할 수 없습니다. ", "This lab can meet none of the rules. ")
                + string.Join(' ', fitted.Select(rule => rule.Reason).Distinct());
        }

        return assignment.Accepts(LabEvidence.PracticeCluster)
            ? null
            : T("규칙은 연습 클러스터에서만 검사합니다. 과제의 채점 근거에 연습 클러스터를 추가하세요.",
                "Rules are checked only on practice clusters. Add those to the assignment's accepted evidence.");
    }

    private async Task<(ClassSeat Seat, Assignment Assignment)?> FindAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return null;
        var assignment = await database.Set<Assignment>().AsNoTracking().SingleOrDefaultAsync(
            row => row.Id == assignmentId && row.ClassId == classId && row.Kind == AssignmentKind.Lab, cancellationToken);
        return assignment is null ? null : (seat, assignment);
    }

    /// <summary>The versions that a learner would start now.</summary>
    private async Task<List<Lab>> ListLabsAsync(Assignment assignment, CancellationToken cancellationToken)
    {
        var content = course.Content.WithLabs(await catalog.ListAssignedAsync(assignment.ClassId, cancellationToken));
        var labs = new List<Lab>();
        foreach (var part in assignment.GetParts())
        {
            if ((await catalog.FindKeptPartAsync(part, cancellationToken) ?? content.Lab(part.Lab)) is { } lab) labs.Add(lab.For(0));
        }

        return labs;
    }
}
