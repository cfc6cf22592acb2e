using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Labs.Setup;

/// <summary>The steps of a setup as shell commands with Kafka's own tools. An author's text is never run as code.</summary>
internal static partial class SetupCommands
{
    public const string UseButtonForAll = "# 이 실습은 '준비하기' 버튼으로 준비합니다 (use the Prepare button for this lab)";

    public static IReadOnlyList<string> Of(IReadOnlyList<LabStep> setup, string bootstrap)
    {
        // One line for the whole topic, without a count: the sizes of its steps may give away where a special record is.
        var byButton = setup.OfType<Produce>().Where(NeedsButton).Select(produce => produce.Topic).ToHashSet(StringComparer.Ordinal);
        var mentioned = new HashSet<string>(StringComparer.Ordinal);
        var commands = new List<string>();
        foreach (var step in setup)
        {
            if (step is Produce produce && byButton.Contains(produce.Topic))
            {
                if (mentioned.Add(produce.Topic)) commands.Add(UseButton(produce.Topic));
            }
            else if (step is CommitOffset commit)
            {
                // The tool moves an offset no further than the records that are already there.
                bool needsButton = commit.HoldsSecret || byButton.Contains(commit.Topic);
                commands.AddRange(needsButton ? [UseButtonForOffsets(commit.Topic)] : ResetOffsets(commit, bootstrap));
            }
            else if (Of(step, bootstrap) is { } command)
            {
                commands.Add(command);
            }
        }
        return commands;
    }

    public static string CreateFile(WriteFile file)
    {
        int slash = file.Path.LastIndexOf('/');
        string folder = slash < 0 ? "" : $"mkdir -p {Quote(file.Path[..slash])} && ";
        return $"{folder}printf %s {Quote(file.Text)} > {Quote(file.Path)}";
    }

    /// <summary>Secrets must not be shown, and a plain loop into Kafka's console producer cannot write every record.</summary>
    private static bool NeedsButton(Produce produce) =>
        produce.HoldsSecret || produce.Special.Count > 0 || produce.Pieces is not null || produce.Sum is not null || produce.Time is not null
        || produce.Listed.Count > 0 || produce.Headers.Count > 0 || produce.Partition > 0 || produce.AvroSchema is not null
        || produce.Key.AsSpan().Contains(':') || (produce.Key + produce.Value).Any(IsSpecialInDoubleQuotes);

    private static bool IsSpecialInDoubleQuotes(char character) => character is '$' or '`' or '\\' or '!' || char.IsControl(character);

    private static string UseButtonForOffsets(string topic) =>
        $"# {topic}: 컨슈머 그룹의 오프셋은 '준비하기' 버튼으로 커밋합니다 (for the committed offsets on this topic, use the Prepare button)";

    private static IEnumerable<string> ResetOffsets(CommitOffset step, string bootstrap) => step.ListCommits().Select(commit =>
        $"kafka-consumer-groups.sh --bootstrap-server {bootstrap} --group {Quote(step.Group)} --topic {step.Topic}:{commit.Partition}"
        + $" --reset-offsets --to-offset {commit.Offset} --execute");

    private static string Placement(CreateTopic step) => step.Replicas.Count > 0
        ? "--replica-assignment " + string.Join(',', step.Replicas.Select(brokers => string.Join(':', brokers)))
        : $"--partitions {step.Partitions} --replication-factor {step.ReplicationFactor}";

    private static string Quote(string word)
    {
        if (PlainWord().IsMatch(word)) return word;

        // A terminal takes a pasted control character as a key, even between quotes: after Ctrl+C the rest would run as a command.
        string quoted = "'" + word.Replace("'", @"'\''", StringComparison.Ordinal) + "'";
        return ControlCharacter().Replace(quoted, found => $@"'$'\x{(int)found.Value[0]:x2}''");
    }

    private static string UseButton(string topic) =>
        $"# {topic}: 이 토픽의 레코드는 '준비하기' 버튼이나 lab check --prepare로 만듭니다 "
        + "(for the records of this topic, use the Prepare button or lab check --prepare)";

    private static string? Of(LabStep step, string bootstrap) => step switch
    {
        // What a learner is to find in the settings or the records is not told here.
        CreateTopic { HoldsSecret: true } create =>
            $"# {create.Topic}: 직접 조회해서 알아낼 설정이 든 토픽은 '준비하기' 버튼이나 lab check --prepare로 만듭니다 (a topic whose settings you are to find out: use the Prepare button, or lab check --prepare)",
        CreateTopic create =>
            $"kafka-topics.sh --bootstrap-server {bootstrap} --create --topic {create.Topic} {Placement(create)}"
            + string.Concat(create.Config.Select(config => " --config " + Quote($"{config.Key}={config.Value}"))),
        Produce produce => Records(produce) + $" | kafka-console-producer.sh --bootstrap-server {bootstrap} --topic {produce.Topic}"
            + (produce.Key is null ? "" : " --property parse.key=true --property key.separator=:"),
        WriteFile { HoldsSecret: false } file => CreateFile(file),
        _ => null,
    };

    private static string Records(Produce produce)
    {
        var last = (produce.Records - 1).ToString(CultureInfo.InvariantCulture);
        var record = (produce.Key is null ? "" : produce.Key + ":") + produce.Value;
        string variable = NumberInsideWord().IsMatch(record) ? "${i}" : "$i";
        var shell = "\"" + record.Replace("\"", "\\\"", StringComparison.Ordinal).Replace("{i}", variable, StringComparison.Ordinal) + "\"";
        return produce.Mark is { } mark
            ? $"for i in $(seq 0 {last}); do [ $i -eq {mark} ] && echo poison || echo {shell}; done"
            : $"for i in $(seq 0 {last}); do echo {shell}; done";
    }

    [GeneratedRegex(@"\A[A-Za-z0-9._,=:/-]+\z")]
    private static partial Regex PlainWord();

    [GeneratedRegex(@"[\x00-\x09\x0b-\x1f\x7f]")]
    private static partial Regex ControlCharacter();

    [GeneratedRegex(@"\{i\}\w")]
    private static partial Regex NumberInsideWord();
}
