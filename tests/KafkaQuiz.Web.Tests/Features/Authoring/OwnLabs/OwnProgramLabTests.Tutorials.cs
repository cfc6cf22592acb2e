using System.IO.Compression;
using System.Net;
using Confluent.Kafka;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;

// Model solutions as tutorials write them.
public sealed partial class OwnProgramLabTests
{
    [Fact]
    [Trait("Category", "External")]
    public async Task A_model_that_commits_every_ten_records_passes_while_auto_commit_and_single_commits_fail()
    {
        static void CommitManually(ConsumerConfig config) => config.EnableAutoCommit = false;
        string lab = await StartRecordingAsync(("outputs", ""));
        await ConsumeAsync(await PrepareAsync(lab), CommitManually, commitEvery: 10);
        await RequireAsync(lab, ("client", "commit-every"));
        Assert.Contains("10건 처리할 때마다", Author.Text, StringComparison.Ordinal);

        var bench = await PrepareAsync(lab);
        await ConsumeAsync(bench, _ => { });
        Assert.Contains("타이머", await FindCauseAsync(bench), StringComparison.Ordinal);

        await ConsumeAsync(await PrepareAsync(lab), CommitManually);
        Assert.Contains("자주", await FindCauseAsync(bench), StringComparison.Ordinal);

        await ConsumeAsync(await PrepareAsync(lab), CommitManually, commitEvery: 10);
        Assert.Null(await FindCauseAsync(bench));
        Assert.Equal(HttpStatusCode.OK, await PublishAsync(lab, yaml => yaml));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task Commits_once_a_second_can_be_required_in_place_of_default_auto_commit()
    {
        // To a broker, this is a loop that polls, commits and sleeps for a second.
        static void CommitEachSecond(ConsumerConfig config) => config.AutoCommitIntervalMs = 1_000;
        string lab = await StartRecordingAsync(("outputs", ""));
        await ConsumeAsync(await PrepareAsync(lab), CommitEachSecond);
        await RequireAsync(lab, ("client", "commits"));
        Assert.Contains("3초 안에 처리하고 직접 커밋", Author.Text, StringComparison.Ordinal);

        var bench = await PrepareAsync(lab);
        await ConsumeAsync(bench, CommitEachSecond);
        Assert.Null(await FindCauseAsync(bench));
        Assert.Equal(HttpStatusCode.OK, await PublishAsync(lab, yaml => yaml));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task A_model_that_starts_at_latest_is_recorded_and_its_lab_accepts_either_start()
    {
        static void StartAtEnd(ConsumerConfig config) => config.AutoOffsetReset = AutoOffsetReset.Latest;
        string lab = await StartRecordingAsync(("outputs", ""), ("commits", ""));
        await ConsumeAsync(await PrepareAsync(lab), StartAtEnd);
        await RequireAsync(lab);
        Assert.Contains("읽기 시작한 뒤에 도착합니다", Author.Text, StringComparison.Ordinal);

        var bench = await PrepareAsync(lab);
        await ConsumeAsync(bench, StartAtEnd, consumers: 2);
        Assert.Null(await FindCauseAsync(bench));
        Assert.Equal(HttpStatusCode.OK, await PublishAsync(lab, yaml => yaml));

        await Author.JsonAsync(HttpMethod.Post, $"/own-labs/{lab}/trial", new { });
        bench = await PrepareAsync(lab);
        await ConsumeAsync(bench, _ => { });
        var verdict = await Author.JsonAsync(HttpMethod.Post, $"/lab-sessions/{bench.Session}/evaluations", new { });
        Assert.Equal(4, verdict.GetProperty("points").GetDecimal());

        // A program that exits or writes before any input has been sent gets a verdict too.
        await Author.JsonAsync(HttpMethod.Post, $"/own-labs/{lab}/trial", new { });
        bench = await PrepareAsync(lab);
        await ConsumeAsync(bench, StartAtEnd, until: "1 of 2");
        await bench.Bench.ProgramRuns.NoteProgramExitAsync(crash: null);
        verdict = await Author.JsonAsync(HttpMethod.Post, $"/lab-sessions/{bench.Session}/evaluations", new { });
        Assert.Equal(0, verdict.GetProperty("points").GetDecimal());
        Assert.NotNull(await ProduceAsync<string>(lab, CompressionType.None, new() { Value = "early" }, topic: "no-output"));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task An_integer_key_does_not_pass_for_the_string_key_of_the_model()
    {
        string lab = await StartRecordingAsync(("kind", "producer"));
        Task<string?> SendAsync<TKey>(TKey key) => ProduceAsync<TKey>(lab, CompressionType.None, new() { Key = key, Value = "record" });
        await SendAsync("7");
        await SendAsync("7");
        await RequireAsync(lab);

        Assert.Contains("문자열로 직렬화", Author.Text, StringComparison.Ordinal);
        Assert.Contains("key", await SendAsync(7), StringComparison.Ordinal);
        Assert.Contains("key", await SendAsync(7L), StringComparison.Ordinal);
        Assert.Null(await SendAsync("7"));
    }

    [Fact]
    public async Task Saving_the_form_keeps_a_strict_requirement_of_manual_commits()
    {
        string lab = await Author.CreateLabAsync();
        string yaml = ExerciseTree.Example + "    observed: { commits: manual }\n    inputs: [ { records: [ { value: a } ] } ]\n";
        await Author.JsonAsync(HttpMethod.Put, $"/own-labs/{lab}", new { yaml, revision = 1 });
        await Author.OpenAsync(EditProgramLab.Address(lab));
        async Task<string> SaveAsync(string field, string value)
        {
            await Author.SubmitAsync(EditProgramLab.Address(lab), (field, value));
            string saved = (await Author.JsonAsync(HttpMethod.Get, $"/own-labs/{lab}")).GetProperty("yaml").GetString()!;
            return Assert.Single(OwnLab.Read(saved, lab, TestSite.RealCourse).Lab!.For(0).Program!.Exercise!.Required).Value;
        }

        Assert.Equal("prompt", await SaveAsync("client", "commits"));
        Assert.Equal("manual", await SaveAsync("strictCommits", "on"));
        Assert.Equal("manual", await SaveAsync("title", "Renamed"));
    }

    [Fact]
    public async Task The_starter_of_a_read_only_exercise_names_no_output_and_has_the_language_of_its_download()
    {
        var session = await FindSessionAsync(Author, await StartRecordingAsync(("outputs", "")));
        using var request = new HttpRequestMessage(HttpMethod.Get, $"/api/v1/lab-sessions/{session}/starter?language=python");
        request.Headers.AcceptLanguage.ParseAdd("en-US");

        using var response = await Author.Http.SendAsync(request, Token);

        await using var zip = new ZipArchive(await response.Content.ReadAsStreamAsync(Token));
        Assert.DoesNotContain("OUTPUT", await ReadAsync("app.py"), StringComparison.Ordinal);
        Assert.Contains("language=en", await ReadAsync(StarterProject.TunnelFile), StringComparison.Ordinal);

        async Task<string> ReadAsync(string name)
        {
            using var file = new StreamReader(await zip.Entries.Single(entry => entry.Name == name).OpenAsync(Token));
            return await file.ReadToEndAsync(Token);
        }
    }
}
