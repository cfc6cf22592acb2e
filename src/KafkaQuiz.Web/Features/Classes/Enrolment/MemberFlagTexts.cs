namespace KafkaQuiz.Web.Features.Classes.Enrolment;

/// <summary>Why the grades of a learner need care, in the same words on pages and in files.</summary>
internal static class MemberFlagTexts
{
    /// <summary>The title of their column in a file.</summary>
    public static string ColumnTitle => T("비고", "Notes");

    public static string AwaitingApproval => T("승인 대기", "Awaiting approval");

    /// <returns>Each flag, and whether the staff still has to decide about it.</returns>
    public static IEnumerable<(string Text, bool NeedsDecision)> List(MemberEntry entry, Classroom classroom)
    {
        var member = entry.Member;
        bool isOnePerson = entry.IsClaimed || entry.ClaimedEntry is not null;
        if (entry.AwaitsApproval || entry.IsClaimed) yield return (AwaitingApproval, true);
        if (entry.IsDuplicate && !isOnePerson) yield return (MemberTexts.Word(classroom, T("학번 중복", "Duplicate number")), true);

        if (!member.IsEnrolled())
            yield return (T("이전 구성원", "Former member"), false);
        else if (member.LeaveRequestedAt is not null)
            yield return (member.UserId is null ? T("계정 삭제", "Account deleted") : T("나가기 요청", "Asked to leave"), true);
        else if (member.LeftAt is not null)
            yield return (T("나감 · 평균에서 제외", "Left; excluded from averages"), false);
    }

    /// <summary>All flags in one cell. A file lists an account and the entry that it claims, so the flags must tell them apart.</summary>
    public static string Join(MemberEntry entry, Classroom classroom) =>
        string.Join(" / ", List(entry with { IsClaimed = false, ClaimedEntry = null }, classroom).Select(flag => flag.Text));
}
