using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Programs;

/// <summary>An entry of <c>program.teaches</c>: a rule that the starter breaks, and that the lab is about.</summary>
/// <param name="Rule">One of the lab's tasks checks it.</param>
/// <param name="StarterKeeps">How much of the rule the unchanged starter keeps, from 0 to 0.9. Only what exceeds it earns credit.</param>
public sealed record TaughtRule(ProgramRule Rule, decimal StarterKeeps = 0)
{
    internal static MapShape Shape { get; } = new(
        Key.Required("rule", ProgramRuleCheck.RuleShape),
        Key.Optional("starter-keeps", new NumberShape(0, 0.9m)));

    internal static TaughtRule Read(YamlNode node) =>
        new(ItemReader.Word(node["rule"], ProgramRule.Complete), ItemReader.Number(node["starter-keeps"], 0));
}
