using KafkaQuiz.Content;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Exams.Rooms;

namespace KafkaQuiz.Web.Features.Exams;

/// <summary>Who may begin an assignment, as an instructor types it. What is null stays as it is; empty takes it away.</summary>
/// <param name="AccessCode">What learners must type to begin an attempt of a quiz.</param>
/// <param name="Group">The only section that gets it.</param>
/// <param name="Team">The only team that gets it.</param>
public sealed record ExamOptionsForm(string? AccessCode, string? Group, string? Team)
{
    private const int MinCodeLength = 4;

    /// <inheritdoc cref="Assignment.IsClosedBook"/>
    public bool? ClosedBook { get; init; }

    /// <summary>Address ranges, separated by commas or white space.</summary>
    public string? AllowedNetworks { get; init; }

    internal static ExamOptionsForm Unchanged { get; } = new(null, null, null);

    internal static ExamOptionsForm From(Assignment assignment) =>
        new(assignment.AccessCode, assignment.AudienceGroup, assignment.AudienceTeam)
        {
            ClosedBook = assignment.IsClosedBook,
            AllowedNetworks = assignment.AllowedNetworks,
        };

    /// <summary>A code is read aloud or from a board, so case, spaces and full-width letters do not matter.</summary>
    internal static bool IsAccessCode(string expected, string? typed)
    {
        return string.Equals(Comparable(expected), Comparable(typed ?? ""), StringComparison.OrdinalIgnoreCase);

        static string Comparable(string code) => string.Concat(TypedText.Plain(code).Where(letter => !char.IsWhiteSpace(letter)));
    }

    /// <summary>Writes the options into an assignment, and adds what is wrong with them to the errors.</summary>
    internal async Task FillAsync(Assignment assignment, KafkaQuizDbContext database, FormErrors errors, CancellationToken cancellationToken)
    {
        FillRestrictions(assignment, errors);
        var group = Group?.Trim() ?? assignment.AudienceGroup;
        var team = Team?.Trim() ?? assignment.AudienceTeam;

        // A copied class has its audiences before it has learners, so only a change is checked.
        if ((group, team) == (assignment.AudienceGroup, assignment.AudienceTeam)) return;
        (assignment.AudienceGroup, assignment.AudienceTeam) = (group, team);
        if (group.Length + team.Length == 0) return;
        if (group.Length > User.DisplayNameMaxLength || team.Length > User.DisplayNameMaxLength)
        {
            errors["audience"] = T(
                $"이름이 {User.DisplayNameMaxLength}자를 넘는 분반이나 조는 대상으로 지정할 수 없습니다.",
                $"An assignment cannot be limited to a section or team whose name is longer than {User.DisplayNameMaxLength} characters.");
            return;
        }

        var learners = await database.EnrolledLearners().AsNoTracking()
            .Where(member => member.ClassId == assignment.ClassId)
            .ToListAsync(cancellationToken);
        if (!learners.Exists(assignment.IsFor))
            errors["audience"] = T("이 분반과 조에 속한 학습자가 없습니다. 이름을 확인하세요.", "No learner is in this section and team. Check the names.");
    }

    /// <summary>Normalises a typed access code, which may be empty, and reports what is wrong with it.</summary>
    internal static string ParseAccessCode(string typed, FormErrors errors)
    {
        string code = TypedText.Plain(typed).Trim();
        if (code.Length is (> 0 and < MinCodeLength) or > Assignment.AccessCodeMaxLength || code.Any(char.IsControl))
        {
            errors["accessCode"] = T(
                $"응시 코드는 {MinCodeLength}자에서 {Assignment.AccessCodeMaxLength}자까지 한 줄로 입력해 주세요.",
                $"The access code must be a single line of {MinCodeLength} to {Assignment.AccessCodeMaxLength} characters.");
        }

        return code;
    }

    private void FillRestrictions(Assignment assignment, FormErrors errors)
    {
        bool hasAttempts = assignment.HasAttempts();
        if (AccessCode is not null)
        {
            assignment.AccessCode = ParseAccessCode(AccessCode, errors);
            if (assignment.AccessCode.Length > 0 && !hasAttempts)
                errors["accessCode"] = T("응시 코드는 퀴즈와 실기 시험에만 설정할 수 있습니다.", "Only a quiz or a practical exam can have an access code.");
        }

        if (AllowedNetworks is not null) assignment.AllowedNetworks = ExamNetworks.Parse(AllowedNetworks, errors);
        if (assignment.AllowedNetworks.Length > 0 && !hasAttempts)
            errors[ExamNetworks.Field] =
                T("네트워크는 퀴즈와 실기 시험에서만 제한할 수 있습니다.", "Only a quiz or a practical exam can be limited to a network.");

        // Without a time limit, an abandoned attempt would lock its learner out of the site.
        if (ClosedBook == true && assignment.Minutes == 0)
            errors["closedBook"] = T("클로즈드 북 시험에는 제한 시간이 필요합니다.", "A closed-book exam needs a time limit.");
        assignment.IsClosedBook = (ClosedBook ?? assignment.IsClosedBook) && assignment.Minutes > 0;
    }
}
