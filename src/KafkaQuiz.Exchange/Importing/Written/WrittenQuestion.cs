using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Written;

/// <summary>A choice, with the number by which an answer names it.</summary>
internal sealed record WrittenChoice(int Number, string Text, string Feedback = "");

/// <summary>A question as a person wrote it in a row or in running text. Its kind and its key still have to be worked out.</summary>
internal sealed record WrittenQuestion(string Ask, IReadOnlyList<WrittenChoice> Choices, string Answer)
{
    public TextFormat Format { get; init; }

    /// <summary>The kind that the source names, if any.</summary>
    public QuestionKind? Kind { get; init; }

    public string Explanation { get; init; } = "";

    /// <summary>An answer list may be in Markdown although its questions are not.</summary>
    public bool IsExplanationMarkdown { get; init; }

    /// <summary>Whether the source lists the right choice first and the wrong ones after it, so that they must be shuffled.</summary>
    public bool IsKeyFirst { get; init; }

    /// <summary>Whether the layout shows that the answer is a text to compare with, whatever its first line says.</summary>
    public bool HasModelAnswer { get; init; }

    public string Points { get; init; } = "";

    /// <summary>Whether the source leaves no doubt that an answer such as 2 or B is a choice's label.</summary>
    public bool IsAnswerLabel { get; init; }

    /// <summary>Why its choices may have been split wrongly; null if nothing suggests that.</summary>
    public LocalizedText? ChoiceDoubt { get; init; }

    public SourceText ToSource(string text) => new(text, Format);

    /// <summary>The kind that a word names. Most programs say "multiple choice" for a question with one right choice.</summary>
    public static QuestionKind? ParseKind(string name) => string.Concat(name.Where(char.IsLetter)).ToUpperInvariant() switch
    {
        "서술형" or "논술형" or "약술형" or "서술" or "논술" or "서논술형" or "주관식서술형" or "ESSAY" or "OPENENDED" or "LONGANSWER" => QuestionKind.Essay,
        "단답형" or "단답" or "주관식단답형" or "SHORTANSWER" or "SHORTTEXT" or "FILLINTHEBLANK" => QuestionKind.ShortText,
        "진위형" or "참거짓" or "OX" or "OX형" or "OX퀴즈" or "TF" or "TRUEFALSE" or "TRUEORFALSE" => QuestionKind.TrueFalse,
        "객관식" or "선다형" or "지선다" or "지선다형" or "선택형" or "MC" or "MCQ" or "MULTIPLECHOICE" or "SINGLECHOICE" => QuestionKind.SingleChoice,
        "복수선택" or "다중선택" or "복수정답" or "MULTISELECT" or "MULTIPLEANSWERS" or "MULTIPLERESPONSE" or "CHECKBOX" => QuestionKind.MultipleChoice,
        _ => null,
    };
}
