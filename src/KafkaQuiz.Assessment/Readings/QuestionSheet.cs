using KafkaQuiz.Content.Figures;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Readings;

/// <summary>Prints questions as learners see them, for a reader who must know neither key nor explanation. <see cref="AnswerSheet"/> reads the answers.</summary>
public static class QuestionSheet
{
    /// <summary>Draws the one variant of each question that sheets show. Answers that were given count for it alone, so it must stay as it is.</summary>
    public const ulong Seed = 1;

    private const string Margin = "    ";

    /// <summary>The text of a question, what to write, and the line that takes the answer at its end.</summary>
    public static string Of(Question question, Language language)
    {
        var variant = question.Vary(Seed);
        string picture = variant.Head.FigureAlt is { } alt ? Picture(alt.In(language), language) : "";
        string form = new LocalizedText($"답: {ShortAnswer.Form(variant).Ko}", $"Answer: {ShortAnswer.Form(variant).En}").In(language);
        string[] parts = [Plain(variant.Ask, language), picture, .. Choices(variant, language), form];
        string text = string.Join("\n\n", parts.Where(part => part.Length > 0));
        return $"# {variant.QuestionId} (seed {Seed})\n{Indented(text)}\n{AnswerSheet.Write(variant, Response.Empty)}\n";
    }

    private static string[] Choices(QuestionVariant variant, Language language) => variant switch
    {
        SingleChoiceVariant question => [Lettered(question.Choices.Select(choice => choice.Text), language)],
        MultipleChoiceVariant question => [Lettered(question.Choices.Select(choice => choice.Text), language)],
        OrderingVariant question => [Lettered(question.Items.Select(item => item.Text), language)],
        MatchingVariant question =>
        [
            string.Join('\n', question.Lefts.Select((left, at) => Item($"{at + 1}", left.Text, language))),
            Lettered(question.Rights.Select(right => right.Text), language),
        ],
        ClozeVariant question => [Blanks(question, language), Menus(question, language)],
        AssignmentVariant question => [Rows(question).In(language)],
        TrueFalseVariant or NumericVariant or ShortTextVariant or CommandVariant or ConfigVariant or EssayVariant => [],
    };

    // The page numbers the blanks, too: their names would tell what belongs there.
    private static string Blanks(ClozeVariant question, Language language)
    {
        string text = Plain(question.Text, language);
        foreach (var (at, blank) in question.Blanks.Index())
            text = text.Replace($"[[{blank.Name}]]", $"[{at + 1}]", StringComparison.Ordinal);
        return text;
    }

    private static string Menus(ClozeVariant question, Language language)
    {
        var menus = question.Blanks.Select((blank, at) => (Number: at + 1, Menu: blank as MenuBlank)).Where(blank => blank.Menu is not null);
        return string.Join('\n', menus.Select(blank => $"[{blank.Number}] {string.Join("   ", blank.Menu!.Options.Select((option, at) => Item($"{ShortAnswer.Letter(at)}", option.Text, language)))}"));
    }

    private static LocalizedText Rows(AssignmentVariant question)
    {
        string rows = string.Join(", ", question.Items), owners = string.Join(", ", question.Owners);
        return question.Of == AssignmentOf.Partitions
            ? new($"파티션: {rows}\n컨슈머: {owners}", $"Partitions: {rows}\nConsumers: {owners}")
            : new($"파티션: {rows}\n브로커: {owners}", $"Partitions: {rows}\nBrokers: {owners}");
    }

    private static string Lettered(IEnumerable<LocalizedText> texts, Language language) =>
        string.Join('\n', texts.Select((text, at) => Item($"{ShortAnswer.Letter(at)}", text, language)));

    // Further lines stand below the first.
    private static string Item(string name, LocalizedText text, Language language) => $"{name}) {Plain(text, language).Replace("\n", "\n   ", StringComparison.Ordinal)}";

    /// <summary>Markdown as it is written; of a figure what the page tells those who do not see it.</summary>
    private static string Plain(LocalizedText text, Language language) => string.Join("\n\n", FigureText.Split(text.In(language))
        .Select(part => part.Figure is { } figure ? Picture(figure.Alt, language) : part.Markdown.Trim('\n')));

    private static string Picture(string alt, Language language) => new LocalizedText($"[그림: {alt}]", $"[Picture: {alt}]").In(language);

    private static string Indented(string text) =>
        string.Join('\n', text.Split('\n').Select(line => string.IsNullOrWhiteSpace(line) ? "" : Margin + line.TrimEnd()));
}
