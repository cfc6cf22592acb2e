using KafkaQuiz.Assessment.Texts;

namespace KafkaQuiz.Assessment.Commands;

/// <summary>Why the real tool would refuse an option, in words that help.</summary>
internal static class CommandFaults
{
    // What left with Kafka 4.0 (KIP-500 and the removals listed in the upgrade notes), still found in many articles.
    private static readonly string[] goneWithZooKeeper = ["--zookeeper", "--zk-tls-config-file", "--authorizer-properties"];

    /// <summary>The tool does not know the option.</summary>
    public static LocalizedText Unknown(string tool, string option, KafkaTool known)
    {
        if (goneWithZooKeeper.Contains(option))
            return new($"`{option}`은(는) ZooKeeper를 쓰던 때의 옵션이며, Kafka 4.0부터는 어느 도구에도 없습니다. `--bootstrap-server`를 사용하세요.", $"`{option}` is a ZooKeeper-era option and was removed from all tools in Kafka 4.0. Use `--bootstrap-server`.");
        if (option == "--broker-list" && known.Option("--bootstrap-server") is not null)
            return new("`--broker-list`는 더 이상 쓰지 않습니다. `--bootstrap-server`를 사용하세요.",
                "`--broker-list` has been removed. Use `--bootstrap-server`.");
        return Spelling.Nearest(option, known.Options) is not { } near
            ? Unknown(tool, option)
            : new($"`{tool}`에는 `{option}` 옵션이 없습니다. `{near}`와 비슷합니다.", $"`{tool}` has no option `{option}`. Did you mean `{near}`?");
    }

    public static LocalizedText Unknown(string tool, string option) =>
        new($"`{tool}`에는 `{option}` 옵션이 없습니다.", $"`{tool}` has no option `{option}`.");

    /// <summary>The option needs a value.</summary>
    public static LocalizedText NoValue(string option) => new($"`{option}` 뒤에 값이 필요합니다.", $"`{option}` needs a value.");

    /// <summary>The tool takes one of the two.</summary>
    public static LocalizedText Together(string option, string other) =>
        new($"함께 쓸 수 없는 옵션입니다: `{option}`, `{other}`. 하나만 쓰세요.", $"`{option}` cannot be combined with `{other}`. Use one of them.");

    /// <summary>The tool takes the option on the other side of its sub-command.</summary>
    public static LocalizedText Misplaced(string option, bool comesFirst) => comesFirst
        ? new($"하위 명령보다 앞에 써야 하는 옵션입니다: `{option}`.", $"`{option}` must come before the sub-command.")
        : new($"하위 명령보다 뒤에 써야 하는 옵션입니다: `{option}`.", $"`{option}` must come after the sub-command.");

    /// <summary>The tool takes the option once.</summary>
    public static LocalizedText Repeated(string option) => option == "--add-config"
        ? new("`--add-config`는 한 번만 쓸 수 있습니다. 여러 설정은 쉼표로 이으세요: `--add-config a=1,b=2`.", "`--add-config` can be given only once. Join several settings with commas: `--add-config a=1,b=2`.")
        : new($"이 도구에서 한 번만 쓸 수 있는 옵션입니다: `{option}`.", $"`{option}` can be given only once.");
}
