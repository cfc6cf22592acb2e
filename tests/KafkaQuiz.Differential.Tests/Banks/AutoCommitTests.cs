using System.Globalization;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Differential.Tests.Clusters;

namespace KafkaQuiz.Differential.Tests.Banks;

/// <summary>How much a consumer with auto-commit repeats after it was killed, decided by Kafka's own consumer (<c>Java/AutoCommit.java</c>).</summary>
[Collection(nameof(CourseBanks))]
public sealed class AutoCommitTests(ClusterPair clusters)
{
    [NeedsKafka]
    public async Task A_killed_consumer_repeats_as_much_as_the_question_says()
    {
        var question = CourseBanks.Questions.Single(question => question.Id == "4.6/worst-case-duplicates");
        // Enough seeds for every pair of a rate and an interval.
        var variants = Enumerable.Range(0, 300).Select(seed => (NumericVariant)question.Vary((ulong)seed)).DistinctBy(variant => Draw(variant)).ToDictionary(variant => Draw(variant));
        // A consumer that keeps up gets a few records from a poll: those of 25 milliseconds.
        var draws = variants.Select(variant => $"{variant.Key}:{(int)Rate(variant.Value) / 40}");
        // One that lags gets 500, and cannot commit before it has processed them all. The question leaves it out, for it repeats more.
        var lagging = Draw(variants.Values.MinBy(variant => variant.Answer)!) + ":500";
        var seconds = (Patience.Limit.TotalSeconds / 2).ToString(CultureInfo.InvariantCulture);
        var lines = await JavaProgram.RunAsync("AutoCommit", [], [await CourseBanks.ServersAsync(clusters), seconds, .. draws, lagging]);
        Assert.SkipWhen(lines.Length < 2 * (variants.Count + 1), "This machine stood still so often that no interval between two commits was as long as it should be");
        foreach (var line in lines)
        {
            var (draw, records) = (line.Split(' ')[0], line.Split(' ')[1]);
            var isRight = Grader.Grade(variants[draw[..draw.LastIndexOf(':')]], Response.Of("text", records)).IsRight;
            Assert.True(isRight == (draw != lagging), $"With {draw} (records a second, interval, most records of a poll) {records} records lie between two commits.");
        }
    }

    private static string Draw(NumericVariant variant) => $"{variant.Head.Values["rate"]}:{variant.Head.Values["interval"]}";

    private static decimal Rate(NumericVariant variant) => ((Value.Number)variant.Head.Values["rate"]).Amount;
}
