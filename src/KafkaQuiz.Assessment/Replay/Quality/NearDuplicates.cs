namespace KafkaQuiz.Assessment.Replay.Quality;

/// <summary>Two questions that say almost the same are one question asked twice.</summary>
internal static class NearDuplicates
{
    /// <summary>Share of the runs of three words that two questions may have in common.</summary>
    private const double MostInCommon = 0.6;

    /// <summary>Runs that so many questions have are turns of phrase.</summary>
    private const int Common = 12;

    private const int Run = 3;

    /// <summary>Each pair is told once, though it may read alike in both languages.</summary>
    public static IEnumerable<ReplayFault> Of(IReadOnlyList<Question> questions) => Enum.GetValues<Language>().AsParallel().AsOrdered()
        .SelectMany(language => Pairs(questions, language)).Distinct().Select(pair => new ReplayFault(questions[pair.At].Id, "near-duplicate", new(
            $"{questions[pair.Other].Id} 문제와 거의 같습니다.", $"This is almost the same question as {questions[pair.Other].Id}.")));

    private static IEnumerable<(int At, int Other)> Pairs(IReadOnlyList<Question> questions, Language language)
    {
        var runs = questions.Select(question => Runs(question.Vary(0), language)).ToList();
        var holders = new Dictionary<string, List<int>>(StringComparer.Ordinal);
        foreach (var (at, own) in runs.Index())
        {
            foreach (string run in own)
            {
                if (!holders.TryGetValue(run, out var holding))
                    holders[run] = holding = [];
                holding.Add(at);
            }
        }

        foreach (var (at, own) in runs.Index())
        {
            var shared = own.Select(run => holders[run]).Where(holding => holding.Count <= Common).SelectMany(holding => holding.Where(other => other < at)).CountBy(other => other);
            foreach (var (other, _) in shared.Where(pair => pair.Value > MostInCommon * Math.Min(own.Count, runs[pair.Key].Count)))
                yield return (at, other);
        }
    }

    private static HashSet<string> Runs(QuestionVariant variant, Language language)
    {
        string[] words = ShownText.In(variant, language).ToLowerInvariant().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        return [.. Enumerable.Range(0, Math.Max(0, words.Length - Run + 1)).Select(at => string.Join(' ', words[at..(at + Run)]))];
    }
}
