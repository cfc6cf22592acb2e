using KafkaQuiz.Content.Korean;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Readings;

/// <summary>
/// A response as one short line: <c>b</c>, <c>a,c</c>, <c>1>b 2>a</c>, <c>C1:0,1 C2:2</c>, <c>[1]=… [2]=…</c>, or what was typed. Letters and numbers count what the sheet shows.
/// <see cref="ShortAnswerReader"/> reads it back.
/// </summary>
internal static class ShortAnswer
{
    /// <summary>The letter of a choice, item, option or right side by its place, <c>a</c> for 0.</summary>
    public static char Letter(int at) => (char)('a' + at);

    /// <summary>The rows of an assignment with the names that answers use: numbers of partitions, unless two topics have the same number.</summary>
    public static (string Item, string Name)[] Rows(AssignmentVariant question)
    {
        (string Item, string Name)[] numbered = [.. question.Items.Select(item => (item, item[(item.LastIndexOf('-') + 1)..]))];
        return numbered.DistinctBy(row => row.Name).Count() == numbered.Length ? numbered : [.. question.Items.Select(item => (item, item))];
    }

    /// <summary>The line of a response; empty where nothing was answered.</summary>
    public static string Write(QuestionVariant variant, Response response) => variant switch
    {
        SingleChoiceVariant question => Letters(question.Choices.Select(choice => choice.Key), response["choice"]),
        MultipleChoiceVariant question => Letters(question.Choices.Select(choice => choice.Key), response["choice"]),
        TrueFalseVariant => response.Single("choice") ?? "",
        OrderingVariant question => Letters(question.Items.Select(item => item.Key), question.OrderOf(response)),
        MatchingVariant question => Given(question.Lefts.Select((left, at) => ($"{at + 1}>", Letters(question.Rights.Select(right => right.Key), response[left.Field])))),
        ClozeVariant question => Given(question.Blanks.Select((blank, at) => ($"[{at + 1}]=", Filled(blank, response)))),
        AssignmentVariant { Each: 1 } question => Given(question.Owners.Select(owner => ($"{owner}:", string.Join(',', Owned(question, owner, response))))),
        AssignmentVariant question => Given(Rows(question).Select(row => ($"{row.Name}:", string.Join(',', response["owner." + row.Item])))),
        NumericVariant or ShortTextVariant or CommandVariant or ConfigVariant or EssayVariant => Escape(response.Single("text") ?? ""),
    };

    /// <summary>What to write, in words.</summary>
    public static LocalizedText Form(QuestionVariant variant) => variant switch
    {
        SingleChoiceVariant => new("글자 하나", "one letter"),
        MultipleChoiceVariant => new("맞는 것의 글자를 모두, 쉼표로 나누어", "the letters of all that apply, separated by commas"),
        TrueFalseVariant => new("맞으면 true, 틀리면 false", "true or false"),
        NumericVariant { Unit: { } unit } => new($"숫자 (단위: {unit})", $"a number (in {unit})"),
        NumericVariant => new("숫자", "a number"),
        CommandVariant => new("명령 한 줄. 옵션의 순서는 상관없습니다.", "one command line; the order of options does not matter"),
        ConfigVariant => new(@"설정을 모두 한 줄로 쓰고, 줄바꿈은 \n으로 표시합니다.", @"the settings on one line, with \n for each line break"),
        OrderingVariant => new("처음부터 순서대로 글자를, 쉼표로 나누어", "the letters in order, from first to last, separated by commas"),
        MatchingVariant question => Blanks(question.Lefts.Select((_, at) => $"{at + 1}>"), "번호마다 글자 하나", "a letter for each number"),
        ClozeVariant question when question.Blanks.Any(blank => blank is MenuBlank) =>
            Blanks(question.Blanks.Select((_, at) => $"[{at + 1}]="), "보기가 있는 빈칸에는 그 글자", "a letter where there are options"),
        ClozeVariant question => Blanks(question.Blanks.Select((_, at) => $"[{at + 1}]="), "빈칸마다 들어갈 말이나 수", "the word or the number that fits in each"),
        AssignmentVariant { Each: 1 } question => Blanks(question.Owners.Select(owner => $"{owner}:"), $"{RowNames(question)}을(를) 쉼표로 나누어", $"{RowNames(question)}, separated by commas"),
        AssignmentVariant question => Blanks(Rows(question).Select(row => $"{row.Name}:"), $"저마다 {question.Each}개를 쉼표로 나누어, 리더가 먼저", $"{question.Each} for each, separated by commas, with the leader first"),
        ShortTextVariant or EssayVariant => new("짧은 글", "a word or a short phrase"),
    };

    /// <summary>What was typed, on one line.</summary>
    private static string Escape(string text) => text.Replace(@"\", @"\\", StringComparison.Ordinal).ReplaceLineEndings("\n")
        .Replace("\n", @"\n", StringComparison.Ordinal).Replace("\t", @"\t", StringComparison.Ordinal);

    private static string Letters(IEnumerable<string> shown, IEnumerable<string> chosen)
    {
        var keys = shown.ToList();
        return string.Join(',', chosen.Select(key => Letter(keys.IndexOf(key))));
    }

    // Names that have nothing behind them were not answered.
    private static string Given(IEnumerable<(string Name, string Answer)> parts) => string.Join(' ', parts.Where(part => part.Answer.Length > 0).Select(part => part.Name + part.Answer));

    // A bracket in what was typed must not look like the next blank.
    private static string Filled(VariantBlank blank, Response response) => blank is MenuBlank menu
        ? Letters(menu.Options.Select(option => option.Key), response[blank.Field])
        : Escape(response.Single(blank.Field) ?? "").Replace("[", @"\[", StringComparison.Ordinal);

    private static IEnumerable<string> Owned(AssignmentVariant question, string owner, Response response) =>
        Rows(question).Where(row => response["owner." + row.Item].Contains(owner)).Select(row => row.Name);

    private static string RowNames(AssignmentVariant question) => string.Join(", ", Rows(question).Select(row => row.Name));

    private static LocalizedText Blanks(IEnumerable<string> names, KoreanSentence ko, string en)
    {
        string blanks = string.Join(' ', names.Select(name => name + "…"));
        return new($"{blanks} ({ko})", $"{blanks} ({en})");
    }
}
