using System.Net;
using KafkaQuiz.Web.Features.Home.Search;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Home.Search;

/// <summary>How a visitor finds things: search, the list of labs, the home page and the notes.</summary>
[Trait("Category", "Slow")]
public sealed class FindingTests(TestSite site) : IClassFixture<TestSite>
{
    [Theory]
    [InlineData("ko", "리밸런싱", "term", "리밸런스")]
    [InlineData("ko", "리밸런싱이란 무엇인가요?", "term", "리밸런스")]
    [InlineData("ko", "Rebalancing", "term", "리밸런스")]
    [InlineData("en", "리밸런스를", "term", "rebalance")]
    [InlineData("ko", "컨슈머그룹에서는", "term", "컨슈머 그룹")]
    [InlineData("ko", "복제 팩터", "term", "복제 계수")]
    [InlineData("ko", "키를", "term", "키")]
    [InlineData("ko", "ＩＳＲ이", "term", "ISR")]
    [InlineData("en", "what are consumer groups", "term", "consumer group")]
    [InlineData("ko", "linger.ms는", "setting", "linger.ms")]
    [InlineData("en", "orders never ship", "lab", "Some orders never ship")]
    [InlineData("ko", "이미 일어난 일을", "note", "이미 일어난 일을 한 건씩 남깁니다")]
    public async Task The_best_result_ignores_endings_spelling_and_language(string language, string query, string kind, string title)
    {
        var found = await site.Browser(language).JsonAsync(HttpMethod.Get, "/search?q=" + Uri.EscapeDataString(query));

        var best = found.GetProperty("results")[0];
        Assert.Equal((kind, title), (best.GetProperty("kind").GetString(), best.GetProperty("title").GetString()));
    }

    [Theory]
    [InlineData("ko", "수료증을")]
    [InlineData("en", "certificates")]
    public async Task A_help_result_leads_to_its_heading(string language, string query)
    {
        var browser = site.Browser(language);
        var page = await browser.OpenAsync("/search?q=" + query);
        Assert.NotNull(page.QuerySelector(".search-results mark"));

        string[] address = page.QuerySelector(".search-results a[href^='/help/']")!.GetAttribute("href")!.Split('#');
        Assert.NotNull((await browser.OpenAsync(address[0])).GetElementById(address[1]));
    }

    [Fact]
    public async Task Every_page_of_the_site_that_search_offers_exists()
    {
        var browser = site.Browser();
        await browser.SignUpByApiAsync();
        foreach (var page in SitePages.Entries)
        {
            await browser.OpenAsync(page.Address.Ko);
            Assert.Equal((page.Address.Ko, HttpStatusCode.OK), (browser.Address, browser.Status));
        }
    }

    [Theory]
    [InlineData("<img src=x> zzzz")]
    [InlineData("((( * \0 \uFFFE")]
    public async Task An_odd_query_finds_nothing_and_stays_text(string query)
    {
        var browser = site.Browser();
        var page = await browser.OpenAsync("/search?q=" + Uri.EscapeDataString(query));

        Assert.Equal(HttpStatusCode.OK, browser.Status);
        Assert.Empty(page.QuerySelectorAll(".search-results, main img"));
    }

    [Fact]
    public async Task The_page_and_the_API_name_a_correction_and_offer_chapters_when_nothing_fits()
    {
        var browser = site.Browser();

        Assert.Equal("카프카", (await browser.OpenAsync("/search?q=zkvmzk")).QuerySelector(".search-corrected strong")!.TextContent);
        Assert.Equal("카프카", (await browser.JsonAsync(HttpMethod.Get, "/search?q=zkvmzk")).GetProperty("correctedQuery").GetString());
        Assert.NotNull((await browser.OpenAsync("/search?q=kworm")).QuerySelector(".search-suggestions a[href='/chapters/7']"));
        var suggestions = (await browser.JsonAsync(HttpMethod.Get, "/search?q=kworm")).GetProperty("suggestions");
        Assert.Equal("/glossary#quorum", suggestions[0].GetProperty("url").GetString());
    }

    [Theory]
    [InlineData("ko", "저장소를 포맷하지 않았습니다")]
    [InlineData("en", "The storage is not formatted")]
    public async Task A_pasted_error_leads_to_its_explanation_and_from_there_to_a_note_and_a_lab(string language, string title)
    {
        var browser = site.Browser(language);
        var results = await browser.OpenAsync("/search?q=" + Uri.EscapeDataString("No readable meta.properties files found"));

        var page = await browser.OpenAsync(results.QuerySelector(".search-results a")!.GetAttribute("href")!);

        Assert.Equal(title, page.QuerySelector("h1")!.TextContent);
        var links = page.QuerySelectorAll(".prose a").Select(link => link.GetAttribute("href"));
        Assert.Equal(["/sections/6.2", "/labs/reachable-broker"], links);
        Assert.Equal(TestSite.RealCourse.Errors.Count, (await browser.OpenAsync("/errors")).QuerySelectorAll(".search-results a").Length);
        await browser.OpenAsync("/errors/no-such-error");
        Assert.Equal(HttpStatusCode.NotFound, browser.Status);
    }

    [Fact]
    public async Task The_terminal_links_the_error_of_its_last_command()
    {
        var lab = await PracticeSession.StartAsync(site, "cli-roundtrip");
        string topics = "kafka-topics.sh --bootstrap-server " + lab.Browser.Page.QuerySelector("#prompt")!.GetAttribute("data-servers");
        (string Command, string[] Errors)[] steps =
        [
            ($"{topics} --create --topic votes", []),
            ($"{topics} --create --topic votes", ["topic-exists"]),
            ($"{topics} --create --topic more --replication-factor 9", ["replication-factor"]),
            ($"{topics} --describe --topic missing", ["unknown-topic"]),
            ("kafka-topics.sh --zookeeper localhost:2181 --list", ["removed-option"]),
            ("true # zookeeper is not a recognized option", []),
        ];

        foreach (var (command, errors) in steps)
        {
            await lab.RunAsync(command);
            var links = lab.Browser.Page.QuerySelectorAll(".terminal-errors a").Select(link => link.GetAttribute("href"));
            Assert.Equal(errors.Select(error => "/errors/" + error), links);
        }
    }

    [Fact]
    public void Nothing_that_can_be_found_comes_from_a_question()
    {
        var course = TestSite.RealCourse;
        var withoutQuestions = new Content.CourseContent(course.Course, [], course.Labs)
        {
            Notes = course.Notes,
            OptionalNotes = course.OptionalNotes,
            Glossary = course.Glossary,
            Errors = course.Errors,
            Vocabulary = course.Vocabulary,
        };

        Assert.Equal(SearchSources.Collect(withoutQuestions), SearchSources.Collect(course));
    }

    [Fact]
    public async Task One_click_on_home_starts_a_lab_and_the_filters_find_it()
    {
        var browser = site.Browser();
        await browser.SignUpByApiAsync();
        Assert.Equal(3, (await browser.OpenAsync("/")).QuerySelectorAll(".featured-labs form").Length);
        await browser.SubmitAsync("/labs/first-event/start");
        Assert.Equal("/labs/first-event", browser.Address);

        var labs = TestSite.RealCourse.Full.Labs;
        Assert.Equal(["first-event"], await ListAsync("state=started&difficulty=introductory"));
        Assert.Empty(await ListAsync("state=started&difficulty=advanced"));
        Assert.Empty(await ListAsync("state=done"));
        Assert.Equal(labs.Count, (await ListAsync("kind=unknown&chapter=x")).Count);
        Assert.Equal(
            ["late-payments", "scaling-did-not-help", "duplicate-messages", "stuck-orders"],
            await ListAsync("kind=incident&chapter=4"));

        async Task<List<string>> ListAsync(string query)
        {
            var links = (await browser.OpenAsync("/labs?" + query)).QuerySelectorAll(".lab-chapter .lab-cards a");
            return [.. links.Select(link => link.GetAttribute("href")!.Split('/')[^1])];
        }
    }

    [Theory]
    [InlineData("ko", "프로듀서")]
    [InlineData("en", "producer")]
    public async Task A_note_explains_each_term_once_and_outside_code_and_figures(string language, string term)
    {
        var page = await site.Browser(language).OpenAsync("/sections/1.1");

        var targets = page.QuerySelectorAll(".glossary-term").Select(button => button.GetAttribute("popovertarget")!).ToList();
        Assert.Distinct(targets);
        Assert.Contains(term, targets.Select(id => page.QuerySelector($"#{id}[popover] strong")!.TextContent));
        Assert.Empty(page.QuerySelectorAll("code .glossary-term, figure .glossary-term, a .glossary-term"));
    }

    [Fact]
    public async Task The_labels_of_a_log_figure_point_at_the_columns_of_their_offsets()
    {
        var page = await site.Browser().OpenAsync("/sections/1.1");

        var columns = page.QuerySelectorAll(".drawn.log .pointer").Select(arrow => arrow.PreviousElementSibling!.GetAttribute("colspan"));
        Assert.Equal(["4", "7"], columns);
    }

    [Fact]
    public async Task A_section_links_its_labs_of_every_kind()
    {
        var page = await site.Browser().OpenAsync("/sections/4.6");

        var labs = TestSite.RealCourse.Labs.Where(lab => lab.Section == "4.6").ToList();
        Assert.Equal(3, labs.DistinctBy(lab => lab.Kind).Count());
        Assert.All(labs, lab => Assert.NotNull(page.QuerySelector($".lab-links a[href='/labs/{lab.Id}']")));
    }
}
