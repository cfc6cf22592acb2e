using System.Security.Claims;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Labs.Observations;
using KafkaQuiz.Operations.Regrades;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Stuck;

/// <summary>An observation to accept.</summary>
/// <param name="Observation">The key of a group of stuck learners, or of the range that is offered for it.</param>
/// <param name="Why">The reason, which the learners see; a standard one if omitted.</param>
/// <param name="AllClasses">For a lab that you may edit: also accept it in sessions that other classes start from now on.</param>
internal sealed record AcceptanceForm(string? Observation, string? Why, bool? AllClasses);

/// <summary>"Accept this too": stores a regrade under which a task is also done by what a group of learners did.</summary>
internal sealed class AcceptObservation(
    ListStuckLearners stuck, KafkaQuizDbContext database, RunRegrade runner, LabWatches watches, TimeProvider time)
{
    public static string NotForThisLab => T(
        "프로그래밍 실습과 장애 대응은 실행할 때마다 관찰 내용이 달라 한꺼번에 인정할 수 없습니다. 실습을 수정해 재채점하거나 점수를 직접 입력하세요.",
        "Each run of a program or an incident is different, so its result cannot be accepted for others. "
        + "Correct and regrade the lab, or enter a grade.");

    /// <summary>It does not quote the observation, which may give an answer away.</summary>
    public static string DefaultReason(StuckGroup group) =>
        T($"{group.TaskNumber}단계의 다른 풀이도 정답으로 인정합니다.", $"Another solution of task {group.TaskNumber} is accepted too.");

    /// <summary>The label of the link to the preview of a range.</summary>
    public static string DescribeRange(Observation wider)
    {
        var (min, max) = wider.Range!.Value;
        return T($"{min:#,0.######} 이상 {max:#,0.######} 이하를 모두 인정", $"Accept {min:#,0.######} to {max:#,0.######}");
    }

    public static ClassAnswer<StuckGroup> Choose(StuckList list, string? key)
    {
        if (list.Groups.FirstOrDefault(group => group.Observation.Key == key) is { } chosen)
            return chosen.CanBeAccepted ? chosen : new FormErrors("observation", NotForThisLab);
        if (key is not null && list.Groups.FirstOrDefault(group => group.Wider?.Key == key) is { Wider: { } range } widened)
            return widened with { Observation = range, Wider = null };

        return new FormErrors("observation", T(
            "지금은 이 결과로 막혀 있는 학습자가 없습니다. 현재 목록에서 다시 선택하세요.", "Nobody is stuck with this result any more. Choose from the current list."));
    }

    /// <summary>Accepting what is already accepted returns that regrade.</summary>
    public async Task<ClassAnswer<RegradeRun>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, Guid? id, AcceptanceForm form, CancellationToken cancellationToken)
    {
        if (await stuck.HandleAsync(user, classId, assignmentId, ClassAct.Manage, cancellationToken) is not { } list) return new Missing();
        if (list.Accepted.FirstOrDefault(run => Observation.Parse(run.Canonical).Key == form.Observation) is { } earlier) return earlier;
        var chosen = Choose(list, form.Observation);
        if (chosen is not StuckGroup group) return chosen.ToRefusal<RegradeRun>();

        string why = Remark.Read(form.Why);
        if (Remark.Fault(why, RegradeRun.WhyMaxLength) is { } error) return new FormErrors("why", error);
        string labId = group.Lab.Definition.Id;
        if (form.AllClasses == true && !await database.LabsEditableBy(user.UserId()).AnyAsync(lab => lab.Id == labId, cancellationToken))
        {
            return new FormErrors("allClasses", T(
                "수정 권한이 있는 실습만 다른 수업에도 적용할 수 있습니다.", "Only a lab that you may edit can be widened for other classes."));
        }

        var now = time.GetUtcNow();
        var acceptance = new RegradeRun
        {
            Id = id ?? Guid.CreateVersion7(now),
            Kind = RegradeKind.Lab,
            Mode = RegradeMode.Accepted,
            Subject = labId,
            ClassId = classId,
            Canonical = group.Observation.ToJson(),
            AppliesToAllClasses = form.AllClasses == true,
            NeverLower = true,
            Why = why.Length > 0 ? why : DefaultReason(group),
            By = user.UserId(),
            At = now,
            TouchedAt = now,
        };
        await new LabRegrader(database, group.Lab.Definition).StartAsync(acceptance, cancellationToken);
        await runner.BeginAsync(acceptance.Id, cancellationToken);

        // Idle watches on other nodes see the change when they next take a turn.
        var watched = database.Set<LabSession>()
            .Where(session => session.LabId == labId && session.EndedAt == null && session.AcceptedFindings != "");
        foreach (var session in await watched.Select(session => session.Id).ToListAsync(cancellationToken)) watches.Notify(session);
        return acceptance;
    }
}
