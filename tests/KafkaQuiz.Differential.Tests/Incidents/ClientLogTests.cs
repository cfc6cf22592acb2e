using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Differential.Tests.Clusters;
using KafkaQuiz.Differential.Tests.Notes;
using static KafkaQuiz.Practice.Applications.KafkaMessages;

namespace KafkaQuiz.Differential.Tests.Incidents;

/// <summary>What the applications of incidents log, held against the log of the real Java client (<c>Java/ClientFaults.java</c>).</summary>
[Collection(nameof(CourseBanks))]
public sealed class ClientLogTests(ClusterPair clusters)
{
    [NeedsKafka]
    public async Task The_Java_client_reports_faults_with_the_level_logger_and_words_of_the_simulation()
    {
        string servers = await CourseBanks.ServersAsync(clusters);
        var topic = await TestTopic.CreateAsync(servers, new Dictionary<string, string> { ["max.message.bytes"] = "1000" }, [1, 2, 3]);
        string seconds = (Patience.Limit * 0.8).TotalSeconds.ToString("0", CultureInfo.InvariantCulture);

        string[] log = await JavaProgram.RunAsync("ClientFaults", [], servers, topic.Name, seconds);

        Assert.All(
            [
                NotConnected, BootstrapDisconnected, MetadataIssue, Subscribed, Rejoining, Joined, Assigned, PartitionsLost,
                NoCommittedOffset, OffsetReset, OutOfRange with { Template = OutOfRange.Template + ", resetting offset" }, PollTimeout,
                Leaving,
            ],
            message => AssertLogged($"[{{}}] {message.Level} [{{}}] {message.Template} ({message.Logger})"));
        AssertLogged($"org.apache.kafka.common.errors.RecordTooLargeException: {LargerThanAccepted.Template}");
        AssertLogged($"org.apache.kafka.common.errors.RecordTooLargeException: {LargerThanRequest.Format("{}", 5000)}");
        AssertLogged($"org.apache.kafka.clients.consumer.CommitFailedException: {CommitFailed.Template}");
        AssertLogged($"{NoResetPolicy.Logger}: {NoResetPolicy.Format($"[{topic.Name}-0]")}");
        AssertLogged($"{{}} {Rejoining.Format(MetadataChanged.Format(Snapshot(partitions: 1), Snapshot(partitions: 2)))} {{}}");

        // Any version, and more partitions if the program had to add some again.
        string Snapshot(int partitions) => MetadataSnapshot(0, [(topic.Name, partitions)])
            .Replace("version0", "version{}", StringComparison.Ordinal).Replace("]", "{}]", StringComparison.Ordinal);

        void AssertLogged(string template)
        {
            string pattern = $"^{string.Join(".*", template.Split("{}").Select(Regex.Escape))}$";
            Assert.True(log.Any(line => Regex.IsMatch(line, pattern)), $"No line is like this:\n{template}\n\n{string.Join('\n', log)}");
        }
    }
}
