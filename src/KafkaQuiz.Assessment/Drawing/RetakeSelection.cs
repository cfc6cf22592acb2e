namespace KafkaQuiz.Assessment.Drawing;

/// <summary>
/// Adapts a newcomer's quiz to a learner who has seen some of the keys. Questions are replaced only within their section, and the mix of
/// concepts, commands and numbers changes only as far as it must for memory alone to fail.
/// </summary>
internal sealed class RetakeSelection
{
    private readonly QuizCandidate[] _original;
    private readonly QuizCandidate[] _chosen;
    private readonly ILookup<string, QuizCandidate> _bySection;
    private readonly decimal _maxMemoryScore;

    private RetakeSelection(IReadOnlyList<Question> original, IReadOnlyList<QuizCandidate> candidates, decimal maxMemoryScore)
    {
        _bySection = candidates.ToLookup(candidate => candidate.Question.Section, StringComparer.Ordinal);
        _original = [.. original.Select(question => _bySection[question.Section].First(candidate => candidate.Question.Id == question.Id))];
        _chosen = [.. _original];
        _maxMemoryScore = maxMemoryScore;
    }

    /// <summary>The points that memory is expected to earn above the limit; negative if it stays below.</summary>
    private decimal Excess => _chosen.Sum(GetExcess);

    /// <param name="original">The quiz of a learner without a history.</param>
    /// <param name="candidates">All questions that may be asked. Their order breaks ties.</param>
    /// <param name="maxMemoryScore">The share of the points that memory may be expected to earn, if the bank allows it.</param>
    public static IEnumerable<Question> Choose(
        IReadOnlyList<Question> original, IReadOnlyList<QuizCandidate> candidates, decimal maxMemoryScore)
    {
        var selection = new RetakeSelection(original, candidates, maxMemoryScore);
        selection.ReplaceWithinCategories();
        selection.LimitMemoryScore();
        selection.RestoreMix();
        return selection._chosen.Select(candidate => candidate.Question);
    }

    private void ReplaceWithinCategories()
    {
        foreach (var (position, current) in _original.Index().Where(entry => entry.Item.WasAsked))
        {
            _chosen[position] = FindAlternatives(current)
                .Where(other => other.Category == current.Category)
                .Prepend(current)
                .MinBy(other => (other.Familiarity, other.Question.Kind != current.Question.Kind))!;
        }
    }

    private void LimitMemoryScore()
    {
        while (Excess > 0)
        {
            var best = FindSwaps().Where(swap => swap.ExcessChange < 0)
                .MinBy(swap => (swap.MixChange, swap.ExcessChange, swap.Replacement.Familiarity));
            if (best is null) return;
            _chosen[best.Position] = best.Replacement;
        }
    }

    /// <summary>For example, a section whose only calculation has a fixed key makes up for a calculation added elsewhere.</summary>
    private void RestoreMix()
    {
        while (true)
        {
            decimal room = Math.Max(0, -Excess);
            var best = FindSwaps().Where(swap => swap.MixChange < 0 && swap.ExcessChange <= room)
                .MinBy(swap => (swap.ExcessChange, swap.Replacement.Familiarity));
            if (best is null) return;
            _chosen[best.Position] = best.Replacement;
        }
    }

    private IEnumerable<Swap> FindSwaps()
    {
        var surplus = Enum.GetValues<AnswerCategory>().ToDictionary(
            category => category,
            category => _chosen.Count(chosen => chosen.Category == category) - _original.Count(first => first.Category == category));
        foreach (var (position, current) in _chosen.Index())
        {
            foreach (var other in FindAlternatives(current))
            {
                // Half the change in the sum of the squared surpluses, so that no single category bears the whole deviation.
                int mixChange = other.Category == current.Category ? 0 : surplus[other.Category] - surplus[current.Category] + 1;
                yield return new Swap(position, other, GetExcess(other) - GetExcess(current), mixChange);
            }
        }
    }

    private IEnumerable<QuizCandidate> FindAlternatives(QuizCandidate current) =>
        _bySection[current.Question.Section].Where(other => !_chosen.Contains(other));

    private decimal GetExcess(QuizCandidate candidate) => (candidate.MemoryScore - _maxMemoryScore) * candidate.Question.Points;

    private sealed record Swap(int Position, QuizCandidate Replacement, decimal ExcessChange, int MixChange);
}
