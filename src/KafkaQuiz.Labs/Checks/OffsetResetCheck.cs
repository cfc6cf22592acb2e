using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary><c>offset-reset</c>. Its words leave out the expected offset, which the learner may have to find.</summary>
internal static class OffsetResetCheck
{
    public static CheckVerdict Evaluate(OffsetReset check, Scene scene)
    {
        var (target, since) = (Words.Target(check.Topic, check.Partition), Words.From(check.Since));
        var expected = Words.Text(
            $"{since.Ko}{check.Group} 그룹의 {target.Ko} 오프셋을 할 일에 적힌 위치로 재설정해{Must}",
            $"Group {check.Group} {Must} have been reset to the task's offset on {target.En}{since.En}.");
        if (!JournalChecks.TryRead(scene, check.Since, check.Topic, expected, out var events, out var source, out var unknown))
            return unknown;

        var resets = events.Where(entry => entry is { Kind: JournalKind.Committed, What: "outside" }
            && entry.Group == check.Group && entry.IsOf(check.Topic, check.Partition)).ToList();
        var shown = resets.Find(entry => entry.To == check.Offset) ?? resets.MaxBy(entry => entry.Last);
        var observed = shown?.To is { } offset
            ? Words.Text($"{check.Group} 그룹에 설정한 오프셋은 {offset}입니다.", $"Group {check.Group} was set to offset {offset}.")
            : Words.Text($"{check.Group} 그룹의 오프셋을 재설정한 기록이 없습니다.", $"Group {check.Group} has not been reset.");
        var measured = Subject.OfGroup(check.Group, check.Topic, check.Partition)
            .Number(Quantities.ResetOffset, shown?.To, new(check.Offset));
        return CheckVerdict.Of(measured, expected, observed, source);
    }
}
