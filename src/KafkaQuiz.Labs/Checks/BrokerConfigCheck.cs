using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Collecting;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class BrokerConfigCheck
{
    private static readonly Phrase clusterDefault = new("클러스터 전체 기본값", "the cluster-wide defaults");

    public static CheckVerdict Evaluate(BrokerConfig check, Scene scene)
    {
        var expected = ConfigRange.AddTo(Expected(check), check.Range, check.IsToFindOut);
        if (check.ClusterDefault) return OfOne(check, ClusterEvidence.ClusterDefault, expected, scene);
        if (check.Broker is { } one)
            return IsLive(one, scene) ? OfOne(check, $"{one}", expected, scene) : CheckVerdict.NoBroker(one, expected, scene.Now.Cluster.Source);
        var brokers = scene.Now.Cluster.Value?.Brokers ?? [];
        var verdicts = brokers.Select(broker => (broker.Id, Verdict: OfOne(check, $"{broker.Id}", expected, scene))).ToList();
        if (verdicts.Count == 0)
            return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, "broker configs"), expected);
        // A broker that is not as it must be decides; else every one must have been seen.
        if (verdicts.All(v => v.Verdict.Outcome != CheckOutcome.Fails) && verdicts.FirstOrDefault(v => v.Verdict.Outcome == CheckOutcome.NotGradable).Verdict is { } unseen)
            return unseen;
        var seen = verdicts.Where(v => v.Verdict.Outcome != CheckOutcome.NotGradable).ToList();
        var failing = seen.Where(v => v.Verdict.Outcome == CheckOutcome.Fails).ToList();

        // Brokers of which the same can be said share a sentence.
        var observed = Words.Join((failing.Count > 0 ? failing : seen)
            .GroupBy(v => OfOne(check, $"{v.Id}", expected, scene, Words.None).Report, v => v.Id)
            .Select(ids => OfOne(check, $"{ids.First()}", expected, scene, Words.Brokers([.. ids])).Report));
        var source = (seen.FirstOrDefault(v => v.Verdict.Outcome == CheckOutcome.Fails).Verdict ?? seen[0].Verdict).Source!;
        var verdict = CheckVerdict.Of(seen.SelectMany(one => one.Verdict.Measurements), expected, observed, source);
        return verdict with { Credit = (double)(seen.Count - failing.Count) / verdicts.Count };
    }

    private static CheckVerdict OfOne(BrokerConfig check, string broker, Phrase expected, Scene scene, Phrase? owner = null)
    {
        if (!Scene.TryRead(scene.Now.BrokerConfigs, broker, expected, out var reading, out var unknown)) return unknown;
        owner ??= check.ClusterDefault ? clusterDefault : Words.Text($"{broker}번 브로커", $"broker {broker}");
        var subject = check.ClusterDefault ? Subject.Cluster : new Subject(SubjectKind.Broker, broker);
        var live = (scene.Now.Cluster.Value?.Brokers ?? []).FirstOrDefault(one => $"{one.Id}" == broker);
        if (ClientListeners.InForce(reading.Value, check.Key, live) is not { } entry)
        {
            if (reading.Value?.Knows(check.Key, scene.Now.Form) == false)
                return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, "broker configs"), expected, reading.Source);
            var unset = subject.Missing(Quantities.Config(check.Key));
            if (IsListedOnlyWhenSet(check.Key))
            {
                bool wantsUnset = check is { Value: null, Range: null, Source: null, SetAt.Count: 0, NotSetAt.Count: > 0 };
                return CheckVerdict.Of(unset with { IsMet = wantsUnset }, expected, ConfigWords.Missing(owner, check.Key), reading.Source);
            }

            // A broker tells all other configs that it knows, those that nobody set too.
            if (!check.ClusterDefault) return CheckVerdict.Unknown(TopicConfigCheck.NotTold, expected, reading.Source);
            return CheckVerdict.Of(unset, expected, ConfigWords.Missing(owner, check.Key), reading.Source);
        }
        var levels = (entry.Levels ?? []).Select(level => level.Source).Append(entry.Source).ToHashSet();
        bool isSetInPlace = (check.Source is null || (int)check.Source == entry.Source)
            && check.SetAt.All(source => levels.Contains((int)source))
            && !check.NotSetAt.Any(source => levels.Contains((int)source));
        var observed = ConfigWords.Observed(owner, check.Key, entry, namesSource: !check.ClusterDefault);
        var value = subject.Config(check.Key, entry.Value, check.Value, check.Range);
        var place = subject.Condition(Quantities.ConfigSource(check.Key), string.Join(',', levels.Order()), isSetInPlace);
        return CheckVerdict.Of([value, place.IsMet ? null : place], expected, observed, reading.Source);
    }

    private static bool IsListedOnlyWhenSet(string key) => key
        is "leader.replication.throttled.rate" or "follower.replication.throttled.rate" or "replica.alter.log.dirs.io.max.bytes.per.second";

    private static bool IsLive(int broker, Scene scene) => (scene.Now.Cluster.Value?.Brokers ?? []).Any(live => live.Id == broker);

    private static Phrase Expected(BrokerConfig check)
    {
        var owner = check switch
        {
            { ClusterDefault: true } => clusterDefault,
            { Broker: { } broker } => Words.Brokers([broker]),
            _ => Words.Text("각 브로커", "each broker"),
        };
        var sentences = new List<Phrase>();
        if (check.Value is not null || check.Source is not null || check.SetAt.Count + check.NotSetAt.Count == 0)
            sentences.Add(ConfigWords.Expected(owner, check.Key, check.Value, (int?)check.Source));
        sentences.AddRange(check.SetAt.Select(level => ConfigWords.Expected(owner, check.Key, null, (int)level)));
        sentences.AddRange(check.NotSetAt.Select(level => Negate(ConfigWords.Expected(owner, check.Key, null, (int)level))));
        return Words.Join(sentences);
    }
}
