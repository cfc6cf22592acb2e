using System.Text.RegularExpressions;
using KafkaQuiz.Exchange.Importing.Texts;
using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Reads an exam in running text: pasted from Hangul or Word, in Moodle's Aiken format, or in Markdown.</summary>
internal sealed partial class PastedText
{
    private readonly List<PastedItem> items;
    private readonly AnswerTable table;
    private readonly TextFormat format;
    private readonly bool isNumbered;

    public PastedText(string text)
    {
        var lines = PastedLine.ReadAll(text);
        table = AnswerTable.Take(lines);
        var splitter = new QuestionSplitter(lines);
        items = splitter.Split();
        isNumbered = splitter.IsNumbered;

        // Only the structure shows Markdown: within a question, # and * may be a part of its code.
        var structure = lines.Where(line => line.Kind is LineKind.Answer or LineKind.Choice).Concat(items.Select(item => item.First));
        bool hasTitle = lines.Find(line => line.Kind != LineKind.Blank)?.Kind == LineKind.Heading;
        format = hasTitle || structure.Any(line => MarkdownStart().IsMatch(line.Text)) ? TextFormat.Markdown : TextFormat.Plain;
    }

    /// <summary>How many answers were found, which shows whether the text is an exam at all.</summary>
    public int AnswerCount => items.Count == 0 ? 0 : table.Numbers.Count + items.Count(item => item.IsAnswered);

    public bool HasMostlyChoiceQuestions =>
        items.Count(item => item is { HasChoices: true, Answer: [var only] } && CellText.ParseLabels(only).Length > 0) * 2 > items.Count;

    public bool HasQuestions => items.Exists(item => item.HasChoices) || (isNumbered && items.Count > 0);

    public IEnumerable<SourceItem> Read(ImportOptions options)
    {
        var passages = items.Select(item => item.Passage).OfType<PastedItem>().CountBy(passage => passage);
        ImportLimits.CheckTextLength(passages.Sum(shared => shared.Value * shared.Key.Body.Sum(line => line.Length + 1L)));
        var uses = items.CountBy(item => item.First.Number).ToDictionary();
        AnswerTable.Entry? Listed(PastedItem item) => isNumbered ? table.Find(item.First.Number) : null;
        bool IsAmbiguous(PastedItem item) => Listed(item) is { } entry && (entry.IsRepeated || uses[item.First.Number] > 1);

        var questions = items.ConvertAll(item => new PastedQuestion(item, IsAmbiguous(item) ? null : Listed(item), format));
        var convention = new AnswerConvention(questions.Select(question => question.Written), options);
        var found = items.Zip(questions, (item, question) => new SourceItem(SourceItem.AtLine(item.First.Position), builder =>
        {
            builder.SourceKind = "text";
            builder.Title = question.Written.Ask.TrimStart().Split('\n', 2)[0];
            if (IsAmbiguous(item) && !item.IsAnswered)
            {
                throw new ImportException(
                    $"{item.First.Number}번이 여러 번 나와 정답표에서 정답을 찾을 수 없습니다. 번호가 겹치지 않게 고치거나 나눠서 가져오세요.",
                    $"The number {item.First.Number} is used more than once, so the answer table is ambiguous. Import each part alone.");
            }

            question.Build(builder, convention);
        }));
        return found.Concat(table.Numbers.Where(number => !uses.ContainsKey(number)).Select(MissingQuestion));
    }

    private static SourceItem MissingQuestion(int number) => new(new("정답표", "answer table"), _ => throw new ImportException(
        $"정답표에는 {number}번이 있는데 그 번호의 문제를 찾지 못했습니다.", $"The answer table has the number {number}, but no such question was found."));

    [GeneratedRegex(@"\A\s*(#{1,6} |> |- |([0-9]+\. )?\*\*)")]
    private static partial Regex MarkdownStart();
}
