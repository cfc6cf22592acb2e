using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Levels;

/// <summary>A question as the level check sees it.</summary>
/// <param name="Id">Full id: <c>4.3/idle-consumer</c>.</param>
/// <param name="Chapter">The number of its chapter.</param>
/// <param name="IsHard">Whether it asks to apply or analyse, rather than to recall or understand.</param>
/// <param name="GuessPercent">The chance of guessing the answer, 0 to 100.</param>
public sealed record LevelQuestion(string Id, int Chapter, bool IsHard, int GuessPercent)
{
    /// <summary>The chance of guessing a typed answer, or all parts of one with several.</summary>
    private const int OpenGuessPercent = 5;

    /// <summary>Whether it asks one of its chapter's central ideas. A calculation never does: arithmetic alone may solve it.</summary>
    internal bool IsCentral { get; init; }

    internal string Section { get; } = Id.Split('/')[0];

    /// <summary>The questions of a course that a level check may ask.</summary>
    public static IReadOnlyList<LevelQuestion> ListFor(CourseContent content) =>
        [
            .. from chapter in content.Course.Chapters
               from section in chapter.Sections
               from question in content.Bank(section.Id)
               where !question.Info.IsAdvanced && IsSuitable(question.Kind)
               let guess = question is SingleChoiceQuestion single ? 100 / single.Choices.Count : OpenGuessPercent
               select new LevelQuestion(question.Id, chapter.Number, question.Level is Level.Apply or Level.Analyse, guess)
               {
                   IsCentral = question.Kind != QuestionKind.Numeric
                       && chapter.CentralObjectives.Contains((section.Id, question.Info.Objective ?? "")),
               },
        ];

    /// <summary>True or false is guessed too easily. Commands, configurations and assignments take too long.</summary>
    private static bool IsSuitable(QuestionKind kind) => kind is QuestionKind.SingleChoice or QuestionKind.MultipleChoice
        or QuestionKind.Numeric or QuestionKind.ShortText or QuestionKind.Cloze or QuestionKind.Ordering or QuestionKind.Matching;
}

/// <summary>An answer in a level check.</summary>
/// <param name="Question">What was asked.</param>
/// <param name="IsRight">Whether it earned full marks. Guessing earns partial credit too often for that to count.</param>
public sealed record LevelAnswer(LevelQuestion Question, bool IsRight);
