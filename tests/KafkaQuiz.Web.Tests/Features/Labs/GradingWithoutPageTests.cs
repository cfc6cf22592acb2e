using System.Runtime.CompilerServices;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Platform.Host;
using KafkaQuiz.Web.Tests.Features.Exams;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Labs;

/// <summary>A running practice cluster is graded because it changed. The server's clock stands still unless a test moves it.</summary>
[Trait("Category", "Slow")]
public sealed class GradingWithoutPageTests
{
    private const string SixPartitions = "--create --topic {topic} --partitions 6 --replication-factor 3";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("the staff close it")]
    [InlineData("the staff hand it in")]
    [InlineData("its time ends")]
    [InlineData("its cluster is suspended")]
    public async Task An_exam_that_was_done_but_not_graded_yet_has_full_marks_when(string ending)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await room.AssignAsync(new { what = "lab:six-partitions", practicalExam = true, minutes = 10, release = "at-once" });
        var work = await BeginExamAsync(room, learner, exam);

        await work.RunAsync("kafka-topics", SixPartitions);
        room.Site.Time.Advance(TimeSpan.FromMilliseconds(10));
        if (ending == "the staff close it") await CallAsync(room.Instructor, HttpMethod.Post, exam + "/close");
        if (ending == "the staff hand it in")
            await CallAsync(room.Instructor, HttpMethod.Post, exam + "/close", new { members = new[] { learner.Member } });
        if (ending == "its cluster is suspended") await Benches(room.Site).HandOverAsync(work.Bench!);
        room.Site.Time.Advance(TimeSpan.FromMinutes(11));

        await Patience.UntilAsync(async () => await ResultAsync(learner, exam) == 100, "the exam has full marks");
    }

    [Fact]
    public async Task Work_after_the_end_of_an_exam_does_not_count_although_earlier_work_was_waiting_to_be_graded()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await room.AssignAsync(new { what = "lab:six-partitions", practicalExam = true, minutes = 10, release = "at-once" });
        var work = await BeginExamAsync(room, learner, exam);

        await work.RunAsync("kafka-topics", "--create --topic {topic} --partitions 5 --replication-factor 3");
        room.Site.Time.Advance(TimeSpan.FromMinutes(10));
        await work.RunAsync("kafka-topics", "--alter --topic {topic} --partitions 6");
        await work.WaitForAsync(newest => newest.Complete, "the late work is graded");

        Assert.InRange((await ResultAsync(learner, exam))!.Value, 1, 99);
    }

    [Fact]
    public async Task Work_before_the_due_date_is_on_time_although_it_is_graded_after_it()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var lab = await room.AssignAsync(new { what = "lab:six-partitions", dueAt = room.Minute.AddMinutes(5) });
        var work = await ApiLab.StartAsync(room.Site, learner.Browser, "six-partitions");

        await work.RunAsync("kafka-topics", SixPartitions);
        room.Site.Time.Advance(TimeSpan.FromMinutes(10));
        await work.WaitForAsync(newest => newest.Complete, "the lab is graded");

        Assert.Equal(100, await ResultAsync(learner, lab));
        Assert.False(await room.Site.DatabaseAsync(database => database.Set<AssignmentStanding>().AnyAsync(row => row.IsLate, Cancel)));
    }

    [Fact]
    public async Task Writing_during_an_outage_passes_although_no_time_passes_between_the_requests()
    {
        await using var room = await OpenAsync();
        var work = await ApiLab.StartAsync(room.Site, (await room.EnrolAsync()).Browser, "write-during-outage");

        await work.RunAsync("kafka-topics", "--create --topic {topic} --replication-factor 3 --config min.insync.replicas=2");
        await work.ActAsync("stop", 3);
        await work.RunAsync("kafka-console-producer", "--topic {topic}", input: $"seq {work.Lab.Vars["count"]} | ");
        await work.ActAsync("start", 3);
        await work.CallAsync(HttpMethod.Post, "/practice/time", new { seconds = 60 });

        await work.WaitForAsync(newest => newest.Complete, "the lab is passed");
    }

    [Fact]
    public async Task A_violation_between_two_requests_is_seen()
    {
        await using var room = await OpenAsync();
        var work = await ApiLab.StartAsync(room.Site, (await room.EnrolAsync()).Browser, "rolling-restart");

        await work.ActAsync("stop", 1);
        await work.ActAsync("stop", 2);
        await work.ActAsync("start", 1);
        await work.ActAsync("start", 2);

        await work.WaitForAsync(
            newest => VerdictJson.ReadVerdict(newest.Verdict).Tasks.Any(task => task.State == TaskState.Broken), "the violation stays");
    }

    [Fact]
    public async Task A_pass_that_an_overloaded_server_has_not_graded_yet_is_graded_before_the_next_command_undoes_it()
    {
        await using var room = await OpenAsync();
        var work = await ApiLab.StartAsync(room.Site, (await room.EnrolAsync()).Browser, "six-partitions");
        var queue = GetTurns(room.Site.Services.GetRequiredService<LabQueues>().Gradings);
        int width = 2 * Environment.ProcessorCount;
        for (int turn = 0; turn < width; turn++) await queue.WaitAsync(Cancel);

        await work.RunAsync("kafka-topics", SixPartitions);
        room.Site.Time.Advance(TimeSpan.FromSeconds(5));
        await work.RunAsync("kafka-topics", "--delete --topic {topic}");
        queue.Release(width);

        Assert.Contains(await work.ListEvaluationsAsync(), evaluation => evaluation.Complete);
    }

    [Fact]
    public async Task An_idle_page_renews_its_duty_without_a_place_in_the_queue_of_gradings()
    {
        await using var room = await OpenAsync();
        var work = await ApiLab.StartAsync(room.Site, (await room.EnrolAsync()).Browser, "six-partitions");
        var watches = room.Site.Services.GetRequiredService<LabWatches>();
        await AdvanceWithPageUntilAsync(async () => await ReadDutyAsync() is not null && watches.IsIdle(work.Session), "the watch sleeps");
        var heldUntil = await ReadDutyAsync();
        var queue = GetTurns(room.Site.Services.GetRequiredService<LabQueues>().Gradings);
        int width = 2 * Environment.ProcessorCount;
        for (int turn = 0; turn < width; turn++) await queue.WaitAsync(Cancel);

        await AdvanceWithPageUntilAsync(async () => await ReadDutyAsync() > heldUntil, "the duty is renewed");

        Assert.Equal(0, room.Site.Services.GetRequiredService<LabQueues>().Gradings.Waiting);
        queue.Release(width);

        Task<DateTimeOffset?> ReadDutyAsync() => room.Site.DatabaseAsync(database =>
            database.Set<LabSession>().Where(row => row.Id == work.Session).Select(row => row.WatchedUntil).SingleAsync(Cancel));

        Task AdvanceWithPageUntilAsync(Func<Task<bool>> isReached, string what) => Patience.UntilAsync(
            async () =>
            {
                watches.Keep(work.Session);
                if (await isReached()) return true;
                room.Site.Time.Advance(TimeSpan.FromSeconds(1));
                return false;
            },
            what);
    }

    [Fact]
    public async Task Grading_neither_keeps_a_cluster_running_nor_resumes_it_nor_shows_the_learner_as_present()
    {
        await using var room = await OpenAsync();
        var work = await ApiLab.StartAsync(room.Site, (await room.EnrolAsync()).Browser, "rolling-restart");
        var watches = room.Site.Services.GetRequiredService<LabWatches>();
        await work.ActAsync("stop", 3);

        room.Site.Time.Advance(TimeSpan.FromMinutes(20));
        await watches.CatchUpAsync(work.Session, Cancel);
        Assert.False(await room.Site.DatabaseAsync(database => database.Set<LabSession>().AnyAsync(row => row.WatchedUntil != null, Cancel)));
        room.Site.Time.Advance(TimeSpan.FromMinutes(11));
        await Benches(room.Site).TendAsync();
        await watches.WhenAllEnded.WaitAsync(Patience.Limit, Cancel);

        Assert.Null(work.Bench);
        Assert.All(await work.ListEvaluationsAsync(), evaluation => Assert.True(evaluation.Graded));
    }

    [Fact]
    public async Task An_idle_cluster_without_a_page_is_not_graded_again()
    {
        await using var room = await OpenAsync();
        var work = await ApiLab.StartAsync(room.Site, (await room.EnrolAsync()).Browser, "six-partitions");
        var watches = room.Site.Services.GetRequiredService<LabWatches>();
        await work.WaitForAsync(_ => watches.IsIdle(work.Session), "the watch sleeps");
        var idleSince = room.Site.Time.GetUtcNow();

        for (int minute = 0; minute < 20; minute++) room.Site.Time.Advance(TimeSpan.FromMinutes(1));

        Assert.True((await watches.WatchAsync(work.Session, Cancel).FirstAsync(Cancel)).TakenAt <= idleSince);
    }

    [Fact]
    public async Task Answers_are_graded_when_they_are_saved_in_a_lab_without_a_cluster()
    {
        await using var room = await OpenAsync();
        var work = await ApiLab.StartAsync(room.Site, (await room.EnrolAsync()).Browser, "size-the-brokers");

        await work.AnswerAsync([.. work.Lab.Solution.OfType<KafkaQuiz.Content.Labs.Steps.Answer>().Select(step => (step.Id, step.Value!))]);

        Assert.True(Assert.Single(await work.ListEvaluationsAsync()).Complete);
    }

    [Fact]
    public async Task An_exam_of_a_hundred_learners_without_pages_is_graded_correctly_across_a_restart()
    {
        const int Learners = 100;
        var before = new TestSite { KeepsData = true }.Without<OverdueAttemptsTimer>().With("KAFKAQUIZ_PRACTICE_CLUSTERS", "200");
        var room = await OpenOnAsync(before);
        var exam = await room.AssignAsync(new { what = "lab:six-partitions", practicalExam = true, minutes = 30, release = "at-once" });
        var sitting = new List<(Guid Member, Guid User, ApiLab Work)>();
        for (int number = 0; number < Learners; number++)
        {
            var learner = await room.EnrolAsync();
            var work = await BeginExamAsync(room, learner, exam);
            sitting.Add((learner.Member, work.Bench!.Learner, work));
        }

        // A quarter each: done before the restart, done after it, partly right, and nothing.
        foreach (var (number, (_, _, work)) in sitting.Index().Where(row => row.Index % 4 != 3))
            await work.RunAsync("kafka-topics", $"--create --topic {{topic}} --partitions {(number % 4 == 0 ? 6 : 5)} --replication-factor 3");
        await room.DisposeAsync();

        await using var after = new TestSite { Data = before.Data }.With("KAFKAQUIZ_PRACTICE_CLUSTERS", "200");
        foreach (var (_, (_, user, work)) in sitting.Index().Where(row => row.Index % 4 == 1))
        {
            await using var scope = after.Services.CreateAsyncScope();
            string line = $"kafka-topics.sh --bootstrap-server localhost:9092 --alter --topic {work.Lab.Vars["topic"]} --partitions 6";
            var practice = scope.ServiceProvider.GetRequiredService<WorkPractice>();
            Assert.Null(await practice.EnterAsync(user, work.Session, terminal: null, line, sent: null, Cancel));
            await Benches(after).FindAwake(work.Session)!.Terminals[0].WhenIdle.WaitAsync(Patience.Limit, Cancel);
        }

        after.Time.Advance(TimeSpan.FromHours(1));
        await Benches(after).TendAsync();

        var earned = await after.DatabaseAsync(database =>
            database.Set<AssignmentStanding>().ToDictionaryAsync(row => row.MemberId, row => row.Earned, Cancel));
        var results = sitting.Select(row => earned[row.Member] switch { AssignmentStanding.Whole => "full", 0 => "zero", > 0 => "part", _ => "none" });
        string[] quarters = ["full", "full", "part", "zero"];
        Assert.Equal(Enumerable.Range(0, Learners).Select(number => quarters[number % 4]), results);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_turn")]
    private static extern ref SemaphoreSlim GetTurns(LowPriorityQueue queue);

    private static PracticeBenches Benches(TestSite site) => site.Services.GetRequiredService<PracticeBenches>();

    private static async Task<ApiLab> BeginExamAsync(ExamRoom room, Examinee learner, string exam)
    {
        await CallAsync(learner.Browser, HttpMethod.Post, exam + "/start");
        return await ApiLab.StartAsync(room.Site, learner.Browser, "six-partitions");
    }
}
