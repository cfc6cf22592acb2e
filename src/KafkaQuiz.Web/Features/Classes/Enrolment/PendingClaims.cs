using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

namespace KafkaQuiz.Web.Features.Classes.Enrolment;

/// <summary>Until an account is approved, its person is two members of the class: the account and the roster entry.</summary>
internal static class PendingClaims
{
    /// <summary>It is the same for every section, so that it reveals nothing of the claimed entry.</summary>
    public static FormErrors AudienceRefusal => new("", T(
        "분반이나 조별 과제와 시험은 강사가 명단에서 본인을 확인한 뒤에 열립니다. 강사에게 승인을 요청하세요.",
        "Assignments and exams for a section or team open once your instructor has matched you to the roster. Ask them to approve you."));

    /// <summary>Why an assignment does not open for a learner yet. It is likewise the same for every exam and sitting.</summary>
    public static string DescribeHold(AdmissionHold hold, Assignment work) => hold switch
    {
        AdmissionHold.JoinedLate => T(
            "시험이 열린 뒤에 수업에 참여했기 때문에 입장 허용이 필요합니다. 강사나 감독관에게 요청하세요.",
            "You joined the class after this exam opened. Ask your instructor or proctor to admit you."),
        _ when !work.IsExam() && work.Sittings.Length == 0 => T(
            "이 수업만의 자료로 만든 과제는 계정이 승인된 뒤에 열립니다. 개인 코드를 받았다면 ‘수업 참여’에 입력하고, 없다면 강사에게 승인을 요청하세요.",
            "Work with this class's own content opens once your account is approved. "
            + "Enter your personal code under “Join a class”, or ask your instructor."),
        _ => T(
            "계정이 승인되어야 시험에 응시할 수 있습니다. 개인 코드를 받았다면 ‘수업 참여’에 입력하고, 없다면 강사나 감독관에게 승인을 요청하세요.",
            "Exams open once your account is approved. Enter your personal code under “Join a class”, or tell your instructor or proctor."),
    };

    /// <summary>Sets <see cref="MemberEntry.IsClaimed"/> and <see cref="MemberEntry.ClaimedEntry"/> among all members of a class.</summary>
    public static List<MemberEntry> Mark(List<MemberEntry> entries)
    {
        if (!entries.Exists(entry => entry.AwaitsApproval)) return entries;
        var entryByAccount = new RosterReview(entries).Claims
            .Where(claim => claim.IsLikely)
            .ToDictionary(claim => claim.Account.Member.Id, claim => claim.Entry!.Member);
        var claimed = entryByAccount.Values.Select(entry => entry.Id).ToHashSet();
        return entries.ConvertAll(entry => entry with
        {
            IsClaimed = claimed.Contains(entry.Member.Id),
            ClaimedEntry = entryByAccount.GetValueOrDefault(entry.Member.Id),
        });
    }

    /// <summary>For a mail: of a person who is listed twice, keeps the account, which can read the message on the site too.</summary>
    public static IEnumerable<ClassMember> ListRecipients(IEnumerable<MemberEntry> listed) =>
        PreferAccounts(listed).Select(entry => entry.Member);

    /// <summary>Of a person who is listed twice, keeps the account, with which they work.</summary>
    public static IReadOnlyList<MemberEntry> PreferAccounts(IEnumerable<MemberEntry> listed) =>
        OneRowEach<MemberEntry>([.. listed], entry => entry, entry => !entry.IsClaimed);

    /// <summary>
    /// For lists of grades: keeps the row that has work, or else the roster entry, to which grades are given. If both have work, both
    /// stay, because no result may be hidden.
    /// </summary>
    public static IReadOnlyList<TRow> OneRowEach<TRow>(IReadOnlyList<TRow> rows, Func<TRow, MemberEntry> getEntry, Func<TRow, bool> hasWork)
    {
        var claimedRows = rows.Where(row => getEntry(row).IsClaimed).ToDictionary(row => getEntry(row).Member.Id);
        if (claimedRows.Count == 0) return rows;

        var hidden = new HashSet<Guid>();
        foreach (var row in rows)
        {
            var account = getEntry(row);
            if (account.ClaimedEntry is not { } entry || !claimedRows.TryGetValue(entry.Id, out var entryRow)) continue;
            if (!hasWork(row)) hidden.Add(account.Member.Id);
            else if (!hasWork(entryRow)) hidden.Add(entry.Id);
        }

        return [.. rows.Where(row => !hidden.Contains(getEntry(row).Member.Id))];
    }
}
