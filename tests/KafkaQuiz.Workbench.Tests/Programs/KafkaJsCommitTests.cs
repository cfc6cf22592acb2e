using KafkaQuiz.Content.Labs;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Workbench.Tests.Programs;

[Trait("Category", "External")]
[Collection(typeof(RealTimePrograms))]
public sealed class KafkaJsCommitTests : IDisposable
{
    private const string Yaml = """
        kind: program
        title: Commit by hand
        section: "4.1"
        minutes: 5
        cluster: { brokers: 1, simple: true }
        page: Read the orders.
        tasks:
          - { id: read, points: 1, ask: Read., check: { program-rule: same-results } }
          - { id: clients, points: 1, ask: Commit., check: { program-rule: clients } }
        program:
          input: { topic: orders, partitions: 1 }
          output: { topic: no-output }
          group: mine
          teaches: [ { rule: clients } ]
          rounds: [ plain, plain ]
          exercise:
            compare: each
            samples: "${n}"
            required: { commits: prompt }
            inputs: [ { records: [ { value: "1" }, { value: "2" } ] } ]
        """;

    private const string Program = """
        const { Kafka } = require("kafkajs");
        const brokers = require("node:fs").readFileSync("client.properties", "utf8").trim().split("=")[1].split(",");
        const autoCommit = process.argv[1] === "automatic";
        const consumer = new Kafka({ brokers }).consumer({ groupId: "mine" });
        consumer.subscribe({ topic: "orders", fromBeginning: true }).then(() => consumer.run({
          autoCommit,
          eachMessage: async ({ topic, partition, message }) => {
            if (!autoCommit) await consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
          },
        }));
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("kafkaquiz-commits-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task The_automatic_commits_of_KafkaJS_do_not_pass_for_manual_ones()
    {
        string? missing = StarterBuilds.FindMissing("node");
        Assert.SkipWhen(missing is not null, missing ?? "");
        var lab = OwnLab.Read(Yaml, "own-0123456789abcdef", ShippedCourse.Loaded.Content!).Lab!.For(1);
        Task<ProgramProcess> RunAsync(string mode) => ProgramProcess.RunAsync(
            lab, _folder.CreateSubdirectory(mode).FullName, ("node", ["-e", Program, mode]), TestContext.Current.CancellationToken);

        var runs = await Task.WhenAll(RunAsync("automatic"), RunAsync("manual"));

        Assert.Contains("auto-commit of KafkaJS", runs[0].Verdict.Tasks[1].Check.CounterExample?.Cause.En, StringComparison.Ordinal);
        Assert.True(runs[1].Verdict.IsComplete, ProgramLabs.Describe(runs[1].Verdict));
        Assert.Contains("call commitOffsets for each record", lab.Tasks[1].Ask.En, StringComparison.Ordinal);
    }
}
