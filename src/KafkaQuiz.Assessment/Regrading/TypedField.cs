using KafkaQuiz.Assessment.Commands;
using KafkaQuiz.Assessment.Numbers;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Regrading;

/// <summary>What was typed into one field. It is read once, however many accepted answers it is compared with.</summary>
internal sealed class TypedField
{
    private readonly QuestionVariant _variant;
    private readonly Response _response;
    private readonly ComparedText _typed;
    private readonly VariantBlank? _blank;
    private readonly NumberAnswer? _numbers;
    private readonly Lazy<decimal?> _number;
    private readonly Lazy<TextReading?> _reading;

    public TypedField(QuestionVariant variant, string field, string typed)
    {
        (_variant, _response, _typed) = (variant, Response.Of(field, typed), new ComparedText(typed));
        (_blank, _numbers) = (AcceptedEntry.FindBlank(variant, field), AcceptedEntry.GetNumberReader(variant, field));
        _number = new(() => _numbers?.Read(typed).Value);
        _reading = new(() => (variant, _blank) switch
        {
            (ShortTextVariant, _) => new TextReading(typed, new(() => QuestionContext.For(variant.Ask))),
            (ClozeVariant cloze, TextBlank blank) => new TextReading(typed, new(() => QuestionContext.For(cloze, blank))),
            _ => null,
        });
    }

    /// <summary>The text without what is surely wording.</summary>
    public string Core => _reading.Value?.Core ?? _typed.Text;

    /// <summary>Whether it is the accepted text, or means the same.</summary>
    public bool Means(ComparedText accepted)
    {
        if (_typed.Text.ReplaceLineEndings("\n").Trim() == accepted.Text) return true;

        // The question's tolerance would let the accepted number stand for its neighbours too.
        if (_numbers is not null) return _number.Value is { } value && value == _numbers.Read(accepted.Text).Value;
        return (_variant, _blank) switch
        {
            (ShortTextVariant text, _) => MeansText(text.Matches),
            (ClozeVariant, TextBlank blank) => MeansText(blank.Matches),
            (ClozeVariant, _) => false,
            (CommandVariant command, _) when HasOtherOptions(command, accepted) => false,
            _ => AcceptedAnswer.IsGiven(_variant, accepted.Text, _response),
        };

        bool MeansText(TextMatch key) => _reading.Value!.Means(new([accepted.Text], null, key.CaseMatters));
    }

    /// <summary>Rules out nearly every pair of commands, at a fraction of what grading one against the other costs.</summary>
    private bool HasOtherOptions(CommandVariant question, ComparedText accepted) =>
        accepted.Command is { } key && _typed.Command is { } given
        && CommandComparison.Compare(key, given, question.Optional, question.AnyValue).Any(part => !part.Right);
}
