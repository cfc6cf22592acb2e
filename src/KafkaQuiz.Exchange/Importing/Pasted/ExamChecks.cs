using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Compares the questions of a pasted exam with each other. A misread question often looks sound by itself.</summary>
internal static class ExamChecks
{
    // With fewer, no layout is the usual one.
    private const int MinOthers = 3;

    public static void CheckNumbering(List<PastedQuestion> questions)
    {
        foreach (var (before, after) in questions.Zip(questions.Skip(1)))
        {
            // Each section may count from 1.
            var (previous, number) = (before.Item.First.Number, after.Item.First.Number);
            if (number == previous + 1 || number == 1)
                continue;
            before.FoundDoubts.Add(Doubts.NumberingGap(previous, number));
            after.FoundDoubts.Add(Doubts.NumberingGap(previous, number));
        }
    }

    /// <summary>In a text that was split after each answer, a number shows that it has a structure that was not understood.</summary>
    public static void CheckStrayNumbers(List<PastedQuestion> questions)
    {
        foreach (var question in questions.Where(question => question.Item.First is { Kind: LineKind.Numbered, Style: not " " }))
            question.FoundDoubts.Add(Doubts.PartlyNumbered);
    }

    public static void CheckOutliers(List<PastedQuestion> questions)
    {
        var byHavingChoices = questions.Where(question => question.Written.Answer.Length > 0)
            .ToLookup(question => question.Written.Choices.Count > 0);
        var withChoices = byHavingChoices[true].ToList();
        if (withChoices.Count >= MinOthers && byHavingChoices[false].ToList() is [var typed] && WrittenKeys.IsTypedByDefault(typed.Written))
            typed.FoundDoubts.Add(Doubts.OnlyTypedAnswer);
        if (withChoices.Count <= MinOthers)
            return;

        if (withChoices.FindAll(question => question.RightCount > 1) is [var several] && !WrittenChecks.AsksForSeveral(several.Written))
            several.FoundDoubts.Add(Doubts.OnlyMultipleAnswer);

        var comparable = withChoices.Where(question => !WrittenChecks.AsksForSeveral(question.Written) && !IsTrueOrFalse(question.Written));
        var sizes = comparable.GroupBy(question => question.Written.Choices.Count).OrderBy(size => size.Count()).ToList();
        if (sizes is [var rare, var usual] && rare.Count() == 1 && usual.Count() >= MinOthers)
            rare.Single().FoundDoubts.Add(Doubts.UnusualChoiceCount(rare.Key, usual.Key));
    }

    private static bool IsTrueOrFalse(WrittenQuestion question) =>
        question.Choices.All(choice => WrittenKeys.ParseTruth(choice.Text, isStatement: true) is not null);
}
