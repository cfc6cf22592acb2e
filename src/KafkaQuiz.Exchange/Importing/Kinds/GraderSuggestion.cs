using System.Text.Json.Nodes;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;

namespace KafkaQuiz.Exchange.Importing.Kinds;

/// <summary>A short-text question whose key is a Kafka command or setting, rewritten to be graded by its meaning.</summary>
/// <param name="Kind">Command or config.</param>
/// <param name="Yaml">The rewritten question, with the same id.</param>
/// <param name="DropsRules">Whether it loses a regular expression or recognised mistakes.</param>
public sealed record GraderSuggestion(QuestionKind Kind, string Yaml, bool DropsRules)
{
    /// <summary>The suggestion for a question in YAML; null if there is none.</summary>
    public static GraderSuggestion? Find(string yaml)
    {
        if (yaml.Length > OwnQuestion.MaxLength || QuestionYaml.Parse(yaml, out _) is not JsonObject tree)
            return null;
        if (tree["kind"]?.ToString() != QuestionKind.ShortText.Name())
            return null;
        var change = new KindChange(tree);
        return change.Code.DetectKind() is { } kind && change.TryApply(kind)
            ? new(kind, QuestionYaml.Write(tree), change.HasGradingRules)
            : null;
    }
}
