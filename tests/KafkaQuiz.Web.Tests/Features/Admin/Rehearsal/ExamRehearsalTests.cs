using System.Diagnostics;
using KafkaQuiz.Data;
using KafkaQuiz.Web.Features.Admin.Rehearsal;
using KafkaQuiz.Web.Platform.Host;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Admin.Rehearsal;

[Trait("Category", "Slow")]
public sealed class ExamRehearsalTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("4")]
    [InlineData("")]
    public Task A_rehearsal_submits_every_attempt_and_leaves_no_trace(string chapter) => RehearseAsync(chapter, onPostgreSql: false);

    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public Task A_rehearsal_leaves_no_trace_in_PostgreSQL() => RehearseAsync("4", onPostgreSql: true);

    [Fact]
    public async Task The_rehearsal_site_takes_no_destination_and_no_background_job_from_the_real_one()
    {
        await using var site = new TestSite()
            .With("KAFKAQUIZ_PUBLIC_URL", "https://quiz.example.com")
            .With("KAFKAQUIZ_SMTP", "smtp://127.0.0.1:1");
        await using var copy = RehearsalSite.Create(site.Services, Path.Combine(site.Data, "rehearsal"));

        var settings = copy.Services.GetRequiredService<Settings>();
        Assert.Equal(("", null, null, null), (settings.Database, settings.Smtp, settings.Events, settings.Otlp));
        var jobs = copy.Services.GetServices<IHostedService>();
        Assert.DoesNotContain(jobs, job => job.GetType().Assembly == typeof(Program).Assembly);
        Assert.NotEqual(site.Services.GetRequiredService<ActivitySource>().Name, copy.Services.GetRequiredService<ActivitySource>().Name);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("on", true)]
    [InlineData("off", false)]
    public async Task A_server_watches_for_large_exams_unless_the_rehearsal_is_switched_off(string setting, bool watches)
    {
        await using var site = new TestSite().With("KAFKAQUIZ_EXAM_REHEARSAL", setting);

        Assert.Equal(watches, site.Services.GetServices<IHostedService>().OfType<RehearsalTimer>().Any());
    }

    private static async Task RehearseAsync(string chapter, bool onPostgreSql)
    {
        await using var site = new TestSite();
        if (onPostgreSql) site.With("KAFKAQUIZ_DATABASE", await MigratedDatabases.CreateAsync());
        var rowsBefore = await site.DatabaseAsync(CountRowsAsync);

        int submitted = await site.Services.GetRequiredService<ExamRehearsal>().RunAsync(chapter, learners: 2, Token);

        Assert.Equal(2, submitted);
        Assert.Equal(rowsBefore, await site.DatabaseAsync(CountRowsAsync));
        Assert.Empty(site.Letters);
    }

    private static async Task<List<string>> CountRowsAsync(KafkaQuizDbContext database)
    {
        // A node on PostgreSQL registers itself in the background.
        var tables = database.Model.GetEntityTypes().Select(entity => entity.GetTableName()).Distinct().Except([null, "WebNodes"]);
        var counts = new List<string>();
        foreach (string? table in tables)
        {
            string sql = $"""SELECT CAST(COUNT(*) AS INTEGER) AS "Value" FROM "{table}" """;
            counts.Add($"{table}: {await database.Database.SqlQueryRaw<int>(sql).SingleAsync(Token)}");
        }

        return counts;
    }
}
