using KafkaQuiz.Content.Questions;

namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>answer-given: { answer }</c>: the learner answered.</summary>
public sealed record AnswerGiven(string Answer) : Check
{
    public override IReadOnlyList<string> Answers => [Answer];

    internal static CheckForm Form { get; } = new(
        "answer-given", new MapShape(Key.Required("answer", QuestionShapes.Slug)), node => new AnswerGiven(node["answer"]!.Text));
}
