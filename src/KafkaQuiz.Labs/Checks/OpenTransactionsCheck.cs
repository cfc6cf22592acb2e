using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class OpenTransactionsCheck
{
    /// <summary>States in which a coordinator is still going to end the transaction.</summary>
    private static readonly string[] underWay = ["Ongoing", "PrepareCommit", "PrepareAbort", "PrepareEpochFence"];

    public static CheckVerdict Evaluate(OpenTransactions check, Scene scene)
    {
        Wording state = check.Hanging ? "끝나지 않고 멈춘(hanging) " : "열려 있는 ";
        string noun = check.Hanging ? "hanging transaction" : "open transaction";
        var wanted = Words.Counted(check.Count, "개", noun);
        var expected = Words.Text(
            $"{check.Topic} 토픽에 {state}트랜잭션이 {Words.MustExist(check.Count)}", $"Topic {check.Topic} {Must} have {wanted.En}.");
        if (!Scene.TryRead(scene.Now.Producers, check.Topic, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } seen) return CheckVerdict.NoTopic(check.Topic, expected, reading.Source);
        var open = seen.Producers.Where(producer => producer.OpenSince is not null).ToList();
        if (check.Hanging && open.Count > 0)
        {
            if (!Scene.TryRead(scene.Now.Transactions, "transactions", expected, out var transactions, out unknown)) return unknown;
            var alive = (transactions.Value?.Transactions ?? []).Where(one => underWay.Contains(one.State)).Select(one => one.ProducerId).ToHashSet();
            open.RemoveAll(producer => alive.Contains(producer.ProducerId));
        }
        string partitions = Words.Few(open.Select(producer => $"{check.Topic}-{producer.Partition}").Distinct());
        var where = open.Count == 0 ? Words.Target(check.Topic) : Words.Text($"{partitions} 파티션", $"{partitions}");
        var observed = Words.Text(
            $"{where.Ko}에 {state}트랜잭션이 {Words.Exist(open.Count)}",
            $"{Words.ThereAre(open.Count, noun)} in {where.En}.");
        var measured = Subject.OfTopic(check.Topic).Number(Quantities.OpenTransactions, open.Count, check.Count);
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }
}
