using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Labs;

/// <summary>What the pages say about where a learner stands.</summary>
public sealed class LabStatusTests(TestSite site) : IClassFixture<TestSite>
{
    [Fact]
    public async Task A_completed_lab_whose_state_changes_says_so_and_what_is_wrong_now()
    {
        var work = await PracticeSession.StartAsync(site, "six-partitions");
        string topic = work.Topic;
        string tool = $"kafka-topics.sh --bootstrap-server localhost:9092 --topic {topic}";
        await work.RunAsync($"{tool} --create --partitions 6 --replication-factor 3");
        await work.Browser.SubmitAsync($"{work.Path}/evaluate");
        Assert.Contains("실습을 완료했습니다", work.Browser.Text, StringComparison.Ordinal);

        await work.RunAsync($"{tool} --alter --partitions 7");
        site.Time.Advance(TimeSpan.FromSeconds(1));
        await work.Browser.SubmitAsync($"{work.Path}/evaluate");

        Assert.Contains("완료한 뒤에 상태가 바뀌었습니다", work.Browser.Text, StringComparison.Ordinal);
        string status = work.Browser.Page.QuerySelector("[data-task='six-partitions'] .lab-now")!.TextContent;
        Assert.Contains($"{topic} 토픽의 파티션은 7개입니다.", status, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_known_mistake_shows_its_hint_and_its_points_at_once_also_in_a_later_task()
    {
        var work = await PracticeSession.StartAsync(site, "six-partitions");
        await work.RunAsync(
            $"kafka-topics.sh --bootstrap-server localhost:9092 --topic {work.Topic} --create --partitions 3 --replication-factor 2");

        await work.Browser.SubmitAsync($"{work.Path}/evaluate");

        var task = work.Browser.Page.QuerySelector("[data-task='three-replicas']")!;
        Assert.Same(task, Assert.Single(task.QuerySelectorAll(".lab-hint[open]")).ParentElement);
        Assert.Contains("0.5 / 2점", task.TextContent, StringComparison.Ordinal);
        Assert.Contains("부분 점수입니다", task.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_list_of_labs_begins_with_the_first_lab()
    {
        var browser = site.Browser();

        await browser.OpenAsync("/labs");

        Assert.Equal("/labs/first-event", browser.Page.QuerySelector(".lab-cards a")!.GetAttribute("href"));
    }

    [Fact]
    public async Task The_list_of_labs_shows_the_next_and_the_unfinished_ones_and_folds_the_rest_unless_it_is_filtered()
    {
        var browser = site.Browser();
        await browser.OpenAsync("/labs/capacity");
        await browser.SubmitAsync("/labs/capacity/start");

        var page = await browser.OpenAsync("/labs");

        var next = page.QuerySelectorAll(".next-labs a").Select(lab => lab.GetAttribute("href"));
        Assert.Equal(["/labs/first-event", "/labs/capacity"], next);
        Assert.Equal(TestSite.RealCourse.Full.Labs.Count, page.QuerySelectorAll(".lab-chapter:not([open]) .card").Length);
        Assert.Empty((await browser.OpenAsync("/labs?chapter=4")).QuerySelectorAll("main details:not([open]), .next-labs"));
    }
}
