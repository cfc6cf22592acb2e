using KafkaQuiz.Content;
using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class BootstrapServersCheck
{
    public static CheckVerdict Evaluate(BootstrapServers check, Scene scene)
    {
        var expected = Expected(check);
        if (!Scene.TryRead(scene.Now.Servers, "servers", expected, out var reading, out var unknown)) return unknown;
        var servers = reading.Value?.Servers ?? [];
        var ids = servers.Select(server => server.ClusterId).Distinct().ToList();
        var isOne = ids.Count == 1 && ids[0] is not null;
        // Of brokers that send clients to the same address, only one is ever reached.
        var shared = (scene.Now.Cluster.Value?.Brokers ?? []).GroupBy(broker => $"{broker.Host}:{broker.Port}")
            .FirstOrDefault(brokers => brokers.Count() > 1);
        bool isGroupedAsWanted = check.SameCluster switch
        {
            true => isOne && shared is null,
            false => !isOne,
            null => true,
        };
        var observed = new List<Phrase>
        {
            Words.Text($"부트스트랩 서버가 {Words.Exist(servers.Count)}", $"{Words.ThereAre(servers.Count, "bootstrap server")}."),
            DescribeSilent(servers),
        };
        if (ids.Count(id => id is not null) > 1)
            observed.Add(Words.Text("서버들이 서로 다른 클러스터에 속해 있습니다.", "They belong to different clusters."));
        if (shared is not null)
        {
            var sharing = Words.Brokers([.. shared.Select(broker => broker.Id).Order()]);
            observed.Add(Words.Sentence($"{sharing.Ko}가 같은 주소를 알리고 있습니다.", $"{sharing.En} advertise the same address."));
        }

        string grouping = $"{ids.Count(id => id is not null)} clusters, {servers.Count(server => server.ClusterId is null)} silent";
        Measurement?[] measured =
        [
            Subject.Cluster.Number(Quantities.BootstrapServers, servers.Count, check.Count),
            Subject.Cluster.Condition(Quantities.OneCluster, shared is null ? grouping : "shared-address", isGroupedAsWanted),
        ];
        return CheckVerdict.Of(measured, expected, Words.Join(observed), reading.Source);
    }

    /// <summary>The grader reaches a practice machine at loopback ports that the learner never sees, so those go by position.</summary>
    private static Phrase DescribeSilent(IReadOnlyList<ServerSeen> servers)
    {
        var silent = servers.Index().Where(server => server.Item.ClusterId is null)
            .Select(server => server.Item.Address.StartsWith("127.0.0.1:", StringComparison.Ordinal)
                ? new LocalizedText($"{server.Index + 1}번째 주소", $"address {server.Index + 1} of {servers.Count}")
                : LocalizedText.Same(server.Item.Address))
            .ToList();
        if (silent.Count == 0) return Words.None;
        return new(
            $"{Words.Few(silent.Select(name => name.Ko))}에서는 응답이 없습니다.",
            $"There is no response from {Words.Few(silent.Select(name => name.En))}.");
    }

    private static Phrase Expected(BootstrapServers check)
    {
        var number = check.Count is { } count
            ? Words.Text($"부트스트랩 서버가 {Words.MustExist(count)}", $"There {Must} be {Words.Counted(count, "개", "bootstrap server").En}.")
            : Words.None;
        var together = Words.Text($"부트스트랩 서버가 모두 같은 클러스터에 속해{Must}", $"The bootstrap servers {Must} all belong to one cluster.");
        return check.SameCluster is { } same ? Words.Join(number, same ? together : Negate(together)) : number;
    }
}
