using KafkaQuiz.Content.Faults;

namespace KafkaQuiz.Assessment.Readings;

/// <summary>
/// Writes and reads the lines of a filled sheet: the question, the first characters of its content hash and the answer, with tabs between them. Lines that are indented or begin with
/// <c>#</c> are the text of the sheet, so that answers can be written right into it.
/// </summary>
public static class AnswerSheet
{
    /// <summary>So many characters of the content hash tell which text of a question was answered.</summary>
    private const int HashLength = 8;

    private static readonly LocalizedText wrongForm = new(
        "문제 id, 해시 8자, 답을 탭으로 나누어 쓰세요. 나머지 글은 들여 쓰거나 #으로 시작하세요.",
        "Write the question's id, 8 characters of its hash and the answer, separated by tabs. Indent any other text or start it with #.");

    /// <summary>The line of a response; without an answer it ends behind the last tab.</summary>
    public static string Write(QuestionVariant variant, Response response) =>
        $"{variant.QuestionId}\t{variant.ContentHash[..HashLength]}\t{ShortAnswer.Write(variant, response)}";

    /// <summary>The answers of a sheet, and the lines that are none.</summary>
    /// <param name="file">How faults call it.</param>
    /// <param name="text">The whole sheet. Any space will do between the fields: editors and programs turn tabs into it.</param>
    public static (IReadOnlyList<SheetAnswer> Answers, IReadOnlyList<SheetFault> Faults) Read(string file, string text)
    {
        var answers = new List<SheetAnswer>();
        var faults = new List<SheetFault>();
        var lines = new Dictionary<(string QuestionId, string Hash), int>();
        foreach (var (at, line) in text.Split('\n').Index())
        {
            if (string.IsNullOrWhiteSpace(line) || line[0] == '#' || char.IsWhiteSpace(line[0]))
                continue;
            var place = new Place(file, at + 1, 1);
            string[] fields = line.Split((char[]?)null, 3, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            if (fields.Length < 2 || fields[1].Length < HashLength || !fields[1].All(char.IsAsciiHexDigitLower))
            {
                faults.Add(new(place, wrongForm));
                continue;
            }

            // The question was left out.
            if (fields.Length == 2)
                continue;
            var question = (fields[0], fields[1][..HashLength]);
            if (lines.TryAdd(question, place.Line))
                answers.Add(new(fields[0], fields[1], fields[2], place));
            else
                faults.Add(new(place, SecondAnswer(lines[question])));
        }

        return (answers, faults);
    }

    private static LocalizedText SecondAnswer(int first) => new($"이 문제의 답이 {first}번째 줄에 이미 있습니다.", $"Line {first} already answers this question.");
}

/// <summary>An answer as it was written on a sheet.</summary>
/// <param name="QuestionId">Full id: <c>4.3/idle-consumer</c>.</param>
/// <param name="Hash">The first characters of the content hash, 8 or more.</param>
/// <param name="Text">The answer in short form: <c>b</c>.</param>
/// <param name="Place">Where it stands.</param>
public sealed record SheetAnswer(string QuestionId, string Hash, string Text, Place Place);

/// <summary>A line of a sheet that cannot be read.</summary>
/// <param name="Place">The line.</param>
/// <param name="Problem">What is wrong and what to write.</param>
public sealed record SheetFault(Place Place, LocalizedText Problem);
