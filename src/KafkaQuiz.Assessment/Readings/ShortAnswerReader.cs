using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Readings;

/// <summary>Reads what <see cref="ShortAnswer"/> writes, also with capital letters and with spaces behind the commas between letters.</summary>
internal sealed partial class ShortAnswerReader
{
    private static readonly char[] betweenLetters = [',', ' ', '\t'];

    private readonly List<(string Field, string[] Values)> fields = [];

    /// <summary>The first piece that says nothing, or says something twice.</summary>
    private string? unread;

    /// <summary>The response that a line means; null, with what is wrong in <paramref name="problem"/>, where it means none.</summary>
    public static Response? Read(QuestionVariant variant, string text, out LocalizedText? problem)
    {
        var reader = new ShortAnswerReader();
        reader.Take(variant, text);
        problem = reader.unread is not { } piece ? null : new(
            $"'{piece}'은(는) 이 문제의 답으로 읽을 수 없습니다. 답의 형식: {ShortAnswer.Form(variant).Ko}",
            $"'{piece}' cannot be read as an answer to this question. What to write: {ShortAnswer.Form(variant).En}");
        return problem is null ? Response.Of([.. reader.fields]) : null;
    }

    private void Take(QuestionVariant variant, string text)
    {
        switch (variant)
        {
            case SingleChoiceVariant question:
                Add("choice", Letters(text, question.Choices.Select(choice => choice.Key)), text);
                break;
            case MultipleChoiceVariant question:
                Add("choice", Letters(text, question.Choices.Select(choice => choice.Key)), text);
                break;
            case TrueFalseVariant:
                string word = text.ToLowerInvariant();
                Add("choice", word is "true" or "false" ? [word] : [], text);
                break;
            case OrderingVariant question:
                Add("order", Letters(text, question.Items.Select(item => item.Key)), text);
                break;
            case MatchingVariant question:
                Take(question, text);
                break;
            case ClozeVariant question:
                Take(question, text);
                break;
            case AssignmentVariant question:
                Take(question, text);
                break;
            default:
                Add("text", [Typed(text)], text);
                break;
        }
    }

    private void Take(MatchingVariant question, string text)
    {
        foreach (string pair in text.Split(betweenLetters, StringSplitOptions.RemoveEmptyEntries))
        {
            var (number, letter) = Halves(pair, '>');
            Add(At(question.Lefts, number)?.Field, Letters(letter, question.Rights.Select(right => right.Key)), pair);
        }
    }

    private void Take(ClozeVariant question, string text)
    {
        Match[] marks = [.. Mark().Matches(text).Cast<Match>()];
        string before = marks.Length == 0 ? text : text[..marks[0].Index];
        if (!string.IsNullOrWhiteSpace(before))
            unread ??= before.Trim();
        for (int at = 0; at < marks.Length; at++)
        {
            int start = marks[at].Index + marks[at].Length;
            string filled = text[start..(at + 1 < marks.Length ? marks[at + 1].Index : text.Length)].Trim();
            var blank = At(question.Blanks, marks[at].Groups["number"].Value);
            Add(blank?.Field, blank is MenuBlank menu ? Letters(filled, menu.Options.Select(option => option.Key)) : [Typed(filled)], marks[at].Value + filled);
        }
    }

    // Where each row has one owner, the owners are named with their rows; else the rows with their owners, in order.
    private void Take(AssignmentVariant question, string text)
    {
        foreach (string part in text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
        {
            var (name, listed) = Halves(part, ':');
            string[] names = listed.Split(',', StringSplitOptions.RemoveEmptyEntries);
            // An owner without rows, written down all the same.
            if (question.Each == 1 && names.Length == 0 && part.EndsWith(':') && question.Owners.Contains(name))
                continue;
            if (question.Each > 1 || names.Length == 0)
            {
                Add(Row(question, name), Owners(question, names), part);
                continue;
            }

            foreach (string row in names)
                Add(Row(question, row), Owners(question, [name]), part);
        }
    }

    private void Add(string? field, string[] values, string piece)
    {
        if (field is null || values.Length == 0 || fields.Any(given => given.Field == field))
            unread ??= piece;
        else
            fields.Add((field, values));
    }

    /// <summary>The keys of what these letters stand for.</summary>
    private string[] Letters(string text, IEnumerable<string> shown)
    {
        string[] keys = [.. shown];
        string[] letters = text.ToLowerInvariant().Split(betweenLetters, StringSplitOptions.RemoveEmptyEntries);
        unread ??= letters.FirstOrDefault(letter => letter.Length != 1 || letter[0] < ShortAnswer.Letter(0) || letter[0] >= ShortAnswer.Letter(keys.Length));
        return unread is null ? [.. letters.Select(letter => keys[letter[0] - ShortAnswer.Letter(0)])] : [];
    }

    private string[] Owners(AssignmentVariant question, string[] names)
    {
        unread ??= names.FirstOrDefault(name => !question.Owners.Contains(name));
        return names;
    }

    private static string? Row(AssignmentVariant question, string name) =>
        ShortAnswer.Rows(question).FirstOrDefault(row => row.Name == name || row.Item == name).Item is { } item ? "owner." + item : null;

    /// <summary>What a number stands for, 1 for the first; null where there is no such number.</summary>
    private static T? At<T>(IReadOnlyList<T> shown, string number)
        where T : class =>
        int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out int at) && at >= 1 && at <= shown.Count ? shown[at - 1] : null;

    private static (string Name, string Value) Halves(string pair, char sign)
    {
        int at = pair.IndexOf(sign, StringComparison.Ordinal);
        return at < 0 ? (pair, "") : (pair[..at], pair[(at + 1)..]);
    }

    private static string Typed(string written) => Escaped().Replace(written, sign => sign.Value switch
    {
        @"\n" => "\n",
        @"\t" => "\t",
        var itself => itself[1..],
    });

    /// <summary>The number of a blank, in front of what fills it.</summary>
    [GeneratedRegex(@"(?<!\S)\[(?<number>[0-9]+)\]\s*=")]
    private static partial Regex Mark();

    /// <summary>Any other backslash stands for itself, as in the patterns of a command.</summary>
    [GeneratedRegex(@"\\[nt\\\[]")]
    private static partial Regex Escaped();
}
