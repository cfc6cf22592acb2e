using System.Globalization;
using System.Text.Json.Nodes;
using KafkaQuiz.Content.Questions.Own;
using static KafkaQuiz.Authoring.Drafts.Nodes;

namespace KafkaQuiz.Authoring.Drafts;

/// <summary>An immutable step as a lab has it. It becomes a <see cref="LabStep"/> only with a seed.</summary>
internal sealed class WrittenStep(JsonObject node)
{
    public string Kind => node.First().Key;

    /// <summary>What follows its kind, as a text to show.</summary>
    public string Arguments => $"{node.First().Value}";

    /// <inheritdoc cref="Nodes.Digest"/>
    public string Digest => Nodes.Digest(node);

    /// <summary>With concrete names and unescaped braces.</summary>
    public static WrittenStep Of(LabStep step) => new(StepWriter.Write(step));

    /// <summary>Of a step that gives an answer: the check that a learner's answer is the same.</summary>
    public WrittenCheck ToAnswerCheck(bool isNumber)
    {
        var given = node["answer"]!;
        (string, JsonNode?) id = ("answer", $"{given["answer"]}");
        if (given["fact"] is { } fact) return WrittenCheck.Read(Tagged("answer-fact", id, ("fact", fact.DeepClone())))!;

        string text = $"{given["value"]}";
        JsonNode value = isNumber && decimal.TryParse(text, CultureInfo.InvariantCulture, out decimal number) ? (JsonNode)number : text;
        return WrittenCheck.Read(Tagged(isNumber ? "answer-number" : "answer-text", id, ("equals", value)))!;
    }

    /// <inheritdoc cref="Nodes.SelectTexts"/>
    public WrittenStep SelectTexts(Func<TextRole, string, string?> change) => new(Nodes.SelectTexts(node, change)!.AsObject());

    public JsonObject ToNode() => node.DeepClone().AsObject();

    public string ToYaml() => QuestionYaml.Write(node);

    /// <summary>As JSON.</summary>
    public override string ToString() => node.ToJsonString();
}
