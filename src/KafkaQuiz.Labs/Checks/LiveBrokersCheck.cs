using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class LiveBrokersCheck
{
    public static CheckVerdict Evaluate(LiveBrokers check, Scene scene)
    {
        var expected = Expected(check);
        if (!Scene.TryRead(scene.Now.Cluster, "cluster", expected, out var reading, out var unknown)) return unknown;
        var live = (reading.Value?.Brokers ?? []).Select(broker => broker.Id).ToHashSet();
        var holds = check.Include.All(live.Contains) && !check.Exclude.Any(live.Contains)
            && (check.Exactly is null || live.SetEquals(check.Exactly));
        var running = Words.Brokers([.. live.Order()]);
        var observed = live.Count == 0
            ? Words.Text("실행 중인 브로커가 없습니다.", "No broker is running.")
            : Words.Sentence($"{running.Ko}가 실행 중입니다.", $"{running.En} {(live.Count == 1 ? "is" : "are")} running.");
        var measured = Subject.Cluster.Condition(Quantities.LiveBrokers, string.Join(',', live.Order()), holds);
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }

    private static Phrase Expected(LiveBrokers check)
    {
        var sentences = new List<Phrase>();
        if (check.Exactly is { } exactly)
        {
            var only = Words.WantedBrokers([.. exactly]);
            sentences.Add(Words.Text($"{only.Ko}만 실행 중이어{Must}", $"The running brokers {Must} be exactly {only.En}."));
        }
        if (check.Exclude.Count > 0)
        {
            var down = Words.WantedBrokers([.. check.Exclude]);
            sentences.Add(Words.Text($"{down.Ko}가 중지된 상태여{Must}", $"The cluster {Must} be running without {down.En}."));
        }
        if (check.Include.Count > 0)
        {
            var up = check.Exclude.Count > 0
                ? Words.Wanted(Words.Ids(check.Include), Words.Brokers([.. check.Include]), "나머지 브로커", "the others")
                : Words.WantedBrokers([.. check.Include]);
            sentences.Add(Words.Text($"{up.Ko}가 실행 중이어{Must}", $"The running brokers {Must} include {up.En}."));
        }
        return Words.Join(sentences);
    }
}
