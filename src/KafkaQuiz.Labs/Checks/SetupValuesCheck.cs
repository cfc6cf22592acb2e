using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Tallies;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class SetupValuesCheck
{
    public static RecordQuestion Question(SetupValues check) => new CopiesQuestion(check.Topic, check.Since, check.Of, check.Originals);

    public static CheckVerdict Evaluate(SetupValues check, Scene scene)
    {
        var since = Words.From(check.Since);
        var expected = Words.Text(
            $"{since.Ko}{check.Of} 토픽의 값이 {check.Topic} 토픽에 빠짐없이{(check.Once ? " 한 번씩" : "")} 기록되어{Must}",
            $"Topic {check.Topic} {Must} have received every value of topic {check.Of}{(check.Once ? " exactly once" : "")}{since.En}.");
        var question = Question(check);
        if (!RecordDigests.TryRead(scene, question, expected, out var reading, out var digest, out var verdict)) return verdict;
        if (digest.Copies is not { } copies) return RecordDigests.Undecided(question, expected, reading);
        var isRepeated = check.Once && copies.Repeated > 0;
        if (!digest.Complete && !isRepeated && (check.Once || copies.Found < copies.Originals)) return RecordDigests.Undecided(question, expected, reading);
        var found = Words.Text(
            $"{check.Topic} 토픽에 값 {Words.Number(copies.Originals)}개 중 {Words.Number(copies.Found)}개가 있습니다.",
            $"Topic {check.Topic} has {Words.Number(copies.Found)} of {Words.Many(copies.Originals, "value")}.");
        var duplicates = Words.Text($"중복된 레코드가 {Words.Exist(copies.Repeated)}", $"{Words.ThereAre(copies.Repeated, "duplicate")}.");
        var observed = copies.Repeated > 0 ? Words.Join(found, duplicates) : found;

        // No share: the check is there to show that nothing was lost.
        var topic = Subject.OfTopic(check.Topic);
        var present = topic.Number(Quantities.Records, copies.Found, new(copies.Originals));
        var repeated = check.Once ? topic.Number(Quantities.Duplicates, copies.Repeated, new(EqualTo: 0)) : null;
        return CheckVerdict.Of([present, repeated], expected, observed, reading.Source);
    }
}
