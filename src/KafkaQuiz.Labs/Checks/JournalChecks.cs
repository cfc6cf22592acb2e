using System.Diagnostics.CodeAnalysis;
using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Tallies;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Checks of how the work was done, by the journal of a practice cluster.</summary>
internal static class JournalChecks
{
    /// <summary>Of a commit that no member of the group made: a tool did, or a consumer that took its partitions by itself.</summary>
    private const string Outside = "outside";

    public static CheckVerdict Evaluate(GroupRead check, Scene scene)
    {
        var expected = JournalWords.Expected(check);
        if (!TryRead(scene, check.Since, check.Topic, expected, out var events, out var source, out var unknown)) return unknown;
        RecordDigest? digest = null;
        if (Places(check) is { } places && !RecordDigests.TryRead(scene, places, expected, out _, out digest, out unknown)) return unknown;
        long CountRecords(List<JournalEvent> reads) =>
            digest is null ? reads.GroupBy(entry => entry.Partition).Sum(Different) : Among(digest, reads);

        var read = ListReads(check, events);
        long count = CountRecords(read);
        if (check.IsFirstTime || check.Earlier is not null)
        {
            if (!TryRead(scene, null, check.Topic, expected, out var history, out _, out unknown)) return unknown;
            var everRead = ListReads(check, history);
            long before = CountRecords([.. everRead.Except(read)]);
            long ahead = check.Earlier?.CountAhead(before) ?? 0;
            long fresh = CountRecords(everRead) - before + ahead;
            count = check.IsFirstTime ? fresh : Math.Max(count, fresh);
            if (ahead > 0) (read, events) = (everRead, history);
        }

        var measured = Subject.OfGroup(check.Group, check.Topic, check.Partition).Number(Quantities.RecordsRead, count, check.Records);
        if (ReadConditions.FindFailure(check, read, events, scene, source) is not { } failure)
            return CheckVerdict.Of(measured, expected, JournalWords.Observed(check, count), source);

        // The wrong number is reported first, but accepting it must not waive the other conditions.
        return measured.IsMet
            ? failure with { Measurements = failure.Fault is null ? [measured, .. failure.Measurements] : [] }
            : CheckVerdict.Of([measured, .. failure.Measurements], expected, JournalWords.Observed(check, count), source);
    }

    public static CheckVerdict Evaluate(CommitBy check, Scene scene)
    {
        var expected = JournalWords.Expected(check);
        if (!TryRead(scene, null, check.Topic, expected, out var events, out var source, out var unknown)) return unknown;
        var last = events.Where(one => one.Kind == JournalKind.Committed && one.Group == check.Group && one.IsOf(check.Topic, check.Partition))
            .GroupBy(one => one.Partition).Select(commits => commits.MaxBy(one => one.Last)!).OrderBy(one => one.Partition).ToList();
        if (last.Count == 0)
        {
            var missing = Subject.OfGroup(check.Group, check.Topic, check.Partition).Missing(Quantities.CommittedOffset);
            return CheckVerdict.Of(missing, expected, Words.NoCommit(check.Group, Words.Target(check.Topic, check.Partition)), source);
        }
        var byReader = last.ToDictionary(
            commit => commit,
            commit => IsByReader(commit, events) && (!check.FromStart || WasReadFromStart(commit, events)));
        var measured = byReader.Select(commit => MeasureCommitter(check, commit.Key.Partition, commit.Value));
        var unread = byReader.Where(commit => !commit.Value).Select(commit => Words.Of(check.Topic, commit.Key.Partition));
        return CheckVerdict.OfShare(measured, expected, JournalWords.Committers(unread), source);
    }

    public static Measurement MeasureCommitter(CommitBy check, int? partition, bool isByReader)
    {
        var wanted = new TextCondition(EqualTo: check.By == Committer.Reader ? "reader" : "tool");
        return Subject.OfGroup(check.Group, check.Topic, partition).Text(Quantities.Committer, isByReader ? "reader" : "tool", wanted);
    }

    public static CheckVerdict Evaluate(CommitAfter check, Scene scene)
    {
        var expected = JournalWords.Expected(check);
        if (!TryRead(scene, null, check.Topic, expected, out var events, out var source, out var unknown)) return unknown;
        var commits = events.Where(one => one.Kind == JournalKind.Committed && one.Group == check.Group && one.Topic == check.Topic).ToList();
        var commit = commits.MaxBy(one => one.Last);
        var result = events.Where(one => one.Kind == JournalKind.Written && one.Topic == check.Results).MaxBy(one => one.Last);
        // In a transaction both come into force at once, whichever was sent first.
        var isAfter = commit is not null && (result is null || commit.Last > result.Last || commit.What == "transaction");
        var ranAhead = check.First && BeganWithACommit(check, commits, events);
        var group = Subject.OfGroup(check.Group, check.Topic);
        if (check.Every && !ranAhead && LargestLead(commits) is > 0 and var lead)
        {
            var atRisk = Words.Text(
                $"커밋이 결과보다 레코드 {Words.Number(lead)}개만큼 앞선 순간이 있었습니다.",
                $"At one point the commits were {Words.Many(lead, "record")} ahead of the results.");
            return CheckVerdict.Of(group.Number(Quantities.CommitLead, lead, new(EqualTo: 0)), expected, atRisk, source);
        }
        var observed = commit is null ? Words.NoCommit(check.Group, Words.Target(check.Topic))
            : ranAhead ? Words.Text("결과를 하나도 쓰지 않은 채 첫 커밋을 했습니다.", "The first commit came before any result was written.")
            : isAfter ? Words.Text("결과를 쓴 뒤에 커밋했습니다.", "The group committed after the results were written.")
            : Words.Text("마지막 커밋 뒤에도 결과가 기록되었습니다.", "Results were written after the last commit.");
        string? order = commit is null ? null : ranAhead ? "first" : isAfter ? "after" : "before";
        return CheckVerdict.Of(group.Text(Quantities.CommitOrder, order, new(EqualTo: "after")), expected, observed, source);
    }

    /// <summary>
    /// Whether the group came to a record before there was any result: a crash at that moment would have lost it. A group that was taken back to the start begins anew, as after a trial.
    /// </summary>
    private static bool BeganWithACommit(CommitAfter check, List<JournalEvent> commits, IReadOnlyList<JournalEvent> events)
    {
        // A journal that has forgotten how the results began does not tell what came first.
        if (!events.Any(one => one.Kind == JournalKind.Topic && one.Topic == check.Results && one.What == "created")) return false;
        var first = SinceLastReset(commits).MinBy(one => one.Number);
        return first is not null && !events.Any(one => one.Kind == JournalKind.Written && one.Topic == check.Results && one.Number < first.Number);
    }

    /// <summary>The most records that a crash right after a commit would have lost.</summary>
    private static long LargestLead(List<JournalEvent> commits) =>
        SinceLastReset(commits).Select(commit => commit.Lead ?? commit.From ?? 0).DefaultIfEmpty().Max();

    /// <summary>The commits outside transactions that moved the group on since it was last reset to the start.</summary>
    private static IEnumerable<JournalEvent> SinceLastReset(List<JournalEvent> commits)
    {
        var resets = commits.Where(reset =>
            reset.To == 0 && commits.Any(other => other.To > 0 && other.Partition == reset.Partition && other.Number < reset.Last));
        long lastReset = resets.Select(reset => reset.Last).DefaultIfEmpty(-1).Max();
        return commits.Where(commit => commit.To > 0 && commit.What != "transaction" && commit.Number > lastReset);
    }

    public static CheckVerdict Evaluate(TopicInherited check, Scene scene)
    {
        var expected = Words.Text(
            $"{check.Topic} 토픽을 만들 때 파티션 수와 복제 계수를 생략해{Must}",
            $"Topic {check.Topic} {Must} be created without a partition count or replication factor.");
        if (!TryRead(scene, null, check.Topic, expected, out var events, out var source, out var unknown)) return unknown;
        bool inherited = events.Any(entry => entry.Kind == JournalKind.Topic && entry.Topic == check.Topic && entry.What == "inherited");
        var observed = inherited
            ? Words.Text($"{check.Topic} 토픽은 기본값으로 만들어졌습니다.", $"Topic {check.Topic} was created with the defaults.")
            : Words.Text(
                $"파티션 수와 복제 계수를 생략하고 {check.Topic} 토픽을 만든 기록이 없습니다.",
                $"Topic {check.Topic} has not been created with both the partition count and the replication factor left out.");
        var measured = Subject.OfTopic(check.Topic).Truth(Quantities.CreatedWithDefaults, inherited, wanted: true);
        return CheckVerdict.Of(measured, expected, observed, source);
    }

    public static CheckVerdict Evaluate(CreatedAfterFailover check, Scene scene)
    {
        var expected = Words.Text(
            $"{check.Topic} 토픽은 활성 컨트롤러가 바뀐 뒤 노드가 멈춰 있는 동안 만들어{Must}",
            $"Topic {check.Topic} {Must} be created after the controller failover, while the node is down.");
        if (!TryRead(scene, null, null, expected, out var events, out var source, out var unknown)) return unknown;

        var creation = events.LastOrDefault(
            entry => entry is { Kind: JournalKind.Topic, What: "created" } && entry.Topic == check.Topic);
        var earlier = events.Where(entry => entry.Number < creation?.Number).ToList();
        var election = earlier.FindLast(entry => entry is { Kind: JournalKind.Elected, Topic: null });
        bool holds = earlier.Where(entry => entry.Kind == JournalKind.Node)
            .GroupBy(entry => entry.Broker)
            .Select(history => history.Last())
            .Any(latest => latest.What is "stopped" or "killed" or "hung" or "cut-off" && latest.Number < election?.Number);
        var observed = holds
            ? Words.Text($"{check.Topic} 토픽은 노드가 멈춰 있는 동안 만들어졌습니다.", $"Topic {check.Topic} was created while the node was down.")
            : Words.Text($"노드가 멈춰 있는 동안 {check.Topic} 토픽을 만든 기록이 없습니다.", $"Topic {check.Topic} was not created while the node was down.");
        var measured = Subject.OfTopic(check.Topic).Truth(Quantities.CreatedAfterFailover, holds, wanted: true);
        return CheckVerdict.Of(measured, expected, observed, source);
    }

    public static CheckVerdict Evaluate(CreationStalled check, Scene scene)
    {
        var attempts = JournalWords.Events(check);
        var expected = attempts.Expected(check.Count, check.Since);
        if (!TryRead(scene, check.Since, null, expected, out var events, out var source, out var unknown)) return unknown;
        var count = events.Where(one => one.Kind == JournalKind.Refused && one.Topic == check.Topic && one.Partition is null).Sum(one => one.To ?? 0);
        var measured = Subject.OfTopic(check.Topic).Number(Quantities.Events, count, check.Count);
        return CheckVerdict.Of(measured, expected, attempts.Observed(count, check.Since), source);
    }

    public static CheckVerdict Evaluate(RecordsSent check, Scene scene)
    {
        var expected = JournalWords.Expected(check);
        if (!TryRead(scene, check.Since, check.Topic, expected, out var events, out var source, out var unknown)) return unknown;
        var sent = events.Where(one => one.Kind == (check.Refused ? JournalKind.Refused : JournalKind.Written)
            && one.IsOf(check.Topic, check.Partition) && one.Partition is not null
            && (check.Acks is null || one.Acks == check.Acks)
            && (check.ClientId is null || one.Client == check.ClientId)
            && IsBy(check.User, one)
            && (!check.Recompressed || one.What == "recompressed")
            && (check.Error is null || string.Equals(one.What, check.Error, StringComparison.OrdinalIgnoreCase))).ToList();
        var count = check.Refused ? sent.Sum(one => one.To ?? 0) : sent.GroupBy(one => one.Partition).Sum(Different);
        if (Places(check) is { } places)
        {
            if (!RecordDigests.TryRead(scene, places, expected, out _, out var digest, out unknown)) return unknown;
            count = Among(digest, sent);
        }
        var measured = Subject.OfTopic(check.Topic, check.Partition).Number(Quantities.RecordsSent, count, check.Count);
        return CheckVerdict.Of(measured, expected, JournalWords.Observed(check, count), source);
    }

    /// <summary>Where the records lie that are meant, if only some are.</summary>
    public static CountQuestion? Places(RecordsSent check) =>
        !check.Refused && (check.Key is not null || check.Value is not null)
            ? new CountQuestion(check.Topic, check.Partition, check.Since, check.Key, check.Value) { WithPlaces = true }
            : null;

    /// <inheritdoc cref="Places(RecordsSent)"/>
    public static CountQuestion? Places(GroupRead check) => check.Value is null ? null : new CountQuestion(check.Topic, check.Partition, null, null, check.Value) { WithPlaces = true };

    /// <summary>How many of the records that are meant lie in any of the ranges.</summary>
    private static int Among(RecordDigest digest, List<JournalEvent> ranges) =>
        (digest.Places ?? []).Count(place => ranges.Exists(one => one.Partition == place.Partition && one.From <= place.Offset && place.Offset < one.To));

    public static CheckVerdict Evaluate(RecordsDeleted check, Scene scene) => Count(
        scene,
        check.Since,
        check.Topic,
        check.Count,
        JournalWords.Events(check),
        entry => entry.Kind == JournalKind.Deleted && entry.IsOf(check.Topic, check.Partition)
            && (check.By is null || entry.What == check.By));

    public static CheckVerdict Evaluate(BrokerEvent check, Scene scene)
    {
        var name = JournalWords.Events(check);
        var expected = name.Expected(check.Count, check.Since);
        if (!TryRead(scene, check.Since, null, expected, out var events, out var source, out var unknown)) return unknown;

        var happened = events.Where(entry => entry.Kind == JournalKind.Node && (check.Broker is null || entry.Broker == check.Broker))
            .Select(entry => entry.What).OfType<string>().ToList();
        int count = happened.Count(check.What.Contains);
        var observed = name.Observed(count, check.Since);
        if (check.What is ["stopped"] && count < check.Count.AtLeast && happened.Contains("killed"))
        {
            var advice = Words.Text(
                "강제 종료(kill -9)는 인정되지 않습니다. 브로커를 다시 시작한 뒤 kafka-server-stop.sh나 옵션 없는 kill로 종료하세요.",
                "A forced stop (kill -9) does not count. Start the broker again, then stop it with kafka-server-stop.sh or a plain kill.");
            observed = Words.Join(observed, advice);
        }

        var subject = check.Broker is { } broker ? Subject.OfBroker(broker) : Subject.Cluster;
        var measured = subject.Number(Quantities.Events, count, check.Count);

        // Accepting a broker that was killed instead of stopped must not accept one that was left running.
        string others = string.Join(',', happened.Except(check.What).Where(what => what is not ("started" or "healed")).Order());
        var instead = measured.IsMet || others.Length == 0 ? null : subject.Condition(Quantities.State, others, isMet: false);
        return CheckVerdict.Of([measured, instead], expected, observed, source);
    }

    public static CheckVerdict Evaluate(LeaderElected check, Scene scene) => Count(
        scene,
        check.Since,
        check.Topic,
        check.Count,
        JournalWords.Events(check),
        entry => entry.Kind == JournalKind.Elected && entry.IsOf(check.Topic, check.Partition) && entry.What != "first"
            && (check.Broker is null || entry.Broker == check.Broker)
            && (check.Cause.Count == 0 || (entry.What is { } cause && check.Cause.Contains(cause))));

    public static CheckVerdict Evaluate(TransactionEnded check, Scene scene) => Count(
        scene,
        check.Since,
        null,
        check.Count,
        JournalWords.Events(check),
        entry => entry.Kind == JournalKind.TransactionEnded && (check.Id is null || entry.Id == check.Id)
            && (check.How.Count == 0 || (entry.What is { } end && check.How.Contains(end))));

    /// <summary>What holds by itself where no journal is kept; null where one is.</summary>
    public static CheckVerdict? NotKept(Scene scene) => scene.Now.Journal is { Fault.Cause: NotGradableCause.NoJournal } none
        ? CheckVerdict.Of(
            Subject.Cluster.Condition(Quantities.Journal, null, isMet: true),
            Words.Text("작업 과정은 연습 클러스터에서만 채점합니다.", "How the work was done is graded only on a practice cluster."),
            Words.Text("이 클러스터에는 작업 과정이 기록되지 않습니다.", "This cluster does not record how the work was done."),
            none.Source)
        : null;

    private static CheckVerdict Count(
        Scene scene, Since? since, string? topic, NumberCondition condition, JournalWords.EventName name, Func<JournalEvent, bool> fits)
    {
        var expected = name.Expected(condition, since);
        if (!TryRead(scene, since, topic, expected, out var events, out var source, out var unknown)) return unknown;
        int count = events.Count(fits);
        var subject = topic is null ? Subject.Cluster : Subject.OfTopic(topic);
        return CheckVerdict.Of(subject.Number(Quantities.Events, count, condition), expected, name.Observed(count, since), source);
    }

    /// <summary>What was noted since then; of a topic that was made again only what was done with the present one.</summary>
    public static bool TryRead(
        Scene scene,
        Since? since,
        string? topic,
        Phrase expected,
        [NotNullWhen(true)] out IReadOnlyList<JournalEvent>? events,
        [NotNullWhen(true)] out Source? source,
        [NotNullWhen(false)] out CheckVerdict? unknown)
    {
        (events, source) = (null, null);
        if (!Scene.TryRead(scene.Now.Journal, "journal", expected, out var reading, out unknown)) return false;
        var position = -1L;
        if (since is not null)
        {
            if (!scene.TryFrom(since, "journal", expected, reading.Source, out var from, out unknown)) return false;
            if (from.Journal?.Value is not { } then)
            {
                unknown = CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, "journal then"), expected, reading.Source);
                return false;
            }
            position = then.Position;
        }
        var all = reading.Value?.Events ?? [];
        var made = topic is null ? -1 : all.Where(one => one.Kind == JournalKind.Topic && one.Topic == topic && one.What == "created").Select(one => one.Number).LastOrDefault(-1);
        (events, source) = ([.. all.Where(one => one.Last > Math.Max(position, made))], reading.Source);
        return true;
    }

    private static bool IsBy(string? user, JournalEvent entry) => user is null || entry.Principal == $"User:{user}";

    private static List<JournalEvent> ListReads(GroupRead check, IReadOnlyList<JournalEvent> events)
    {
        var delivered = check.IsAnyConsumer ? events.Where(entry => entry.Kind == JournalKind.Read) : ReadBy(check.Group, events);
        bool IsInRequiredWay(JournalEvent read) => (!check.IsAssigned || read.Group is null)
            && (check.FromOffset ?? read.From) == read.From
            && IsBy(check.User, read)
            && (check.ReadCommitted ?? read.ReadCommitted) == read.ReadCommitted;
        return [.. delivered.Where(entry => entry.IsOf(check.Topic, check.Partition) && IsInRequiredWay(entry))];
    }

    /// <summary>
    /// Reads by members of the group, and those of consumers that took their partitions by themselves and committed for it.
    /// </summary>
    private static IEnumerable<JournalEvent> ReadBy(string group, IReadOnlyList<JournalEvent> events)
    {
        var clients = events.Where(one => one.Kind == JournalKind.Committed && one.Group == group && one.What == Outside).Select(one => one.Client).ToHashSet();
        return events.Where(one => one.Kind == JournalKind.Read && (one.Group == group || (one.Group is null && clients.Contains(one.Client))));
    }

    /// <summary>
    /// Whether a reader brought the group to that offset: one that finds nothing new afterwards commits the same again. Where a tool put it there, no later look makes up for it.
    /// </summary>
    private static bool IsByReader(JournalEvent commit, IReadOnlyList<JournalEvent> events)
    {
        var same = events.Where(one => one.Kind == JournalKind.Committed && one.Group == commit.Group && one.Topic == commit.Topic && one.Partition == commit.Partition)
            .OrderByDescending(one => one.Last).TakeWhile(one => one.To == commit.To).ToList();
        return same.Any(one => IsOfReader(one, events)) && !same.Any(one => one.What == Outside && !IsOfReader(one, events));
    }

    /// <summary>
    /// The group was sent every record before the commit, and no tool has moved it since it was last at offset 0. The first alone proves
    /// little, because one fetch brings many more records than a consumer may process.
    /// </summary>
    private static bool WasReadFromStart(JournalEvent commit, IReadOnlyList<JournalEvent> events)
    {
        var ofPartition = events.Where(entry => entry.Topic == commit.Topic && entry.Partition == commit.Partition).ToList();
        bool wasMoved = ofPartition.Where(entry => entry.Kind == JournalKind.Committed && entry.Group == commit.Group)
            .OrderByDescending(entry => entry.Last)
            .TakeWhile(entry => entry.To > 0)
            .Any(entry => entry.What == Outside && !IsOfReader(entry, events));
        var reads = ReadBy(commit.Group!, ofPartition).Select(read => read with { To = Math.Min(read.To ?? 0, commit.To ?? 0) });
        return !wasMoved && Different(reads) == commit.To;
    }

    /// <summary>Whoever committed had been given the record before the offset. In a transaction the producer commits for the consumer.</summary>
    private static bool IsOfReader(JournalEvent commit, IReadOnlyList<JournalEvent> events) => events.Any(one =>
        one.Kind == JournalKind.Read && one.Topic == commit.Topic && one.Partition == commit.Partition && one.Number < commit.Last
        && (one.Client == commit.Client || commit.What == "transaction")
        && (one.Group == commit.Group || (one.Group is null && commit.What == Outside)) && one.From < commit.To && one.To >= commit.To);

    /// <summary>Offsets of one partition that lie in any of the ranges.</summary>
    private static long Different(IEnumerable<JournalEvent> ranges)
    {
        var (count, end) = (0L, 0L);
        foreach (var range in ranges.OrderBy(one => one.From))
        {
            count += Math.Max(0, (range.To ?? 0) - Math.Max(end, range.From ?? 0));
            end = Math.Max(end, range.To ?? 0);
        }
        return count;
    }
}
