using System.Diagnostics;
using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.EndToEnd.Durability;

/// <summary>
/// The server is killed at random moments while learners tick tasks, save a file and sit exams. KAFKAQUIZ_TEST_KILLS sets how often.
/// A round costs one start: the server that is checked is the next to be killed.
/// </summary>
public sealed class RandomKillTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public Task No_ticked_task_saved_file_or_exam_minute_is_lost_on_SQLite() => RunAsync("");

    [Fact]
    [Trait("Category", "PostgreSql")]
    public async Task No_ticked_task_saved_file_or_exam_minute_is_lost_on_PostgreSQL() =>
        await RunAsync(await (await PostgreSqlServer.SharedAsync(Cancel)).CreateDatabaseAsync(Cancel));

    private static async Task RunAsync(string database)
    {
        int kills = ReadNumber("KAFKAQUIZ_TEST_KILLS", 2);
        var random = new Random(ReadNumber("KAFKAQUIZ_FUZZ_SEED", 1));
        var environment = new Dictionary<string, string> { ["KAFKAQUIZ_DATABASE"] = database };
        using var folder = new TemporaryFolder();
        using var work = new AcknowledgedLabWork();
        int port = ServerProcess.FreePort();
        var downtime = new Stopwatch();
        var elapsed = Stopwatch.StartNew();
        for (int round = 0; round <= kills; round++)
        {
            await using var server = await ServerProcess.StartAsync(folder.Path, Cancel, port, environment);
            downtime.Stop();
            if (round == 0) await work.BeginExamsAsync(server);
            else await work.AssertKeptAsync();

            // However many outages there were, rounding adds less than two minutes to the time that has passed.
            var extensions = await work.ReadExtensionsAsync();
            Assert.All(extensions, extension => Assert.InRange(extension, downtime.Elapsed, elapsed.Elapsed + TimeSpan.FromMinutes(2)));
            TestContext.Current.TestOutputHelper!.WriteLine(
                $"{round} kills: {work.Ticks} labs ticked, {work.Saves} file saves, down {downtime.Elapsed}, given back {extensions.Min()}");
            if (round == kills) return;

            await work.WorkUntilKilledAsync(server, TimeSpan.FromMilliseconds(random.Next(400)));
            downtime.Start();
        }
    }

    private static int ReadNumber(string variable, int fallback) =>
        int.TryParse(Environment.GetEnvironmentVariable(variable), out int number) ? number : fallback;
}
