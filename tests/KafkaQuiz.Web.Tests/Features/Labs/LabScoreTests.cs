using System.Globalization;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Tests.Features.Grades.Regrades;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Labs;

/// <summary>The lab's page, the API and the gradebook agree on a score, and none of them reveals it early.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class LabScoreTests
{
    private const string FivePartitions = "--create --topic {topic} --partitions 5 --replication-factor 3";

    [Theory]
    [InlineData("undo")]
    [InlineData("restart")]
    public async Task Deleting_the_production_topic_last_limits_the_gradebook_as_it_does_the_page_until(string wayBack)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var lab = await room.AssignAsync(new { what = "lab:clean-up" });
        var work = await ApiLab.StartAsync(room.Site, learner.Browser, "clean-up");
        await BeginCleanUpAsync(work);
        decimal beforeLoss = await ReadPercentAsync(work);
        Assert.True(beforeLoss > 40);

        await work.RunAsync("kafka-topics", "--delete --topic {keep}");

        Assert.Equal(40, await ReadPercentAsync(work));
        Assert.Equal(40, await ResultAsync(learner, lab));
        var page = await learner.Browser.OpenAsync("/labs/clean-up");
        var notice = page.QuerySelector("[data-loss]")!;
        Assert.Contains("40%", notice.TextContent, StringComparison.Ordinal);
        Assert.NotNull(page.QuerySelector(notice.QuerySelector("a")!.GetAttribute("href") + " a[href='#undo']"));
        await room.Instructor.OpenAsync($"{lab["/api/v1".Length..]}/members/{learner.Member}");
        Assert.Contains("데이터 유실", room.Instructor.Page.QuerySelector(".work-attempts li:has(.badge.good)")!.TextContent, StringComparison.Ordinal);

        if (wayBack == "undo")
        {
            await work.CallAsync(HttpMethod.Post, "/practice/undo");
            Assert.Equal(beforeLoss, (await ResultAsync(learner, lab))!.Value, precision: 0);
        }
        else
        {
            work = await ApiLab.StartAsync(room.Site, learner.Browser, "clean-up", restart: true);
            Assert.Equal(40, await ResultAsync(learner, lab));
            await BeginCleanUpAsync(work);
        }

        await work.RunAsync("kafka-consumer-groups", "--delete --group {group}");
        await work.WaitForAsync(newest => newest.Complete, "the lab is passed");
        await work.RunAsync("kafka-topics", "--delete --topic {keep}");
        await ReadPercentAsync(work);
        Assert.Equal(100, await ResultAsync(learner, lab));
    }

    [Fact]
    public async Task A_restart_right_after_a_loss_does_not_keep_the_earlier_score()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var lab = await room.AssignAsync(new { what = "lab:clean-up" });
        var work = await ApiLab.StartAsync(room.Site, learner.Browser, "clean-up");
        await BeginCleanUpAsync(work);

        await work.RunAsync("kafka-topics", "--delete --topic {keep}");
        await ApiLab.StartAsync(room.Site, learner.Browser, "clean-up", restart: true);

        Assert.Equal(40, await ResultAsync(learner, lab));
    }

    [Theory]
    [InlineData("at-once")]
    [InlineData("by-hand")]
    public async Task A_near_miss_and_a_wild_guess_look_alike_in_an_exam_until_its_results_are_released(string release)
    {
        await using var room = await OpenAsync();
        var exam = await room.AssignAsync(new { what = "lab:size-the-brokers", practicalExam = true, minutes = 10, release });
        var learner = await room.EnrolAsync();
        await CallAsync(learner.Browser, HttpMethod.Post, exam + "/start");
        var work = await ApiLab.StartAsync(room.Site, learner.Browser, "size-the-brokers");
        decimal wrongUnit = decimal.Parse(work.Lab.Vars["stored"], CultureInfo.InvariantCulture) * 1000;

        await work.AnswerAsync(("stored", wrongUnit.ToString(CultureInfo.InvariantCulture)));

        decimal earned = (await ResultAsync(learner with { Browser = room.Instructor }, exam))!.Value;
        Assert.InRange(earned, 1, 24);
        await AssertWithheldAsync();
        room.Site.Time.Advance(TimeSpan.FromMinutes(11));
        if (release == "by-hand")
        {
            await AssertWithheldAsync();
            await CallAsync(room.Instructor, HttpMethod.Post, exam + "/release");
        }

        Assert.Equal(earned, await ResultAsync(learner, exam));
        Assert.Equal(earned, await ReadPercentAsync(work), precision: 0);

        async Task AssertWithheldAsync()
        {
            var verdict = await work.CallAsync(HttpMethod.Post, "/evaluations");
            Assert.True(verdict.GetProperty("partialPointsWithheld").GetBoolean());
            Assert.All(verdict.GetProperty("tasks").EnumerateArray(), task =>
                Assert.Equal((0, null), (task.GetProperty("points").GetDecimal(), task.GetProperty("creditReason").GetString())));
            Assert.Equal(0, await ReadPercentAsync(work));
            var history = (await work.CallAsync(HttpMethod.Get, "/evaluations")).GetProperty("evaluations").EnumerateArray();
            Assert.All(history, entry => Assert.Equal(0, entry.GetProperty("points").GetDecimal()));

            var page = await learner.Browser.OpenAsync("/labs/size-the-brokers");
            Assert.StartsWith("0 / ", page.QuerySelector(".lab-progress .tabular")!.TextContent, StringComparison.Ordinal);
            Assert.Null(await ResultAsync(learner, exam));
            Assert.Empty((await learner.Browser.OpenAsync($"{exam["/api/v1".Length..]}/members/{learner.Member}")).QuerySelectorAll(".work-attempts li"));
            Assert.Equal("결과 공개 전", (await learner.Browser.OpenAsync($"/classes/{room.ClassId}")).QuerySelector(".work .badge")!.TextContent);
            Assert.DoesNotContain("creditReason", (await CallAsync(learner.Browser, HttpMethod.Get, "/api/v1/me/export")).GetRawText(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task After_a_regrade_the_button_shows_what_the_gradebook_says()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var lab = await room.AssignAsync(new { what = $"lab:{FaultyLab.Id}" });
        var user = (await CallAsync(learner.Browser, HttpMethod.Get, "/api/v1/me")).GetProperty("id").GetGuid();
        await FaultyLab.StartAsync(room.Site, user);
        var work = await ApiLab.StartAsync(room.Site, learner.Browser, FaultyLab.Id);
        await work.RunAsync("kafka-topics", "--create --topic {topic} --partitions 6 --replication-factor 3");
        Assert.InRange(await ReadPercentAsync(work), 1, 99);

        room.Site.Time.Advance(TimeSpan.FromSeconds(1));
        var regrade = new { lab = FaultyLab.Id, @class = room.ClassId, why = "12개가 아니라 6개입니다" };
        await CallAsync(room.Instructor, HttpMethod.Post, "/api/v1/regrades", regrade);
        room.Site.Time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(100, await ResultAsync(learner, lab));
        Assert.True((await work.CallAsync(HttpMethod.Post, "/evaluations")).GetProperty("complete").GetBoolean());
        var page = await learner.Browser.OpenAsync(LabPages.Address(FaultyLab.Id));
        Assert.All(page.QuerySelectorAll(".lab-task"), task => Assert.Equal("done", task.GetAttribute("data-state")));
        Assert.NotNull(page.QuerySelector("#lab-regraded"));
    }

    [Fact]
    public async Task The_page_of_a_task_leads_to_a_stuck_learners_latest_work_and_also_to_the_grading_that_counts()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var lab = await room.AssignAsync(new { what = "lab:six-partitions" });
        var work = await ApiLab.StartAsync(room.Site, learner.Browser, "six-partitions");
        await work.RunAsync("kafka-topics", FivePartitions);
        await work.WaitForAsync(newest => newest.Points > 0, "the first try is graded");
        await work.RunAsync("kafka-topics", "--alter --topic {topic} --partitions 7");
        await work.WaitForAsync(newest => newest.Verdict.Contains("7 partitions", StringComparison.Ordinal), "the second try is graded");

        var links = (await room.Instructor.OpenAsync($"{lab["/api/v1".Length..]}/tasks/{work.Lab.Tasks[0].Id}")).QuerySelectorAll(".given a");

        await room.Instructor.OpenAsync(links[0].GetAttribute("href")!);
        Assert.Contains("파티션은 7개입니다", room.Instructor.Text, StringComparison.Ordinal);
        await room.Instructor.OpenAsync(links[1].GetAttribute("href")!);
        Assert.Contains("파티션은 5개입니다", room.Instructor.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Causes_of_an_assigned_incident_cannot_be_tried_one_by_one_across_restarts()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var lab = await room.AssignAsync(new { what = "lab:late-payments" });
        var work = await ApiLab.StartAsync(room.Site, learner.Browser, "late-payments");
        string first = work.Lab.Incident!.Cause.Id;

        for (int restart = 0; restart < 40 && work.Lab.Incident!.Cause.Id == first; restart++)
        {
            await DiagnoseAsync(work.Lab.Definition.Causes.First(cause => cause != first));
            work = await ApiLab.StartAsync(room.Site, learner.Browser, "late-payments", restart: true);
        }

        Assert.NotEqual(first, work.Lab.Incident!.Cause.Id);
        await DiagnoseAsync(work.Lab.Incident.Cause.Id);
        Assert.Equal(0, await ReadPercentAsync(work));
        Assert.Equal(0, await ResultAsync(learner, lab) ?? 0);

        Task DiagnoseAsync(string cause) => work.AnswerAsync((IncidentTasks.CauseAnswer, cause), (IncidentTasks.EvidenceAnswer, "987654"));
    }

    /// <summary>All of the lab but the deletion of the group.</summary>
    private static async Task BeginCleanUpAsync(ApiLab work)
    {
        await work.RunAsync("kafka-console-consumer", "--topic {topic} --group {group} --from-beginning --max-messages 40");
        await work.AnswerAsync(("result", work.Lab.Vars["word"]));
        await work.RunAsync("kafka-topics", "--delete --topic {topic}");
        await work.WaitForAsync(
            newest => VerdictJson.ReadVerdict(newest.Verdict).Tasks.Any(task => task is { Id: "topic-gone", State: TaskState.Done }),
            "the topic has stayed away");
    }

    private static async Task<decimal> ReadPercentAsync(ApiLab work)
    {
        var verdict = await work.CallAsync(HttpMethod.Get, "/verdict");
        return 100 * verdict.GetProperty("points").GetDecimal() / verdict.GetProperty("maxPoints").GetDecimal();
    }
}
