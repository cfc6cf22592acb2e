using System.Net;
using AngleSharp.Html.Dom;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Labs;

/// <summary>A newcomer's levels, without JavaScript.</summary>
[Trait("Category", "Slow")]
public sealed class StarterLevelTests(TestSite site) : IClassFixture<TestSite>
{
    private const string Consumer = "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --from-beginning";

    private static List<PlaygroundScene> Levels => TestSite.RealCourse.Scenes.ListLevels();

    [Fact]
    public async Task A_visitor_plays_all_levels_from_the_home_page_sees_each_right_prediction_come_true_and_ends_in_the_course()
    {
        string[][] outcomes =
        [
            ["pizza tea salad"],
            ["pizza tea salad", "pizza tea salad"],
            ["pizza tea salad", "pizza tea salad", "pizza tea salad"],
            ["lim tea", "han salad", "kim pizza kim soup"],
            ["lim tea lim soup", "han salad han rice", "kim pizza kim cake"],
            ["pizza tea salad", "pizza tea salad soup", "pizza tea salad soup"],
        ];
        var browser = site.Browser("en");
        await browser.OpenAsync("/");

        foreach (var (scene, outcome) in Levels.Zip(outcomes))
        {
            Assert.Equal(scene.Id, browser.Page.QuerySelector(".level-start:has(.primary) [name=scene]")!.GetAttribute("value"));
            await browser.SubmitAsync("/playground");
            Assert.Equal(scene.Level!.Word.En, browser.Page.QuerySelector("dfn")!.TextContent);
            Assert.NotNull(browser.Page.QuerySelector(".level-goal + .sketch"));
            Assert.Null(browser.Page.QuerySelector("[data-level], .level-verdict"));

            await PredictAsync(browser, scene.Choices.TakeWhile(choice => !choice.IsRight).Count());
            foreach (var step in scene.Steps)
            {
                await PlayAsync(browser, step.IsTyped ? ((SceneAction.Run)step.Action).Command : null);
                Assert.True(browser.Status == HttpStatusCode.OK, browser.Text);
            }

            Assert.Equal(outcome, ReadLogs(browser));
            Assert.NotNull(browser.Page.QuerySelector(".level-verdict.good"));
            Assert.Contains("kafka-", browser.Page.QuerySelector(".level-terminal")!.TextContent, StringComparison.Ordinal);
        }

        Assert.Equal("/sections/1.1", browser.Page.QuerySelector(".level-next a.primary")!.GetAttribute("href"));
    }

    [Fact]
    public async Task A_finished_level_is_ticked_moves_to_the_account_and_the_home_page_goes_on_with_the_next()
    {
        string email = await site.Browser().SignUpAsync();
        var browser = await StartAsync("level-send");
        var home = await browser.OpenAsync("/");
        Assert.Empty(home.QuerySelectorAll(".level-links .done"));
        Assert.NotNull(home.QuerySelector(".standing [href='/playground?scene=level-send']"));

        await browser.OpenAsync("/playground");
        await FinishAsync(browser, Levels[0]);
        await browser.SubmitAsync("/playground");
        await browser.SignInAsync(email);

        home = await browser.OpenAsync("/");
        Assert.Equal(PlaygroundPages.AddressOf(Levels[0]), Assert.Single(home.QuerySelectorAll(".level-links .done")).GetAttribute("href"));
        Assert.Equal(PlaygroundPages.AddressOf(Levels[1]), home.QuerySelector("[data-step-url]")!.GetAttribute("href"));
        using var export = await browser.CallAsync(HttpMethod.Get, "/api/v1/me/export");
        string exported = await export.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        Assert.Contains("level-send", exported, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_last_level_alone_leads_to_the_first()
    {
        var browser = await StartAsync(Levels[^1].Id);

        await FinishAsync(browser, Levels[^1]);

        Assert.Equal(Levels[0].Id, browser.Page.QuerySelector(".level-next [name=scene]")!.GetAttribute("value"));
    }

    [Fact]
    public void There_are_six_levels_and_from_the_third_on_the_command_is_typed()
    {
        Assert.Equal([1, 2, 3, 4, 5, 6], Levels.Select(scene => scene.Level!.Number));
        Assert.Equal([false, false, true, true, true, true], Levels.Select(scene => scene.Steps[0].IsTyped));
    }

    [Fact]
    public void A_level_uses_no_word_that_a_later_one_introduces()
    {
        foreach (var (index, scene) in Levels.Index())
        {
            var texts = scene.Choices.Select(choice => choice.Text)
                .Concat(scene.Steps.SelectMany(step => step.Parts.Select(part => part.Meaning).Append(step.Text)))
                .Concat([scene.Title, scene.Story, scene.Question, scene.Explanation, scene.Level!.Meaning, scene.Level.Goal]);
            var later = Levels.Skip(index + 1).Select(level => level.Level!.Word);
            Assert.All(texts, text => Assert.DoesNotContain(
                later, word => text.Ko.Contains(word.Ko, StringComparison.Ordinal) || text.En.Contains(word.En, StringComparison.Ordinal)));
        }
    }

    [Fact]
    public async Task A_wrong_command_is_kept_for_correction_and_another_way_to_the_goal_counts()
    {
        var browser = await StartAsync("level-second-group");

        await PlayAsync(browser, "kafka-console-consumr.sh");
        Assert.Equal(HttpStatusCode.UnprocessableEntity, browser.Status);
        Assert.Equal("kafka-console-consumr.sh", browser.Page.QuerySelector("#line")!.TextContent);
        Assert.Contains("consumr", browser.Page.QuerySelector(".level-output")!.TextContent, StringComparison.Ordinal);

        await PlayAsync(browser, $"{Consumer} --group other --max-messages 3");
        Assert.Null(browser.Page.QuerySelector(".level-verdict"));

        // Without --from-beginning the group skips the orders, which must not spoil the next try.
        await PlayAsync(browser, $"{Consumer.Replace(" --from-beginning", "", StringComparison.Ordinal)} --group stats --timeout-ms 4000");
        Assert.Contains("“--from-beginning”", ReadProblem(browser), StringComparison.Ordinal);

        // It never ends by itself, and has the dash of a phone's keyboard.
        await PlayAsync(browser, $"{Consumer} —group stats");
        Assert.NotNull(browser.Page.QuerySelector(".level-verdict.weak"));
    }

    [Theory]
    [InlineData("level-stop-broker", "--node-id=1", "--node-id 1", "“--node-id=1” is missing")]
    [InlineData("level-stop-broker", "--node-id=1", "--node-id=2", "“--node-id=1” is missing")]
    [InlineData("level-add-consumer", "billing", "biling", "“--group billing” is missing")]
    [InlineData("level-add-consumer", " &", "", "“&” is missing")]
    [InlineData("level-add-consumer", "--group billing", "", "“--group billing” is missing")]
    [InlineData("level-keys", "kim", "Kim", "“echo kim:soup” differs in its capital letters")]
    [InlineData("level-second-group", "--group", "--gruop", "gruop is not a recognized option")]
    [InlineData("level-add-consumer", "--group", "--gruop", "gruop is not a recognized option")]
    public async Task A_mistake_is_named_and_does_not_spoil_the_next_try(string id, string right, string wrong, string told)
    {
        var scene = Levels.Single(level => level.Id == id);
        string command = ((SceneAction.Run)scene.Steps[0].Action).Command;
        string mistyped = command.Replace(right, wrong, StringComparison.Ordinal);
        var browser = await StartAsync(id);

        await PlayAsync(browser, mistyped);
        Assert.Contains(told, ReadProblem(browser), StringComparison.Ordinal);
        Assert.Equal(mistyped, browser.Page.QuerySelector("#line")!.TextContent);

        await PlayAsync(browser, command);
        if (scene.Steps.Count > 1) await PlayAsync(browser, null);
        Assert.True(browser.Status == HttpStatusCode.OK, browser.Text);
        Assert.DoesNotMatch("Kim|biling", browser.Page.QuerySelector("#sketch")!.TextContent);
        string verdict = browser.Page.QuerySelector(".level-verdict.weak")!.TextContent;
        Assert.Contains(scene.Question.En.Split('`')[0], verdict, StringComparison.Ordinal);
        Assert.Contains(scene.Choices[0].Text.En, verdict, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_link_to_a_level_speaks_of_the_playground_only_to_somebody_who_has_one_that_is_no_level()
    {
        var browser = await StartAsync("level-send");
        await browser.OpenAsync("/playground?scene=level-read");
        Assert.DoesNotContain("Your files are kept", browser.Text, StringComparison.Ordinal);

        await browser.OpenAsync("/playground?scene=same-key");
        await browser.SubmitAsync("/playground");
        await browser.OpenAsync("/playground?scene=level-read");
        Assert.Contains("Your files are kept", browser.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task More_orders_reach_every_group()
    {
        var browser = await StartAsync("level-second-group");
        await PlayAsync(browser, $"{Consumer} --group stats --max-messages 3");

        await browser.SubmitAsync(browser.Page.QuerySelector("[data-flow]")!.GetAttribute("action")!);

        Assert.Equal(Enumerable.Repeat("pizza tea salad order-4", 3), ReadLogs(browser));
    }

    [Theory]
    [InlineData("level-send", "jobs")]
    [InlineData("same-key", "jobs")]
    [InlineData("level-keys", " ")]
    public void Only_a_step_that_asks_for_a_command_takes_one(string id, string line) =>
        Assert.Null(new PlaygroundAction("type", Step: 0, Line: line).Parse(TestSite.RealCourse.Scenes.Single(scene => scene.Id == id)));

    [Fact]
    public async Task The_map_has_the_levels_and_every_other_scene_beside_its_section()
    {
        var page = await site.Browser().OpenAsync("/");

        Assert.Equal(
            Levels.Select(PlaygroundPages.AddressOf), page.QuerySelectorAll(".map-levels a").Select(link => link.GetAttribute("href")));
        Assert.All(TestSite.RealCourse.Scenes.WithoutLevels(), scene =>
            Assert.NotNull(page.QuerySelector($".stop[href='/sections/{scene.Section}'] ~ [href='{PlaygroundPages.AddressOf(scene)}']")));
    }

    private static Task<IHtmlDocument> PredictAsync(TestBrowser browser, int choice) =>
        browser.SubmitAsync(browser.Page.QuerySelector(".scene-prediction")!.GetAttribute("action")!, ("choice", $"{choice}"));

    private static Task<IHtmlDocument> PlayAsync(TestBrowser browser, string? line)
    {
        string address = browser.Page.QuerySelector("[data-level]")!.GetAttribute("action")!;
        return line is null ? browser.SubmitAsync(address) : browser.SubmitAsync(address, ("line", line));
    }

    private static async Task FinishAsync(TestBrowser browser, PlaygroundScene level)
    {
        foreach (var step in level.Steps) await PlayAsync(browser, step.IsTyped ? ((SceneAction.Run)step.Action).Command : null);
    }

    private static string ReadProblem(TestBrowser browser) => browser.Page.QuerySelector(".level-problem")!.TextContent;

    private static IEnumerable<string> ReadLogs(TestBrowser browser) => browser.Page.QuerySelectorAll("#sketch .sketch-log")
        .Select(log => string.Join(' ', log.Children.Select(record => record.TextContent.Trim())));

    private async Task<TestBrowser> StartAsync(string id)
    {
        var browser = site.Browser("en");
        await browser.OpenAsync($"/playground?scene={id}");
        await browser.SubmitAsync("/playground");
        await PredictAsync(browser, 0);
        return browser;
    }
}
