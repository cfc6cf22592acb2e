using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Questions.Kinds;

/// <summary>One choice of 3 to 5 is right.</summary>
/// <param name="Info">What every kind has.</param>
/// <param name="Choices">In the order of the file.</param>
/// <param name="Shuffle">Whether they are shown shuffled. Default true.</param>
public sealed record SingleChoiceQuestion(QuestionInfo Info, IReadOnlyList<ChoiceTemplate> Choices, bool Shuffle) : Question(Info)
{
    internal static MapShape Shape { get; } = QuestionShapes.Common("single-choice",
        Key.Optional("shuffle", TruthShape.Any),
        Key.Optional("labels", QuestionShapes.Labels),
        Key.Required("choices", new RelaxedShape(new ListShape(QuestionShapes.Choice, 3, 5), new ListShape(QuestionShapes.Choice, 2, 20))));

    public override QuestionKind Kind => QuestionKind.SingleChoice;

    internal static Question Read(ItemReader read, YamlNode node, QuestionInfo info)
    {
        var choices = ChoiceTemplate.Read(read, node["choices"]!);
        int right = choices.Count(choice => choice.Correct);
        if (right != 1)
        {
            read.Faults.Error(node["choices"]!, "correct-count", $"정답 선택지는 하나여야 합니다. 지금 {right}개입니다.", $"Exactly one choice must be correct, but {right} are marked as correct.",
                new("정답 하나에만 `correct: true`를 쓰세요.", "Set `correct: true` on one choice."));
        }

        return new SingleChoiceQuestion(info, choices, node["shuffle"] is not { IsFalse: true });
    }

    private protected override QuestionVariant Make(Drawn drawn) => new SingleChoiceVariant(drawn.Head(), ChoiceTemplate.Show(drawn, Choices, Shuffle));
}
