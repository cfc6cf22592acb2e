using System.Net;
using System.Text.Json;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Exchange.Notes;
using KafkaQuiz.Web.Features.Authoring.Notes;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Classes.Enrolment;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Authoring.Notes;

/// <summary>An instructor's note, from its editor to the learners of a class.</summary>
[Trait("Category", "Slow")]
public sealed partial class OwnNoteTests(ClassPeople people) : IClassFixture<ClassPeople>, IAsyncLifetime
{
    private const string Title = "토픽 운영 규칙";

    private RosteredClass _class = null!;
    private TestBrowser _learner = null!;
    private string _bank = "";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestBrowser Author => people[Who.Instructor];

    private string Id => _bank + "/rules";

    private string Key => "note:" + Id;

    private string Page => "/notes/" + Id;

    private string Editor => $"/banks/{_bank}/notes/rules";

    public async ValueTask InitializeAsync()
    {
        _class = await RosteredClass.CreateAsync(people.Site, Author);
        var student = await RosteredClass.SignUpAsync(people.Site, "학습자");
        await _class.JoinAsync(student, "20270001");
        _learner = student.Browser;
        _bank = await Author.CreateBankAsync();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_note_is_written_published_and_added_to_a_class_from_the_pages_alone()
    {
        await Author.PublishAsync(_bank, "leader");
        string overview = (await Author.OpenAsync("/")).QuerySelector("nav a[href='/own-content']")!.GetAttribute("href")!;
        string create = (await Author.OpenAsync(overview)).QuerySelector($"form[action^='/banks/{_bank}/']")!.GetAttribute("action")!;
        await Author.OpenAsync(create);
        string editor = Author.Address;
        await Author.SubmitAsync(
            editor, ("title", Title), ("text", "## 1. 이름\n\n**팀**으로 시작합니다."), ("question", "leader"), ("lab", "six-partitions"),
            ("do", "publish"));
        string id = $"{_bank}/{editor.Split('/')[^1]}";
        await Author.OpenAsync(_class.Page + "/schedule");
        await Author.SubmitAsync(_class.Page + "/schedule", ("add", "note:" + id));

        var listed = (await _learner.OpenAsync(_class.Page)).QuerySelector(".work-list a")!;
        var page = await _learner.OpenAsync(listed.GetAttribute("href")!);

        Assert.Equal("노트: " + Title, listed.TextContent);
        Assert.Equal((Title, "1. 이름"), (page.QuerySelector("h1")!.TextContent, page.QuerySelector(".own-note > h2")!.TextContent));
        Assert.Equal("팀", page.QuerySelector(".own-note .prose strong")!.TextContent);
        Assert.NotNull(page.QuerySelector(".own-note a[href='/labs/six-partitions']"));
        Assert.Contains(BankSteps.Secret, page.QuerySelector(".own-note .question")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_drafts_title_and_section_reach_learners_only_when_it_is_published()
    {
        await PublishAsync("내용", "4.3");
        await ListAsync(new { item = Key });
        var draft = new { title = "구조조정 계획", section = "5.1", text = "내용", revision = 1, publish = false };

        Assert.True((await Author.JsonAsync(HttpMethod.Put, Editor, draft)).GetProperty("hasDraft").GetBoolean());

        Assert.Equal(Title, (await _learner.OpenAsync(Page)).QuerySelector("h1")!.TextContent);
        Assert.NotNull((await _learner.OpenAsync("/sections/4.3")).QuerySelector($"a[href='{Page}']"));
        await Author.JsonAsync(HttpMethod.Put, Editor, draft with { revision = 2, publish = true });
        Assert.Equal(draft.title, (await _learner.OpenAsync(Page)).QuerySelector("h1")!.TextContent);
    }

    [Theory]
    [InlineData("note")]
    [InlineData("question")]
    [InlineData("lab")]
    [InlineData("announcement")]
    public async Task A_table_that_would_be_padded_to_a_huge_one_is_refused_and_a_long_ordinary_one_is_not(string place)
    {
        using var huge = await SendAsync(CreateTable(columns: 500, rows: 500));
        using var ordinary = await SendAsync(CreateTable(columns: 8, rows: 300));

        Assert.Contains("표가 너무 큽니다", await huge.Content.ReadAsStringAsync(Token), StringComparison.Ordinal);
        ordinary.EnsureSuccessStatusCode();

        async Task<HttpResponseMessage> SendAsync(string text)
        {
            string lab = await OwnLabs.OwnLabSteps.CreateLabAsync(Author);
            string quoted = JsonSerializer.Serialize(text);
            string question = BankSteps.Yaml("wide").Replace($"{BankSteps.Secret} 쓰기를 받는 것은?", quoted, StringComparison.Ordinal);
            string yaml = OwnLabs.OwnLabSteps.AnswerLab().Replace(BankSteps.Secret, quoted, StringComparison.Ordinal);
            return await (place switch
            {
                "note" => Author.CallAsync(HttpMethod.Put, "/api/v1" + Editor, new { title = Title, text, publish = true }),
                "question" => Author.CallAsync(
                    HttpMethod.Put, $"/api/v1/banks/{_bank}/questions/wide", new { yaml = question, revision = 0, publish = true }),
                "lab" => Author.CallAsync(HttpMethod.Put, $"/api/v1/own-labs/{lab}", new { yaml, revision = 1, publish = true }),
                _ => Author.CallAsync(HttpMethod.Post, _class.Api + "/announcements", new { title = Title, text }),
            });
        }
    }

    [Fact]
    public void A_huge_table_that_is_stored_or_previewed_is_shown_as_text()
    {
        using var markdown = new Web.Platform.Markdown.MarkdownHtml();

        Assert.DoesNotContain("<table", markdown.Block(CreateTable(columns: 1000, rows: 1000)).Value, StringComparison.Ordinal);
        Assert.Contains("<table", markdown.Block(CreateTable(columns: 8, rows: 300)).Value, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_newcomer_presses_new_note_and_publishes_a_pasted_page_without_making_a_bank_or_typing_a_title()
    {
        var newcomer = new TestBrowser(people.Site, "ko");
        await ClassPeople.AccountAsync(people.Site, newcomer, Roles.Instructor);
        await newcomer.OpenAsync("/own-content");
        await newcomer.DoubleClickAsync("/own-content/notes");
        string editor = newcomer.Address;

        await newcomer.SubmitAsync(editor, ("text", "# **배포** 절차\n\n먼저 확인합니다.\n\n## 순서"), ("do", "publish"));

        var page = await newcomer.OpenAsync(newcomer.Page.QuerySelector(".page-head a")!.GetAttribute("href")!);
        Assert.Equal(["배포 절차", "순서"], page.QuerySelectorAll("main h1, .own-note h2").Select(heading => heading.TextContent));
        await newcomer.OpenAsync("/own-content");
        await newcomer.SubmitAsync("/own-content/notes");
        Assert.NotEqual(editor, newcomer.Address);
        Assert.Equal("내 노트", Assert.Single((await newcomer.JsonAsync(HttpMethod.Get, "/banks")).EnumerateArray()).Text("name"));
    }

    [Theory]
    [InlineData("# 토픽 운영 규칙\n\n글", 0)]
    [InlineData("\r\n \r\n## **토픽**  운영 규칙 ##\r\n글", 0)]
    [InlineData("# 토픽 운영 규칙 2\n\n글", 1)]
    [InlineData("글\n\n# 토픽 운영 규칙", 1)]
    public async Task Only_a_first_heading_that_repeats_the_title_is_left_out(string text, int headings)
    {
        await PublishAsync(text);

        foreach (string address in (string[])[Page, Editor])
            Assert.Equal(headings, (await Author.OpenAsync(address)).QuerySelectorAll(".own-note > h2").Length);
    }

    [Fact]
    public async Task A_page_from_a_wiki_needs_no_cleaning_and_its_dead_link_is_pointed_out()
    {
        const string Pasted = """
            ---
            owner: platform
            tags:
              - kafka
            ---
            # Runbook

            [[_TOC_]]

            > [!WARNING]
            > Never lower it.

            | setting | value |
            |---|---|
            | acks | all<br>(always) |

            - [ ] Name an owner
            - [x] Write `<br>` and `[a](b)`

            One<br/>two, [on call](../oncall.md).

            [Kafka](https://kafka.apache.org) and [labs](/labs)

            ```text
            [TOC]
            ```
            """;

        var saved = await Author.JsonAsync(HttpMethod.Put, Editor, new { text = Pasted, publish = true });

        var page = await Author.OpenAsync(Page);
        Assert.StartsWith("Runbook WARNING Never lower it.", Author.Text, StringComparison.Ordinal);
        Assert.Equal("all\n(always)", page.QuerySelectorAll(".own-note td")[1].TextContent);
        Assert.Contains("☐ Name an owner ☑ Write <br>", Author.Text, StringComparison.Ordinal);
        Assert.Equal(3, page.QuerySelectorAll(".own-note br").Length);
        Assert.Contains("[TOC]", page.QuerySelector(".own-note pre")!.TextContent, StringComparison.Ordinal);
        Assert.Equal(20, Assert.Single(saved.GetProperty("problems").EnumerateArray()).Number("line"));
    }

    [Theory]
    [InlineData("---\ntitle: \"Runbook\"\n---\nText", "Runbook")]
    [InlineData("# C#\r\nText", "C#")]
    [InlineData("## Steps\nText", null)]
    [InlineData("---\nA rule, and a paragraph.\n---\n# Title", null)]
    public void Only_a_first_level_heading_at_the_top_or_front_matter_gives_a_title(string text, string? title) =>
        Assert.Equal(title, OwnNoteReader.FindTitle(text));

    [Fact]
    public async Task A_note_is_read_and_found_by_its_class_and_by_nobody_else()
    {
        string figure = await UploadAsync(1);
        string unused = await UploadAsync(2);
        await PublishAsync($"## 승인\n\nzebrafalcon 포털에서 신청합니다.\n\n![절차]({figure})", section: "4.3");
        Assert.Equal("False False False False", await ReachAsync(_learner, figure));

        await ListAsync(new { item = Key });
        Assert.Equal("True True True True", await ReachAsync(_learner, figure));
        Assert.Equal(HttpStatusCode.NotFound, await GetAsync(_learner, $"{Page}/images/{unused.Split('/')[1]}"));
        Assert.NotNull((await _learner.OpenAsync("/search?q=zebrafalcon")).QuerySelector($"a[href='{Page}#part-1']"));
        Assert.Contains("/sections/", $"{await _learner.JsonAsync(HttpMethod.Get, "/search?q=rebalance")}", StringComparison.Ordinal);

        // The author's other class has notes of its own, and so an index.
        var other = await RosteredClass.CreateAsync(people.Site, Author);
        var outsider = await RosteredClass.SignUpAsync(people.Site, "다른 반");
        await other.JoinAsync(outsider, "20270002");
        await Author.JsonAsync(HttpMethod.Put, $"/banks/{_bank}/notes/other", new { title = "다른 노트", text = "글", publish = true });
        await other.PutAsync("/schedule", new { items = new[] { new { item = $"note:{_bank}/other" } } });
        Assert.Equal("False False False False", await ReachAsync(outsider.Browser, figure));
        foreach (var who in (Who[])[Who.Visitor, Who.Learner, Who.OtherInstructor, Who.EducationManager])
            Assert.Equal("False False False False", await ReachAsync(people[who], figure));

        await Author.JsonAsync(HttpMethod.Put, $"/banks/{_bank}/classes", new { @class = _class.Id, access = "none" });
        Assert.Equal("False False False False", await ReachAsync(_learner, figure));
    }

    [Fact]
    public async Task An_instructor_cannot_put_the_note_of_a_bank_that_she_cannot_open_into_her_class()
    {
        await PublishAsync("비공개");
        var other = await RosteredClass.CreateAsync(people.Site, people[Who.OtherInstructor]);

        var items = new[] { new { item = Key } };
        var listed = await other.Instructor.StatusAsync(HttpMethod.Put, other.Page + "/schedule", new { items });
        var required = await other.Instructor.StatusAsync(HttpMethod.Put, other.Page + "/completion/rule", new { notes = new[] { Id } });

        Assert.Equal((HttpStatusCode.BadRequest, HttpStatusCode.BadRequest), (listed, required));
    }

    [Fact]
    public async Task Code_stays_text_and_nothing_runs_or_is_loaded_from_another_host()
    {
        var saved = await PublishAsync("""
            # <img src=x onerror=alert(1)>
            <script>alert(1)</script> [여기](javascript:alert(1)) <iframe src="https://a.example"></iframe>

            ![밖의 그림](https://a.example/x.png)

            ```text
            ::question shown-as-code
            ```
            """);

        var note = (await Author.OpenAsync(Page)).QuerySelector(".own-note")!;

        Assert.Empty(note.QuerySelectorAll("script, iframe, img, [href^='javascript'], [onerror]"));
        Assert.Contains("::question shown-as-code", note.TextContent, StringComparison.Ordinal);
        Assert.Equal([1, 2, 4], saved.GetProperty("problems").EnumerateArray().Select(problem => problem.Number("line")));
    }

    [Fact]
    public async Task A_question_is_checked_in_the_note_until_an_assignment_can_ask_it()
    {
        await Author.PublishAsync(_bank, "leader");
        await PublishAsync("::question leader");
        await ListAsync(new { item = Key });
        var question = (await _learner.JsonAsync(HttpMethod.Get, Page)).GetProperty("questions")[0];
        string right = question.GetProperty("choices").EnumerateArray().Single(choice => choice.Text("text") == "리더").Text("key")!;
        var answer = new { question = "leader", response = new { choice = new[] { right } } };

        Assert.Equal(1, (await _learner.JsonAsync(HttpMethod.Post, Page + "/check", answer)).Number("points"));
        await _learner.OpenAsync(Page);
        await _learner.SubmitAsync(Page, ("q1.choice", right));
        Assert.Contains("정답입니다", _learner.Text, StringComparison.Ordinal);

        await _class.PostAsync("/assignments", new { what = "questions", questions = new { pick = new[] { _bank + "/leader" } } });
        await _learner.SendAgainAsync();
        Assert.DoesNotContain(BankSteps.Secret, _learner.Text, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, await _learner.StatusAsync(HttpMethod.Post, Page + "/check", answer));
        Assert.Single((await Author.JsonAsync(HttpMethod.Get, Editor)).GetProperty("problems").EnumerateArray());
    }

    [Fact]
    public async Task An_example_runs_beside_its_note_on_the_cluster_that_the_note_prepares()
    {
        await PublishAsync("""
            ```bash setup brokers=1
            kafka-topics.sh --bootstrap-server localhost:9092 --create --topic pay.hidden-setup
            ```

            토픽을 확인합니다.

            ```bash run
            kafka-topics.sh --bootstrap-server localhost:9092 --list
            ```
            """);
        Assert.Equal(HttpStatusCode.NotFound, await _learner.StatusAsync(HttpMethod.Post, "/playground", new { note = Id }));
        await ListAsync(new { item = Key });
        await _learner.OpenAsync(Page);
        Assert.DoesNotContain("hidden-setup", _learner.Text, StringComparison.Ordinal);

        var page = await _learner.SubmitAsync("/playground", ("step", "0"));

        Assert.Contains("토픽을 확인합니다", page.QuerySelector(".own-note")!.TextContent, StringComparison.Ordinal);
        Assert.Contains("pay.hidden-setup", page.Body!.TextContent, StringComparison.Ordinal);
        Assert.Equal(Id, (await _learner.JsonAsync(HttpMethod.Get, "/playground")).Text("note"));
    }

    [Theory]
    [InlineData(OwnNoteText.MaxLength + 1, true)]
    [InlineData(SaveNote.MaxDraftLength * 4, false)]
    public async Task A_huge_page_is_refused_with_its_limit_and_neither_it_nor_the_published_text_is_lost(int length, bool isStored)
    {
        await PublishAsync("짧은 글");
        string huge = new('가', length);
        await Author.OpenAsync(Editor);

        var page = await Author.SubmitAsync(Editor, ("text", huge), ("do", "publish"));

        Assert.Contains("50,000자 이하", page.QuerySelector("#text-error")!.TextContent, StringComparison.Ordinal);
        Assert.Equal(length, page.QuerySelector("textarea")!.TextContent.Length);
        Assert.Equal(isStored, (await Author.JsonAsync(HttpMethod.Get, Editor)).Text("text") == huge);
        Assert.Equal("짧은 글", (await Author.JsonAsync(HttpMethod.Get, Page)).Text("text"));

        await Author.SubmitAsync(Editor, ("text", huge[..OwnNoteText.MaxLength]), ("do", "publish"));
        Assert.Equal(OwnNoteText.MaxLength, (await Author.JsonAsync(HttpMethod.Get, Page)).Text("text")!.Length);
    }

    [Theory]
    [InlineData("::question missing")]
    [InlineData("::lab missing")]
    [InlineData("::lab")]
    [InlineData("![그림](figures/0000000000000000000000000000000000000000000000000000000000000000)")]
    [InlineData("```bash run\nls")]
    [InlineData("```figure\n[\n```")]
    public async Task A_note_with_an_error_can_be_a_draft_but_is_not_published(string text)
    {
        var refused = await Author.StatusAsync(HttpMethod.Put, Editor, new { title = Title, text, publish = true });
        Assert.Equal(HttpStatusCode.BadRequest, refused);

        var draft = await Author.JsonAsync(HttpMethod.Put, Editor, new { title = Title, text });

        Assert.True(draft.GetProperty("problems")[0].GetProperty("isError").GetBoolean());
        Assert.Equal(HttpStatusCode.NotFound, await GetAsync(Author, Page));
        Assert.Equal(HttpStatusCode.OK, await GetAsync(Author, Editor));
    }

    [Fact]
    public async Task A_save_from_an_older_revision_overwrites_nothing_and_keeps_what_was_typed()
    {
        await PublishAsync("처음");
        await Author.OpenAsync(Editor);
        await Author.JsonAsync(HttpMethod.Put, Editor, new { title = Title, text = "동료의 글", revision = 1 });

        var page = await Author.SubmitAsync(Editor, ("text", "내 글"), ("do", "draft"));

        Assert.Equal((HttpStatusCode.Conflict, "내 글"), (Author.Status, page.QuerySelector("textarea")!.TextContent));
        Assert.Equal("동료의 글", (await Author.JsonAsync(HttpMethod.Get, Editor)).Text("text"));
    }

    [Fact]
    public async Task Neither_a_note_nor_its_bank_is_deleted_while_a_class_has_it()
    {
        await PublishAsync("규칙");
        await ListAsync(new { item = Key, required = true });
        Assert.Equal(HttpStatusCode.BadRequest, await Author.StatusAsync(HttpMethod.Delete, Editor));
        Assert.Equal(HttpStatusCode.BadRequest, await Author.StatusAsync(HttpMethod.Delete, "/banks/" + _bank));

        await ListAsync(new { item = "quiz:1", required = true });

        Assert.Equal(HttpStatusCode.NoContent, await Author.StatusAsync(HttpMethod.Delete, Editor));
        Assert.Equal(HttpStatusCode.NoContent, await Author.StatusAsync(HttpMethod.Delete, "/banks/" + _bank));
    }

    private static string CreateTable(int columns, int rows) =>
        string.Join('\n', ["|" + Repeat("a|", columns), "|" + Repeat("-|", columns), Repeat("|b\n", rows)]);

    private static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));

    private static async Task<HttpStatusCode> GetAsync(TestBrowser browser, string address)
    {
        using var answer = await browser.Http.GetAsync(new Uri(address, UriKind.Relative), Token);
        return answer.StatusCode;
    }

    private Task<JsonElement> PublishAsync(string text, string section = "") =>
        Author.JsonAsync(HttpMethod.Put, Editor, new { title = Title, section, text, publish = true });

    private Task<JsonElement> ListAsync(params object[] items) => _class.PutAsync("/schedule", new { items });

    private async Task<string> UploadAsync(byte content) =>
        (await Author.UploadToApiAsync($"/banks/{_bank}/images", [0x89, 0x50, 0x4E, 0x47, content])).Text("figure")!;

    /// <returns>Whether the user gets the page and its picture, finds it, and sees it beside its section.</returns>
    private async Task<string> ReachAsync(TestBrowser browser, string figure)
    {
        bool reads = await GetAsync(browser, Page) == HttpStatusCode.OK;
        bool sees = await GetAsync(browser, $"{Page}/images/{figure.Split('/')[1]}") == HttpStatusCode.OK;
        bool finds = $"{await browser.JsonAsync(HttpMethod.Get, "/search?q=zebrafalcon")}".Contains(Page, StringComparison.Ordinal);
        var beside = (await browser.OpenAsync("/sections/4.3")).QuerySelector($"a[href='{Page}']");
        return $"{reads} {sees} {finds} {beside is not null}";
    }
}
