using System.Net;
using System.Text.Json;
using Confluent.Kafka;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Hosting;
using KafkaQuiz.Workbench.Programs.Exercises;

namespace KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;

// The ordinary exercises of Kafka courses, with librdkafka's clients.
public sealed partial class OwnProgramLabTests
{
    [Fact]
    [Trait("Category", "External")]
    public async Task A_model_that_only_prints_is_recorded_in_one_run_and_its_lab_can_require_three_cooperative_consumers()
    {
        static void Cooperate(ConsumerConfig config) => config.PartitionAssignmentStrategy = PartitionAssignmentStrategy.CooperativeSticky;
        string lab = await StartRecordingAsync(("outputs", ""), ("commits", ""));
        await ConsumeAsync(await PrepareAsync(lab), Cooperate);
        await RequireAsync(lab, ("client", "assignor"), ("members", "3"));
        Assert.Contains("컨슈머를 3개 이상 동시에 실행하세요. 협력적 리밸런스", Author.Text, StringComparison.Ordinal);

        var bench = await PrepareAsync(lab);
        await ConsumeAsync(bench, Cooperate, until: "The group has 1 of 3");
        await ConsumeAsync(await PrepareAsync(lab), _ => { }, consumers: 3);
        Assert.Contains("range", await FindCauseAsync(bench), StringComparison.Ordinal);

        await ConsumeAsync(await PrepareAsync(lab), Cooperate, consumers: 3);
        Assert.Null(await FindCauseAsync(bench));
        Assert.Equal(HttpStatusCode.OK, await PublishAsync(lab, yaml => yaml));
        Assert.Equal(
            HttpStatusCode.BadRequest, await PublishAsync(lab, yaml => yaml.Replace("members: 3", "members: 4", StringComparison.Ordinal)));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task Auto_commit_does_not_pass_for_a_model_that_writes_nothing_and_commits_manually()
    {
        string lab = await StartRecordingAsync();
        await ConsumeAsync(await PrepareAsync(lab), config => config.EnableAutoCommit = false);
        await RequireAsync(lab, ("client", "commits"));

        var bench = await PrepareAsync(lab);
        await ConsumeAsync(bench, _ => { });
        Assert.Contains("타이머", await FindCauseAsync(bench), StringComparison.Ordinal);

        await ConsumeAsync(await PrepareAsync(lab), config => config.EnableAutoCommit = false);
        Assert.Null(await FindCauseAsync(bench));
        Assert.Equal(HttpStatusCode.OK, await PublishAsync(lab, yaml => yaml));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task A_producer_of_random_records_needs_their_keys_their_types_and_the_required_codec()
    {
        static Message<string?, string> Create(string? key, int? amount) =>
            new() { Key = key, Value = JsonSerializer.Serialize(new { amount, note = new string('x', 200) }) };

        string lab = await StartRecordingAsync(("kind", "producer"));
        await ProduceAsync(lab, CompressionType.Gzip, Create("a", 1));
        await ProduceAsync(lab, CompressionType.Gzip, Create("b", 2));
        await RequireAsync(lab, ("client", "compression"));

        Assert.Contains("value.amount", await ProduceAsync(lab, CompressionType.Gzip, Create("c", null)), StringComparison.Ordinal);
        Assert.Contains("key", await ProduceAsync(lab, CompressionType.Gzip, Create(null, 3)), StringComparison.Ordinal);
        Assert.Contains("압축하지 않았습니다", await ProduceAsync(lab, CompressionType.None, Create("c", 3)), StringComparison.Ordinal);
        Assert.Null(await ProduceAsync(lab, CompressionType.Gzip, Create("c", 3)));
        Assert.Equal(HttpStatusCode.OK, await PublishAsync(lab, yaml => yaml));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task Another_group_a_start_at_latest_and_a_rerun_are_each_named_while_the_program_runs()
    {
        string lab = await CreateProvenAsync(Tickets);
        await Author.JsonAsync(HttpMethod.Post, $"/own-labs/{lab}/trial", new { });
        await ConsumeAsync(await PrepareAsync(lab), config => config.GroupId = "tutorial", until: "uses the group 'tutorial'");

        var bench = await PrepareAsync(lab);
        await ConsumeAsync(bench, config => config.AutoOffsetReset = AutoOffsetReset.Latest);
        Assert.Contains("latest", await FindCauseAsync(bench), StringComparison.Ordinal);
        await Author.OpenAsync($"/labs/{lab}");
        Assert.Contains("AutoOffsetReset.Earliest", Author.Text, StringComparison.Ordinal);

        await ConsumeAsync(bench, _ => { }, until: "that of the previous run");
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task A_program_with_every_result_that_is_ever_shown_fails_and_learns_no_other()
    {
        string lab = await CreateProvenAsync(
            Tickets + """      - records: [ { value: "4", results: [ { topic: large-orders, value: "4,70707004" } ] } ]""");
        await Author.JsonAsync(HttpMethod.Post, $"/own-labs/{lab}/trial", new { });
        string session = $"/lab-sessions/{await FindSessionAsync(Author, lab)}";

        var constants = await RunAsync(lab, value => value == "4" ? "4,0" : $"{value},7070700{value}");

        Assert.Equal(0, constants.GetProperty("points").GetDecimal());
        string shown = constants + (await Author.OpenAsync($"/labs/{lab}")).DocumentElement.OuterHtml
            + await Author.JsonAsync(HttpMethod.Get, session + "/run");
        Assert.DoesNotContain("70707004", shown, StringComparison.Ordinal);
        Assert.Equal(2, (await RunAsync(lab, value => $"{value},7070700{value}")).GetProperty("points").GetDecimal());
    }

    [Fact]
    public async Task The_longest_sample_is_saved_with_its_results_and_can_be_edited_on_both_pages()
    {
        string lab = await Author.CreateLabAsync();
        var script = OwnLab.Read(ExerciseTree.Example, lab, TestSite.RealCourse).Lab!.For(0).Program!;
        script = script with { Exercise = script.Exercise! with { Samples = "${n}" + new string('가', 5_996) + "\n" } };
        var recording = new ModelRecording(script);
        for (int run = 0; run < recording.RunsNeeded; run++)
        {
            var inputs = recording.NextInput.Cases.Select(entry => entry.Input);
            recording.Add(new([.. inputs.Select(input => new ExerciseCase(input, [input with { Topic = script.Output.Name }]))], []));
        }

        var recorded = script with { Exercise = script.Exercise with { Inputs = recording.Results!.Inputs } };
        string yaml = LabWriter.Change(ExerciseTree.Example, draft => ExerciseTree.WithScript(draft, recorded));
        await Author.JsonAsync(HttpMethod.Put, $"/own-labs/{lab}", new { yaml, revision = 1 });
        await Author.OpenAsync($"/own-labs/{lab}");
        await Author.SubmitAsync($"/own-labs/{lab}", ("do", "draft"));
        Assert.Equal(HttpStatusCode.OK, Author.Status);
        await Author.OpenAsync($"/own-labs/{lab}/program");
        await Author.SubmitAsync($"/own-labs/{lab}/program", ("title", "Long"));

        Assert.Equal("Long", Author.Page.QuerySelector("h1")!.TextContent);
        Assert.Equal(SampleInput.InputCount, Author.Page.QuerySelectorAll(".recorded-input").Length);
    }

    /// <summary>Runs consumers that write nothing, until the run ends or its status has the given words.</summary>
    private static async Task ConsumeAsync(
        PracticeBench bench, Action<ConsumerConfig> configure, int consumers = 1, string? until = null, int commitEvery = 1)
    {
        var config = new ConsumerConfig
        {
            BootstrapServers = await bench.ServersAsync(),
            GroupId = "mine",
            AutoOffsetReset = AutoOffsetReset.Earliest,
        };
        configure(config);
        using var timeout = new CancellationTokenSource(RunContract.TimeLimit(isExercise: true));
        await Task.WhenAll(Enumerable.Range(0, consumers).Select(_ => Task.Run(ReadAsync, Token)));

        async Task ReadAsync()
        {
            // A notice can appear while the consumer joins. librdkafka may hang if it is closed while its assignment is on the way.
            bool mayClose = until is null;
            using var consumer = new ConsumerBuilder<string, string>(config)
                .SetPartitionsAssignedHandler((_, _) => { mayClose = true; })
                .Build();
            consumer.Subscribe("orders");
            int count = 0;
            while (!mayClose || !IsDone(await bench.Bench.ProgramRuns.ReadAsync()))
            {
                if (consumer.Consume(TimeSpan.Zero) is not { } record) await Task.Delay(TimeSpan.FromMilliseconds(20), timeout.Token);
                else if (config.EnableAutoCommit == false && ++count % commitEvery == 0) consumer.Commit(record);
            }

            consumer.Close();
        }

        bool IsDone(ProgramRun run) => until is null
            ? run.State is not (RunState.Waiting or RunState.Running)
            : RunNarration.Status(run).En.Contains(until, StringComparison.Ordinal);
    }

    /// <returns>The cause of the first failed task.</returns>
    private async Task<string?> ProduceAsync<TKey>(
        string lab, CompressionType codec, Message<TKey, string> message, string topic = "large-orders")
    {
        var bench = await PrepareAsync(lab);
        var config = new ProducerConfig { BootstrapServers = await bench.ServersAsync(), CompressionType = codec };
        using (var producer = new ProducerBuilder<TKey, string>(config).Build())
            await producer.ProduceAsync(topic, message, Token);
        await bench.Bench.ProgramRuns.NoteProgramExitAsync(crash: null);
        return await FindCauseAsync(bench);
    }

    private async Task<string> StartRecordingAsync(params (string Name, string Value)[] fields)
    {
        string lab = (await CreateAsync("new-exercise")).GetProperty("id").GetString()!;
        await Author.OpenAsync(EditProgramLab.Address(lab));
        await Author.SubmitAsync(EditProgramLab.Address(lab), [.. fields, ("do", "record")]);
        return lab;
    }

    /// <summary>Saves the recording, chooses the requirements, and opens the lab as a learner gets it.</summary>
    private async Task RequireAsync(string lab, params (string Name, string Value)[] fields)
    {
        await Author.SubmitAsync(EditProgramLab.Address(lab));
        await Author.SubmitAsync(EditProgramLab.Address(lab), [.. fields, ("do", "model")]);
        Assert.Equal(HttpStatusCode.OK, Author.Status);
    }

    private async Task<PracticeBench> PrepareAsync(string lab)
    {
        var session = await FindSessionAsync(Author, lab);
        await Author.JsonAsync(HttpMethod.Put, $"/lab-sessions/{session}/run", new { });
        return Benches.FindAwake(session)!;
    }

    private async Task<string?> FindCauseAsync(PracticeBench bench)
    {
        var verdict = await Author.JsonAsync(HttpMethod.Post, $"/lab-sessions/{bench.Session}/evaluations", new { });
        return verdict.GetProperty("tasks").EnumerateArray()
            .Select(task => task.TryGetProperty("counterExample", out var example) ? example : default)
            .Where(example => example.ValueKind == JsonValueKind.Object)
            .Select(example => example.GetProperty("cause").GetString())
            .FirstOrDefault();
    }
}
