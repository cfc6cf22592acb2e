using System.Net;
using Confluent.Kafka;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;

// Requirements that apply only if the author ticks them.
public sealed partial class OwnProgramLabTests
{
    [Fact]
    [Trait("Category", "External")]
    public async Task A_producer_may_send_more_records_unless_their_exact_number_is_required()
    {
        string lab = await StartRecordingAsync(("kind", "producer"));
        await SendAsync(5);
        await SendAsync(5);
        await RequireAsync(lab);
        Assert.Contains("설명에 맞는 레코드를 보내세요. 최소 5건", Author.Text, StringComparison.Ordinal);
        Assert.Null(await SendAsync(10));

        await ChangeSettingsAsync(lab, ("rule", "no-duplicates"));
        Assert.Contains("정확히 5건", Author.Text, StringComparison.Ordinal);
        Assert.Contains("5건보다 많이", await SendAsync(6), StringComparison.Ordinal);
        Assert.Contains("저장되지 않았습니다", await SendAsync(4), StringComparison.Ordinal);
        Assert.Null(await SendAsync(5));

        Task<string?> SendAsync(int count) => SendValuesAsync(lab, Enumerable.Range(0, count).Select(_ => $"m{Guid.NewGuid():N}"));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task A_producer_of_fixed_values_is_told_that_any_other_record_is_wrong()
    {
        string lab = await StartRecordingAsync(("kind", "producer"));
        await SendAsync(3);
        await SendAsync(3);
        await RequireAsync(lab, ("compared", "value"));

        Assert.Contains("3건이 모두 필요하고, 그 밖의 레코드는 오답입니다", Author.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("3건 이상", Author.Text, StringComparison.Ordinal);
        Assert.Contains("쓰지 않아야 할 결과", await SendAsync(4), StringComparison.Ordinal);

        Task<string?> SendAsync(int count) => SendValuesAsync(lab, Enumerable.Range(0, count).Select(number => $"m{number}"));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task A_start_at_earliest_fails_where_latest_is_required()
    {
        string lab = await RecordReaderAsync(("anyStart", "on"));
        await ChangeSettingsAsync(lab, ("client", "start"));
        Assert.Contains("토픽의 끝(latest)\u2060부터 읽기 시작하세요", Author.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("처음부터 모두", Author.Text, StringComparison.Ordinal);

        var bench = await PrepareAsync(lab);
        await ConsumeAsync(bench, _ => { });
        Assert.Contains("earliest", await FindCauseAsync(bench), StringComparison.Ordinal);

        await ConsumeAsync(await PrepareAsync(lab), config => config.AutoOffsetReset = AutoOffsetReset.Latest);
        await AssertPublishableAsync(lab, bench);
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task A_consumer_that_exits_when_idle_fails_where_it_is_required_to_keep_reading()
    {
        string lab = await RecordReaderAsync(("client", "idle"));
        Assert.Contains("종료하지 말고 계속 읽으세요", Author.Text, StringComparison.Ordinal);

        var bench = await PrepareAsync(lab);
        await ConsumeAsync(bench, _ => { }, until: "pauses the input");
        await bench.Bench.ProgramRuns.NoteProgramExitAsync(crash: null);
        Assert.Contains("읽기를 멈췄습니다", await FindCauseAsync(bench), StringComparison.Ordinal);

        await ConsumeAsync(await PrepareAsync(lab), _ => { });
        await AssertPublishableAsync(lab, bench);
    }

    private async Task<string?> SendValuesAsync(string lab, IEnumerable<string> values)
    {
        var bench = await PrepareAsync(lab);
        var config = new ProducerConfig { BootstrapServers = await bench.ServersAsync() };
        using var producer = new ProducerBuilder<Null, string>(config).Build();
        await Task.WhenAll(values.Select(value => producer.ProduceAsync("large-orders", new() { Value = value }, Token)));
        await bench.Bench.ProgramRuns.NoteProgramExitAsync(crash: null);
        return await FindCauseAsync(bench);
    }

    private async Task<string> RecordReaderAsync((string Name, string Value) setting)
    {
        string lab = await StartRecordingAsync(("outputs", ""), ("commits", ""));
        await ConsumeAsync(await PrepareAsync(lab), _ => { });
        await RequireAsync(lab, setting);
        return lab;
    }

    private async Task ChangeSettingsAsync(string lab, (string Name, string Value) setting)
    {
        await Author.OpenAsync(EditProgramLab.Address(lab));
        await Author.SubmitAsync(EditProgramLab.Address(lab), setting, ("do", "model"));
    }

    private async Task AssertPublishableAsync(string lab, PracticeBench bench)
    {
        Assert.Null(await FindCauseAsync(bench));
        Assert.Equal(HttpStatusCode.OK, await PublishAsync(lab, yaml => yaml));
    }
}
