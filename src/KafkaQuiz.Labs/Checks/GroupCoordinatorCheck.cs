using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class GroupCoordinatorCheck
{
    public static CheckVerdict Evaluate(GroupCoordinator check, Scene scene)
    {
        var which = (check.Broker, check.SameAsStart) switch
        {
            ({ } broker, _) => Words.WantedBrokers([broker]),
            (_, true) => Words.Text("실습을 시작할 때와 같은 브로커", "the same broker as when the lab started"),
            _ => Words.Text("실습을 시작할 때와 다른 브로커", "a different broker from when the lab started"),
        };
        var subject = Words.Text($"{check.Group} 그룹의 코디네이터", $"the coordinator of group {check.Group}");
        var expected = Words.Sentence($"{subject.Ko}가 {Words.MustBe(which.Ko)}", $"{subject.En} {Must} be {which.En}.");
        if (!Scene.TryRead(scene.Now.Coordinators, check.Group, expected, out var reading, out var unknown)) return unknown;
        var now = reading.Value?.Broker;
        if (now is null)
        {
            var none = Words.Text(
                "__consumer_offsets 토픽이 아직 없어서 코디네이터도 없습니다.", "There is no coordinator yet, because __consumer_offsets does not exist.");
            return CheckVerdict.Of(Subject.OfGroup(check.Group).Missing(Quantities.Coordinator), expected, none, reading.Source);
        }
        var group = Subject.OfGroup(check.Group);
        List<Measurement?> measured = [group.Id(Quantities.Coordinator, now, check.Broker)];
        if (check.SameAsStart is { } same)
        {
            if (scene.Baseline?.Coordinators.GetValueOrDefault(check.Group) is not { Value: { } then })
                return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, $"baseline of {check.Group}"), expected, reading.Source);
            measured.Add(group.Truth(Quantities.SameCoordinator, then.Broker == now, same));
        }
        var observed = Words.Sentence($"{subject.Ko}는 {now}번 브로커입니다.", $"{subject.En} is broker {now}.");
        return CheckVerdict.Of(measured, expected, Words.Withheld(check, observed, subject), reading.Source);
    }
}
