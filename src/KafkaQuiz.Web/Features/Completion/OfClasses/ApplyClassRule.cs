using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>What applying a changed completion rule now would do.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="WaitsUntil">When the rule takes effect by itself; null if it is in effect.</param>
/// <param name="Completing">The learners who would complete the class.</param>
/// <param name="Version">A hash of the rule and those learners, so that only what was previewed is applied.</param>
public sealed record RulePreview(ClassSeat Seat, DateTimeOffset? WaitsUntil, IReadOnlyList<MemberEntry> Completing, string Version);

/// <summary>Applies a changed completion rule without its waiting time, after a preview of who completes.</summary>
internal sealed class ApplyClassRule(
    ClassAccess access,
    ClassMembers members,
    JudgeClass judge,
    DecideCompletions decide,
    RecordClassCompletions record,
    KafkaQuizDbContext database,
    TimeProvider time)
{
    /// <summary>Records nothing.</summary>
    /// <returns>Null if the user may not manage the class.</returns>
    public async Task<RulePreview?> PreviewAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return null;
        return await PreviewAsync(seat, await judge.FindRuleAsync(classId, cancellationToken), cancellationToken);
    }

    /// <param name="user">Who does it.</param>
    /// <param name="classId">The class.</param>
    /// <param name="version">The <see cref="RulePreview.Version"/> that the user has seen; null skips that check.</param>
    /// <param name="cancellationToken">Cancels the work.</param>
    public async Task<ClassAnswer<RulePreview>> HandleAsync(
        ClaimsPrincipal user, Guid classId, string? version, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        var stored = await judge.FindRuleAsync(classId, cancellationToken);
        var preview = await PreviewAsync(seat, stored, cancellationToken);
        if (stored is null || preview.WaitsUntil is null) return preview;
        if (version is not null && version != preview.Version) return Changed();

        var now = time.GetUtcNow();
        int applied = await database.Set<StoredClassRule>()
            .Where(rule => rule.ClassId == classId && rule.Rule == stored.Rule)
            .ExecuteUpdateAsync(set => set.SetProperty(rule => rule.AppliedAt, now), cancellationToken);
        if (applied == 0) return Changed();
        await record.HandleAsync(seat.Class, only: null, cancellationToken);
        return preview with { WaitsUntil = null };
    }

    private static FormErrors Changed() => new("", T(
        "미리 본 뒤에 조건이나 수료 대상이 바뀌었습니다. 다시 확인하고 적용하세요.",
        "The requirements or the learners who meet them have changed since the preview. Review them again, then apply."));

    private async Task<RulePreview> PreviewAsync(ClassSeat seat, StoredClassRule? stored, CancellationToken cancellationToken)
    {
        var classId = seat.Class.Id;
        var open = await members.ReadAsync(decide.Open.Where(member => member.ClassId == classId), cancellationToken);
        var candidates = await decide.HandleAsync(seat.Class, [.. open.Select(entry => entry.Member)], cancellationToken);
        var ids = candidates.All
            .Where(found => CompletionDecision.Decide(found.Facts with { IsRuleWaiting = false }).Status == CompletionStatus.Due)
            .Select(found => found.Member.Id)
            .ToHashSet();
        string previewed = stored?.Rule + string.Join(',', ids.Order());
        string version = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(previewed)), 0, 16);
        var waitsUntil = RecordClassCompletions.GetWaitEnd(stored, time.GetUtcNow());
        return new(seat, waitsUntil, [.. open.Where(entry => ids.Contains(entry.Member.Id))], version);
    }
}
