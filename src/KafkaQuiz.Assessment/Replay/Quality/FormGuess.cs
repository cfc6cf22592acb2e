using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Replay.Quality;

/// <summary>
/// How well the single-choice questions of the whole course can be guessed, in one language, by who knows nothing of the field and goes by wording, length and form.
/// </summary>
/// <param name="Language">The language that was read.</param>
/// <param name="Questions">Number of questions.</param>
/// <param name="Right">Share that was guessed right, 0 to 1.</param>
/// <param name="Chance">Share that blind ticking gets right.</param>
/// <param name="Clearest">Questions whose right choice stands out most, the clearest first; 10 at most.</param>
public sealed record FormGuess(Language Language, int Questions, double Right, double Chance, IReadOnlyList<string> Clearest)
{
    /// <summary>Of fewer questions, 10 points more than chance may be luck.</summary>
    private const int Enough = 200;

    /// <summary>So much better than chance is still no clue: 10 points.</summary>
    private const double Most = 0.1;

    private const int Named = 10;

    /// <summary>The score in words.</summary>
    public LocalizedText Score => new(
        $"{(Language == Language.Ko ? "한국어" : "영어")}: 글의 형식만 보고도 단일 선택 문제 {Questions}개 중 {Right:P0}를 맞힙니다. 아무거나 고르면 {Chance:P0}입니다.",
        $"{(Language == Language.Ko ? "Korean" : "English")}: {Right:P0} of {Questions} single-choice questions can be guessed from their form alone, compared with {Chance:P0} by chance.");

    /// <summary>The fault that the course has where the score is more than 10 points above chance; null where it is not, or where there are too few questions to tell.</summary>
    public ReplayFault? Fault => Questions < Enough || Right - Chance <= Most ? null : new("course", "form-tells", new(
        $"{Score.Ko} 차이가 10%p를 넘으면 안 됩니다. 정답이 가장 눈에 띄는 문제: {string.Join(", ", Clearest)}",
        $"{Score.En} The gap must not exceed 10 percentage points. The right choice stands out most in {string.Join(", ", Clearest)}"));

    /// <summary>The score in each language; none where there are no questions of other chapters to learn from.</summary>
    public static IReadOnlyList<FormGuess> Of(CourseContent content)
    {
        content = content.Full;
        (int Chapter, SingleChoiceVariant Variant)[] questions =
        [
            .. content.Course.Chapters.SelectMany(chapter => chapter.Sections.SelectMany(part => content.Bank(part.Id)).OfType<SingleChoiceQuestion>()
                .Select(question => (chapter.Number, (SingleChoiceVariant)question.Vary(0)))),
        ];
        return questions.DistinctBy(question => question.Chapter).Count() < 2
            ? []
            : [.. Enum.GetValues<Language>().AsParallel().AsOrdered().Select(language => Of(questions, language))];
    }

    private static FormGuess Of((int Chapter, SingleChoiceVariant Variant)[] questions, Language language)
    {
        CluedQuestion[] clued =
        [
            .. questions.Select(question => new CluedQuestion(
                question.Variant.QuestionId,
                question.Chapter,
                ChoiceClues.Of(question.Variant.Ask.In(language), [.. question.Variant.Choices.Select(choice => choice.Text.In(language))], language),
                question.Variant.Choices.Index().First(choice => choice.Item.Correct).Index)),
        ];
        var guesses = ClueGuesser.Of(clued);
        return new(language, clued.Length, guesses.Average(guess => guess.Share), clued.Average(question => 1.0 / question.Choices.Length),
            [.. guesses.Where(guess => guess.Lead > 0).OrderByDescending(guess => guess.Lead).Take(Named).Select(guess => guess.QuestionId)]);
    }
}
