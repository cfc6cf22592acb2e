using KafkaQuiz.Basics;
using KafkaQuiz.Differential.Tests.Clusters;

namespace KafkaQuiz.Differential.Tests.Banks;

/// <summary>Errors that the banks quote are what Kafka says.</summary>
[Collection(nameof(CourseBanks))]
public sealed class MessageTests(ClusterPair clusters, KafkaTools tools)
{
    [NeedsKafka]
    public async Task What_a_question_quotes_about_settings_is_what_Kafka_says()
    {
        var requests = QuotedMessages.OfSettings.Select(quoted =>
        {
            var lines = JavaProperties.Load(quoted.Lines);
            return quoted.Scope == "node" ? new SettingsRequest("broker", KafkaSettings.NodesWith(lines).First(), Together: true) : new SettingsRequest(quoted.Scope, lines, Together: true);
        }).ToList();
        var answers = await KafkaSettings.AskAsync(await CourseBanks.ServersAsync(clusters), requests);
        Assert.All(QuotedMessages.OfSettings.Zip(answers), one => AssertQuoted(one.First.Question, one.First.Message, one.Second.Problem ?? ""));
    }

    [NeedsKafka]
    public async Task What_a_question_quotes_of_a_tool_is_what_it_prints()
    {
        var servers = await CourseBanks.ServersAsync(clusters);
        await RunAsync("kafka-topics.sh --bootstrap-server b:1 --create --topic watched");
        await RunAsync("kafka-console-producer.sh --bootstrap-server b:1 --topic watched", "seen\n");
        await tools.StartAsync("member", ToolLine.Read("kafka-console-consumer.sh --bootstrap-server b:1 --topic watched --group watchers --from-beginning")!.At(servers), "seen\n");
        var large = new string('x', 3_000_001) + "\n";
        foreach (var (question, before, line, message) in QuotedMessages.OfTools)
        {
            if (before is not null)
                await RunAsync(before);
            var run = await RunAsync(line, line.StartsWith("kafka-console-producer", StringComparison.Ordinal) ? large : null);
            AssertQuoted(question, message, run.Output + run.Errors);
        }
        await tools.EndAsync("member");

        async Task<ToolRun> RunAsync(string line, string? input = null)
        {
            await MetadataBarrier.PassAsync(clusters);
            return await tools.RunAsync(ToolLine.Read(line)!.At(servers), input);
        }
    }

    /// <summary>Fails unless both the question and Kafka say it.</summary>
    internal static void AssertQuoted(string question, string message, string said)
    {
        if (!CourseBanks.WordsOf(question).Contains(message, StringComparison.Ordinal))
            Assert.Fail($"{question} does not quote any more: {message}");
        if (!CourseBanks.OneLine(said).Contains(message, StringComparison.Ordinal))
            Assert.Fail($"{question} quotes: {message}\nKafka says: {said}");
    }
}
