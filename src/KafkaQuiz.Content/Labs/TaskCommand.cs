using System.Text.RegularExpressions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>A command that is offered beside a task, and that <c>lab test</c> runs at that point of the lab.</summary>
/// <param name="Shown">What the learner sees. It has <c>…</c> for each value that the lab writes as <c>[[value]]</c>.</param>
/// <param name="Run">The command with those values, which learners have to work out.</param>
public sealed partial record TaskCommand(string Shown, string Run)
{
    private static readonly WordShape line = new(@"^[^`\r\n]+$", new("백틱이 없는 한 줄 명령", "a command on one line, without backticks"));

    /// <summary>What the test types into the command; null for nothing. Learners do not see it.</summary>
    public string? Input { get; init; }

    /// <summary>Whether the task must be done after it. Default true; false for a command that only inspects, or does a part.</summary>
    public bool Completes { get; init; } = true;

    internal static Shape Shape { get; } = new OneOrManyShape(
        AnyOfShape.ScalarOr(
            line,
            new MapShape(Key.Required("run", line), Key.Optional("input", TextShape.Any), Key.Optional("completes", TruthShape.Any))),
        max: 3);

    internal static IReadOnlyList<TaskCommand> ReadAll(YamlNode? node) => node switch
    {
        null => [],
        YamlList => [.. node.Items.Select(Read)],
        _ => [Read(node)],
    };

    private static TaskCommand Read(YamlNode node) => node is YamlScalar
        ? Parse(node.Text)
        : Parse(node["run"]!.Text) with { Input = node["input"]?.Text, Completes = LabShapes.OptionalTruth(node["completes"]) ?? true };

    private static TaskCommand Parse(string text) => new(Blank().Replace(text, "…").Trim(), Blank().Replace(text, "${value}").Trim());

    /// <summary>A character class such as <c>[[:digit:]]</c> is no blank.</summary>
    [GeneratedRegex(@"\[\[(?!:)(?<value>[^\[\]]+)\]\]")]
    private static partial Regex Blank();
}
