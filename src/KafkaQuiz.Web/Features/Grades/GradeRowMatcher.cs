using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>Finds the learner whom a row of a grade file names. It is sure only where number, address and name do not contradict each other.</summary>
internal sealed class GradeRowMatcher(IReadOnlyList<MemberEntry> entries)
{
    private readonly KnownMembers _known = new(entries.Where(entry => entry.Member.Role == ClassRole.Learner));
    private readonly bool _hasRoster = RosterReview.HasRoster(entries);

    public MemberMatch Match(RosterPerson person)
    {
        var byNumber = PresentFirst(_known.WithNumber(person.Number));
        var byEmail = PresentFirst(_known.WithEmail(person.Email));
        var candidates = byNumber.Count > 0 ? byNumber : byEmail;
        if (candidates.Count == 0) return ByName(person);

        var found = candidates.Find(byEmail.Contains) is { } both && byNumber.Count > 0
            ? both
            : candidates.Find(entry => !entry.Member.IsUnverified && NameLetters.AreSame(entry.Name, person.Name)) ?? candidates[0];
        if (Contradiction(found, person, byEmail) is { } contradiction) return MemberMatch.Doubtful(found, contradiction);

        // An account that merely claims the number does not make the roster entry uncertain.
        bool hasRival = candidates.Exists(entry => entry != found && (found.Member.IsUnverified || !entry.Member.IsUnverified));
        if (hasRival && byNumber.Count > 0) return MemberMatch.Doubtful(found, SharedNumber);
        if (hasRival) return MemberMatch.Doubtful(found, T("이 이메일을 쓰는 학습자가 여럿입니다.", "Several learners have this e-mail address."));
        if (found.Member.IsUnverified && _hasRoster)
            return MemberMatch.Doubtful(found, T("아직 본인 확인이 되지 않은 계정입니다.", "This account has not been approved yet."));
        if (IsOnlyTyped(found, person, byNumber, byEmail))
        {
            return MemberMatch.Doubtful(found, T(
                $"학습자가 직접 입력한 정보만 일치합니다. 계정의 이메일은 {found.Email}입니다.",
                $"Only what the learner typed matches. The account's address is {found.Email}."));
        }

        if (!found.IsDuplicate) return new(found);
        return new(found, T(
            "같은 학번을 입력한 계정이 승인을 기다리고 있습니다. 점수는 명단 항목에 반영됩니다.",
            "An account that claims this number is awaiting approval. The grade goes to the roster entry."));
    }

    /// <summary>A class without a roster has only what its learners typed, so there a row is doubted only for another address.</summary>
    private bool IsOnlyTyped(MemberEntry found, RosterPerson person, List<MemberEntry> byNumber, List<MemberEntry> byEmail)
    {
        if (found.Member.IsUnverified) return !string.IsNullOrWhiteSpace(person.Email) && !byEmail.Contains(found);
        return _hasRoster && byNumber.Count == 0 && !_known.WithProvedEmail(person.Email).Contains(found);
    }

    private static string SharedNumber =>
        T("이 학번을 가진 학습자가 여럿입니다. ‘오늘’에서 먼저 정리하세요.", "Several learners have this number. Resolve that on Today first.");

    /// <summary>Removed learners count only where no present one fits.</summary>
    private static List<MemberEntry> PresentFirst(List<MemberEntry> found) =>
        found.Exists(entry => entry.Member.IsEnrolled()) ? found.FindAll(entry => entry.Member.IsEnrolled()) : found;

    private static string? Contradiction(MemberEntry found, RosterPerson person, List<MemberEntry> byEmail)
    {
        if (byEmail.Count > 0 && !byEmail.Contains(found))
        {
            return T(
                $"학번은 {found.Name} 님의 것이고 이메일은 {byEmail[0].Name} 님의 것입니다.",
                $"The student number belongs to {found.Name}, but the e-mail address belongs to {byEmail[0].Name}.");
        }

        string number = found.Member.StudentNumber;
        if (KnownMembers.NumbersDiffer(number, person.Number)) return T($"명단에 있는 학번은 {number}입니다.", $"The number on the roster is {number}.");
        if (NameLetters.Differ(found.Member.Name, person.Name))
            return T($"명단에 있는 이름은 {found.Name}입니다.", $"The name on the roster is {found.Name}.");
        // A typed number may be the neighbour's, so the account's name has to stand in for the roster's.
        if (found.Member.IsUnverified && byEmail.Count == 0 && NameLetters.Differ(found.Name, person.Name))
            return T($"이 학번을 입력한 계정의 이름은 {found.Name}입니다.", $"The account that entered this number is named {found.Name}.");
        return null;
    }

    private MemberMatch ByName(RosterPerson person)
    {
        if (_known.WithName(person.Name).FindAll(entry => entry.Member.IsEnrolled()) is not [var only]) return new(Entry: null);
        return MemberMatch.Doubtful(only, T("학번이나 이메일이 아니라 이름으로 찾았습니다.", "Matched by name, not by student number or e-mail address."));
    }
}
