using System.Buffers.Text;
using System.Net;
using System.Text;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Authoring.Banks.BankSteps;

namespace KafkaQuiz.Web.Tests.Features.Authoring.Banks;

[Trait("Category", "Slow")]
public sealed class BanksOnSqliteTests(ClassPeople people) : BankTests(people), IClassFixture<ClassPeople>;

[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class BanksOnPostgreSqlTests(ClassPeopleOnPostgreSql people) : BankTests(people), IClassFixture<ClassPeopleOnPostgreSql>;

public abstract class BankTests(ClassPeople people)
{
    private const string Gift = "::복제::리더는 몇 개인가요? {=하나 ~둘}\n\n설정은? {=acks=all ~acks=1}\n\n기본 포트는? {#9092}";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestBrowser Instructor => people[Who.Instructor];

    [Fact]
    public async Task An_import_is_reviewed_before_it_is_stored_and_a_second_one_adds_nothing()
    {
        await Instructor.OpenAsync("/banks");
        await Instructor.SubmitAsync("/banks", ("name", "작년 기말고사"));
        string bank = Instructor.Address;
        // The test's browser sends no files, so the file goes in the field by which the review page passes it on.
        (await Instructor.OpenAsync(bank + "/import")).QuerySelector("input[type=file]")!.OuterHtml = "<input name=encoded>";

        await Instructor.SubmitAsync(bank + "/import", ("encoded", Base64Url.EncodeToString(Encoding.UTF8.GetBytes(Gift))));

        Assert.Contains("전체 3개: 그대로 가져올 문제 2개, 일부 바꿔서 가져올 문제 0개, 건너뜀 1개", Instructor.Text, StringComparison.Ordinal);
        Assert.Contains("acks=all", Instructor.Text, StringComparison.Ordinal);
        Assert.Equal(0, await CountAsync(bank + "/questions"));
        await Instructor.SubmitAsync(bank + "/import", ("do", "publish"));
        await Instructor.SendAgainAsync();
        Assert.Contains("문제 2개", Instructor.Text, StringComparison.Ordinal);
        Assert.Equal(1, await CountAsync(bank + "/questions?search=리더는"));
        Assert.Equal(0, await CountAsync(bank + "/questions?search=%25"));
        await Instructor.OpenAsync(bank + "/export?format=qti");
        Assert.Contains("2개 가운데 2개", Instructor.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_private_exam_is_taken_its_key_corrected_and_the_answers_regraded_and_analysed()
    {
        var made = await people.ClassAsync();
        string bank = await Instructor.CreateBankAsync();
        await Instructor.PublishAsync(bank, "leader");
        await Instructor.OpenAsync($"/classes/{made.Class.Id}/assignments/new?what=questions&list={bank}");
        Assert.NotNull(Instructor.Page.QuerySelector($"input[name=pick][value='{bank}/leader']"));
        string assignment = await Instructor.AssignAsync(made, new { draw = new[] { new { from = bank, count = 1 } } });
        var attempt = await people.TakeAsync(Who.Learner, assignment, Follower);

        await Instructor.PublishAsync(bank, "leader", right: "팔로워", revision: 1);

        Assert.Equal("0", await PointsAsync(attempt));
        await Instructor.OpenAsync($"/banks/{bank}/questions/leader");
        await Instructor.OpenAsync(Instructor.Page.QuerySelector("a[href^='/regrades/new']")!.GetAttribute("href")!);
        Assert.Contains(Secret, Instructor.Page.QuerySelector("h1")!.TextContent, StringComparison.Ordinal);
        await Instructor.SubmitAsync("/regrades", ("why", "정답을 고쳤습니다"));
        Assert.Equal("1", await PointsAsync(attempt));
        Assert.Equal("1", await PointsAsync(await people.TakeAsync(Who.Classmate, assignment, Follower)));
        foreach (string page in (string[])[assignment + "/analysis", $"{assignment}/analysis/{bank}/leader"])
        {
            await Instructor.OpenAsync(page);
            Assert.Contains(Secret, Instructor.Text, StringComparison.Ordinal);
            Assert.DoesNotContain(bank, Instructor.Text, StringComparison.Ordinal);
        }

        await Instructor.OpenAsync($"/banks/{bank}/questions/leader/versions");
        Assert.Contains("리더, correct: true", Instructor.Page.QuerySelector("del")!.TextContent, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.BadRequest, await Instructor.StatusAsync(HttpMethod.Delete, $"/banks/{bank}"));
    }

    [Fact]
    public async Task Drafts_and_retired_questions_are_not_drawn_and_course_questions_mix_with_the_rest()
    {
        var made = await people.ClassAsync();
        string bank = await Instructor.CreateBankAsync();
        await Instructor.PublishAsync(bank, "kept");
        await Instructor.PublishAsync(bank, "retired");
        var parts = new[] { new { from = bank, count = 2 }, new { from = "4.3", count = 1 } };
        string assignment = await Instructor.AssignAsync(made, new { draw = parts });
        await Instructor.JsonAsync(HttpMethod.Put, $"/banks/{bank}/questions/retired/retired", new { retired = true });
        await Instructor.JsonAsync(HttpMethod.Put, $"/banks/{bank}/questions/draft", new { yaml = Yaml("draft") });
        await Instructor.JsonAsync(HttpMethod.Put, $"/banks/{bank}/questions/kept", new { yaml = "unfinished: [", revision = 1 });

        var attempt = await people.TakeAsync(Who.Learner, assignment, variant => variant.RightResponse());

        var asked = (await QuizPlayer.VariantsAsync(people.Site, attempt)).Select(variant => variant.QuestionId).Order(StringComparer.Ordinal).ToList();
        Assert.Equal((2, "4.3/", $"{bank}/kept"), (asked.Count, asked[0][..4], asked[1]));
    }

    [Fact]
    public async Task A_node_reads_only_the_changed_questions_and_ends_with_the_bank_that_a_new_node_reads()
    {
        var reader = people.Site.Services.GetRequiredService<IDatabaseReader>();
        var node = new PublishedBankCache(reader);
        string bank = await Instructor.CreateBankAsync();
        await Instructor.JsonAsync(HttpMethod.Put, $"/banks/{bank}/questions/late", new { yaml = Yaml("late") });
        foreach (string name in (string[])["kept", "corrected", "retired", "back"]) await Instructor.PublishAsync(bank, name);
        await RetireAsync("back", true);
        var before = await node.ReadAsync(bank, Token);

        await Instructor.PublishAsync(bank, "late", revision: 1);
        await Instructor.PublishAsync(bank, "corrected", right: "팔로워", revision: 1);
        await RetireAsync("retired", true);
        await RetireAsync("back", false);
        await Instructor.ImportAsync(bank, "가져온 문제 {T}");
        var after = await node.ReadAsync(bank, Token);

        var fresh = await new PublishedBankCache(reader).ReadAsync(bank, Token);
        Assert.Equal(["late", "kept", "corrected", "back"], after.Questions.SkipLast(1).Select(question => question.Id.Split('/')[1]));
        Assert.Equal(fresh.Questions.Select(question => question.ContentHash), after.Questions.Select(question => question.ContentHash));
        Assert.Same(before.FindById(bank + "/kept"), after.FindById(bank + "/kept"));
        Assert.Same(after, await node.ReadAsync(bank, Token));

        Task RetireAsync(string name, bool retired) =>
            Instructor.JsonAsync(HttpMethod.Put, $"/banks/{bank}/questions/{name}/retired", new { retired });
    }

    [Fact]
    public async Task Of_several_saves_from_one_revision_exactly_one_is_taken()
    {
        string bank = await Instructor.CreateBankAsync();
        await Instructor.PublishAsync(bank, "leader");

        var statuses = await Task.WhenAll(Enumerable.Range(1, 4).Select(points => Instructor.StatusAsync(
            HttpMethod.Put, $"/banks/{bank}/questions/leader", new { yaml = Yaml("leader") + $"points: {points}", revision = 1, publish = true })));

        Assert.Equal([HttpStatusCode.OK, HttpStatusCode.Conflict, HttpStatusCode.Conflict, HttpStatusCode.Conflict], statuses.Order());
        Assert.Equal(2, (await Instructor.JsonAsync(HttpMethod.Get, $"/banks/{bank}/questions/leader/versions")).GetArrayLength());
    }

    [Fact]
    public async Task An_image_reaches_the_learner_with_its_question_and_a_report_reaches_the_owner()
    {
        var made = await people.ClassAsync();
        var learner = people[Who.Learner];
        string bank = await Instructor.CreateBankAsync();
        byte[] png = [0x89, 0x50, 0x4E, 0x47, 24];
        string figure = (await Instructor.UploadToApiAsync($"/banks/{bank}/images", png)).GetProperty("figure").GetString()!;
        string yaml = Yaml("leader") + $"figure: {figure}\nfigure-alt: 브로커\nsource: 교재 12쪽";
        await Instructor.JsonAsync(HttpMethod.Put, $"/banks/{bank}/questions/leader", new { yaml, publish = true });
        string assignment = await Instructor.AssignAsync(made, new { pick = new[] { bank + "/leader" } });
        var attempt = await people.TakeAsync(Who.Learner, assignment, Follower);

        await learner.OpenAsync($"/attempts/{attempt}");

        var image = new Uri(learner.Page.QuerySelector("figure img")!.GetAttribute("src")!, UriKind.Relative);
        Assert.Equal(png, await learner.Http.GetByteArrayAsync(image, Token));
        Assert.Contains("출처: 교재 12쪽", learner.Text, StringComparison.Ordinal);
        string report = learner.Page.QuerySelector("a[href$='/report']")!.GetAttribute("href")!;
        Assert.Equal(HttpStatusCode.NotFound, await people[Who.Classmate].StatusAsync(HttpMethod.Put, report, new { text = "남의 시도" }));
        await learner.OpenAsync(report);
        await learner.SubmitAsync(report, ("text", "보기가 모호합니다"));
        await Instructor.OpenAsync($"/banks/{bank}");
        Assert.Contains("보기가 모호합니다", Instructor.Text, StringComparison.Ordinal);
        await Instructor.SubmitAsync(Instructor.Page.QuerySelector("form[action$='/resolve']")!.GetAttribute("action")!);
        Assert.DoesNotContain("보기가 모호합니다", Instructor.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_report_about_a_course_question_reaches_the_administrator_and_a_second_one_replaces_it()
    {
        var made = await people.ClassAsync();
        var (learner, administrator) = (people[Who.Learner], people[Who.Administrator]);
        string assignment = await Instructor.AssignAsync(made, new { pick = new[] { "4.3/idle-consumer" } });
        var attempt = await people.TakeAsync(Who.Learner, assignment, variant => variant.RightResponse());

        await learner.OpenAsync($"/attempts/{attempt}");
        string report = learner.Page.QuerySelector("a[href$='/report']")!.GetAttribute("href")!;
        await learner.OpenAsync(report);
        await learner.SubmitAsync(report, ("text", "처음 쓴 내용"));
        await learner.JsonAsync(HttpMethod.Put, report, new { text = "<b>오타</b>가 있습니다" });

        Assert.Equal(HttpStatusCode.Forbidden, await Instructor.StatusAsync(HttpMethod.Get, "/admin/question-reports"));
        var open = Assert.Single((await administrator.JsonAsync(HttpMethod.Get, "/admin/question-reports")).EnumerateArray());
        Assert.Equal("4.3/idle-consumer", open.GetProperty("question").GetString());
        await administrator.OpenAsync("/admin/question-reports");
        Assert.Contains("<b>오타</b>가 있습니다", administrator.Text, StringComparison.Ordinal);
        await administrator.SubmitAsync($"/admin/question-reports/{open.GetProperty("id").GetGuid()}/resolve");
        Assert.DoesNotContain("오타", administrator.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "2099-03-02 23:59", "when-closed")]
    [InlineData(true, "", "by-hand")]
    [InlineData(false, "2099-03-02 23:59", "at-once")]
    public async Task A_new_quiz_holds_its_results_by_default_if_it_uses_a_bank(bool usesBank, string dueAt, string release)
    {
        var made = await people.ClassAsync();
        string bank = await Instructor.CreateBankAsync();
        await Instructor.PublishAsync(bank, "leader");
        string address = $"/classes/{made.Class.Id}/assignments";
        string question = usesBank ? bank + "/leader" : "4.3/idle-consumer";

        await Instructor.OpenAsync(address + "/new?what=questions&list=all");
        await Instructor.SubmitAsync(address, ("pick", question), ("dueAt", dueAt));
        var byApi = await Instructor.JsonAsync(
            HttpMethod.Post, address, new { what = "questions", dueAt, questions = new { pick = new[] { question } } });

        Assert.Equal(release, byApi.GetProperty("release").GetString());
        var releases = await people.Site.DatabaseAsync(database => database.Set<Data.Classes.Assignment>()
            .Where(row => row.ClassId == made.Class.Id && row.Kind == Data.Classes.AssignmentKind.Quiz)
            .Select(row => row.Release).ToListAsync(Token));
        Assert.Equal((2, 1), (releases.Count, releases.Distinct().Count()));
    }

    [Fact]
    public async Task The_live_view_names_a_private_question_by_its_text()
    {
        var made = await people.ClassAsync();
        string bank = await Instructor.CreateBankAsync();
        await Instructor.PublishAsync(bank, "leader");
        string assignment = await Instructor.AssignAsync(made, new { pick = new[] { bank + "/leader" } });
        await people[Who.Learner].JsonAsync(HttpMethod.Post, assignment + "/start");

        await Instructor.OpenAsync(assignment + "/live");

        Assert.Contains(Secret, Instructor.Text, StringComparison.Ordinal);
    }

    // The editor's script puts a pasted image into the file field and sends the form as a preview.
    [Fact]
    public async Task An_image_that_is_sent_with_the_editors_form_is_stored_and_previewed_and_another_file_is_refused()
    {
        string bank = await Instructor.CreateBankAsync();
        byte[] png = [0x89, 0x50, 0x4E, 0x47, 99];

        var (status, page) = await SendAsync(png);
        var (refusedStatus, refused) = await SendAsync(Encoding.UTF8.GetBytes("<svg></svg>"));

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.UnprocessableEntity), (status, refusedStatus));
        var image = new Uri(page.QuerySelector("#editor-preview figure img")!.GetAttribute("src")!, UriKind.Relative);
        Assert.Equal(png, await Instructor.Http.GetByteArrayAsync(image, Token));
        Assert.Contains("PNG, JPEG, GIF, WebP", refused.Body!.TextContent, StringComparison.Ordinal);

        async Task<(HttpStatusCode, IHtmlDocument)> SendAsync(byte[] file)
        {
            using var form = new MultipartFormDataContent
            {
                { new StringContent(Yaml("leader")), "yaml" },
                { new StringContent("yaml"), "view" },
                { new StringContent("preview"), "do" },
                { new ByteArrayContent(file), "image", "image.png" },
            };
            using var answer = await Instructor.SendAsync(HttpMethod.Post, $"/banks/{bank}/questions/leader", form);
            return (answer.StatusCode, await new HtmlParser().ParseDocumentAsync(await answer.Content.ReadAsStringAsync(Token), Token));
        }
    }

    [Fact]
    public async Task An_exam_prints_in_two_versions_each_with_a_key_that_fits_it()
    {
        var made = await people.ClassAsync();
        string bank = await Instructor.CreateBankAsync();
        await Instructor.ImportAsync(bank, string.Join("\n\n", Enumerable.Range(1, 12).Select(number => $"질문 {number} {{=맞는답 ~가 ~나 ~다}}")));
        string assignment = await Instructor.AssignAsync(made, new { draw = new[] { new { from = bank, count = 12 } } });
        var orders = new List<List<string>>();

        foreach (string version in (string[])["A", "B"])
        {
            var paper = await Instructor.OpenAsync($"{assignment}/print?draw=7&version={version}");
            var key = await Instructor.OpenAsync($"{assignment}/print?draw=7&version={version}&key=1");

            var right = paper.QuerySelectorAll(".paper-question li").Where(choice => choice.TextContent.Contains("맞는답", StringComparison.Ordinal));
            Assert.Equal(right.Select(choice => choice.FirstElementChild!.TextContent), key.QuerySelectorAll("td.prose").Select(cell => cell.TextContent));
            Assert.Equal(paper.GetElementById("check-code")!.TextContent, key.GetElementById("check-code")!.TextContent);
            orders.Add([.. paper.QuerySelectorAll(".paper-question > .prose").Select(ask => ask.TextContent)]);
        }

        Assert.Equal(12, orders[0].Intersect(orders[1]).Count());
        Assert.NotEqual(orders[0], orders[1]);
    }

    [Fact]
    public async Task The_address_of_a_paper_keeps_its_draw_and_versions_differ_or_say_that_they_do_not()
    {
        var made = await people.ClassAsync();
        string bank = await Instructor.CreateBankAsync();
        var imported = await Instructor.ImportAsync(bank, "문제,보기1,보기2,정답\n하나,가,나,1\n둘,가,나,2");
        string?[] pick = [.. imported.GetProperty("imported").EnumerateArray().Select(item => item.GetProperty("id").GetString())];
        string shuffled = await Instructor.AssignAsync(made, new { pick });
        string inOrder = await Instructor.AssignAsync(made, new { pick, fixedOrder = true });

        string code = (await Instructor.OpenAsync(inOrder + "/print")).GetElementById("check-code")!.TextContent;

        Assert.Contains("/print?draw=", Instructor.Address, StringComparison.Ordinal);
        Assert.Equal(code, (await Instructor.OpenAsync(Instructor.Address)).GetElementById("check-code")!.TextContent);
        Assert.NotNull(Instructor.Page.GetElementById("equal-versions"));
        for (int draw = 0; draw < 6; draw++)
            Assert.Null((await Instructor.OpenAsync($"{shuffled}/print?draw={draw}")).GetElementById("equal-versions"));
    }

    [Fact]
    public async Task Every_kind_of_course_question_prints_with_its_key()
    {
        var made = await people.ClassAsync();
        string[] pick = [.. people.Site.Questions.DistinctBy(question => question.Kind).Select(question => question.Id)];
        string assignment = await Instructor.AssignAsync(made, new { pick });

        var paper = await Instructor.OpenAsync(assignment + "/print");
        var key = await Instructor.OpenAsync(assignment + "/print?key=1");

        Assert.Equal(pick.Length, paper.QuerySelectorAll(".paper-question").Length);
        Assert.Equal(pick.Length, key.QuerySelectorAll("td.prose").Count(cell => cell.TextContent.Trim().Length > 0));
    }

    [Fact]
    public async Task Deleting_an_account_deletes_its_banks_except_those_that_an_assignment_uses()
    {
        var owner = people.Site.Browser();
        var ownerId = await ClassPeople.AccountAsync(people.Site, owner, Data.Accounts.Roles.Instructor);
        var (unused, used) = (await owner.CreateBankAsync(), await owner.CreateBankAsync());
        await owner.PublishAsync(unused, "leader");
        var made = await people.ClassAsync();

        var left = await people.Site.DatabaseAsync(async database =>
        {
            string plan = new Data.Classes.QuizPlan { Parts = [new(used, 1)] }.Write();
            await database.Set<Data.Classes.Assignment>().Where(row => row.Id == made.Quiz.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.Questions, plan), Token);
            await database.InOneTransactionAsync(
                () => Erasure.AccountAsync(database, ResultWriter.WithoutListeners, ownerId, people.Site.Time.GetUtcNow(), Token), Token);
            return await database.Set<QuestionBank>().Where(bank => bank.Key == unused || bank.Key == used).ToListAsync(Token);
        });

        Assert.Equal((used, (Guid?)null), (Assert.Single(left).Key, left[0].OwnerId));
    }

    private async Task<int> CountAsync(string address) => (await Instructor.JsonAsync(HttpMethod.Get, address)).GetProperty("total").GetInt32();

    private Task<string?> PointsAsync(Guid attempt) =>
        people.Site.DatabaseAsync(database => database.Set<Attempt>().Where(row => row.Id == attempt).Select(row => row.Points).SingleAsync(Token));
}
