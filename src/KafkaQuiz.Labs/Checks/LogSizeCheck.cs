using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class LogSizeCheck
{
    public static CheckVerdict Evaluate(LogSize check, Scene scene)
    {
        var wanted = Words.Counted(check.Bytes, "바이트", "byte");
        var (target, since) = (Words.Target(check.Topic, check.Partition), Words.From(check.Since));
        var on = check.Broker is { } broker ? Words.Text($"{broker}번 브로커에 있는 ", $" on broker {broker}") : Words.None;
        var what = (check.Total, check.Since) switch
        {
            (true, null) => Words.Text("전체 크기", "the total size of"),
            (true, _) => Words.Text("전체 크기 증가량", "the total growth of"),
            (false, null) => Words.Text("복제본별 크기", "the size of each replica of"),
            _ => Words.Text("복제본별 크기 증가량", "the growth of each replica of"),
        };
        var subject = Words.Text($"{since.Ko}{on.Ko}{target.Ko}의 {what.Ko}", $"{what.En} {target.En}{on.En}{since.En}");
        var expected = Words.Sentence($"{subject.Ko}이 {Words.MustBe(wanted.Ko)}", $"{subject.En} {Must} be {wanted.En}.");
        if (!TryReplicas(scene, scene.Now, check.Topic, check.Partition, check.Broker, expected, out var replicas, out var source, out var verdict)) return verdict;
        var sizes = replicas.ToDictionary(replica => (replica.Broker, replica.Replica.Partition), replica => replica.Replica.Size);
        if (check.Since is not null)
        {
            if (!scene.TryFrom(check.Since, check.Topic, expected, source, out var from, out verdict)) return verdict;
            if (scene.SameTopicThen(from, check.Topic) is not null)
            {
                if (!TryReplicas(scene, from, check.Topic, check.Partition, check.Broker, expected, out var before, out _, out verdict)) return CheckVerdict.Unknown(verdict.Fault ?? new NotGradable(NotGradableCause.NotCollected, $"sizes of {check.Topic} then"), expected, source);
                foreach (var (id, replica) in before)
                {
                    if (sizes.ContainsKey((id, replica.Partition))) sizes[(id, replica.Partition)] -= replica.Size;
                }
            }
        }
        if (check.Total)
        {
            var sum = sizes.Values.Sum();
            var amount = SizeWords.Exact(sum);
            var total = Words.Sentence($"{subject.Ko}은 {amount.Ko}입니다.", $"{subject.En} is {amount.En}.");
            var whole = Subject.OfTopic(check.Topic, check.Partition).Number(Quantities.Size, sum, check.Bytes);
            return CheckVerdict.Of(whole, expected, Words.Withheld(check, total, subject), source);
        }
        var off = sizes.Where(size => !check.Bytes.Holds(size.Value)).ToList();
        var listed = (off.Count > 0 ? off : [.. sizes]).OrderBy(size => size.Key).Take(8);
        var observed = Words.Join(listed.Select(size => Describe(check, size.Key.Broker, size.Key.Partition, size.Value)));
        var measured = sizes.Select(size =>
            Subject.OfBroker(size.Key.Broker, check.Topic, size.Key.Partition).Number(Quantities.Size, size.Value, check.Bytes));
        return CheckVerdict.OfShare(measured, expected, Words.Withheld(check, observed, subject), source);
    }

    /// <summary>The replicas of a topic with their brokers, those on the move left out; else the verdict to return.</summary>
    public static bool TryReplicas(
        Scene scene,
        ClusterEvidence evidence,
        string topic,
        int? partition,
        int? broker,
        Phrase expected,
        out IReadOnlyList<(int Broker, ReplicaSeen Replica)> replicas,
        out Source source,
        out CheckVerdict verdict)
    {
        (replicas, source, verdict) = ([], scene.Now.Cluster.Source, null!);
        if (!Scene.TryRead(evidence.Topics, topic, expected, out var described, out var unknown)) return Is(unknown, out verdict);
        if (described.Value is not { } seen) return Is(CheckVerdict.NoTopic(topic, expected, described.Source), out verdict);
        var found = new List<(int, ReplicaSeen)>();
        var live = (evidence.Cluster.Value?.Brokers ?? []).Select(one => one.Id).ToHashSet();
        if (broker is { } named && !live.Contains(named)) return Is(CheckVerdict.NoBroker(named, expected, evidence.Cluster.Source), out verdict);
        var on = seen.Partitions.Where(p => partition is null || p.Partition == partition).SelectMany(p => p.Replicas).Distinct();
        // A broker that is down tells no sizes; those of the others count.
        foreach (var id in on.Where(id => live.Contains(id) && (broker is null || id == broker)))
        {
            if (evidence.LogDirs.GetValueOrDefault($"{id}") is not { } reading) return Is(CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, $"log dirs of broker {id}"), expected), out verdict);
            if (reading.Fault is { } fault) return Is(CheckVerdict.Unknown(fault, expected, reading.Source), out verdict);
            source = reading.Source;
            found.AddRange((reading.Value?.Dirs ?? []).SelectMany(dir => dir.Replicas)
                .Where(replica => replica.Topic == topic && !replica.Future && (partition is null || replica.Partition == partition)).Select(replica => (id, replica)));
        }
        replicas = found;
        if (found.Count > 0) return true;
        var nothing = broker is { } one ? Words.NoReplica(one, Words.Target(topic, partition)) : Words.NoPartition(topic, partition ?? 0);
        return Is(CheckVerdict.Of(Subject.OfTopic(topic, partition).Missing(Quantities.Replicas), expected, nothing, source), out verdict);
    }

    private static Phrase Describe(LogSize check, int broker, int partition, long bytes)
    {
        var target = Words.Target(check.Topic, partition);
        var amount = SizeWords.Exact(bytes);
        var verb = check.Since is null ? Words.Text("입니다", "takes up") : Words.Text(" 늘었습니다", "has grown by");
        return Words.Sentence(
            $"{broker}번 브로커에 있는 {target.Ko}의 크기는 {amount.Ko}{verb.Ko}.",
            $"{target.En} {verb.En} {amount.En} on broker {broker}.");
    }

    private static bool Is(CheckVerdict verdict, out CheckVerdict given)
    {
        given = verdict;
        return false;
    }
}
