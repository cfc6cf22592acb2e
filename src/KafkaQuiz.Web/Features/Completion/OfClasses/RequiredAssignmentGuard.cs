using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Web.Features.Completion.Validity;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>Keeps an assignment that a completion or its renewal requires, which would otherwise be impossible or silently easier.</summary>
internal sealed class RequiredAssignmentGuard(JudgeClass judge, KafkaQuizDbContext database)
{
    /// <returns>Why the assignment cannot be deleted and what to do first; null if it can.</returns>
    public async Task<string?> FindObjectionAsync(Assignment assignment, CancellationToken cancellationToken)
    {
        var stored = await judge.FindRuleAsync(assignment.ClassId, cancellationToken);
        var rule = stored is null ? null : CompletionJson.Read<ClassRule?>(stored.Rule);
        string id = assignment.Id.ToString();
        if (rule is null || rule.Assignments.All(required => required.Of != id))
            return await FindRenewalObjectionAsync(assignment, cancellationToken);
        return T(
            "수료 조건에 들어 있는 과제입니다. 먼저 과제 탭에서 ‘필수’를 해제해 주세요.",
            "This assignment is a completion requirement. Clear “Required” on the Work tab first.");
    }

    /// <returns>Why an exam must stay, and keep the retakes by which learners renew; null if it need not.</returns>
    public async Task<string?> FindRenewalObjectionAsync(Assignment exam, CancellationToken cancellationToken)
    {
        var listed = await database.ReadListedPassMarksAsync(exam.ClassId, cancellationToken);
        if (!listed.ContainsKey(exam.Id.ToString())) return null;
        return T(
            "수료를 갱신할 때 다시 응시하는 시험입니다. 먼저 과제 탭의 ‘유효 기간과 갱신’에서 빼 주세요.",
            "Learners retake this exam to renew their completion. Remove it under “Validity and renewal” on the Work tab first.");
    }
}
