using System.Text;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// Compares the evidence of a diagnosis as people write it (<c>orders-2 at offset 1,204</c>), but refuses a list of guesses.
/// </summary>
internal static partial class QuotedEvidence
{
    /// <summary>A number this large is not hit by chance, so one more number may stand beside it.</summary>
    private const int DistinctiveDigits = 3;

    /// <summary>An answer may contrast the name with one other: <c>page-vists instead of page-visits</c>.</summary>
    private const int MaxRivals = 1;

    /// <param name="cause">The cause whose evidence it is.</param>
    /// <param name="answer">As typed.</param>
    /// <param name="expected">Numbers, all of which must be there; or names, one of which must be there.</param>
    public static bool Matches(string cause, string answer, IReadOnlyList<string> expected)
    {
        if (expected.Count == 0)
            return false;
        var text = answer.Normalize(NormalizationForm.FormKC);
        var areNumbers = expected.All(value => value.All(char.IsAsciiDigit));
        return areNumbers
            ? MatchesNumbers(cause, text, expected) && !EvidenceRoles.AreSwapped(cause, text, expected)
            : MatchesName(text, expected);
    }

    private static bool MatchesNumbers(string cause, string text, IReadOnlyList<string> expected)
    {
        // The literal readings accept the right numbers under an unexpected label, with separators between thousands or between numbers.
        IReadOnlyList<string>[] readings =
        [
            EvidenceNumbers.Read(cause, text) ?? [],
            EvidenceNumbers.FindAll(text),
            EvidenceNumbers.FindAll(EvidenceNumbers.RemoveThousandsSeparators(text)),
        ];
        var allowedExtras = expected.Any(value => value.Length >= DistinctiveDigits) ? 1 : 0;
        return readings.Any(given => expected.All(given.Contains) && given.Except(expected).Count() <= allowedExtras);
    }

    private static bool MatchesName(string text, IReadOnlyList<string> expected)
    {
        var words = Word().Matches(text).Select(match => match.Value.TrimEnd('.', '-')).Distinct().ToList();
        var others = words.FindAll(word => !expected.Any(name => IsName(word, name)));
        return others.Count < words.Count && others.Count(word => IsRival(word, expected[0])) <= MaxRivals;
    }

    /// <summary>Whether a word could be another guess at the name, unlike a port, a date or an application in a quoted log line.</summary>
    private static bool IsRival(string word, string name)
    {
        if (Release().IsMatch(name))
            return Release().IsMatch(word);
        var isIdentifier = word.Any(character => character == '-' || char.IsAsciiDigit(character));
        return isIdentifier && word.StartsWith(name[..1], StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Logs show a topic with its partition, and a client id at the start of a member id.</summary>
    private static bool IsName(string word, string name) =>
        word.Equals(name, StringComparison.OrdinalIgnoreCase)
        || word.Equals("v" + name, StringComparison.OrdinalIgnoreCase)
        || word.StartsWith(name + "-", StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(@"^[vV]?[0-9]+\.[0-9]")]
    private static partial Regex Release();

    [GeneratedRegex("[A-Za-z0-9][A-Za-z0-9._-]*")]
    private static partial Regex Word();
}
