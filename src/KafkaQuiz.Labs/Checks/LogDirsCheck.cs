using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class LogDirsCheck
{
    public static CheckVerdict Evaluate(LogDirs check, Scene scene)
    {
        var wanted = Words.Counted(check.Count, "개", "log directory");
        var where = check.Broker is { } broker ? Words.Brokers([broker]) : Words.Text("각 브로커", "each broker");
        var which = check.Topic is { } topic ? Words.Text($"{topic} 토픽의 복제본이 있는 ", $" with a replica of topic {topic}") : Words.None;
        var expected = Words.Text(
            $"{where.Ko}에 {which.Ko}로그 디렉터리가 {Words.MustExist(check.Count)}", $"There {Must} be {wanted.En}{which.En} on {where.En}.");
        var live = (scene.Now.Cluster.Value?.Brokers ?? []).Select(one => one.Id).ToList();
        if (check.Broker is { } named && !live.Contains(named)) return CheckVerdict.NoBroker(named, expected, scene.Now.Cluster.Source);
        var brokers = check.Broker is { } only ? [only] : live;
        var counts = new List<(int Broker, List<string> Paths)>();
        Source? source = null;
        foreach (var id in brokers)
        {
            if (!Scene.TryRead(scene.Now.LogDirs, $"{id}", expected, out var reading, out var unknown)) return unknown;
            source = reading.Source;
            counts.Add((id, [.. (reading.Value?.Dirs ?? [])
                .Where(dir => dir.Error is null && (check.Topic is null || dir.Replicas.Any(replica => replica.Topic == check.Topic && !replica.Future))).Select(dir => dir.Path)]));
        }
        if (source is null) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, "log dirs"), expected);
        var measured = counts.Select(count =>
            Subject.OfBroker(count.Broker, check.Topic).Number(Quantities.LogDirs, count.Paths.Count, check.Count));
        var observed = Words.Join(counts.Select(count => Words.Text(
            $"{count.Broker}번 브로커에 {which.Ko}로그 디렉터리가 {Words.Exist(count.Paths.Count)}",
            $"Broker {count.Broker} has {Words.ManyOrNo(count.Paths.Count, "log directory")}{which.En}.")));
        return CheckVerdict.OfShare(measured, expected, observed, source);
    }
}
