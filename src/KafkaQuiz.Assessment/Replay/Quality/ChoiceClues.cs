using System.Text.RegularExpressions;

namespace KafkaQuiz.Assessment.Replay.Quality;

/// <summary>
/// What somebody can see of a choice who does not know what its words mean: how long it is beside the others, what it repeats, whether it hedges or claims too much, its signs.
/// </summary>
internal static partial class ChoiceClues
{
    /// <summary>Number of clues that each choice has.</summary>
    public const int Count = 16;

    // Looked for within words as well.
    private static readonly string[] hedgesKo = ["수 있", "때만", "경우", "보통", "대개", "일부", "만큼", "까지"];
    private static readonly string[] hedgesEn = ["may", "can", "usually", "often", "some", "most", "sometimes", "only", "if", "until", "as", "long"];

    private static readonly string[] absolutesKo = ["항상", "모든", "모두", "절대", "전혀", "반드시", "즉시", "아무", "언제나", "바로"];
    private static readonly string[] absolutesEn = ["always", "never", "all", "every", "none", "no", "any", "must", "immediately", "at", "once"];

    private static readonly string[] negationsKo = ["않", "못", "없"];
    private static readonly string[] negationsEn = ["not ", "n't"];

    /// <summary>The clues of every choice.</summary>
    /// <param name="ask">The question.</param>
    /// <param name="choices">In any order.</param>
    /// <param name="language">That of both.</param>
    public static double[][] Of(string ask, IReadOnlyList<string> choices, Language language)
    {
        var asked = Pieces(ask, language);
        HashSet<string>[] pieces = [.. choices.Select(choice => Pieces(choice, language))];
        int[] lengths = [.. choices.Select(choice => choice.Length).Order()];
        double length = lengths.Average();
        double words = choices.Average(choice => Words(choice).Length);
        double[][] clues = new double[choices.Count][];
        for (int at = 0; at < clues.Length; at++)
        {
            string choice = choices[at];
            clues[at] =
            [
                (choice.Length / length) - 1,
                (Words(choice).Length / words) - 1,
                .. Rank(Array.IndexOf(lengths, choice.Length), choices.Count),
                pieces[at].Count == 0 ? 0 : (double)pieces[at].Count(asked.Contains) / pieces[at].Count,
                pieces.Where((_, other) => other != at).Average(other => InCommon(pieces[at], other)),
                .. Signs(choice.ToLowerInvariant(), language == Language.Ko),
            ];
        }

        return clues;
    }

    // What a choice shows by itself.
    private static double[] Signs(string text, bool korean) =>
    [
        Found(text, korean ? hedgesKo : hedgesEn),
        korean ? Found(text, absolutesKo) : absolutesEn.Intersect(Words(text)).Count(),
        Yes(Found(text, korean ? negationsKo : negationsEn) > 0),
        Yes(text.StartsWith(korean ? "네" : "yes", StringComparison.Ordinal)),
        Yes(text.Any(char.IsDigit)),
        Yes(text.Contains('(', StringComparison.Ordinal)),
        Yes(text.Count(letter => letter == '.') > 1),
        text.Count(letter => letter == ','),
        text.Count(letter => letter == '`') / 2.0,
    ];

    // By length: the longest, the shortest, the second shortest.
    private static double[] Rank(int rank, int choices) => [Yes(rank == choices - 1), Yes(rank == 0), Yes(rank == 1)];

    private static int Found(string text, string[] words) => words.Count(word => text.Contains(word, StringComparison.Ordinal));

    private static double InCommon(HashSet<string> one, HashSet<string> other)
    {
        int shared = one.Count(other.Contains), all = one.Count + other.Count - shared;
        return all == 0 ? 0 : (double)shared / all;
    }

    /// <summary>What two texts can share: words, and in Korean, whose words change their ends, every two letters in a row.</summary>
    private static HashSet<string> Pieces(string text, Language language)
    {
        if (language == Language.En)
            return [.. Word().Matches(text.ToLowerInvariant()).Select(match => match.Value)];
        string letters = string.Concat(Words(text));
        return [.. Enumerable.Range(0, Math.Max(letters.Length - 1, 0)).Select(at => letters[at..(at + 2)])];
    }

    private static string[] Words(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    private static double Yes(bool seen) => seen ? 1 : 0;

    [GeneratedRegex("[a-z0-9.-]{2,}")]
    private static partial Regex Word();
}
