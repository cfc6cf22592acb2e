using KafkaQuiz.Web.Tests.Features.Labs.Remote;

namespace KafkaQuiz.Web.Tests.Features.Labs.Components;

/// <summary>The labs of chapter 19 with Apache Avro for Python. The runs of a test share a cluster, as a learner's do.</summary>
[Trait("Category", "External")]
public sealed class SchemaLabTests(RemoteSite site) : IClassFixture<RemoteSite>
{
    private const string App = "app.py";
    private const string Packages = "/usr/lib/python3/dist-packages";

    [Fact]
    public async Task Payments_pass_only_with_the_schema_id_a_long_amount_and_null_for_no_coupon()
    {
        await using var lab = await DownloadedLab.StartAsync(site, "write-avro");
        await RunAsync(lab);
        await lab.ExpectMistakeAsync(0, "wire-format", "must start with the byte 0");

        lab.UseSolution();
        lab.Replace(App, "\"big\"", "\"little\"");
        await RunAsync(lab);
        await lab.ExpectMistakeAsync(4, "wire-format", "big-endian");

        lab.UseSolution();
        lab.Replace("payment.avsc", "\"long\"", "\"int\"");
        await RunAsync(lab, error: "AvroTypeException");
        await lab.ExpectMistakeAsync(4.5m, "schema", "the larger integer type");

        lab.UseSolution();
        lab.Replace(App, "coupon or None", "coupon");
        await RunAsync(lab);
        await lab.ExpectMistakeAsync(8.8m, "values", "An empty string is not `null`.");

        lab.UseSolution();
        await RunAsync(lab);
        await lab.WaitUntilPassedAsync();
    }

    [Fact]
    public async Task A_new_version_passes_only_with_a_default_and_when_read_with_both_schemas()
    {
        await using var lab = await DownloadedLab.StartAsync(site, "evolve-schema");
        await RunAsync(lab);
        await lab.ExpectMistakeAsync(0, "change", "No schema with `tier`");

        lab.UseSolution();
        lab.Replace("member.avsc", ", \"default\": \"basic\"", "");
        await RunAsync(lab, error: "No default value for field tier");
        await lab.ExpectMistakeAsync(3, "compatible", "Old records have no `tier`.");

        lab.UseSolution();
        lab.Replace(App, "readers_schema=schema", "readers_schema=written_with");
        await RunAsync(lab);
        await lab.ExpectMistakeAsync(8, "read-all", "read in their old shape");

        lab.UseSolution();
        await RunAsync(lab);
        await lab.WaitUntilPassedAsync();
    }

    private static async Task RunAsync(DownloadedLab lab, string? error = null)
    {
        bool isInstalled = Directory.Exists($"{Packages}/avro") && Directory.Exists($"{Packages}/confluent_kafka");
        Assert.SkipUnless(isInstalled, "Needs Debian's python3-avro and python3-confluent-kafka");

        var app = lab.Start("/usr/bin/python3", "run.py");
        Assert.True(await app.WaitForExitAsync() == (error is null ? 0 : 1), app.Output);
        TestContext.Current.TestOutputHelper!.WriteLine(app.Output);
        if (error is not null) Assert.Contains(error, app.Output, StringComparison.Ordinal);
    }
}
