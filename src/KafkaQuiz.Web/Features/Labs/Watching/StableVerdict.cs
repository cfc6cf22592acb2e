using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>What a watch's last verdict rests on. While none of it changes and the cluster is idle, grading would repeat it.</summary>
/// <param name="Bench">The practice cluster that was graded.</param>
/// <param name="Revision">Of the session's row, with its answers and the grader's memory.</param>
/// <param name="ValidUntil">When the verdict must be checked again in any case.</param>
internal sealed record StableVerdict(PracticeBench Bench, int Revision, DateTimeOffset ValidUntil)
{
    /// <summary>Until when a verdict stands if nothing happens; null if it depends on time and must be polled.</summary>
    /// <param name="verdict">Of the last look.</param>
    /// <param name="evidenceValidFor">The <see cref="ClusterEvidence.ValidFor"/> of that look.</param>
    /// <param name="answers">The learner's. A changed one is judged only after a delay.</param>
    public static DateTimeOffset? FindExpiry(LabVerdict verdict, TimeSpan evidenceValidFor, IEnumerable<AnswerSeen> answers)
    {
        if (evidenceValidFor <= TimeSpan.Zero || IsWaiting(verdict, answers)) return null;
        return evidenceValidFor == TimeSpan.MaxValue ? DateTimeOffset.MaxValue : verdict.TakenAt + evidenceValidFor;
    }

    /// <summary>Whether a verdict is also that of the session as it is stored after the grading.</summary>
    /// <param name="verdict">Of the last look.</param>
    /// <param name="evidence">Of that look.</param>
    /// <param name="graded">The session as that look found it.</param>
    /// <param name="stored">The session now; the same object if it has not changed.</param>
    public static bool StillHolds(LabVerdict verdict, ClusterEvidence evidence, LabRun graded, LabRun stored)
    {
        if (ReferenceEquals(stored, graded)) return true;
        var (before, after) = (graded.Session, stored.Session);
        bool hasOnlyRemembered = after.Revision == before.Revision + 1
            && after.Memory != before.Memory
            && (after.Baseline, after.Answers, after.LabHash) == (before.Baseline, before.Answers, before.LabHash);
        return hasOnlyRemembered && RepeatedLook.IsSame(
            stored.Lab, stored.Baseline, graded.Memory, stored.Memory, evidence with { Answers = stored.Answers }, verdict);
    }

    /// <summary>Whether a task's hold is counting, or a changed answer waits to be judged.</summary>
    public static bool IsWaiting(LabVerdict verdict, IEnumerable<AnswerSeen> answers) =>
        verdict.Tasks.Any(task => task.HoldLeft is not null) || answers.Any(answer => answer.CountsFrom > verdict.TakenAt);
}
