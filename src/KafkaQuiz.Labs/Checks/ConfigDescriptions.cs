using System.Globalization;
using KafkaQuiz.Content;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Configs and their values in everyday words, which say what is meant without giving away a name or a number.</summary>
internal static class ConfigDescriptions
{
    private const string Unlimited = "-1";

    private static readonly (long Size, string Ko, string En)[] durations =
        [(86_400_000, "일", "day"), (3_600_000, "시간", "hour"), (60_000, "분", "minute"), (1_000, "초", "second"), (1, "밀리초", "millisecond")];

    /// <summary>What a config controls. A topic's config and the broker's default for it share their words.</summary>
    public static LocalizedText DescribeKey(string key) => (key.StartsWith("log.", StringComparison.Ordinal) ? key[4..] : key) switch
    {
        "retention.ms" or "retention.minutes" or "retention.hours" => new("보존 기간", "retention time"),
        "retention.bytes" => new("파티션당 보존 용량", "size limit per partition"),
        "segment.bytes" => new("세그먼트 크기", "segment size"),
        "segment.ms" or "roll.ms" or "roll.hours" => new("세그먼트 교체 주기", "maximum segment age"),
        "cleanup.policy" => new("로그 정리 방식", "cleanup policy"),
        "delete.retention.ms" or "cleaner.delete.retention.ms" => new("툼스톤 보존 기간", "tombstone retention time"),
        "min.cleanable.dirty.ratio" or "cleaner.min.cleanable.ratio" => new("컴팩션 시작 비율", "compaction threshold"),
        "min.compaction.lag.ms" or "cleaner.min.compaction.lag.ms" => new("컴팩션 최소 대기 시간", "minimum compaction delay"),
        "max.compaction.lag.ms" or "cleaner.max.compaction.lag.ms" => new("컴팩션 최대 대기 시간", "maximum compaction delay"),
        "broker.rack" => new("서버 랙 이름", "rack"),
        "compression.type" => new("압축 방식", "compression codec"),
        "max.message.bytes" or "message.max.bytes" => new("최대 메시지 크기", "maximum message size"),
        "message.timestamp.type" => new("타임스탬프 종류", "timestamp type"),
        "min.insync.replicas" => new("최소 ISR 크기", "minimum ISR size"),
        "unclean.leader.election.enable" => new("ISR 밖 리더 선출", "setting for leaders from outside the ISR"),
        "num.partitions" => new("기본 파티션 수", "default partition count"),
        "default.replication.factor" => new("기본 복제 계수", "default replication factor"),
        "auto.create.topics.enable" => new("토픽 자동 생성", "setting for automatic topic creation"),
        "process.roles" => new("역할", "role"),
        "inter.broker.listener.name" => new("브로커 간 통신 리스너", "inter-broker listener"),
        _ => new("채점 대상", "graded config"),
    };

    /// <summary>What stands for a required value that the task does not state literally.</summary>
    public static Phrase DescribeWanted(string key, TextCondition wanted)
    {
        if (wanted is { EqualTo: Unlimited, IsSecret: false } && IsRetention(key)) return new("무제한", "unlimited");
        if (IsDuration(key)) return new("직접 계산한 밀리초 값", "the number of milliseconds that you work out");
        if (IsSize(key)) return new("직접 계산한 바이트 수", "the number of bytes that you work out");
        return Words.HiddenValue;
    }

    /// <summary>The ways in which a task may state a duration or size, each with the phrase that then stands for the value.</summary>
    public static IEnumerable<(string Stated, Phrase Phrase)> ListRestatements(string key, string value)
    {
        if (!long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out long number) || number == 0) yield break;
        foreach (var (size, ko, en) in durations.Where(unit => IsDuration(key) && unit.Size > 1 && number % unit.Size == 0))
        {
            long count = number / size;
            var phrase = Words.Text($"{count}{ko}을 밀리초로 환산한 값", $"{Words.Many(count, en)}, written in milliseconds");
            yield return ($"{count}{ko}", phrase);
            yield return ($"{count} {en}", phrase);
        }

        foreach (var (size, unit) in SizeWords.Units.Where(unit => IsSize(key) && number % unit.Size == 0))
        {
            string amount = $"{number / size} {unit}";
            yield return (amount, new($"{amount}를 바이트로 환산한 값", $"{amount}, written in bytes"));
        }
    }

    /// <summary>A duration or size in an everyday unit, which shows a slip in the unit; null for any other value.</summary>
    public static LocalizedText? DescribeAmount(string key, string value)
    {
        if (value == Unlimited && IsRetention(key)) return new("무제한", "unlimited");
        if (!long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out long number) || number == 0) return null;
        if (IsDuration(key))
        {
            var unit = Array.Find(durations, unit => number % unit.Size == 0);
            if (unit.Size == 1 && number > 1000)
            {
                var rough = Array.Find(durations, larger => number >= larger.Size);
                long rounded = (long)Math.Round((double)number / rough.Size);
                return new($"약 {Words.Number(rounded)}{rough.Ko}", $"about {Words.Many(rounded, rough.En)}");
            }

            return new(Words.Number(number / unit.Size) + unit.Ko, Words.Many(number / unit.Size, unit.En));
        }

        return IsSize(key) ? SizeWords.Rounded(number) : null;
    }

    private static bool IsRetention(string key) => key.Contains("retention.", StringComparison.Ordinal);

    private static bool IsDuration(string key) => key.EndsWith(".ms", StringComparison.Ordinal);

    private static bool IsSize(string key) => key.EndsWith(".bytes", StringComparison.Ordinal);
}
