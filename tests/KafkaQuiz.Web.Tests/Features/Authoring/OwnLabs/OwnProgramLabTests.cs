using System.Net;
using System.Text.Json;
using Confluent.Kafka;
using KafkaQuiz.Authoring.Mistakes;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;
using KafkaQuiz.Workbench.Programs.Exercises;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;

[Trait("Category", "Slow")]
public sealed partial class OwnProgramLabTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private TestBrowser Author => people[Who.Instructor];

    private PracticeBenches Benches => people.Site.Services.GetRequiredService<PracticeBenches>();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "External")]
    public async Task An_exercise_is_recorded_across_suspensions_and_is_published_only_once_its_model_has_passed()
    {
        string lab = (await CreateAsync("new-exercise")).GetProperty("id").GetString()!;
        string page = $"/own-labs/{lab}/program";
        await Author.OpenAsync(page);
        await Author.SubmitAsync(page, ("samples", "a => <b>one\nb => two"), ("do", "record"));
        await RunAsync(lab, value => $"{value.ToUpperInvariant()},{Guid.NewGuid()}");
        await SuspendAsync(lab);
        Assert.Equal(HttpStatusCode.BadRequest, await Author.StatusAsync(HttpMethod.Put, $"/own-labs/{lab}/model", new { }));
        await RunAsync(lab, value => $"{value.ToUpperInvariant()},{Guid.NewGuid()}");
        await SuspendAsync(lab);
        await Author.SubmitAsync(page);
        Assert.False(Author.Page.QuerySelector("[name=compared][value='value#2']")!.HasAttribute("checked"));
        Assert.Contains("<B>ONE", Author.Text, StringComparison.Ordinal);

        await Author.JsonAsync(HttpMethod.Post, $"/own-labs/{lab}/trial", new { });
        var wrong = await RunAsync(lab, value => value.Replace("<b>one", "<B>ONE", StringComparison.Ordinal) + ",x");
        Assert.Contains("value=TWO,", wrong.ToString(), StringComparison.Ordinal);
        Assert.Contains("value=two,x", wrong.ToString(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.BadRequest, await PublishAsync(lab, yaml => yaml));

        await RunAsync(lab, value => value.ToUpperInvariant() + ",x");
        await Author.OpenAsync($"/labs/{lab}");
        Assert.Empty(Author.Page.QuerySelector(".lab-done")!.QuerySelectorAll("a"));
        Assert.Equal(HttpStatusCode.OK, await PublishAsync(lab, yaml => yaml.Replace("points: 3", "points: 5", StringComparison.Ordinal)));
        Assert.Equal(
            HttpStatusCode.BadRequest,
            await PublishAsync(lab, yaml => yaml.Replace("rule: complete", "rule: atomic", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_copy_of_each_course_lab_needs_no_run_until_its_starter_changes()
    {
        foreach (var original in TestSite.RealCourse.LabsOfKind(LabKind.Program))
        {
            string lab = (await CreateAsync(original.Id)).GetProperty("id").GetString()!;

            Assert.Equal(HttpStatusCode.OK, await PublishAsync(lab, yaml => yaml));
            Assert.Equal(
                HttpStatusCode.BadRequest, await PublishAsync(lab, yaml => yaml.Replace("const lab", "let lab", StringComparison.Ordinal)));
        }
    }

    [Theory]
    [InlineData("outputs", "orders")]
    [InlineData("outputs", "__consumer_offsets")]
    [InlineData("inputPartitions", "99")]
    [InlineData("group", "a b")]
    public async Task A_form_with_an_error_is_shown_again_and_not_saved(string field, string value)
    {
        string lab = (await CreateAsync("new-exercise")).GetProperty("id").GetString()!;
        await Author.OpenAsync($"/own-labs/{lab}/program");

        await Author.SubmitAsync($"/own-labs/{lab}/program", (field, value));

        Assert.Equal(value, Author.Page.GetElementById(field)!.GetAttribute("value"));
        Assert.Equal(1, (await Author.JsonAsync(HttpMethod.Get, $"/own-labs/{lab}")).GetProperty("revision").GetInt32());
    }

    [Theory]
    [InlineData("{ value: a }", "Writing nothing")]
    [InlineData("{ value: a, results: [ { topic: out, value: a } ] }", "Copying the input")]
    public void A_lab_that_needs_no_solution_is_not_published(string record, string reason)
    {
        var report = ProgramProof.Judge(ReadLab(record), new ProgramTrials(ModelPasses: true, StarterTrial.Skeleton));

        Assert.StartsWith(reason, Assert.Single(report.Failures).En, StringComparison.Ordinal);
    }

    [Fact]
    public void Copying_does_not_solve_a_deduplication_that_forbids_repeats()
    {
        const string Deduplication = """
            kind: program
            title: Letters
            section: "4.1"
            minutes: 5
            cluster: { brokers: 1 }
            page: Pass each letter on once.
            program:
              input: { topic: in }
              output: { topic: out }
              rounds: [ plain, plain ]
              exercise:
                compare: all
                samples: a
                inputs: [ { records: [ { value: a }, { value: a } ], results: [ { topic: out, value: a } ] } ]
            tasks:
              - { id: same, points: 1, ask: Do it., check: { program-rule: same-results } }
            """;
        const string NoRepeats = "\n  - { id: once, points: 1, ask: Only once., check: { program-rule: no-duplicates } }";
        static string? FindShortcut(string yaml) =>
            ProgramProof.FindShortcut(OwnLab.Read(yaml, OwnLabSteps.Id, TestSite.RealCourse).Lab!.For(0))?.En;

        Assert.Contains("Tick 'Store no result twice'", FindShortcut(Deduplication), StringComparison.Ordinal);
        Assert.Null(FindShortcut(Deduplication + NoRepeats));
    }

    [Fact]
    public void A_compared_partition_must_be_told()
    {
        var lab = ReadLab("{ value: a, results: [ { topic: out, partition: 1, value: a } ] }");

        var report = ProgramProof.Judge(lab, new ProgramTrials(ModelPasses: true, StarterTrial.Skeleton));

        Assert.Equal("untold-partition", Assert.Single(report.Mistakes, mistake => mistake.Outcome == MistakeOutcome.Untold).Id);
    }

    [Fact]
    public void A_model_whose_runs_disagree_is_not_recorded()
    {
        var recording = new ModelRecording(ReadLab("{ value: a }").Program!);
        var result = new ExerciseRecord(null, "A") { Topic = "out" };

        recording.Add(new([recording.NextInput.Cases[0] with { Results = [result] }], []));

        Assert.StartsWith("Not recorded", recording.Add(recording.NextInput).En, StringComparison.Ordinal);
        Assert.Null(recording.Results);
    }

    [Fact]
    public void A_fixed_id_is_not_taken_for_varying_when_random_fields_agree_by_chance()
    {
        var recording = new ModelRecording(ReadLab("{ value: a }").Program! with { Exercise = new(ResultComparison.All, "") });

        recording.Add(new([], [Roll(1, 3), Roll(2, 5)]));
        recording.Add(new([], [Roll(2, 3), Roll(1, 6)]));

        Assert.Equal(["value.left", "value.right"], recording.Results!.Varying);

        static ExerciseRecord Roll(int id, int pips) =>
            new("dice", JsonSerializer.Serialize(new { id, left = pips, right = pips })) { Topic = "out" };
    }

    [Theory]
    [InlineData("000000000000002A", "42")]
    [InlineData("FFFFFFFF", "-1")]
    [InlineData("4028333333333333", "12.1")]
    [InlineData("406B61666B616573", "@kafkaes")]
    [InlineData("00FF", "0x00FF")]
    public void Binary_numbers_are_read_as_their_text(string hex, string text) =>
        Assert.Equal(text, RecordText.Decode(Convert.FromHexString(hex)));

    private static Lab ReadLab(string record) => OwnLab.Read(
        $$"""
        kind: program
        title: Letters
        section: "4.1"
        minutes: 5
        cluster: { brokers: 1 }
        page: Pass the letters on.
        tasks: [ { id: same, points: 1, ask: Do it., check: { program-rule: same-results } } ]
        program:
          input: { topic: in }
          output: { topic: out, partitions: 2 }
          rounds: [ plain, plain ]
          exercise: { compare: each, samples: a, inputs: [ { records: [ {{record}} ] } ] }
        """,
        OwnLabSteps.Id,
        TestSite.RealCourse).Lab!.For(0);

    private async Task SuspendAsync(string lab) => await Benches.HandOverAsync(Benches.FindAwake(await FindSessionAsync(Author, lab))!);

    private Task<JsonElement> CreateAsync(string copyOf) => Author.JsonAsync(HttpMethod.Post, "/own-labs", new { copyOf });

    private async Task<HttpStatusCode> PublishAsync(string lab, Func<string, string> change)
    {
        var stored = await Author.JsonAsync(HttpMethod.Get, $"/own-labs/{lab}");
        string yaml = change(stored.GetProperty("yaml").GetString()!);
        int revision = stored.GetProperty("revision").GetInt32();
        return await Author.StatusAsync(HttpMethod.Put, $"/own-labs/{lab}", new { yaml, revision, publish = true });
    }

    private static async Task<Guid> FindSessionAsync(TestBrowser browser, string lab) =>
        (await browser.JsonAsync(HttpMethod.Get, $"/labs/{lab}/session")).GetProperty("id").GetGuid();

    private Task<JsonElement> RunAsync(string lab, Func<string, string> map) => RunAsync(Author, lab, map);

    /// <summary>Runs a program that maps each value, or skips it for null, in a group of its own choice.</summary>
    /// <returns>The verdict.</returns>
    private async Task<JsonElement> RunAsync(TestBrowser browser, string lab, Func<string, string?> map, bool commitsFirst = false)
    {
        var session = await FindSessionAsync(browser, lab);
        await browser.JsonAsync(HttpMethod.Put, $"/lab-sessions/{session}/run", new { });
        var bench = Benches.FindAwake(session)!;
        string? servers = await bench.ServersAsync();
        using var producer = new ProducerBuilder<string, string>(new ProducerConfig { BootstrapServers = servers }).Build();
        var config = new ConsumerConfig
        {
            BootstrapServers = servers,
            GroupId = "mine",
            AutoOffsetReset = AutoOffsetReset.Earliest,
            EnableAutoCommit = false,
        };
        using var consumer = new ConsumerBuilder<string, string>(config).Build();
        consumer.Subscribe("orders");
        while (await bench.Bench.ProgramRuns.ReadAsync() is { State: RunState.Waiting or RunState.Running })
        {
            if (consumer.Consume(TimeSpan.FromMilliseconds(100)) is not { } record) continue;
            if (commitsFirst) consumer.Commit(record);
            if (map(record.Message.Value) is { } value)
                await producer.ProduceAsync("large-orders", new() { Key = record.Message.Key, Value = value }, Token);
            if (!commitsFirst) consumer.Commit(record);
        }

        consumer.Close();
        return await browser.JsonAsync(HttpMethod.Post, $"/lab-sessions/{session}/evaluations", new { });
    }
}
