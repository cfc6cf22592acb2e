using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Platform.Messages;
using KafkaQuiz.Web.Tests.Features.Exams;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace KafkaQuiz.Web.Tests.Platform.Storage;

/// <summary>What an attempt costs on PostgreSQL, counted on the wire.</summary>
[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class DatabaseTrafficTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_attempt_takes_twelve_round_trips_and_different_learners_never_conflict()
    {
        var server = await PostgreSqlServer.SharedAsync(Token);
        await using var tap = new PostgreSqlTap(server);
        await using var site = new TestSite().With("KAFKAQUIZ_DATABASE", tap.AddressOf(await server.CreateDatabaseAsync(Token)));
        List<QuizTaker> learners = [];
        for (int i = 0; i < 8; i++) learners.Add(await QuizTaker.ArriveAsync(site));

        // The least of several: background jobs and new connections use the same wire.
        List<(DatabaseTraffic Start, DatabaseTraffic Save, DatabaseTraffic Submit)> attempts = [];
        for (int i = 0; i < 10; i++)
        {
            var start = await CountAsync(learners[0].StartAsync);
            var save = await CountAsync(learners[0].SaveAllAsync);
            var submit = await CountAsync(learners[0].SubmitAsync);
            attempts.Add((start, save, submit));
        }

        var starts = await CountAsync(() => Task.WhenAll(learners.Select(StartSeveralAsync)));
        var saves = await CountAsync(() => Task.WhenAll(learners.Select(SaveOneByOneAsync)));
        var submissions = await CountAsync(() => Task.WhenAll(learners.Select(TakeSeveralAsync)));

        var roundTrips = (
            Start: attempts.Min(attempt => attempt.Start.RoundTrips),
            Save: attempts.Min(attempt => attempt.Save.RoundTrips),
            Submit: attempts.Min(attempt => attempt.Submit.RoundTrips));
        Assert.Equal((4, 2, 6), roundTrips);
        Assert.Equal(0, attempts.Min(attempt => attempt.Save.Parses));
        Assert.Equal((0, 0, 0), (starts.Conflicts, saves.Conflicts, submissions.Conflicts));
        Assert.Equal((0, 0), (starts.Resets, saves.Resets));

        async Task<DatabaseTraffic> CountAsync(Func<Task> work)
        {
            tap.TakeCounts();
            await work();
            return tap.TakeCounts();
        }

        static async Task StartSeveralAsync(QuizTaker learner)
        {
            for (int i = 0; i < 5; i++) await learner.StartAsync();
        }

        static async Task TakeSeveralAsync(QuizTaker learner)
        {
            await learner.SubmitAsync();
            for (int i = 0; i < 2; i++) await learner.TakeQuizAsync();
        }

        static async Task SaveOneByOneAsync(QuizTaker learner)
        {
            foreach (var (position, _) in learner.Questions)
            {
                using var saved = await learner.SaveAsync(position);
                saved.EnsureSuccessStatusCode();
            }
        }
    }

    [Fact]
    public async Task An_exam_with_sittings_and_extra_time_takes_a_fixed_number_of_round_trips()
    {
        var server = await PostgreSqlServer.SharedAsync(Token);
        await using var tap = new PostgreSqlTap(server);
        var database = tap.AddressOf(await server.CreateDatabaseAsync(Token));
        await using var room = await ExamRoom.OpenAsync(site => site.With("KAFKAQUIZ_DATABASE", database));
        var learner = await room.EnrolAsync(group: "B");
        var dueAt = room.Minute.AddHours(1);
        string exam = await room.AssignAsync(
            new { what = "quiz:4", minutes = 30, attempts = 0, dueAt, release = "when-closed", closedBook = true });
        var sitting = new { opensAt = room.Minute, closesAt = dueAt.AddHours(1), groups = (string[])["B"] };
        await ExamRoom.CallAsync(room.Instructor, HttpMethod.Post, exam + "/sittings", sitting);
        await ExamRoom.CallAsync(room.Instructor, HttpMethod.Post, exam + "/time", new { minutes = 5 });

        // The least of several: background jobs and new connections use the same wire.
        Dictionary<string, int> least = [];
        for (int i = 0; i < 10; i++)
        {
            var attempt = await CountAsync("start", () => ExamRoom.BeginAsync(learner, exam));
            await CountAsync("page", () => learner.Browser.OpenAsync($"/attempts/{attempt}"));
            var response = JsonNode.Parse((await QuizPlayer.VariantsAsync(room.Site, attempt))[0].RightResponse().Json);
            var save = new { responses = new[] { new { position = 1, sequence = 1, response } } };
            await CountAsync("save", () => PostAsync($"{attempt}/responses", save));
            await CountAsync("submit", () => PostAsync($"{attempt}/submit", null));
        }

        Assert.Equal((14, 4, 2, 10), (least["start"], least["page"], least["save"], least["submit"]));

        Task<JsonElement> PostAsync(string path, object? body) =>
            ExamRoom.CallAsync(learner.Browser, HttpMethod.Post, $"/api/v1/attempts/{path}", body);

        async Task<T> CountAsync<T>(string step, Func<Task<T>> work)
        {
            tap.TakeCounts();
            var result = await work();
            least[step] = Math.Min(least.GetValueOrDefault(step, int.MaxValue), tap.TakeCounts().RoundTrips);
            return result;
        }
    }

    [Fact]
    public async Task A_learners_class_page_takes_ten_round_trips_and_parses_no_statement()
    {
        var server = await PostgreSqlServer.SharedAsync(Token);
        await using var tap = new PostgreSqlTap(server);
        var database = tap.AddressOf(await server.CreateDatabaseAsync(Token));
        await using var room = await ExamRoom.OpenAsync(site => site.With("KAFKAQUIZ_DATABASE", database));
        var learner = await room.EnrolAsync();
        await room.AssignAsync(new { what = "quiz:4", minutes = 60, attempts = 1 });

        // The least of several: background jobs and new connections use the same wire.
        List<DatabaseTraffic> visits = [];
        for (int i = 0; i < 20; i++)
        {
            tap.TakeCounts();
            using var page = await learner.Browser.CallAsync(HttpMethod.Get, $"/classes/{room.ClassId}");
            page.EnsureSuccessStatusCode();
            visits.Add(tap.TakeCounts());
        }

        Assert.Equal((10, 0), (visits.Min(visit => visit.RoundTrips), visits.Min(visit => visit.Parses)));
    }

    [Fact]
    public async Task A_learner_who_is_only_thinking_costs_at_most_one_round_trip_a_minute()
    {
        const int Classmates = 5;
        var server = await PostgreSqlServer.SharedAsync(Token);
        await using var tap = new PostgreSqlTap(server);
        var database = tap.AddressOf(await server.CreateDatabaseAsync(Token));
        await using var room = await ExamRoom.OpenAsync(site => site.With("KAFKAQUIZ_DATABASE", database).With(KeepOnlyClockWatch));
        var exam = await room.AssignAsync(new { what = "quiz:4", minutes = 60, attempts = 1 });
        List<ClockStream> pages = [];
        try
        {
            // The node's own check costs the same for any number of learners.
            await JoinAsync(1);
            int alone = await QuietestMinuteAsync();
            await JoinAsync(Classmates);
            int together = await QuietestMinuteAsync();

            Assert.InRange(together, 1, alone + Classmates);
        }
        finally
        {
            pages.ForEach(page => page.Dispose());
        }

        // The other background jobs use the same wire, at a pace that depends on the machine.
        static void KeepOnlyClockWatch(IServiceCollection services)
        {
            var jobs = services.Where(service => service.ServiceType == typeof(IHostedService)
                && (service.ImplementationType is null || service.ImplementationType.Assembly == typeof(ClockWatch).Assembly));
            foreach (var job in jobs.ToList()) services.Remove(job);
            services.AddHostedService(provider => provider.GetRequiredService<ClockWatch>());
        }

        async Task JoinAsync(int learners)
        {
            for (int i = 0; i < learners; i++)
            {
                var learner = await room.EnrolAsync();
                pages.Add(await ClockStream.OpenAsync(room.Site, learner.Browser, $"/attempts/{await ExamRoom.BeginAsync(learner, exam)}"));
            }
        }

        async Task<int> QuietestMinuteAsync()
        {
            List<int> minutes = [];
            // The first minute also has the reads that follow a connect.
            for (int i = 0; i < 3; i++)
            {
                tap.TakeCounts();
                for (int check = 0; check < TimeSpan.FromMinutes(1) / ClockWatch.Interval; check++) await ClockStream.CheckAsync(room.Site);
                minutes.Add(tap.TakeCounts().RoundTrips);
            }

            return minutes.Min();
        }
    }

    [Fact]
    public async Task Learners_who_start_and_submit_an_exam_together_never_conflict_and_its_release_waits_for_exactly_them()
    {
        var server = await PostgreSqlServer.SharedAsync(Token);
        await using var tap = new PostgreSqlTap(server);
        var database = tap.AddressOf(await server.CreateDatabaseAsync(Token));
        await using var room = await ExamRoom.OpenAsync(site => site.With("KAFKAQUIZ_DATABASE", database));
        List<Examinee> learners = [];
        for (int i = 0; i < 8; i++) learners.Add(await room.EnrolAsync());
        var scheduled = room.Minute.AddMinutes(10);
        var exam = await room.AssignAsync(new { what = "quiz:4", minutes = 60, attempts = 1, release = "at-time", releaseAt = scheduled });
        tap.TakeCounts();

        var attempts = await Task.WhenAll(learners.Select(learner => ExamRoom.BeginAsync(learner, exam)));
        var postponed = await ReleaseTimeAsync();
        await Task.WhenAll(learners.Zip(attempts, (learner, attempt) => room.SubmitAsync(learner, attempt)));

        Assert.Equal(0, tap.TakeCounts().Conflicts);
        Assert.InRange(postponed!.Value, room.Minute.AddMinutes(60), room.Minute.AddMinutes(61));
        Assert.Equal(scheduled, await ReleaseTimeAsync());

        Task<DateTimeOffset?> ReleaseTimeAsync() =>
            room.Site.DatabaseAsync(context => context.Set<Assignment>().Select(assignment => assignment.ReleaseAt).SingleAsync(Token));
    }
}
