using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>An answer in words: what was chosen, ordered or matched, as its author wrote it and not by the keys that a variant gave it; or what was typed.</summary>
/// <param name="Texts">In the reader's language.</param>
/// <param name="AreTyped">Whether a learner may have typed them: then they are text and nothing else. What the author wrote is Markdown.</param>
internal sealed record AnswerWords(IReadOnlyList<string> Texts, bool AreTyped)
{
    /// <summary>The words of an answer; none where nothing was answered.</summary>
    public static AnswerWords Of(QuestionVariant variant, Response response)
    {
        if (response.IsEmpty) return Written([]);
        return variant switch
        {
            SingleChoiceVariant single => Written(single.Choices.Where(choice => response["choice"].Contains(choice.Key)).Select(choice => choice.Text.Shown())),
            MultipleChoiceVariant multiple => Written(multiple.Choices.Where(choice => response["choice"].Contains(choice.Key)).Select(choice => choice.Text.Shown())),
            TrueFalseVariant => Written([response.Single("choice") == "true" ? T("맞다", "True") : T("틀리다", "False")]),
            OrderingVariant ordering => Written(ordering.OrderOf(response).Select(key => ordering.Items.FirstOrDefault(item => item.Key == key)?.Text.Shown() ?? key)),
            MatchingVariant matching => Written(matching.Lefts.Select(
                left => $"{left.Text.Shown()} → {matching.Rights.FirstOrDefault(right => right.Key == response.Single(left.Field))?.Text.Shown() ?? "–"}")),
            ClozeVariant cloze => Typed(cloze.Blanks.Select(
                blank => blank is MenuBlank menu ? menu.Options.FirstOrDefault(option => option.Key == response.Single(blank.Field))?.Text.Shown() : response.Single(blank.Field))),
            AssignmentVariant assignment => Typed(assignment.Items.Select(row => $"{row}: {string.Join(", ", response["owner." + row])}")),
            NumericVariant or ShortTextVariant or CommandVariant or ConfigVariant or EssayVariant => Typed([response.Single("text")]),
        };
    }

    private static AnswerWords Written(IEnumerable<string> texts) => new([.. texts], false);

    private static AnswerWords Typed(IEnumerable<string?> texts) => new([.. texts.Select(text => text ?? "–")], true);
}
