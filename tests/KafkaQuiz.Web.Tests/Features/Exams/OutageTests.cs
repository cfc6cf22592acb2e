using System.Net;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Exams.Outages;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Exams;

/// <summary>Outages of a server that keeps running. A learner has ten minutes for a quiz and for a practical exam.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class OutageTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(-600, 3, null, 1)]
    [InlineData(-600, 59, null, 2)]
    [InlineData(120, 300, null, 4)]
    [InlineData(-600, 10, 50, 0)]
    [InlineData(-600, 80, 50, 1)]
    [InlineData(-1, 10, 50, 1)]
    public void An_attempt_is_owed_the_minutes_that_it_lost_and_has_not_got_yet(int startedAt, int until, int? coveredUntil, int minutes)
    {
        var from = DateTimeOffset.UnixEpoch;
        var earlier = coveredUntil is { } seconds ? new Compensation(from.AddSeconds(-5), from.AddSeconds(seconds)) : null;

        Assert.Equal(minutes, new Outage(from, from.AddSeconds(until), earlier).GetLoss(from.AddSeconds(startedAt)).Minutes);
    }

    [Theory]
    [InlineData("at-least-once", 2)]
    [InlineData("own-0123456789abcdef", 5)]
    public void An_interrupted_run_gets_the_time_of_the_longest_run_of_its_lab(string lab, int minutes) =>
        Assert.Equal(minutes, Outage.GetMinutesToRepeatRun(lab));

    [Theory]
    [InlineData(13, HttpStatusCode.InsufficientStorage)]
    [InlineData(5, HttpStatusCode.ServiceUnavailable)]
    public async Task An_answer_that_waited_beyond_the_deadline_is_accepted_once_the_database_takes_writes(int error, HttpStatusCode refusal)
    {
        TestSite.SkipOnServer();
        await using var room = await OpenAsync(site => site.Without<LostTime>().With(services =>
            services.AddSingleton<IDurableWriter, FailingWriter>()));
        var exams = await Exams.BeginAsync(room);
        var writer = (FailingWriter)room.Site.Services.GetRequiredService<IDurableWriter>();

        writer.Error = new SqliteException("The database takes no writes.", error);
        Assert.Equal(refusal, await exams.SaveAsync());
        await exams.AssertLimitAsync(10);
        room.Site.Time.Advance(TimeSpan.FromMinutes(15));
        // A page that hears that its time is up would leave.
        Assert.Equal(refusal, await StatusAsync(exams.Browser, HttpMethod.Get, exams.Quiz + "/time"));
        Assert.Equal(refusal, await StatusAsync(exams.Browser, HttpMethod.Get, exams.Lab + "/exam"));
        writer.Error = null;

        Assert.Equal(HttpStatusCode.OK, await exams.SaveAsync());
        await exams.AssertLimitAsync(26);
        room.Site.Time.Advance(TimeSpan.FromMinutes(12));
        Assert.Equal(HttpStatusCode.Conflict, await exams.SaveAsync());
    }

    [Fact]
    public async Task A_full_disk_that_still_takes_the_heartbeat_gives_one_minute_for_each_minute()
    {
        await using var room = await OpenAsync(site => site.Without<LostTime>());
        var exams = await Exams.BeginAsync(room);
        var lostTime = room.Site.Services.GetRequiredService<LostTime>();

        for (int second = 0; second < 150; second += 5)
        {
            room.Site.Time.Advance(TimeSpan.FromSeconds(5));
            lostTime.ReportFailure(StorageFault.Full);
            await lostTime.BeatAsync();
        }

        await exams.AssertLimitAsync(13);
    }

    [Theory]
    [InlineData(0.1, 10)]
    [InlineData(15, 26)]
    [InlineData(13 * 60, 10)]
    public async Task Several_nodes_that_notice_a_pause_of_up_to_twelve_hours_give_it_back_once(double pause, int limit)
    {
        await using var room = await OpenAsync(site => site.Without<LostTime>());
        var exams = await Exams.BeginAsync(room);
        using var first = ActivatorUtilities.CreateInstance<LostTime>(room.Site.Services, HeartbeatTolerance.Default);
        using var second = ActivatorUtilities.CreateInstance<LostTime>(room.Site.Services, HeartbeatTolerance.Default);
        await Task.WhenAll(first.BeatAsync(), second.BeatAsync());

        room.Site.Time.Advance(TimeSpan.FromMinutes(pause));
        await Task.WhenAll(first.EnsureGivenBackAsync(), second.EnsureGivenBackAsync());
        await exams.AssertLimitAsync(limit);
        await Task.WhenAll(first.BeatAsync(), second.BeatAsync());

        await exams.AssertLimitAsync(limit);
        int entries = await room.Site.DatabaseAsync(database =>
            database.Set<GradeChange>().CountAsync(change => change.Kind == GradeChangeKind.Downtime, Token));
        Assert.Equal(limit == 10 ? 0 : 2, entries);
    }

    private sealed record Exams(TestBrowser Browser, string Quiz, string Lab, DateTimeOffset StartedAt)
    {
        public static async Task<Exams> BeginAsync(ExamRoom room)
        {
            var learner = await room.EnrolAsync();
            await room.Site.Services.GetRequiredService<LostTime>().BeatAsync();
            var attempt = await ExamRoom.BeginAsync(learner, await room.AssignAsync(new { what = "quiz:4", minutes = 10 }));
            string practical = await room.AssignAsync(new { what = "lab:size-the-brokers", practicalExam = true, minutes = 10 });
            await CallAsync(learner.Browser, HttpMethod.Post, practical + "/start");
            var session = PracticalExams.SessionId(Guid.Parse(practical.Split('/')[^1]), learner.Member);
            return new(learner.Browser, $"/api/v1/attempts/{attempt}", $"/api/v1/lab-sessions/{session}", room.Site.Time.GetUtcNow());
        }

        public Task<HttpStatusCode> SaveAsync() => StatusAsync(Browser, HttpMethod.Put, Quiz + "/responses/1", new { response = new { } });

        public async Task AssertLimitAsync(int minutes)
        {
            foreach (string clock in (string[])[Quiz + "/time", Lab + "/exam"])
            {
                var closesAt = (await CallAsync(Browser, HttpMethod.Get, clock)).GetProperty("closesAt").GetDateTimeOffset();
                Assert.Equal(StartedAt.AddMinutes(minutes), closesAt, TimeSpan.FromSeconds(1));
            }
        }
    }

    internal sealed class FailingWriter(IDatabaseEngine engine) : IDurableWriter, IAsyncDisposable
    {
        private readonly IDurableWriter _real = engine.CreateWriter();

        public Exception? Error { get; set; }

        public Task<T> WriteAsync<T>(Func<IWriteTransaction, T> work, CancellationToken cancellationToken) =>
            Error is { } error ? Task.FromException<T>(error) : _real.WriteAsync(work, cancellationToken);

        public ValueTask DisposeAsync() => ((IAsyncDisposable)_real).DisposeAsync();
    }
}
