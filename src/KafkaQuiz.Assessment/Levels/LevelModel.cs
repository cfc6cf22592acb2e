namespace KafkaQuiz.Assessment.Levels;

/// <summary>
/// A Bayesian latent class model with guessing and slipping. Each chapter is new, shaky or known to the learner, and their general
/// experience links the chapters. A distribution is an array in that order. The parameters are assumptions, not fitted to real learners.
/// </summary>
internal static class LevelModel
{
    private const double Slip = 0.1;
    private const double WeightOfInformation = 0.1;

    /// <summary>The share of a chapter's easy questions that a learner in each state knows.</summary>
    private static readonly double[] KnowsEasy = [0.2, 0.6, 0.93];

    private static readonly double[] KnowsHard = [0.08, 0.42, 0.83];

    /// <summary>
    /// The prior of a chapter for a newcomer, somebody in between and an experienced learner, who are equally likely. None is so strong
    /// that the other chapters outweigh two answers in this one.
    /// </summary>
    private static readonly double[][] Priors = [[0.7, 0.2, 0.1], [0.27, 0.46, 0.27], [0.1, 0.2, 0.7]];

    /// <summary>The posterior distribution of each of the chapters.</summary>
    public static Dictionary<int, double[]> Estimate(IEnumerable<int> chapters, IEnumerable<LevelAnswer> answers)
    {
        var byChapter = answers.ToLookup(answer => answer.Question.Chapter);
        var likelihoods = chapters.ToDictionary(chapter => chapter, chapter => GetLikelihood(byChapter[chapter]));
        double[] experience = Normalise(
            [.. Priors.Select(prior => likelihoods.Values.Aggregate(1.0, (product, next) => product * Multiply(prior, next).Sum()))]);
        return likelihoods.ToDictionary(pair => pair.Key, pair => AverageOver(experience, pair.Value));
    }

    /// <summary>Whether the chapter is more likely known than new.</summary>
    public static bool SuitsHard(double[] posterior) => posterior[2] > posterior[0] + 1e-9;

    /// <summary>
    /// What the answer to such a question is worth: the expected rise in the probability of the chapter's most likely state. That is zero
    /// where one answer cannot change the state, so a little of the answer's information is added.
    /// </summary>
    public static double GetValue(double[] posterior, bool isHard, int guessPercent)
    {
        double[] chances = GetChancesOfRight(isHard, guessPercent);
        double[] right = Multiply(posterior, chances);
        double[] wrong = Multiply(posterior, Array.ConvertAll(chances, chance => 1 - chance));
        double rise = right.Max() + wrong.Max() - posterior.Max();
        double bits = Entropy(right.Sum()) - Multiply(posterior, Array.ConvertAll(chances, Entropy)).Sum();
        // The last digits of a logarithm differ between platforms, and must decide no tie.
        return Math.Round(rise + (WeightOfInformation * bits), 9);
    }

    /// <summary>The median, not the mode: the states are ordered, and evidence for both ends should read as shaky.</summary>
    public static ChapterLevel Classify(double[] posterior) =>
        posterior[0] > 0.5 ? ChapterLevel.New : posterior[2] > 0.5 ? ChapterLevel.Known : ChapterLevel.Shaky;

    private static double[] GetLikelihood(IEnumerable<LevelAnswer> answers)
    {
        double[] likelihood = [1, 1, 1];
        foreach (var (question, isRight) in answers)
        {
            double[] right = GetChancesOfRight(question.IsHard, question.GuessPercent);
            likelihood = Multiply(likelihood, isRight ? right : Array.ConvertAll(right, chance => 1 - chance));
        }

        return likelihood;
    }

    private static double[] AverageOver(double[] experience, double[] likelihood)
    {
        double[] posterior = [0, 0, 0];
        foreach (var (prior, weight) in Priors.Zip(experience))
        {
            double[] conditional = Normalise(Multiply(prior, likelihood));
            for (int state = 0; state < posterior.Length; state++) posterior[state] += weight * conditional[state];
        }

        return posterior;
    }

    private static double[] GetChancesOfRight(bool isHard, int guessPercent) =>
        Array.ConvertAll(isHard ? KnowsHard : KnowsEasy, knows => (knows * (1 - Slip)) + ((1 - knows) * guessPercent / 100));

    private static double Entropy(double chance) => -(chance * Math.Log2(chance)) - ((1 - chance) * Math.Log2(1 - chance));

    private static double[] Multiply(double[] left, double[] right) => [left[0] * right[0], left[1] * right[1], left[2] * right[2]];

    private static double[] Normalise(double[] weights)
    {
        double sum = weights.Sum();
        return Array.ConvertAll(weights, weight => weight / sum);
    }
}
