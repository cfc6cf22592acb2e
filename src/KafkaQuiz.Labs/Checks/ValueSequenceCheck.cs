using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Tallies;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class ValueSequenceCheck
{
    public static RecordQuestion Question(ValueSequence check) => new SequenceQuestion(check.Topic, check.Partition, check.Since, check.Pattern, check.From, check.To);

    public static CheckVerdict Evaluate(ValueSequence check, Scene scene)
    {
        var target = Words.Target(check.Topic, check.Partition);
        var since = Words.From(check.Since);
        var (first, last) = (check.Pattern.Replace("#", $"{check.From}", StringComparison.Ordinal), check.Pattern.Replace("#", $"{check.To}", StringComparison.Ordinal));
        var from = Words.Wanted(first, Phrase.Same(first), "첫 번호", "the first number");
        var to = Words.Wanted(last, Phrase.Same(last), "마지막 번호", "the last number");
        var expected = Words.Sentence(
            $"{since.Ko}{target.Ko}에 {from.Ko}부터 {to.Ko}까지 빠짐없이{(check.Once ? " 한 번씩" : "")} 기록되어{Must}",
            $"{target.En} {Must} have received every value from {from.En} to {to.En}{(check.Once ? " exactly once" : "")}{since.En}.");
        var question = Question(check);
        if (!RecordDigests.TryRead(scene, question, expected, out var reading, out var digest, out var verdict)) return verdict;
        if (digest.Sequence is not { } sequence) return RecordDigests.Undecided(question, expected, reading);
        var all = Math.Max(1, check.To - check.From + 1);
        var broken = check.Once && sequence.Repeated > 0;
        var holds = sequence.Found == all && !broken;
        // Numbers that are not there yet may lie in what was not read; of those that are there all is known.
        if (!digest.Complete && !broken && (check.Once || !holds)) return RecordDigests.Undecided(question, expected, reading);
        var missing = Words.Few(sequence.Missing.Select(gap => gap.First == gap.Last ? $"{gap.First}" : $"{gap.First}–{gap.Last}"));
        var twice = Words.Few(sequence.Twice.Select(number => $"{number}"));
        var found = sequence.Found == 0 ? Words.Text("가 하나도 없습니다.", "none")
            : sequence.Found == all ? Words.Text("가 모두 있습니다.", "all")
            : Words.Text($" 중 {Words.Number(sequence.Found)}개만 있습니다.", $"only {Words.Number(sequence.Found)}");
        var observed = Words.Join(
            Words.Sentence(
                $"{target.Ko}에 필요한 값 {Words.Number(all)}개{found.Ko}",
                $"{target.En} has {found.En} of the {Words.Many(all, "required value")}."),
            missing.Length > 0 ? Words.Text($"빠진 번호는 {missing}입니다.", $"These numbers are missing: {missing}.") : Words.None,
            sequence.Repeated > 0 ? Words.Text($"중복된 번호는 {twice}입니다.", $"These numbers are duplicated: {twice}.") : Words.None);

        var topic = Subject.OfTopic(check.Topic, check.Partition);
        Measurement?[] measured =
        [
            topic.Number(Quantities.Records, sequence.Found, new(all)),
            sequence.Found == all ? null : topic.Condition(Quantities.MissingValues, missing, isMet: false),
            check.Once ? topic.Number(Quantities.Duplicates, sequence.Repeated, new(EqualTo: 0)) : null,
        ];

        // No share: the check is there to show that nothing was lost.
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }
}
