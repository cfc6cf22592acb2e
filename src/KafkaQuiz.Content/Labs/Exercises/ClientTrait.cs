using System.Globalization;

namespace KafkaQuiz.Content.Labs.Exercises;

/// <summary>Something that a broker can see of a program's clients, such as <c>acks: all</c>. An exercise may require it.</summary>
/// <param name="Name">One of the constants of this type.</param>
/// <param name="Value">As in the lab's YAML. A program that used several values has them all, separated by commas.</param>
public sealed record ClientTrait(string Name, string Value)
{
    public const string Members = "members";
    public const string Assignor = "assignor";
    public const string Start = "start";
    public const string Idle = "idle";
    public const string Commits = "commits";
    public const string CommitEvery = "commit-every";
    public const string Keys = "keys";
    public const string Acks = "acks";
    public const string Idempotence = "idempotence";
    public const string Compression = "compression";
    public const string Transactions = "transactions";

    /// <summary>The assignor of a group with <c>group.protocol=consumer</c>, in which the broker assigns the partitions.</summary>
    public const string BrokerAssignor = "broker";

    /// <summary>The compression of batches that were so small that the client would not have compressed them in any case.</summary>
    public const string TooSmall = "too-small";

    public const int MaxMembers = 12;

    /// <summary>The largest value of <see cref="CommitEvery"/>.</summary>
    public const int MaxCommitBatch = 100;

    /// <summary>Commits that follow each record, whenever it arrives.</summary>
    public const string ManualCommits = "manual";

    /// <summary>Commits that come sooner than default auto-commit. A paced poll loop and a short timer look alike to a broker.</summary>
    public const string PromptCommits = "prompt";

    /// <summary>Commits that come late or never.</summary>
    public const string TimerCommits = "timer";

    /// <summary>One commit for each fetched batch, as KafkaJS makes by default.</summary>
    public const string BatchCommits = "each-batch";

    /// <summary>Commits that come far more often than <see cref="CommitEvery"/> asks.</summary>
    public const string TooOften = "too-often";

    /// <summary>The pause that tests <see cref="Idle"/>. It outlasts the timeout of 10 s that tutorials often give a consumer.</summary>
    public const int IdleSeconds = 12;

    private const string Latest = "latest";
    private const string KeepReading = "keep-reading";
    private const string Cooperative = "cooperative-sticky";

    private static readonly OrderedDictionary<string, string[]> requirableValues = new()
    {
        [Assignor] = ["range", "roundrobin", "sticky", Cooperative, BrokerAssignor],
        [Start] = [Latest],
        [Idle] = [KeepReading],
        [Commits] = [ManualCommits, PromptCommits],
        [Keys] = ["always", "never"],
        [Acks] = ["none", "leader", "all"],
        [Idempotence] = ["always"],
        [Compression] = ["gzip", "snappy", "lz4", "zstd"],
        [Transactions] = ["always"],
    };

    /// <summary>The consumer skips the records that were there before it started.</summary>
    public static ClientTrait StartsAtLatest { get; } = new(Start, Latest);

    /// <summary>The consumer still reads after <see cref="IdleSeconds"/> without input.</summary>
    public static ClientTrait KeepsReading { get; } = new(Idle, KeepReading);

    internal static MapShape Shape { get; } = new(
    [
        Key.Optional(Members, NumberShape.Whole(0, MaxMembers)),
        Key.Optional(CommitEvery, NumberShape.Whole(2, MaxCommitBatch)),
        .. requirableValues.Select(trait => Key.Optional(trait.Key, new EnumShape(trait.Value))),
    ]);

    /// <summary>Its place in a list: those of consumers come first, beginning with the members.</summary>
    internal int Rank => requirableValues.IndexOf(Name == CommitEvery ? Commits : Name);

    /// <summary>The number of <see cref="Members"/>; null for any other trait.</summary>
    public int? CountMembers() => ReadNumber(Members);

    /// <summary>The number of <see cref="CommitEvery"/>; null for any other trait.</summary>
    public int? CountRecordsPerCommit() => ReadNumber(CommitEvery);

    public bool CanBeRequired() => CountMembers() <= MaxMembers
        || CountRecordsPerCommit() is >= 2 and <= MaxCommitBatch
        || requirableValues.GetValueOrDefault(Name, []).Contains(Value);

    /// <summary>Whether KafkaJS, the client of the page's editor, can meet this requirement.</summary>
    public bool WorksInPage() => (Name, Value) is not ((Members, "0") or (Assignor, not "roundrobin") or (Compression, not "gzip"));

    /// <summary>Whether what the broker saw meets this requirement.</summary>
    public bool IsMetBy(ClientTrait seen)
    {
        if (CountMembers() > 0) return seen.CountMembers() >= CountMembers();

        // The consumer protocol always rebalances incrementally.
        return seen == this || (seen.Name == Name
            && (Value, seen.Value) is (Cooperative, BrokerAssignor) or (PromptCommits, ManualCommits) or (_, TooSmall));
    }

    /// <summary>The requirement as a sentence for learners, in plain text.</summary>
    public LocalizedText Ask() => (Name, Value) switch
    {
        (Members, "0") => new("그룹에 참여하지 말고 파티션을 직접 할당해 읽으세요.", "Assign the partitions yourself, without joining a group."),
        (Members, "1") => new("컨슈머 그룹에 참여해 토픽을 구독하세요.", "Subscribe to the topic as a member of a consumer group."),
        (Members, _) => new($"한 그룹에서 컨슈머를 {Value}개 이상 동시에 실행하세요.", $"Run at least {Value} consumers in one group at the same time."),
        (Assignor, Cooperative) => new("협력적 리밸런스(cooperative-sticky)를 사용하세요.", "Use cooperative rebalancing (cooperative-sticky)."),
        (Assignor, BrokerAssignor) => new("group.protocol=consumer로 그룹에 참여하세요.", "Join the group with group.protocol=consumer."),
        (Assignor, _) => new($"{Value} 파티션 할당 전략을 사용하세요.", $"Use the {Value} partition assignor."),
        (Start, _) => new("토픽의 끝(latest)부터 읽기 시작하세요.", "Start reading at the end of the topic (latest)."),
        (Idle, _) => new("새 레코드가 없어도 종료하지 말고 계속 읽으세요.", "Keep consuming, even when no records arrive for a while."),
        (CommitEvery, _) => new(
            $"자동 커밋을 끄고, 레코드를 {Value}건 처리할 때마다 직접 커밋하세요.", $"Turn auto-commit off, and commit after every {Value} records."),
        (Commits, PromptCommits) => new(
            "자동 커밋을 끄고, 레코드가 도착하면 3초 안에 처리하고 직접 커밋하세요.",
            "Turn auto-commit off, and commit records manually within 3 seconds of their arrival."),
        (Commits, _) => new("자동 커밋을 끄고, 레코드를 처리한 직후에 직접 커밋하세요.", "Turn auto-commit off, and commit right after processing."),
        (Keys, "always") => new("모든 레코드에 키를 지정하세요.", "Give every record a key."),
        (Keys, _) => new("레코드를 키 없이 보내세요.", "Send the records without keys."),
        (Acks, _) => new($"acks={AcksSetting} 설정으로 보내세요.", $"Send with acks={AcksSetting}."),
        (Idempotence, _) => new("멱등성 프로듀서를 사용하세요.", "Use an idempotent producer."),
        (Compression, _) => new($"레코드를 {Value} 방식으로 압축하세요.", $"Compress the records with {Value}."),
        _ => new("모든 레코드를 트랜잭션 안에서 쓰세요.", "Write every record in a transaction."),
    };

    /// <summary>What the broker saw of a program that does not meet the requirement of this name.</summary>
    internal LocalizedText DescribeMismatch() => (Name, Value) switch
    {
        (Members, "0") or (Assignor, "") => new("그룹에 참여한 컨슈머가 없습니다.", "No consumer joined a group."),
        (Members, _) => new($"그룹에 동시에 있던 컨슈머는 최대 {Value}개입니다.", $"The most consumers in the group at one time was {Value}."),
        (Assignor, BrokerAssignor) => new("group.protocol=consumer를 사용했습니다.", "The group used group.protocol=consumer."),
        (Assignor, _) => new($"그룹이 {Value} 할당 전략을 사용했습니다.", $"The group used the {Value} assignor."),
        (Start, "") => new("입력 토픽을 읽은 컨슈머가 없습니다.", "No consumer read the input topic."),
        (Start, _) => new("컨슈머가 토픽의 처음(earliest)부터 읽기 시작했습니다.", "The consumer started at the beginning of the topic (earliest)."),
        (Idle, _) => new(
            $"입력을 {IdleSeconds}초 이상 보내지 않는 사이에 프로그램이 종료되었거나 읽기를 멈췄습니다.",
            $"The program exited or stopped reading while there was no input for {IdleSeconds} s or more."),
        (CommitEvery, TooOften) => new("요구한 것보다 훨씬 자주 커밋했습니다.", "The program committed far more often than that."),
        (CommitEvery, _) => new(
            "그만큼의 레코드가 도착해도 바로 커밋하지 않았습니다. 타이머에 맞춰 커밋했거나, 더 드물게 커밋했거나, 커밋하지 않았습니다.",
            "That many records did not lead to a commit. The program committed on a timer, less often, or not at all."),
        (Commits, BatchCommits) => new(
            "함께 가져온 레코드를 한 번에 커밋했습니다. KafkaJS의 자동 커밋이 이렇게 동작합니다.",
            "Records that were fetched together got a single commit, as with the auto-commit of KafkaJS."),
        (Commits, _) => new("레코드를 처리한 직후가 아니라 타이머에 맞춰 커밋했거나 커밋하지 않았습니다.", "Records were committed on a timer, or not at all."),
        (_, "") => new("프로그램이 쓴 레코드가 없습니다.", "The program wrote no records."),
        (Keys, "always") => new("레코드에 키가 있습니다.", "The records had keys."),
        (Keys, "never") => new("레코드에 키가 없습니다.", "The records had no keys."),
        (Keys, _) => new("일부 레코드에만 키가 있습니다.", "Only some records had keys."),
        (Acks, _) => new($"acks={AcksSetting} 설정으로 보냈습니다.", $"The program sent with acks={AcksSetting}."),
        (Idempotence, _) => new("멱등성 없이 보낸 레코드가 있습니다.", "Records were sent without idempotence."),
        (Compression, "none") => new("레코드를 압축하지 않았습니다.", "The records were not compressed."),
        (Compression, _) => new($"레코드를 {Value} 방식으로 압축했습니다.", $"The records were compressed with {Value}."),
        _ => new("트랜잭션 밖에서 쓴 레코드가 있습니다.", "Records were written outside a transaction."),
    };

    private int? ReadNumber(string name) =>
        Name == name && int.TryParse(Value, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : null;

    private string AcksSetting => Value.Replace("none", "0", StringComparison.Ordinal).Replace("leader", "1", StringComparison.Ordinal);
}
