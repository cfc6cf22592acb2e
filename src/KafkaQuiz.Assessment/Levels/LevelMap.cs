namespace KafkaQuiz.Assessment.Levels;

/// <summary>How well a learner knows a chapter. The last three are in ascending order.</summary>
public enum ChapterLevel
{
    /// <summary>Too few answers to tell.</summary>
    TooFewAnswers,

    /// <summary>The learner knows little of it.</summary>
    New,

    /// <summary>The learner knows parts of it.</summary>
    Shaky,

    /// <summary>The learner can try its quiz straight away.</summary>
    Known,
}

/// <summary>One chapter on a <see cref="LevelMap"/>.</summary>
/// <param name="Chapter">Its number.</param>
/// <param name="Level">The verdict.</param>
/// <param name="Answers">How many of its questions were answered.</param>
public sealed record ChapterVerdict(int Chapter, ChapterLevel Level, int Answers);

/// <summary>The result of a level check.</summary>
/// <param name="Chapters">In the order of the course.</param>
public sealed record LevelMap(IReadOnlyList<ChapterVerdict> Chapters)
{
    /// <summary>A chapter with fewer answers gets no verdict, unless the learner is a novice.</summary>
    public const int MinAnswers = 2;

    /// <summary>A learner who gets none of this many questions right is a novice: the check ends, and every chapter is new.</summary>
    public const int NoviceAnswers = 6;

    /// <summary>The chapter to begin with: the first that is not known, because later ones build on it. Null if all are known.</summary>
    public int? Begin => Chapters.FirstOrDefault(chapter => chapter.Level != ChapterLevel.Known)?.Chapter;

    /// <summary>Whether the answers show that the whole course is new to the learner.</summary>
    public static bool IsNovice(IReadOnlyList<LevelAnswer> answers) =>
        answers.Count >= NoviceAnswers && !answers.Any(answer => answer.IsRight);

    /// <summary>Classifies the chapters by the answers.</summary>
    public static LevelMap From(IReadOnlyList<int> chapters, IReadOnlyList<LevelAnswer> answers)
    {
        var posteriors = LevelModel.Estimate(chapters, answers);
        bool isNovice = IsNovice(answers);
        return new(
        [
            .. from chapter in chapters
               let count = answers.Count(answer => answer.Question.Chapter == chapter)
               let level = count < MinAnswers ? ChapterLevel.TooFewAnswers : LevelModel.Classify(posteriors[chapter])
               select new ChapterVerdict(chapter, isNovice ? ChapterLevel.New : level, count),
        ]);
    }

    /// <summary>The number of chapters at a level.</summary>
    public int Count(ChapterLevel level) => Chapters.Count(chapter => chapter.Level == level);

    /// <summary>The level of a chapter.</summary>
    public ChapterLevel GetLevel(int chapter) =>
        Chapters.FirstOrDefault(verdict => verdict.Chapter == chapter)?.Level ?? ChapterLevel.TooFewAnswers;

    /// <summary>How many chapters rose and fell since an earlier check. A chapter without a verdict in either did neither.</summary>
    public (int Rose, int Fell) CompareWith(LevelMap earlier)
    {
        var pairs = Chapters.Select(chapter => (Then: earlier.GetLevel(chapter.Chapter), Now: chapter.Level))
            .Where(pair => pair.Then != ChapterLevel.TooFewAnswers && pair.Now != ChapterLevel.TooFewAnswers)
            .ToList();
        return (pairs.Count(pair => pair.Now > pair.Then), pairs.Count(pair => pair.Now < pair.Then));
    }
}
