namespace KafkaQuiz.Assessment.Drawing;

/// <summary>A question that a learner's own chapter quiz may ask, with what the learner has seen of it.</summary>
/// <param name="question">The question.</param>
/// <param name="lastAskedTicks">When it was last asked; null if never.</param>
/// <param name="hasNewKey">Whether it has a variant whose key the learner was never shown.</param>
internal sealed class QuizCandidate(Question question, long? lastAskedTicks, bool hasNewKey)
{
    /// <summary>What guessing is assumed to earn where there are options: the chance of a true/false question.</summary>
    private const decimal GuessScore = 0.5m;

    public Question Question => question;

    public AnswerCategory Category { get; } = question.GetCategory();

    public bool WasAsked => lastAskedTicks is not null;

    /// <summary>Sorts unasked questions first, then those with a new key, then those asked longest ago.</summary>
    public (bool IsRepeat, long Ticks) Familiarity => (!hasNewKey, lastAskedTicks ?? 0);

    /// <summary>The share of its points, 0 to 1, that repeating shown keys and guessing are expected to earn.</summary>
    public decimal MemoryScore
    {
        get
        {
            if (!hasNewKey) return 1;
            if (Category == AnswerCategory.Concept) return GuessScore;
            return WasAsked ? VariantKeys.Find(question)!.OldKeyScore : 0;
        }
    }
}
