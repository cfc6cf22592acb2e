using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// <c>changed-in-place</c> and <c>in-order</c>. Both only rule a shortcut out, and hold until the journal shows it. They do not
/// depend on when a snapshot found an earlier task done, so a learner may work faster than the grader or answer a question later.
/// </summary>
internal static class ActionChecks
{
    public static CheckVerdict Evaluate(ChangedInPlace check, Scene scene)
    {
        var (topic, action) = (check.Topic, LearnerAction.FromName(check.What));
        var expected = Words.Text(
            $"{topic} 토픽은 새로 만들지 말고 기존 토픽을 변경해{Must}", $"Topic {topic} {Must} be changed, not replaced with a new one.");
        if (!JournalChecks.TryRead(scene, null, null, expected, out var events, out var source, out var unknown)) return unknown;

        bool holds = IsChangedInPlace(events, topic, action);
        var observed = holds
            ? Words.Text($"{topic} 토픽을 새 토픽으로 대체하지 않았습니다.", $"Topic {topic} has not been replaced.")
            : Words.Text(
                $"{topic} 토픽을 삭제한 뒤로 {action.Noun.Ko} 기록이 없습니다. 토픽이 앞 단계와 같은 상태일 때 {action.Command.Ko}.",
                $"Topic {topic} was deleted, and has not been changed since. "
                + $"With the topic as the earlier tasks describe it, {action.Command.En}.");
        var measured = Subject.OfTopic(topic).Truth(Quantities.ChangedInPlace, holds, wanted: true);
        return CheckVerdict.Of(measured, expected, observed, source);
    }

    public static CheckVerdict Evaluate(InOrder check, Scene scene)
    {
        var (topic, first, then) = (check.Topic, LearnerAction.FromName(check.First), LearnerAction.FromName(check.Then));
        var expected = check.WhileDown
            ? Words.Text(
                $"{topic} 토픽의 {then.Noun.Ko} 작업은 브로커가 멈춰 있는 동안 해{Must}",
                $"For topic {topic}, {then.Noun.En} {Must} happen while a broker is down.")
            : Words.Text(
                $"{topic} 토픽은 {first.Noun.Ko}, {then.Noun.Ko} 순서로 작업해{Must}",
                $"For topic {topic}, {then.Noun.En} {Must} come after {first.Noun.En}.");
        if (!JournalChecks.TryRead(scene, check.Since, topic, expected, out var events, out var source, out var unknown)) return unknown;
        string order = IsInOrder(events, topic, first, then, check.WhileDown) ? "in-order"
            : IsInOrder(events, topic, first, then, whileDown: false) ? "no-outage"
            : "reversed";
        var measured = Subject.OfTopic(topic).Text(Quantities.Order, order, new(EqualTo: "in-order"));
        if (measured.IsMet)
            return CheckVerdict.Of(measured, expected, Words.Text("순서가 뒤바뀐 작업은 없습니다.", "Nothing was done out of order."), source);

        var observed = order == "no-outage"
            ? Words.Text($"{then.Noun.Ko} 작업을 할 때 멈춰 있는 브로커가 없었습니다.", $"No broker was down when you were {then.Noun.En}.")
            : Words.Text($"{first.Noun.Ko}보다 {then.Noun.Ko} 작업을 먼저 했습니다.", $"For topic {topic}, {then.Noun.En} came before {first.Noun.En}.");
        return CheckVerdict.Of(measured, expected, Words.Join(observed, AdviseRepeating(then, check.WhileDown)), source);
    }

    public static bool IsChangedInPlace(IReadOnlyList<JournalEvent> events, string topic, LearnerAction change)
    {
        var deletion = events.LastOrDefault(entry => entry is { Kind: JournalKind.Topic, What: "deleted" } && entry.Topic == topic);
        return deletion is null || events.Any(entry => entry.Number > deletion.Number && LearnerAction.FromEvent(entry, topic) == change);
    }

    public static bool IsInOrder(IReadOnlyList<JournalEvent> events, string topic, LearnerAction first, LearnerAction then, bool whileDown)
    {
        long? began = events.Where(entry => LearnerAction.FromEvent(entry, topic) == first).Min(entry => (long?)entry.Number);
        var candidates = events.Where(entry => LearnerAction.FromEvent(entry, topic) == then).ToList();
        if (began is null || candidates.Count == 0) return true;

        var outages = whileDown ? ListOutages(events, topic) : [(0, long.MaxValue)];
        return candidates.Exists(entry => entry.Last > began && outages.Exists(outage => entry.Last > outage.From && entry.Number < outage.To));
    }

    /// <summary>The journal numbers between which each broker was down.</summary>
    private static List<(long From, long To)> ListOutages(IReadOnlyList<JournalEvent> events, string topic)
    {
        var restarts = events.Where(entry => LearnerAction.FromEvent(entry, topic) == LearnerAction.BrokerUp).ToList();
        return
        [
            .. from stop in events
               where LearnerAction.FromEvent(stop, topic) == LearnerAction.BrokerDown
               let restart = restarts.Find(entry => entry.Broker == stop.Broker && entry.Number > stop.Number)
               select (stop.Number, restart?.Number ?? long.MaxValue),
        ];
    }

    private static Phrase AdviseRepeating(LearnerAction action, bool whileDown)
    {
        if (action == LearnerAction.Partitions)
            return Words.Text($"추가한 파티션은 없앨 수 없으므로 처음부터 다시 해{Must}", "Partitions cannot be removed, so you need to start over.");

        return whileDown
            ? Words.Text($"브로커가 멈춘 상태에서 한 번 더 {action.Command.Ko}.", $"With the broker down, {action.Command.En} again.")
            : Words.Text($"지금 한 번 더 {action.Command.Ko}.", $"Now {action.Command.En} again.");
    }
}
