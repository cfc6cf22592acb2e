using KafkaQuiz.Assessment.Levels;

namespace KafkaQuiz.Assessment.Tests.Levels;

/// <summary>
/// A learner whose strengths are known. They follow a logistic model with continuous abilities and a difficulty for each question, on
/// purpose not the three-state model that the level check assumes.
/// </summary>
internal sealed class SimulatedLearner
{
    private const double Steepness = 2.2;
    private const double KnownFrom = 0.7;
    private const double NewBelow = 0.3;

    private readonly Random _random;
    private readonly IReadOnlyDictionary<string, double> _difficulties;
    private readonly Dictionary<int, double> _abilities;
    private readonly double _slip;

    /// <param name="random">Decides the abilities and every answer.</param>
    /// <param name="chapters">The questions by chapter.</param>
    /// <param name="difficulties">From <see cref="DrawDifficulties"/>.</param>
    /// <param name="correlation">Between the abilities in any two chapters, 0 to 1.</param>
    public SimulatedLearner(
        Random random, ILookup<int, LevelQuestion> chapters, IReadOnlyDictionary<string, double> difficulties, double correlation)
    {
        _random = random;
        _difficulties = difficulties;
        _slip = 0.05 + (0.1 * _random.NextDouble());
        double general = Math.Sqrt(correlation) * Normal(_random);
        _abilities = chapters.ToDictionary(chapter => chapter.Key, _ => general + (Math.Sqrt(1 - correlation) * Normal(_random)));
        Truth = chapters.ToDictionary(chapter => chapter.Key, chapter => chapter.Average(GetChanceOfKnowing) switch
        {
            >= KnownFrom => ChapterLevel.Known,
            < NewBelow => ChapterLevel.New,
            _ => ChapterLevel.Shaky,
        });
    }

    /// <summary>The level of each chapter, by the share of its questions that the learner knows.</summary>
    public IReadOnlyDictionary<int, ChapterLevel> Truth { get; }

    /// <summary>Most of a question's difficulty is unknown to the level check.</summary>
    public static Dictionary<string, double> DrawDifficulties(Random random, IEnumerable<LevelQuestion> questions) =>
        questions.ToDictionary(question => question.Id, question => (question.IsHard ? 0.2 : -0.2) + (0.5 * Normal(random)));

    /// <summary>The learner may slip on what they know, and always guesses the rest.</summary>
    public LevelAnswer Answer(LevelQuestion question)
    {
        bool knows = _random.NextDouble() < GetChanceOfKnowing(question);
        return new(question, _random.NextDouble() < (knows ? 1 - _slip : question.GuessPercent / 100.0));
    }

    private double GetChanceOfKnowing(LevelQuestion question) =>
        1 / (1 + Math.Exp(-Steepness * (_abilities[question.Chapter] - _difficulties[question.Id])));

    // Box-Muller.
    private static double Normal(Random random) =>
        Math.Sqrt(-2 * Math.Log(1 - random.NextDouble())) * Math.Cos(2 * Math.PI * random.NextDouble());
}
