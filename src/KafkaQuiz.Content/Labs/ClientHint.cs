using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>What a hint of a programming lab says to a learner who uses one particular client.</summary>
/// <param name="Say">Replaces the hint's text; null if that fits this client.</param>
/// <param name="Code">The lines that matter, shown as the hint's last step; null for none.</param>
internal sealed record ClientHint(LocalizedText? Say, string? Code)
{
    private static readonly MapShape entry = new(Key.Optional("say", LocalizedShape.Any), Key.Optional("code", TextShape.Any))
    {
        AtLeastOne = ["say", "code"],
    };

    public static MapShape Shape { get; } = new([.. StarterProject.Languages.Keys.Select(language => Key.Optional(language, entry))]);

    public static Dictionary<string, ClientHint>? ReadAll(YamlNode? node) =>
        node?.Entries.ToDictionary(client => client.Key.Text, client => Read(client.Value), StringComparer.Ordinal);

    private static ClientHint Read(YamlNode node) => new(node["say"] is { } say ? LabReader.Text(say) : null, node["code"]?.Text.TrimEnd());
}
