using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class ReplicaMovedCheck
{
    public static CheckVerdict Evaluate(ReplicaMoved check, Scene scene)
    {
        var of = Words.Of(check.Topic, check.Partition);
        var partition = Words.Target(check.Topic, check.Partition);
        var expected = Words.Text(
            $"{check.Broker}번 브로커에 있는 {partition.Ko}의 복제본이 다른 로그 디렉터리로 옮겨져{Must}",
            $"The replica of {partition.En} on broker {check.Broker} {Must} have moved to another log directory.");
        if (!Scene.TryRead(scene.Now.LogDirs, $"{check.Broker}", expected, out var reading, out var unknown)) return unknown;
        if (!scene.TryFrom(Since.Start, check.Topic, expected, reading.Source, out var from, out unknown)) return unknown;
        if (!Scene.TryRead(from.LogDirs, $"{check.Broker}", expected, out var before, out unknown)) return unknown;
        var then = Path(before.Value, check, future: false);
        var now = Path(reading.Value, check, future: false);
        if (then is null) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, $"log dir of {of} then"), expected, reading.Source);
        var replica = Subject.OfBroker(check.Broker, check.Topic, check.Partition);
        if (now is null) return CheckVerdict.Of(replica.Missing(), expected, Words.NoReplica(check.Broker, partition), reading.Source);
        bool isMoving = Path(reading.Value, check, future: true) is not null;
        var observed = (isMoving, now == then) switch
        {
            (true, _) => Words.Text("복제본을 다른 로그 디렉터리로 옮기는 중입니다.", "The replica is being moved to another log directory."),
            (_, true) => Words.Text("복제본이 처음의 로그 디렉터리에 그대로 있습니다.", "The replica is still in its original log directory."),
            _ => Words.Text("복제본이 다른 로그 디렉터리로 옮겨졌습니다.", "The replica has moved to another log directory."),
        };
        string state = isMoving ? "moving" : now == then ? "unmoved" : "moved";
        return CheckVerdict.Of(replica.Text(Quantities.ReplicaMove, state, new(EqualTo: "moved")), expected, observed, reading.Source);
    }

    private static string? Path(LogDirsSeen? seen, ReplicaMoved check, bool future) =>
        seen?.Dirs.FirstOrDefault(dir => dir.Replicas.Any(replica => replica.Topic == check.Topic && replica.Partition == check.Partition && replica.Future == future))?.Path;
}
