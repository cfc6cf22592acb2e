using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class EarliestOffsetCheck
{
    public static CheckVerdict Evaluate(EarliestOffset check, Scene scene)
    {
        var (wanted, counted) = (Words.Condition(check.Offset), Words.Counted(check.Offset, "개", "record"));
        var (target, since) = (Words.Target(check.Topic, check.Partition), Words.From(check.Since));
        var subject = EndOffsetCheck.Name(Words.Text("시작 오프셋", "earliest offset"), check.Topic, check.Partition);
        var expected = check.Since is null
            ? Words.Sentence($"{subject.Ko}이 {Words.MustBe(wanted.Ko)}", $"{subject.En} {Must} be {wanted.En}.")
            : Words.Sentence(
                $"{since.Ko}{target.Ko}에서 삭제된 레코드가 {Words.MustExist(check.Offset)}",
                $"{target.En} {Must} have had {counted.En} deleted{since.En}.");
        if (check is { Since: null, Offset: { EqualTo: 0, IsSecret: false } })
        {
            expected = Words.Sentence(
                $"{target.Ko}의 레코드가 삭제되지 않고 모두 남아 있어{Must}", $"{target.En} {Must} keep all of its records.");
        }

        return EndOffsetCheck.Offset(
            check.Topic, check.Partition, check.Since, check.Offset, expected, scene, Quantities.EarliestOffset, Observed);

        Phrase Observed(long value, bool isGrowth) => isGrowth
            ? Words.Sentence(
                $"{since.Ko}{target.Ko}에서 삭제된 레코드가 {Words.Exist(value)}",
                $"{target.En} has had {Words.ManyOrNo(value, "record")} deleted{since.En}.")
            : Words.Withheld(
                check,
                Words.Sentence(
                    $"{target.Ko}의 로그 앞부분에서 삭제된 레코드가 {Words.Exist(value)}",
                    $"{target.En} has had {Words.ManyOrNo(value, "record")} deleted from the start of its log."),
                subject);
    }
}
