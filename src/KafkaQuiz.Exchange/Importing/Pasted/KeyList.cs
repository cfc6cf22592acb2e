using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Matches the keys that the user has typed to the questions of an exam. A list that does not fit is not used at all.</summary>
internal static partial class KeyList
{
    public const string NoKey = "-";
    private const int MaxLength = 100_000;

    /// <param name="options">The keys, and the columns that the user chose.</param>
    /// <param name="questions">All questions of the exam.</param>
    /// <param name="columns">Set if the keys are a table, also if they are then refused.</param>
    /// <exception cref="ImportException">It is not certain which key belongs to which question.</exception>
    public static Dictionary<PastedQuestion, GivenKey> Match(ImportOptions options, List<PastedQuestion> questions, out KeyColumns? columns)
    {
        string text = options.Keys;
        columns = null;
        if (string.IsNullOrWhiteSpace(text))
            return [];
        if (text.Length > MaxLength)
            throw new ImportException("정답 목록이 너무 깁니다.", "The list of keys is too long.");
        string lines = text.ReplaceLineEndings("\n").Trim();
        if (KeyTable.FromText(lines) is { } table)
        {
            columns = table.Choose(options);
            return MatchByNumber(table.Read(columns).Select(row => (row.Key, row.Value)), questions);
        }

        if (!QuestionNumber().IsMatch(lines))
            return MatchInOrder(lines, questions);
        var entries =
            from entry in ReadTable(lines)
            from answer in entry.Value.Answers
            select (entry.Key, new GivenKey(answer.FirstLine, entry.Value.Points?.Value ?? ""));
        return MatchByNumber(entries, questions);
    }

    /// <summary>The number by which a list names each question: its own, or else its position.</summary>
    public static IEnumerable<int> GetNumbers(List<PastedQuestion> questions) =>
        questions.Select((question, index) => question.Item.IsNumbered ? question.Item.First.Number : index + 1);

    public static IReadOnlyDictionary<int, AnswerNotes> ReadTable(string text)
    {
        var lines = PastedLine.ReadAll("정답\n" + text).FindAll(line => line.Kind != LineKind.Blank);
        return new AnswerTable(lines, isRepeatedStem: _ => false, isQuestion: _ => true).Entries;
    }

    private static Dictionary<PastedQuestion, GivenKey> MatchInOrder(string text, List<PastedQuestion> questions)
    {
        // "2, 3, 1" is three keys, and so is "2,3,1" if nothing else separates them. Otherwise "1,3" is one key of two choices.
        string[] keys = text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        var open = questions.FindAll(question => question.NeedsKey);
        if (keys is [var only] && open.Count > 1)
            keys = only.Split(',', StringSplitOptions.RemoveEmptyEntries);
        if (keys.Length != open.Count && keys.Length != questions.Count)
        {
            throw new ImportException(
                $"정답이 없는 문제는 {open.Count}개인데 입력한 정답은 {keys.Length}개입니다. 건너뛸 문제는 -로 적거나, '1. ② 2. ④'처럼 문제 번호를 붙이세요.",
                $"The number of keys ({keys.Length}) differs from that of the questions without one ({open.Count}). "
                + "Write - for a question to leave out, or number the keys: '1. B 2. D'.");
        }

        return (keys.Length == open.Count ? open : questions).Zip(keys.Select(key => key.TrimEnd(',')))
            .Where(pair => pair.Second != NoKey).ToDictionary(pair => pair.First, pair => new GivenKey(pair.Second));
    }

    private static Dictionary<PastedQuestion, GivenKey> MatchByNumber(IEnumerable<(int, GivenKey)> entries, List<PastedQuestion> questions)
    {
        var byNumber = GetNumbers(questions).Zip(questions).ToLookup(pair => pair.First, pair => pair.Second);
        var keys = new Dictionary<PastedQuestion, GivenKey>();
        foreach (var (number, key) in entries)
        {
            if (byNumber[number].ToList() is not [var question] || !keys.TryAdd(question, key))
            {
                throw new ImportException(
                    $"{number}번 문제가 없거나 그 번호가 여러 번 나옵니다. 그래서 이 목록의 정답은 하나도 적용하지 않았습니다. "
                    + "문제를 합쳤다면 없어진 번호를 목록에서 지우세요. 번호 없이 정답만 순서대로 적을 수도 있습니다.",
                    $"There is no question {number}, or that number occurs more than once. No key of this list was applied. "
                    + "If you joined two questions, remove the lost number from the list. "
                    + "You can also list the keys in order, without numbers.");
            }
        }

        return keys.Count > 0
            ? keys
            : throw new ImportException("정답 목록을 읽을 수 없습니다. '1. ② 2. ④'처럼 적으세요.", "The keys cannot be read. Write them as '1. B 2. D'.");
    }

    [GeneratedRegex(
        @"^[ \t|]*(Q?[0-9]{1,5}(번?[.):](?![0-9]+(\s|\z))|[ ]?-[ ]?[A-J①-⑩]|[①-⑩])|번호|문항|No\b|Question)", RegexOptions.Multiline)]
    private static partial Regex QuestionNumber();
}
