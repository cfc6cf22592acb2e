namespace KafkaQuiz.Web.Features.Search;

/// <summary>One word of a query, with every lower-case spelling that counts as that word.</summary>
internal sealed record SearchTerm(IReadOnlyList<string> Spellings)
{
    /// <summary>Where the word occurs in a lower-case text, ordered by position.</summary>
    public IEnumerable<(int Start, int End)> FindIn(string text) => Spellings
        .SelectMany(spelling => Find(text, spelling))
        .OrderBy(match => match.Start).ThenByDescending(match => match.End).DistinctBy(match => match.Start);

    private static IEnumerable<(int Start, int End)> Find(string text, string spelling)
    {
        int start = -1;
        while ((start = text.IndexOf(spelling, start + 1, StringComparison.Ordinal)) >= 0)
        {
            // Korean joins nouns, so 커밋 is found in 자동커밋. But "lag" is not found in "flag", nor 키 in 지키다.
            bool mayBeInsideWord = spelling.Length > 1 && !char.IsAscii(spelling[0]);
            if (!mayBeInsideWord && start > 0 && char.IsLetterOrDigit(text[start - 1])) continue;

            int end = start + spelling.Length;
            while (end < text.Length && char.IsAsciiLetter(text[end])) end++;
            yield return (start, end);
        }
    }
}
