using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class AdvertisedListenersCheck
{
    public static CheckVerdict Evaluate(AdvertisedListeners check, Scene scene)
    {
        var count = check.Count ?? new NumberCondition(AtLeast: 1);
        var expected = Expected(check, count);
        if (!Scene.TryRead(scene.Now.Listeners, "listeners", expected, out var reading, out var unknown)) return unknown;
        var live = (scene.Now.Cluster.Value?.Brokers ?? []).Select(broker => broker.Id).ToList();
        if (check.Broker is { } one && !live.Contains(one)) return CheckVerdict.NoBroker(one, expected, reading.Source);
        var cluster = scene.Now.Cluster.Value?.ClusterId;
        var brokers = check.Broker is { } only ? [only] : live;
        var listeners = reading.Value?.Listeners ?? [];
        // Where a broker's configs could not be read its listeners have no names, and there may be more of them.
        if (listeners.FirstOrDefault(l => l.Name is null && brokers.Contains(l.Broker)) is { } nameless && (check.Name is not null || check.Count is not null))
            return CheckVerdict.Unknown(nameless.Problem ?? new NotGradable(NotGradableCause.NotCollected, nameless.Address), expected, reading.Source);
        // Kafka does not look at the case of names.
        var seen = listeners.Where(l => brokers.Contains(l.Broker) && (check.Name is null || string.Equals(l.Name, check.Name, StringComparison.OrdinalIgnoreCase))).ToList();
        var unfit = seen.Where(l => (check.Address is { } address && !address.Holds(l.Address))
            || (check.Reachable is { } reachable && reachable != IsReached(l))).ToList();
        // A listener that wants an identity which the grader was not given, or that lies where it may not go, may well be reachable for others.
        if (check.Reachable is not null && unfit.All(IsHidden) && seen.FirstOrDefault(IsHidden) is { } hidden) return CheckVerdict.Unknown(hidden.Problem!, expected, reading.Source);
        var faults = unfit.Select(listener => $"{listener.Name}://{listener.Address} {IsReached(listener)}").Order(StringComparer.Ordinal);
        Measurement[] measured =
        [
            .. brokers.Select(broker => Subject.OfBroker(broker).Number(Quantities.Listeners, seen.Count(l => l.Broker == broker), count)),
            Subject.Cluster.Condition(Quantities.UnfitListeners, string.Join(',', faults), unfit.Count == 0 && brokers.Count > 0),
        ];
        // Labs ask for one reachable listener by negating "all are unreachable". The others then do not matter.
        if (check is { Reachable: false, Address: null } && unfit.Count > 0) seen = unfit;
        var observed = DescribeMissingAddress(check.Address, seen) is { En.IsEmpty: false } missing ? missing : Observed(check, seen, cluster);
        return CheckVerdict.Of(measured, expected, observed, reading.Source);

        // Of a listener that is asked for by name, clients must not come to another one.
        bool IsReached(ListenerSeen listener) => listener.ClusterId is not null && listener.ClusterId == cluster && (check.Name is null || listener.LeadsTo is null);
    }

    private static bool IsHidden(ListenerSeen listener) =>
        listener is { ClusterId: null, Problem.Cause: NotGradableCause.Sasl or NotGradableCause.Tls or NotGradableCause.NotAllowed };

    /// <summary>The two negations that labs use, in plainer words than "not all listeners have another address"; else null.</summary>
    public static Phrase? ExpectedOpposite(AdvertisedListeners check)
    {
        if (check is not { Broker: null, Name: null, Count: null }) return null;
        if (check is { Address: null, Reachable: false })
            return Words.Text($"advertised 리스너 가운데 접속할 수 있는 것이 있어{Must}", $"At least one advertised listener {Must} be reachable.");
        if (check is not { Reachable: null, Address: { Not: { } address, EqualTo: null, OneOf: null, Contains: null } }) return null;
        var wanted = Words.Condition(new TextCondition(EqualTo: address) { IsSecret = check.Address.IsSecret });
        return Words.Text(
            $"브로커가 알리는 주소 중 하나가 {Words.MustBe(wanted.Ko)}", $"The address of an advertised listener {Must} be {wanted.En}.");
    }

    private static Phrase Expected(AdvertisedListeners check, NumberCondition count)
    {
        var where = check.Broker is { } broker ? Words.Brokers([broker]) : Words.Text("각 브로커", "each broker");
        var name = check.Name is null ? Words.None : Words.Text($"이름이 {check.Name}인 ", $" named {check.Name}");
        var number = Words.Text(
            $"{where.Ko}에 {name.Ko}advertised 리스너가 {Words.MustExist(count)}",
            $"There {Must} be {Words.Counted(count, "개", "advertised listener").En}{name.En} on {where.En}.");
        var address = Words.None;
        if (check.Address is { } condition)
        {
            var wanted = Words.Condition(condition);
            address = Words.Text($"그 주소는 {Words.MustBe(wanted.Ko)}", $"The advertised address {Must} be {wanted.En}.");
        }
        var reach = check.Reachable switch
        {
            true => Words.Text($"클라이언트가 그 주소로 접속할 수 있어{Must}", $"Clients {Must} be able to connect to it."),
            false => Words.Text($"클라이언트가 그 주소로 접속할 수 없어{Must}", $"Clients {Must} be unable to connect to it."),
            null => Words.None,
        };
        return Words.Join(number, address, reach);
    }

    /// <summary>A wrong address may well be reachable, which would read as good news.</summary>
    private static Phrase DescribeMissingAddress(TextCondition? address, List<ListenerSeen> seen)
    {
        if (address is null || seen.Count == 0) return Words.None;

        // Labs ask for one address among several by negating "all have another address".
        if (address is { Not: { } other, EqualTo: null, OneOf: null, Contains: null })
        {
            if (!seen.TrueForAll(listener => address.Holds(listener.Address))) return Words.None;
            var wanted = Words.Condition(new TextCondition(EqualTo: other) { IsSecret = address.IsSecret });
            string advertised = Words.Few(seen.Select(listener => listener.Address).Distinct());
            return Words.Text(
                $"브로커가 알리는 주소({advertised}) 중에 {wanted.Ko} 주소가 없습니다.", $"No broker advertises {wanted.En}, only {advertised}.");
        }

        string wrong = Words.Few(seen.Select(listener => listener.Address).Where(found => !address.Holds(found)).Distinct());
        return wrong.Length == 0
            ? Words.None
            : Words.Text($"요구한 것과 다른 주소({wrong})를 알리고 있습니다.", $"The wrong address is advertised: {wrong}.");
    }

    private static Phrase Observed(AdvertisedListeners check, List<ListenerSeen> seen, string? cluster) => seen.Count == 0
        ? Words.Text($"브로커가 {check.Name ?? "클라이언트용"} 리스너의 주소를 알리지 않습니다.", $"No {check.Name ?? "client"} listener is advertised.")
        : Words.Join(seen.Take(8).Select(listener => Describe(listener, cluster)));

    private static Phrase Describe(ListenerSeen listener, string? cluster)
    {
        string url = listener.Name is null ? listener.Address : $"{listener.Name}://{listener.Address}";
        if (listener.ClusterId is null)
            return Words.Text($"브로커가 알리는 주소 {url}에 접속할 수 없습니다.", $"The advertised address {url} is not reachable.");
        if (listener.ClusterId != cluster)
            return Words.Text($"브로커가 알리는 주소 {url}은 다른 클러스터로 연결됩니다.", $"The advertised address {url} leads to another cluster.");
        return listener.LeadsTo is { } other
            ? Words.Text($"브로커가 알리는 주소 {url}은 {other} 리스너로 연결됩니다.", $"The advertised address {url} leads to the listener {other}.")
            : Words.Text($"브로커가 알리는 주소 {url}에 접속할 수 있습니다.", $"The advertised address {url} is reachable.");
    }
}
