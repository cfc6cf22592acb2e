using KafkaQuiz.Web.Platform.Api.Input;
using static KafkaQuiz.Web.Features.Assignments.Json.AssignmentApi;

namespace KafkaQuiz.Web.Features.Assignments.Json;

/// <summary>
/// Names the settings of a request that <see cref="AssignmentForm"/> drops for this kind of assignment. The values that a response has
/// in their place, such as 0 attempts, are not named, so that it can be sent back.
/// </summary>
internal static class SettingsWithoutEffect
{
    private const string AtOnce = "at-once";
    private const string AtTime = "at-time";
    private const decimal DefaultMaxPoints = 100;

    /// <param name="report">Gets the names.</param>
    /// <param name="input">The request.</param>
    /// <param name="current">The assignment that it changes; null for a new one.</param>
    public static void Report(InputReport report, AssignmentInput input, AssignmentJson? current)
    {
        if ((current?.What ?? AssignmentSubject.GetWhat(input)) is not { } what) return;
        bool isOffline = what == AssignmentForm.Offline;
        bool isLab = what.StartsWith("lab:", StringComparison.Ordinal);
        bool isUntimedLab = isLab && !(input.PracticalExam ?? (input.Minutes ?? current?.Minutes) > 0);

        string wrongKind = T("이 종류의 과제에는 적용되지 않습니다.", "Does not apply to this kind of assignment.");
        // A practical exam has one attempt, so a request may say that.
        int fixedAttempts = isLab && !isUntimedLab ? 1 : 0;
        if (input.Attempts > fixedAttempts && (isLab || isOffline)) report.Refuse("attempts", wrongKind);
        if (input.Minutes > 0 && isOffline) report.Refuse("minutes", wrongKind);
        if (!string.IsNullOrEmpty(input.OpensAt) && isOffline) report.Refuse("opensAt", wrongKind);
        if (!string.IsNullOrEmpty(input.ClosesAt) && isOffline) report.Refuse("closesAt", wrongKind);
        if (input.MaxPoints is not (null or DefaultMaxPoints) && !isOffline) report.Refuse("maxPoints", wrongKind);
        if (input.Questions is not null && what != AssignmentForm.Composed) report.Refuse("questions", wrongKind);

        string needsExam = T("실습에서는 실기 시험에만 적용됩니다.", "Applies to a lab only if it is a practical exam.");
        if (input.Minutes > 0 && isUntimedLab) report.Refuse("minutes", needsExam);
        if (input.Release is not (null or "" or AtOnce) && isUntimedLab) report.Refuse("release", needsExam);

        // Beside when-closed or by-hand, releaseAt may be the computed time of a response.
        bool hasNoReleaseTime = string.IsNullOrEmpty(input.Release) ? current?.Release != AtTime : input.Release == AtOnce;
        if (!string.IsNullOrEmpty(input.ReleaseAt) && hasNoReleaseTime)
            report.Refuse("releaseAt", T("release가 at-time일 때만 적용됩니다.", "Applies only if release is at-time."));
    }
}
