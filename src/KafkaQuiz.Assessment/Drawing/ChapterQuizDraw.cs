namespace KafkaQuiz.Assessment.Drawing;

/// <summary>
/// Draws a chapter quiz that learners start by themselves and may retake at will, so that remembering shown keys does not pass it. Without
/// a history it draws as <see cref="Blueprint.Draw(IEnumerable{Question}, ulong, IReadOnlyDictionary{string, DateTimeOffset})"/> and
/// <see cref="SeededOrder.VariantSeed"/> do.
/// </summary>
public static class ChapterQuizDraw
{
    /// <summary>Variants of one question: their seeds are 0 to 63.</summary>
    public const uint Variants = 64;

    /// <summary>The newest attempts that make the history: enough for several practices of every section, and then the retakes.</summary>
    public const int HistoryAttempts = 50;

    /// <summary>How far below the pass mark the expected score of memory must stay, so that a few lucky guesses do not pass.</summary>
    private const decimal LuckMargin = 0.1m;

    /// <summary>The questions in the order in which they are asked, each with the seed of its variant.</summary>
    /// <param name="blueprint">Of the chapter.</param>
    /// <param name="questions">Those that may be asked.</param>
    /// <param name="history">What practices, reviews and quizzes have shown the learner, in any order.</param>
    /// <param name="seed">The attempt's.</param>
    public static IReadOnlyList<(Question Question, ulong Seed)> Draw(
        Blueprint blueprint,
        IEnumerable<Question> questions,
        IEnumerable<(string QuestionId, ulong Seed, DateTimeOffset AskedAt)> history,
        ulong seed)
    {
        var shown = history.ToLookup(one => one.QuestionId, one => new Shown(one.Seed, one.AskedAt.UtcTicks), StringComparer.Ordinal);
        Question[] pool = [.. questions.Where(question => blueprint.Sections.ContainsKey(question.Section)).DistinctBy(one => one.Id)];
        var drawn = blueprint.Draw(pool, seed);
        if (drawn.Any(question => shown.Contains(question.Id)))
        {
            var candidates = SeededOrder.Shuffle(pool, seed, question => question.Id)
                .Select(question => ToCandidate(question, shown[question.Id]));
            drawn = [.. RetakeSelection.Choose(drawn, [.. candidates], blueprint.PassMark - LuckMargin)];
        }

        return [.. drawn.Select(question => (question, ChooseVariant(question, shown[question.Id], seed)))];
    }

    private static QuizCandidate ToCandidate(Question question, IEnumerable<Shown> shown)
    {
        long? lastAsked = shown.Max(time => (long?)time.Ticks);
        return new QuizCandidate(question, lastAsked, lastAsked is null || HasNewKey(question, shown));
    }

    private static bool HasNewKey(Question question, IEnumerable<Shown> shown)
    {
        if (VariantKeys.Find(question) is not { } keys) return false;
        var lastShown = GetLastShownByKey(keys, shown);
        for (ulong variant = 0; variant < Variants; variant++)
        {
            if (!lastShown.ContainsKey(keys.GetHash(variant))) return true;
        }

        return false;
    }

    /// <summary>A variant with a key that was never shown, else an unseen variant of the key that was shown longest ago.</summary>
    private static ulong ChooseVariant(Question question, IEnumerable<Shown> shown, ulong seed)
    {
        ulong[] seen = [.. shown.Select(one => one.Seed)];
        ulong usual = SeededOrder.VariantSeed(seed, question.Id, Variants, seen);
        if (seen.Length == 0 || VariantKeys.Find(question) is not { } keys) return usual;

        var lastShown = GetLastShownByKey(keys, shown);
        var (best, bestRank) = (usual, (IsSeen: true, Ticks: long.MaxValue));
        for (ulong step = 0; step < Variants; step++)
        {
            ulong variant = (usual + step) % Variants;
            if (!lastShown.TryGetValue(keys.GetHash(variant), out long ticks)) return variant;
            var rank = (seen.Contains(variant), ticks);
            if (rank.CompareTo(bestRank) < 0) (best, bestRank) = (variant, rank);
        }

        return best;
    }

    private static Dictionary<ulong, long> GetLastShownByKey(VariantKeys keys, IEnumerable<Shown> shown)
    {
        var last = new Dictionary<ulong, long>();
        foreach (var (variant, ticks) in shown)
        {
            if (variant >= Variants) continue;
            ulong key = keys.GetHash(variant);
            last[key] = Math.Max(ticks, last.GetValueOrDefault(key));
        }

        return last;
    }

    private readonly record struct Shown(ulong Seed, long Ticks);
}
