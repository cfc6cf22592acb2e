using KafkaQuiz.Assessment.Drawing;

namespace KafkaQuiz.Assessment.Levels;

/// <summary>Chooses each question of a level check from the answers so far. The same inputs give the same question.</summary>
/// <param name="questions">The questions that may be asked.</param>
/// <param name="lastAsked">When earlier checks asked a question. It comes again only when its chapter has no new one left.</param>
/// <param name="seed">Decides between equally useful questions.</param>
public sealed class LevelSelection(
    IEnumerable<LevelQuestion> questions, IReadOnlyDictionary<string, DateTimeOffset> lastAsked, ulong seed)
{
    /// <summary>A check asks no more than this.</summary>
    public const int MaxQuestions = 25;

    /// <summary>A check ends early when the level of every chapter is this probable.</summary>
    private const double Certainty = 0.85;

    private readonly ILookup<int, LevelQuestion> _byChapter = questions.ToLookup(question => question.Chapter);

    /// <summary>The question whose answer is expected to say most; null when the check is over.</summary>
    public LevelQuestion? FindNext(IReadOnlyList<LevelAnswer> answers)
    {
        if (answers.Count >= MaxQuestions || LevelMap.IsNovice(answers)) return null;

        var asked = answers.Select(answer => answer.Question.Id).ToHashSet(StringComparer.Ordinal);
        List<int> open = [.. _byChapter.Where(chapter => chapter.Any(one => !asked.Contains(one.Id))).Select(chapter => chapter.Key)];
        var posteriors = LevelModel.Estimate(open.Union(answers.Select(answer => answer.Question.Chapter)), answers);
        var chapters = FindChaptersToAsk(open, answers, posteriors);
        if (chapters.Count == 0) return null;

        var sections = answers.Select(answer => answer.Question.Section).ToHashSet(StringComparer.Ordinal);
        var best = chapters.SelectMany(chapter => FindCandidates(chapter, asked, sections, posteriors[chapter]))
            .GroupBy(question => (question.Chapter, question.IsHard, question.GuessPercent))
            .OrderBy(alike => alike.Key)
            .MaxBy(alike => LevelModel.GetValue(posteriors[alike.Key.Chapter], alike.Key.IsHard, alike.Key.GuessPercent))!;
        return best.MinBy(question => SeededOrder.Key(seed, question.Id));
    }

    /// <summary>The best of a chapter's remaining questions. Each criterion only decides the ties of those above.</summary>
    private IEnumerable<LevelQuestion> FindCandidates(int chapter, HashSet<string> asked, HashSet<string> sections, double[] posterior) =>
        _byChapter[chapter]
            .Where(question => !asked.Contains(question.Id))
            .GroupBy(question => (
                LastAsked: lastAsked.GetValueOrDefault(question.Id),
                IsDetail: !question.IsCentral,
                RepeatsSection: sections.Contains(question.Section),
                HasWrongDifficulty: question.IsHard != LevelModel.SuitsHard(posterior)))
            .MinBy(alike => alike.Key)!;

    /// <summary>The uncertain chapters; but the last questions are kept for those that would otherwise get no verdict.</summary>
    private static List<int> FindChaptersToAsk(List<int> open, IReadOnlyList<LevelAnswer> answers, Dictionary<int, double[]> posteriors)
    {
        int Missing(int chapter) => Math.Max(0, LevelMap.MinAnswers - answers.Count(answer => answer.Question.Chapter == chapter));

        // Until an answer is right, each chapter gets one question in turn, so that nobody is called a novice for one weak chapter.
        if (!answers.Any(answer => answer.IsRight)) return [.. open.OrderByDescending(Missing).ThenBy(chapter => chapter).Take(1)];

        bool hasSpareQuestions = open.Sum(Missing) < MaxQuestions - answers.Count;
        return open.FindAll(chapter => Missing(chapter) > 0 || (hasSpareQuestions && posteriors[chapter].Max() < Certainty));
    }
}
