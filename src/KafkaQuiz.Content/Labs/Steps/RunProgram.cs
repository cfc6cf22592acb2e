using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Steps;

/// <summary>
/// <c>run-program: { send: each, commit: batch, … }</c>: starts a run of a programming lab, and plays the learner's program with
/// librdkafka until the run is over. Each option is one decision of a programmer; docs/reference/programming-labs.md has their values.
/// </summary>
public sealed record RunProgram : LabStep
{
    private static readonly DictionaryShape settings = new(@"^[a-z0-9.]+$", new("설정 이름", "a setting name"), TextShape.Any, 1, 16);

    /// <summary>The first value of each option is its default.</summary>
    private static readonly Dictionary<string, string[]> options = new(StringComparer.Ordinal)
    {
        ["read"] = ["subscribe", "assign"],
        ["key"] = ["customer", "order", "none"],
        ["result"] = ["as-agreed", "reordered"],
        ["hang"] = ["never", "after-one"],
        ["send"] = ["each", "batch", "forget", "before-commit"],
        ["on-error"] = ["ignore", "resend", "dead-letter"],
        ["on-timeout"] = ["wait", "ignore", "exit"],
        ["commit"] = ["each", "batch", "before", "periodic", "stored", "auto", "none", "on-delivery", "whole-poll", "own-delivery"],
        ["period-ms"] = ["2000", "300", "500", "1000", "1500", "3000", "5000"],
        ["offset"] = ["next", "same", "too-far"],
        ["on-revoke"] = ["forget", "commit", "commit-and-keep", "exit", "flush-and-commit"],
        ["slow"] = ["block", "pause", "buffer", "skip", "discard", "overtake"],
        ["malformed"] = ["exit", "dead-letter", "skip", "forward", "as-text", "no-header", "unawaited", "uncommitted", "spring", "lenient"],
        ["dedupe"] = ["none", "restore", "memory", "recent", "by-content", "one-poll", "until-idle"],
        ["transaction"] = ["none", "with-offsets", "without-offsets"],
        ["on-abort"] = ["rewind", "go-on", "from-start", "exit"],
    };

    /// <summary>Every option with its value.</summary>
    public required IReadOnlyDictionary<string, string> Options { get; init; }

    /// <summary>librdkafka settings of the producer.</summary>
    public required IReadOnlyDictionary<string, string> Producer { get; init; }

    /// <summary>librdkafka settings of the consumer.</summary>
    public required IReadOnlyDictionary<string, string> Consumer { get; init; }

    internal static StepForm Form { get; } = new(
        "run-program",
        new MapShape(
        [
            .. options.Select(option => Key.Optional(option.Key, new EnumShape(option.Value))),
            Key.Optional("producer", settings),
            Key.Optional("consumer", settings),
        ]),
        Read);

    private static RunProgram Read(YamlNode node) => new()
    {
        Options = options.ToDictionary(option => option.Key, option => node[option.Key]?.Text ?? option.Value[0], StringComparer.Ordinal),
        Producer = LabShapes.Texts(node["producer"]),
        Consumer = LabShapes.Texts(node["consumer"]),
    };
}
