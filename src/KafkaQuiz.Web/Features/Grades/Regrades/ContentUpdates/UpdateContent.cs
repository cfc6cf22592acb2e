using System.Security.Claims;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades.Regrades.ContentUpdates;

/// <summary>A decision about newer course content. Either choice also acknowledges what an upgrade has changed.</summary>
/// <param name="Version">The <c>newerVersion</c> that was reviewed; omit it if there is none.</param>
/// <param name="Switch">True gives later attempts the newer content. Otherwise the assignment keeps its own.</param>
internal sealed record ContentDecision(string? Version, bool? Switch);

/// <summary>Switches a started assignment to today's content. Attempts and sessions that have begun stay as they are.</summary>
internal sealed class UpdateContent(
    ClassAccess access, KafkaQuizDbContext database, IDurableWriter writer, FindContentUpdates updates, KeptQuestions questions,
    CurrentCourse course)
{
    private static FormErrors Outdated =>
        new("version", T("그사이 내용이 다시 바뀌었습니다. 확인한 뒤 다시 선택하세요.", "The content has changed in the meantime. Review it and choose again."));

    public async Task<ClassAnswer<Assignment>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, ContentDecision decision, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        if (await updates.FindAsync(classId, assignmentId, cancellationToken) is not { Assignment: var assignment } update) return new Missing();
        if (GradeLock.Check(seat.Class) is { } locked) return locked;

        string declined = "";
        if (update.NewerHash is { } newer)
        {
            if (newer != decision.Version) return Outdated;
            if (decision.Switch != true) declined = newer;
            else if (!await SwitchAsync(assignment, cancellationToken)) return Outdated;
        }

        await database.InOneTransactionAsync(
            () => database.Set<Assignment>().Where(row => row.Id == assignmentId).ExecuteUpdateAsync(
                set => set.SetProperty(row => row.DeclinedContentHash, declined).SetProperty(row => row.IsUpgradeAcknowledged, true),
                cancellationToken),
            cancellationToken);
        return assignment;
    }

    /// <summary>A regrade with a corrected question does not reach later attempts, so they must be asked the corrected one.</summary>
    /// <param name="corrected">Today's version.</param>
    /// <param name="classId">Null for all classes. The caller has checked access.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task SwitchQuestionAsync(Question corrected, Guid? classId, CancellationToken cancellationToken)
    {
        var assignments = await database.Set<Assignment>().AsNoTracking()
            .Where(row => row.Kind != AssignmentKind.Lab && row.ContentHash != "" && (classId == null || row.ClassId == classId))
            .ToListAsync(cancellationToken);
        foreach (var assignment in assignments)
        {
            var plan = QuizPlan.Read(assignment.Questions);
            if (!corrected.IsRetired && !QuestionSnapshot.IsIn(QuestionSnapshot.GetScopes(assignment, plan), corrected)) continue;
            await questions.KeepAsync(assignment, (await questions.FindAsync(assignment, plan)).Kept.WithVersion(corrected));
        }
    }

    private async Task<bool> SwitchAsync(Assignment assignment, CancellationToken cancellationToken)
    {
        if (assignment.Kind != AssignmentKind.Lab)
        {
            var assigned = await questions.FindAsync(assignment, QuizPlan.Read(assignment.Questions));
            return await questions.KeepAsync(assignment, assigned.Current);
        }

        var lab = course.Content.Lab(assignment.Scope)!;
        await LabVersions.KeepAsync(database, lab, cancellationToken);
        return await writer.WriteAsync(state => KeptContentRows.KeepAsync(state, assignment, lab.ContentHash), cancellationToken);
    }
}
