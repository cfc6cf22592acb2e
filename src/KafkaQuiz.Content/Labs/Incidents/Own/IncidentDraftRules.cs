using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Content.Labs.Incidents.Own;

/// <summary>Checks the values of a draft, for its form and for its YAML alike.</summary>
public static partial class IncidentDraftRules
{
    public const int MinMinutes = 10;
    public const int MaxMinutes = 90;

    private const int MaxTitleLength = 100;
    private const int MaxTicketLength = 4_000;
    private const int MaxPostmortemLength = 20_000;

    /// <returns>What is wrong and what to do, by the key of the value.</returns>
    public static IReadOnlyDictionary<string, LocalizedText> FindErrors(IncidentDraft draft, CourseContent course)
    {
        var errors = new Dictionary<string, LocalizedText>();
        CheckTexts(draft, errors);
        CheckCause(draft, course, errors);
        CheckNames(draft, IncidentScenario.Find(draft, course), errors);
        if (draft.Section.Length > 0 && !course.Full.Course.Sections.Any(section => section.Id == draft.Section))
            errors["section"] = new("코스에 있는 절을 고르세요.", "Choose a section of the course.");
        return errors;
    }

    /// <summary>Only advice, because a real alert may name the cause and still leave the learner to prove and repair it.</summary>
    /// <returns>Null unless the ticket names the cause.</returns>
    public static LocalizedText? FindTicketWarning(IncidentDraft draft)
    {
        if (CauseWords.Find(draft.Cause, draft.Ticket) is not { } words) return null;
        return new(
            $"티켓의 ‘{words}’ 부분에서 원인이 드러날 수 있습니다. 원인에 대한 설명은 포스트모템으로 옮기세요.",
            $"“{words}” in the ticket may give the cause away. Move what explains the outage to the postmortem.");
    }

    /// <returns>Null unless the text is a whole number of minutes within the limits.</returns>
    internal static int? ParseMinutes(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int minutes) && minutes is >= MinMinutes and <= MaxMinutes
            ? minutes
            : null;

    private static void CheckTexts(IncidentDraft draft, Dictionary<string, LocalizedText> errors)
    {
        CheckLength("title", draft.Title, MaxTitleLength);
        CheckLength("ticket", draft.Ticket, MaxTicketLength);
        CheckLength("postmortem", draft.Postmortem, MaxPostmortemLength);
        if (Measure(draft.Title) == 0) errors["title"] = new("제목을 입력하세요.", "Enter a title.");
        if (CauseWords.Find(draft.Cause, draft.Title) is { } words)
        {
            errors["title"] = new(
                $"제목의 ‘{words}’ 부분에서 원인이 드러납니다. 학습자는 진단하기 전에 제목을 보므로, 사용자가 겪은 증상을 적으세요.",
                $"“{words}” gives the cause away: learners see the title before they diagnose it. Say what the users noticed.");
        }

        if (Measure(draft.Ticket) == 0) errors["ticket"] = new("증상을 알리는 티켓을 입력하세요.", "Enter the ticket that reports the symptom.");
        if (draft.Cause.Length == 0 && draft.BasedOn.Length > 0 && Measure(draft.Postmortem) > 0)
        {
            errors["postmortem"] = new(
                "포스트모템은 원인 하나를 설명합니다. 원인을 하나 고르거나 포스트모템을 비우세요.",
                "A postmortem explains one cause. Choose that cause, or leave the postmortem empty.");
        }

        void CheckLength(string key, LocalizedText text, int max)
        {
            int length = Measure(text);
            if (length > max) errors[key] = new($"{max}자 이하로 줄이세요(현재 {length}자).", $"Shorten this to {max} characters; it has {length}.");
        }

        static int Measure(LocalizedText text) => Math.Max(text.Ko.Length, text.En.Length);
    }

    private static void CheckCause(IncidentDraft draft, CourseContent course, Dictionary<string, LocalizedText> errors)
    {
        if (draft.BasedOn.Length > 0 && IncidentScenario.FindOriginal(draft, course) is null)
            errors["based-on"] = new("코스에 없는 장애 대응 실습입니다.", "The course has no such incident.");
        if (IncidentScenario.Find(draft, course) is null)
        {
            string causes = string.Join(", ", IncidentCauses.All.Select(cause => cause.Value));
            errors["cause"] = draft.Cause.Length == 0
                ? new LocalizedText("원인을 고르세요.", "Choose the cause.")
                : new LocalizedText($"시뮬레이션할 수 없는 원인입니다. 원인: {causes}", $"This cause cannot be simulated. The causes are: {causes}");
        }

        if (draft.MinutesBefore.Length > 0 && ParseMinutes(draft.MinutesBefore) is null)
        {
            errors["minutes-before"] = new(
                $"{MinMinutes}부터 {MaxMinutes}까지의 정수를 입력하세요. 더 오래 이어진 장애라면 비워 두세요. 30분쯤으로 줄여서 재현합니다.",
                $"Enter a whole number from {MinMinutes} to {MaxMinutes}. For a longer outage leave it empty, which is about half an hour.");
        }
    }

    /// <summary>Names go into commands and file names unquoted, so they may hold nothing that a shell would interpret.</summary>
    private static void CheckNames(IncidentDraft draft, IncidentScenario? scenario, Dictionary<string, LocalizedText> errors)
    {
        (string Key, string Name, string? Default)[] applications =
        [
            ("producer", draft.Producer, scenario?.Producers[0]),
            ("second-producer", draft.SecondProducer, scenario?.Producers.ElementAtOrDefault(1)),
            ("consumer", draft.Consumer, scenario?.Consumer),
        ];
        List<string?> inUse = [.. applications.Select(entry => entry.Name.Length > 0 ? entry.Name : entry.Default)];
        foreach (var (key, name, _) in applications.Where(entry => entry.Name.Length > 0))
        {
            if (!ApplicationName().IsMatch(name))
            {
                errors[key] = new(
                    "영문 소문자로 시작하고, 영문 소문자와 숫자, '-'만 써서 40자 이하로 입력하세요.",
                    "Use up to 40 lower-case letters, digits and '-', and begin with a letter.");
            }
            else if (inUse.Count(other => other == name) > 1 || ReservedName().IsMatch(name))
            {
                errors[key] = new("다른 서비스나 브로커가 쓰는 이름입니다. 다른 이름을 입력하세요.", "Another service or a broker has this name. Change it.");
            }
        }

        // As evidence, "NAME-0" counts as a mention of "NAME".
        string topic = draft.Topic.Length > 0 ? draft.Topic : scenario?.Topic ?? "";
        if (draft.OtherTopic.Length > 0 && (topic + "-").StartsWith(draft.OtherTopic + "-", StringComparison.OrdinalIgnoreCase))
            errors["other-topic"] = new("업무 토픽과 구별되는 이름을 입력하세요.", "Enter a name that cannot be taken for the business topic.");

        foreach (var (key, name) in new[] { ("topic", draft.Topic), ("other-topic", draft.OtherTopic), ("group", draft.Group) })
        {
            if (name.Length == 0 || KafkaName().IsMatch(name)) continue;
            errors[key] = new(
                "영문자, 숫자와 . _ -만 써서 2~80자로 입력하세요. 영문자로 시작하고, 영문자나 숫자로 끝나야 합니다.",
                "Use 2 to 80 letters, digits and . _ -. Begin with a letter, and end with a letter or a digit.");
        }
    }

    [GeneratedRegex(@"\A(?=.{1,40}\z)[a-z][a-z0-9]*(-[a-z0-9]+)*\z")]
    private static partial Regex ApplicationName();

    /// <summary>Their logs are in the same folder as those of the applications.</summary>
    [GeneratedRegex(@"\A(tracer|server-[0-9]+)\z")]
    private static partial Regex ReservedName();

    [GeneratedRegex(@"\A[A-Za-z][A-Za-z0-9._-]{0,78}[A-Za-z0-9]\z")]
    private static partial Regex KafkaName();
}
