using KafkaQuiz.Assessment.Levels;
using KafkaQuiz.Assessment.Tests.Replay;

namespace KafkaQuiz.Assessment.Tests.Levels;

/// <summary>Prints the figures of docs/reference/progress.md#level-check, for the questions of the course.</summary>
public sealed class LevelSimulationTests(ITestOutputHelper output)
{
    private const int Learners = 1000;

    [Theory]
    [InlineData(0.6)]
    [InlineData(0.0)]
    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public void The_level_check_is_more_accurate_than_25_random_or_evenly_spread_questions(double correlation)
    {
        var questions = LevelQuestion.ListFor(BankReplayTests.Course);
        var chapters = questions.ToLookup(question => question.Chapter);
        var chance = new Random(1);
        var difficulties = SimulatedLearner.DrawDifficulties(chance, questions);
        var (adaptive, random, even) = (new Tally(), new Tally(), new Tally());
        for (ulong seed = 0; seed < Learners; seed++)
        {
            var learner = new SimulatedLearner(chance, chapters, difficulties, correlation);
            LevelQuestion[] shuffled = [.. questions];
            chance.Shuffle(shuffled);
            var inTurns = shuffled.GroupBy(question => question.Chapter).SelectMany(chapter => chapter.Index()).OrderBy(one => one.Index);
            adaptive.Add(learner, LevelCheckTests.Take(new(questions, LevelCheckTests.NeverAsked, seed), learner.Answer));
            random.Add(learner, [.. shuffled.Take(LevelSelection.MaxQuestions).Select(learner.Answer)]);
            even.Add(learner, [.. inTurns.Take(LevelSelection.MaxQuestions).Select(one => learner.Answer(one.Item))]);
        }

        output.WriteLine($"correlation {correlation}\nlevel check: {adaptive}\nrandom: {random}\nrandom, even by chapter: {even}");
        // Even if the random questions get a verdict on every chapter. The margin leaves room for chance when questions change.
        Assert.True(adaptive.Correct > random.CorrectIfForced + 0.01, $"{adaptive} against {random}");
        Assert.True(adaptive.Correct > even.Correct, $"{adaptive} against {even}");
    }

    private sealed class Tally
    {
        private int _verdicts;
        private int _correct;
        private int _correctIfForced;
        private int _opposite;
        private int _answers;

        public double Correct => (double)_correct / _verdicts;

        /// <summary>With the model's best guess in place of "too few answers".</summary>
        public double CorrectIfForced => (double)_correctIfForced / _verdicts;

        public void Add(SimulatedLearner learner, List<LevelAnswer> answers)
        {
            List<int> chapters = [.. learner.Truth.Keys];
            var posteriors = LevelModel.Estimate(chapters, answers);
            _answers += answers.Count;
            foreach (var (chapter, level, _) in LevelMap.From(chapters, answers).Chapters)
            {
                var truth = learner.Truth[chapter];
                _verdicts++;
                if (level == truth) _correct++;
                if (LevelModel.Classify(posteriors[chapter]) == truth) _correctIfForced++;
                if ((level, truth) is (ChapterLevel.Known, ChapterLevel.New) or (ChapterLevel.New, ChapterLevel.Known)) _opposite++;
            }
        }

        public override string ToString() =>
            $"{Correct:P1} correct, {CorrectIfForced:P1} with forced verdicts, {(double)_opposite / _verdicts:P1} known and new confused, "
            + $"{(double)_answers / Learners:F1} questions";
    }
}
