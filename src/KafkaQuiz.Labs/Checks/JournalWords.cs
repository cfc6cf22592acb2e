using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>The sentences of <see cref="JournalChecks"/>.</summary>
internal static class JournalWords
{
    public static Phrase Expected(GroupRead check)
    {
        var conditions = ListConditions(check).ToList();
        if (conditions.Count == 0) return ExpectedCount(check);

        bool isCountImplied = check is { Value: null, IsFirstTime: false, Records: { AtLeast: 1, AtMost: null, EqualTo: null, Not: null } };
        return Words.Join(isCountImplied ? conditions : conditions.Prepend(ExpectedCount(check)));
    }

    /// <summary>The Korean word has its object particle.</summary>
    public static Phrase NameField(string field) => field switch
    {
        "key" => new("키를", "keys"),
        "timestamp" => new("타임스탬프를", "timestamps"),
        "headers" => new("헤더를", "headers"),
        "partition" => new("파티션 번호를", "partition numbers"),
        _ => new("오프셋을", "offsets"),
    };

    private static IEnumerable<Phrase> ListConditions(GroupRead check)
    {
        var (target, since) = (Words.Target(check.Topic, check.Partition), Words.From(check.Since));
        if (check.FromStart)
        {
            yield return Words.Text(
                $"{since.Ko}{Reader(check).Ko} {target.Ko}의 레코드를 처음부터 읽어{Must}",
                $"{Reader(check).En} {Must} have read {target.En} from the beginning{since.En}.");
        }

        if (check.Showing is { } field)
        {
            var name = NameField(field);
            yield return Words.Text(
                $"{since.Ko}이 페이지의 터미널에서 {target.Ko}의 레코드를 읽으면서 {name.Ko} 함께 출력해{Must}",
                $"A consumer in this page's terminal {Must} have printed records of {target.En} with their {name.En}{since.En}.");
        }

        if (check.Consumers is not { } consumers) yield break;
        var group = check.IsAnyConsumer ? Words.None : Words.Text($"{check.Group} 그룹의 ", $" of group {check.Group}");
        yield return Words.Text(
            $"{since.Ko}{group.Ko}컨슈머 {consumers}개 이상이 각각 {target.Ko}의 레코드를 받아{Must}",
            $"At least {Words.Many(consumers, "consumer")}{group.En} {Must} each have received records from {target.En}{since.En}.");
    }

    private static Phrase ExpectedCount(GroupRead check)
    {
        var (target, since) = (Words.Target(check.Topic, check.Partition), Words.From(check.Since));
        var (wanted, which) = (Words.Counted(check.Records, "개", Noun(check)), Filter(check));
        return Words.Text(
            $"{since.Ko}{Reader(check).Ko} {target.Ko}에서 {which.Ko}레코드를 {wanted.Ko} 읽어{Must}",
            $"{Reader(check).En} {Must} have read {wanted.En}{which.En} from {target.En}{since.En}.");
    }

    /// <summary>It does not name the partition, which a task may ask for.</summary>
    public static Phrase Observed(GroupRead check, long count)
    {
        var (which, since) = (Filter(check), Words.From(check.Since));
        string read = count == 0 ? "읽지 않았습니다." : $"{Words.Number(count)}개 읽었습니다.";
        return Words.Text(
            $"{since.Ko}{Reader(check).Ko} {which.Ko}레코드를 {read}",
            $"{Reader(check).En} has read {Words.ManyOrNo(count, Noun(check))}{which.En}{since.En}.");
    }

    private static string Noun(GroupRead check) => check.IsFirstTime ? "new record" : "record";

    private static Phrase Filter(GroupRead check)
    {
        var filter = Words.RecordFilter(null, check.Value);
        return check.IsFirstTime ? new($"{filter.Ko}새 ", filter.En) : filter;
    }

    private static Phrase Reader(GroupRead check)
    {
        if (check is { IsAssigned: false, FromOffset: null, User: null, ReadCommitted: null })
            return check.IsAnyConsumer ? new("컨슈머가", "Your consumer") : new($"{check.Group} 그룹이", $"Group {check.Group}");

        var group = check.IsAnyConsumer ? Words.None : Words.Text($"{check.Group} 그룹에서 ", $" of group {check.Group}");
        var assigned = check.IsAssigned ? Words.Text("파티션을 직접 지정한 ", " that is given just one partition") : Words.None;
        var start = Words.None;
        if (check.FromOffset is { } offset)
        {
            var wanted = Words.Wanted($"{offset}", Words.Text($"{offset}번 오프셋", $"offset {offset}"), "정해진 오프셋", "the task's offset");
            start = Words.Text($"{wanted.Ko}에서 시작한 ", $" starting at {wanted.En}");
        }

        var user = check.User is { } name ? Words.Text($"{name} 사용자로 로그인한 ", $" logged in as {name}") : Words.None;
        var isolation = check.ReadCommitted is { } isCommitted ? DescribeIsolation(isCommitted) : Words.None;
        return Words.Text(
            $"{group.Ko}{user.Ko}{assigned.Ko}{start.Ko}{isolation.Ko}컨슈머가",
            $"A consumer{group.En}{user.En}{isolation.En}{assigned.En}{start.En}");
    }

    private static Phrase DescribeIsolation(bool isCommitted)
    {
        string level = isCommitted ? "read_committed" : "read_uncommitted";
        return Words.Text($"{level} ", $" using {level}");
    }

    public static Phrase Expected(CommitBy check)
    {
        var target = Words.Target(check.Topic, check.Partition);
        var reader = check.FromStart
            ? Words.Text("레코드를 처음부터 읽은 컨슈머", "a consumer that read the records from the start")
            : Words.Text("레코드를 실제로 읽은 컨슈머", "a consumer that read the records");
        var committer = check.By == Committer.Reader
            ? reader
            : Words.Text("레코드를 읽지 않은 도구나 클라이언트", "a tool or a client that did not read the records");
        return Words.Text(
            $"{check.Group} 그룹의 {target.Ko} 오프셋은 {committer.Ko}가 커밋해{Must}",
            $"The offset of group {check.Group} on {target.En} {Must} be committed by {committer.En}.");
    }

    /// <summary>Who committed, given the partitions whose offset was set without reading.</summary>
    public static Phrase Committers(IEnumerable<string> unreadPartitions)
    {
        string names = Words.Few(unreadPartitions);
        return names.Length == 0
            ? Words.Text("레코드를 읽은 컨슈머가 오프셋을 커밋했습니다.", "The offsets were committed by a consumer that read the records.")
            : Words.Text(
                $"{names} 파티션의 오프셋이 레코드를 다 읽지 않은 채 옮겨졌습니다. 오프셋을 재설정하거나 건너뛴 것은 읽은 것으로 보지 않습니다.",
                $"The group moved past records of {names} without reading them. Resetting or skipping ahead does not count as reading.");
    }

    public static Phrase Expected(CommitAfter check) => check.First || check.Every
        ? Words.Text(
            $"{check.Group} 그룹은 언제나 {check.Results} 토픽에 결과를 쓴 다음에 커밋해{Must}",
            $"Group {check.Group} {Must} always commit after writing the results to topic {check.Results}.")
        : Words.Text(
            $"{check.Group} 그룹은 {check.Results} 토픽에 마지막 결과를 쓴 다음에 커밋해{Must}",
            $"Group {check.Group} {Must} commit after writing the last result to topic {check.Results}.");

    public static Phrase Expected(RecordsSent check)
    {
        var (target, since) = (Words.Target(check.Topic, check.Partition), Words.From(check.Since));
        var acks = SentWith(check);
        if (check.Refused)
        {
            var error = check.Error is { } name
                ? Words.Wanted(name, Words.Text($"{name} 오류로 ", $" with {name}"), "해당 오류로 ", " with the expected error")
                : Words.None;
            return Words.Sentence(
                $"{since.Ko}{target.Ko}에 {acks.Ko}쓰기가 {error.Ko}거부된 적이 {Words.MustExist(check.Count, "번")}",
                $"{target.En} {Must} have rejected {Words.Counted(check.Count, "번", "write").En}{acks.En}{error.En}{since.En}.");
        }
        var which = Words.RecordFilter(check.Key, check.Value);
        var recompressed = check.Recompressed ? Words.Text("브로커가 다시 압축한 ", " that the broker recompressed") : Words.None;
        var wanted = Words.Counted(check.Count, "개", "record");
        return Words.Sentence(
            $"{since.Ko}{target.Ko}에 {acks.Ko}{recompressed.Ko}{which.Ko}레코드가 {Words.MustExist(check.Count)}",
            $"{target.En} {Must} have received {wanted.En}{acks.En}{recompressed.En}{which.En}{since.En}.");
    }

    public static Phrase Observed(RecordsSent check, long count)
    {
        if (check.Refused)
        {
            var reason = check.Error is null ? Words.None : Words.Text("재현해야 할 오류로 ", " with the error that you must provoke");
            return Words.Text(
                $"{check.Topic} 토픽에서 {SentWith(check).Ko}쓰기가 {reason.Ko}거부된 적이 {Words.Exist(count, "번")}",
                $"Topic {check.Topic} has rejected {Words.ManyOrNo(count, "write")}{SentWith(check).En}{reason.En}.");
        }

        var (since, acks, which) = (Words.From(check.Since), SentWith(check), Words.RecordFilter(check.Key, check.Value));
        string written = count == 0 ? "기록되지 않았습니다." : $"{Words.Number(count)}개 기록되었습니다.";
        return check.Recompressed
            ? Words.Text($"브로커가 다시 압축한 레코드가 {Words.Exist(count)}", $"The broker has recompressed {Words.ManyOrNo(count, "record")}.")
            : Words.Text(
                $"{since.Ko}{check.Topic} 토픽에 {acks.Ko}{which.Ko}레코드가 {written}",
                $"Topic {check.Topic} has received {Words.ManyOrNo(count, "record")}{acks.En}{which.En}{since.En}.");
    }

    private static Phrase SentWith(RecordsSent check)
    {
        string value = check.Acks < 0 ? "all" : $"{check.Acks}";

        // Without the comma, the Korean clause would describe the key or value that follows it.
        string comma = !check.Refused && (check.Key ?? check.Value) is not null ? "," : "";
        if ((check.ClientId ?? check.User) is not null)
        {
            var sender = (check.ClientId, check.User) switch
            {
                (var client, null) => Words.Text($"{client} 클라이언트", $"client {client}"),
                (null, var user) => Words.Text($"{user} 사용자", $"user {user}"),
                var (client, user) => Words.Text($"{user} 사용자의 {client} 클라이언트", $"client {client} of user {user}"),
            };
            var acks = check.Acks is null ? Words.None : Words.Text($"acks={value}로 ", $" with acks={value}");
            return Words.Text($"{sender.Ko}가 {acks.Ko}보낸{comma} ", $" sent by {sender.En}{acks.En}");
        }
        return check.Acks is null ? Words.None : Words.Text($"acks={value}로 보낸{comma} ", $" sent with acks={value}");
    }

    public static EventName Events(CreationStalled check) => new(
        $"활성 컨트롤러가 없을 때 {check.Topic} 토픽을 만들려고 한", "attempt", $" to create topic {check.Topic} without an active controller");

    public static EventName Events(RecordsDeleted check)
    {
        var target = Words.Target(check.Topic, check.Partition);
        var cause = check.By switch
        {
            "retention" => Words.Text("보존 정책으로 ", " by retention"),
            "request" => Words.Text("수동으로 ", " by hand"),
            _ => Words.None,
        };
        return new($"{target.Ko}의 레코드가 {cause.Ko}삭제된", "deletion", $" of records{cause.En} in {target.En}")
        {
            Passive = new($"records of {target.En}", "have", $"deleted{cause.En}"),
        };
    }

    public static EventName Events(BrokerEvent check)
    {
        var broker = check.Broker is { } id ? Words.Brokers([id]) : Words.Text("브로커", "a broker");
        var what = check.What is ["stopped"]
            ? Words.Text("정상 종료", "shut down cleanly")
            : Words.Join(check.What.Select(NodeEvent), " 또는 ", " or ");
        return new($"{broker.Ko}가 {what.Ko}된", "occasion", $" on which {broker.En} was {what.En}")
        {
            Passive = new(broker.En, "has", what.En),
        };
    }

    public static EventName Events(LeaderElected check)
    {
        var causes = Words.Join(check.Cause.Select(ElectionCause), " 또는 ", " or ");
        var named = Words.Text($"{causes.Ko} 때문에 ", $" caused by {causes.En}");
        var cause = check.Cause switch
        {
            [] => Words.None,

            // The other causes name a tool or a setting, which the learner may have to find.
            ["lost"] => named,
            _ => Words.Wanted(string.Join(", ", check.Cause), named, "과제에서 요구한 방법으로 ", " made in the way that the task asks for"),
        };
        if (check.Topic is not { } topic) return new($"활성 컨트롤러가 {cause.Ko}바뀐", "change", $" of the active controller{cause.En}");
        var target = Words.Target(topic, check.Partition);
        return new($"{target.Ko}의 리더가 {cause.Ko}바뀐", "leader change", $" in {target.En}{cause.En}");
    }

    public static EventName Events(TransactionEnded check)
    {
        var ends = Words.Join(check.How.Select(TransactionEnd), " 또는 ", " or ");
        var how = check.How.Count == 0 ? Words.None : Words.Text($"{ends.Ko}으로 ", $" in {ends.En}");
        return new($"트랜잭션이 {how.Ko}끝난", "transaction", $" that ended{how.En}");
    }

    private static Phrase NodeEvent(string what) => what switch
    {
        "stopped" => new("정상 종료", "stopped"),
        "killed" => new("강제 종료", "killed"),
        "hung" => new("일시 정지", "suspended"),
        "slow" => new("지연", "slowed down"),
        "cut-off" => new("네트워크에서 단절", "cut off"),
        "started" => new("시작", "started"),
        "healed" => new("복구", "healed"),
        _ => Phrase.Same(what),
    };

    private static Phrase ElectionCause(string cause) => cause switch
    {
        "lost" => new("브로커 중단", "the loss of the leader"),
        "preferred" => new("선호 리더 선출", "a preferred leader election"),
        "balanced" => new("자동 리더 리밸런스", "automatic leader rebalancing"),
        "reassigned" => new("재할당", "a reassignment"),
        "unclean" => new("언클린 리더 선출", "an unclean election"),
        "returned" => new("복제본의 복귀", "the return of a replica"),
        _ => Phrase.Same(cause),
    };

    private static Phrase TransactionEnd(string how) => how switch
    {
        "commit" => new("커밋", "a commit"),
        "abort" => new("중단", "an abort"),
        "timeout" => new("타임아웃", "a timeout"),
        _ => Phrase.Same(how),
    };

    internal sealed record PassiveParts(Wording Subject, string Auxiliary, Wording Participle);

    /// <summary>A kind of event that a check counts.</summary>
    /// <param name="KoreanClause">What happened, in the form that precedes 적이.</param>
    /// <param name="Noun">The English noun, in the singular.</param>
    /// <param name="Detail">What follows the noun.</param>
    internal sealed record EventName(Wording KoreanClause, string Noun, Wording Detail)
    {
        /// <summary>The parts of a passive English sentence, for events whose noun reads badly.</summary>
        public PassiveParts? Passive { get; init; }

        public Phrase Expected(NumberCondition count, Since? since)
        {
            Wording english = $"there {Must} have been {Words.Counted(count, "번", Noun).En}{Detail}";
            if (Passive is { } passive && count is { AtLeast: 1, EqualTo: null, AtMost: null, Not: null, IsSecret: false })
                english = $"{passive.Subject} {Must} have been {passive.Participle}";

            return Words.Sentence(
                $"{Words.From(since).Ko}{KoreanClause} 적이 {Words.MustExist(count, "번")}", $"{english}{Words.From(since).En}.");
        }

        public Phrase Observed(long count, Since? since)
        {
            Wording english = $"there {(count == 1 ? "has" : "have")} been {Words.ManyOrNo(count, Noun)}{Detail}";
            if (Passive is var (subject, auxiliary, participle))
            {
                if (count == 0) english = $"{subject} {auxiliary} not been {participle}";
                else english = $"{subject} {auxiliary} been {participle} {Words.Times(count)}";
            }

            return Words.Sentence($"{Words.From(since).Ko}{KoreanClause} 적이 {Words.Exist(count, "번")}", $"{english}{Words.From(since).En}.");
        }
    }
}
