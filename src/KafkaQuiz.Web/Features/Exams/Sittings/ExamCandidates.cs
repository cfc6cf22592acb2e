using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>Joins an <see cref="ExamRoll"/> with the roster.</summary>
internal static class ExamCandidates
{
    /// <summary>
    /// Everybody who is expected at the exam or has started it. A person who awaits approval is listed once, as their account.
    /// </summary>
    public static List<(MemberEntry Entry, ExamCandidate Candidate)> ListCandidates(
        this ExamRoll roll, IReadOnlyCollection<MemberEntry> entries, DateTimeOffset now)
    {
        var admission = AdmissionRule.From(entries.Select(entry => entry.Member));
        var learners = entries
            .Where(entry => entry.Member.IsNamedLearner())
            .Where(entry => roll.Exam.IsFor(entry.Listed) || roll.CountAttempts(entry.Member.Id) > 0 || HasUnknownSection(entry))
            .ToList();
        return
        [
            .. from entry in PendingClaims.PreferAccounts(learners)
               select (entry, roll.Get(entry.Member, now, admission, entry.ClaimedEntry)),
        ];
    }

    private static bool HasUnknownSection(MemberEntry entry) => entry is { AwaitsApproval: true, ClaimedEntry: null, Member.GroupName: "" };
}
