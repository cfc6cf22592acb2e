using System.Net;
using System.Net.ServerSentEvents;
using System.Text.Json;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Reviews;
using KafkaQuiz.Web.Features.Home.Reviews;
using KafkaQuiz.Web.Features.Teaching.Lessons;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Teaching.Lessons;

/// <summary>An instructor leads a room. Each test has a class of its own.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class LessonTests(ClassPeople people) : IClassFixture<ClassPeople>, IAsyncLifetime
{
    private NewClass _made = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Home => $"/classes/{_made.Class.Id}";

    private string Present => Home + "/present";

    private TestBrowser Instructor => people[Who.Instructor];

    private TestBrowser Learner => people[Who.Learner];

    public async ValueTask InitializeAsync() => _made = await people.ClassAsync();

    /// <summary>The classes share their people, for whom an archived class reserves no question and has no notices.</summary>
    public async ValueTask DisposeAsync() => await people.Site.DatabaseAsync(database => database.Set<Classroom>()
        .Where(classroom => classroom.Id == _made.Class.Id)
        .ExecuteUpdateAsync(set => set.SetProperty(classroom => classroom.ArchivedAt, _made.Class.CreatedAt), Token));

    [Fact]
    public async Task The_room_sees_the_count_then_the_distribution_then_the_key_and_can_compare_two_rounds()
    {
        var first = await AskAsync(QuestionOf(QuestionKind.SingleChoice));
        await Learner.OpenAsync(Home + "/lesson");
        await Learner.SubmitAsync(Home + "/lesson", ("q0.choice", Choice(first, isRight: false)));
        Assert.Contains("답을 저장했습니다", Learner.Text, StringComparison.Ordinal);
        await AnswerAsync(Who.Classmate, first, new { choice = Choice(first, isRight: true) });

        var page = await Instructor.OpenAsync(Present);
        Assert.Equal("2명 중 2명 응답", page.QuerySelector("[data-count]")!.TextContent);
        Assert.Empty(page.QuerySelectorAll(".present-share, .right, .present-key"));

        await LeadAsync("distribution", Id(first));
        page = await Instructor.OpenAsync(Present);
        Assert.Equal(2, page.QuerySelectorAll(".present-share strong").Count(share => share.TextContent == "50%"));
        Assert.Empty(page.QuerySelectorAll(".right, .present-key"));
        Assert.Empty((await Learner.OpenAsync(Home + "/lesson")).QuerySelectorAll(".right, .outcome"));
        Assert.Equal(JsonValueKind.Null, (await OwnPollAsync()).GetProperty("outcome").ValueKind);

        await LeadAsync("again", Id(first));
        await LeadAsync("again", Id(first));
        var second = await PollAsync();
        Assert.Equal(first.GetProperty("question").GetRawText(), (await OwnPollAsync()).GetProperty("question").GetRawText());
        await AnswerAsync(Who.Learner, second, new { choice = Choice(second, isRight: true) });
        await LeadAsync("key", Id(second));

        Assert.Matches(@"100%\s+\(1\)\s+이전 50%", (await Instructor.OpenAsync(Present)).QuerySelector(".right")!.TextContent);
        Assert.Equal("1", (await OwnPollAsync()).GetProperty("outcome").GetProperty("fraction").GetString());
    }

    [Fact]
    public async Task A_poll_takes_answers_behind_the_join_screen_until_the_lesson_ends()
    {
        var poll = await AskAsync(QuestionOf(QuestionKind.SingleChoice));
        await LeadAsync("join");
        await LeadAsync("join");

        var page = await Instructor.OpenAsync(Present);
        Assert.NotNull(page.QuerySelector(".present-join"));
        Assert.Equal("start", page.QuerySelector(".present-next button.primary")!.GetAttribute("value"));
        await AnswerAsync(Who.Learner, poll, new { choice = Choice(poll, isRight: true) });
        await LeadAsync("start");
        Assert.Equal((Id(poll), 1), (Id(await PollAsync()), (await PollAsync()).GetProperty("answered").GetInt32()));

        await LeadAsync("join");
        await LeadAsync("end");
        await LeadAsync("start");
        Assert.Equal(JsonValueKind.Null, (await OwnPollAsync()).ValueKind);
    }

    [Fact]
    public async Task Every_kind_of_practice_question_can_be_asked_answered_and_revealed()
    {
        foreach (var question in people.Site.Questions.Where(question => question.Kind != QuestionKind.Essay).DistinctBy(one => one.Kind))
        {
            var poll = await AskAsync(question.Id);
            var own = await people.Site.Services.GetRequiredService<ReadOwnLesson>()
                .HandleAsync(UserOf(Who.Learner), _made.Class.Id, Token);
            await AnswerAsync(Who.Learner, poll, JsonSerializer.Deserialize<JsonElement>(own!.Poll!.Item.Variant.RightResponse().Json));
            await LeadAsync("key", Id(poll));

            Assert.Contains("100%", (await Instructor.OpenAsync(Present)).QuerySelector(".right")!.TextContent, StringComparison.Ordinal);
            Assert.DoesNotContain("{{", Instructor.Text, StringComparison.Ordinal);
            Assert.NotNull((await Learner.OpenAsync(Home + "/lesson")).QuerySelector(".outcome-title.right"));
        }
    }

    [Fact]
    public async Task A_closed_poll_confirms_a_repeated_answer_and_refuses_a_new_one()
    {
        var poll = await AskAsync(QuestionOf(QuestionKind.Numeric));
        Assert.Equal(HttpStatusCode.BadRequest, await SendAsync("no idea"));
        await SendAsync("77");
        await SendAsync("78");
        await LeadAsync("close", Id(poll));

        Assert.Equal(HttpStatusCode.NoContent, await SendAsync("78"));
        Assert.Equal(HttpStatusCode.BadRequest, await SendAsync("79"));
        Assert.Equal("78", Assert.Single((await PollAsync()).GetProperty("answers").EnumerateArray()).GetProperty("text").GetString());

        Task<HttpStatusCode> SendAsync(string text) =>
            Learner.StatusAsync(HttpMethod.Put, Home + "/lesson/answer", new { poll = Id(poll), response = new { text } });
    }

    [Fact]
    public async Task A_typed_answer_reaches_the_projector_only_once_approved_and_stays_text()
    {
        var poll = await AskAsync(QuestionOf(QuestionKind.ShortText));
        await AnswerAsync(Who.Learner, poll, new { text = "<b>harmless</b>" });
        await AnswerAsync(Who.Classmate, poll, new { text = "insulting" });
        await LeadAsync("distribution", Id(poll));
        Assert.DoesNotMatch("harmless|insulting", (await Instructor.OpenAsync(Present)).Source.Text);

        var labels = (await Instructor.OpenAsync(Present + "?view=presenter")).QuerySelectorAll(".present-label label");
        var harmless = labels.Single(label => label.TextContent.Contains("harmless", StringComparison.Ordinal));
        string?[] approved = [harmless.QuerySelector("input")!.GetAttribute("value")];
        await Instructor.JsonAsync(HttpMethod.Post, Present, new { action = "distribution", target = Id(poll), approved });

        Assert.DoesNotContain("insulting", (await Instructor.OpenAsync(Present)).Source.Text, StringComparison.Ordinal);
        Assert.Contains("<b>harmless</b>", Instructor.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missed_question_enters_the_review_without_an_attempt_and_the_answer_is_exported_and_erased()
    {
        string question = people.Site.Questions.Last(one => one.Kind == QuestionKind.SingleChoice).Id;
        var poll = await AskAsync(question);
        await AnswerAsync(Who.Classmate, poll, new { choice = Choice(poll, isRight: false) });
        await AnswerAsync(Who.Learner, poll, new { choice = Choice(poll, isRight: true) });
        await LeadAsync("end");
        await using (var scope = people.Site.Services.CreateAsyncScope())
            await scope.ServiceProvider.GetRequiredService<CountMemories>().RunAsync(Token);

        var remembered = await people.Site.DatabaseAsync(
            database => database.Set<QuestionMemory>().SingleAsync(memory => memory.QuestionId == question, Token));
        Assert.Equal(UserOf(Who.Classmate), remembered.LearnerId);
        var (classmate, learner) = (UserOf(Who.Classmate), UserOf(Who.Learner));
        Assert.False(await people.Site.DatabaseAsync(database => database.Set<AttemptItem>()
            .Join(database.Set<Attempt>(), item => item.AttemptId, attempt => attempt.Id, (_, attempt) => attempt.LearnerId)
            .AnyAsync(user => user == classmate || user == learner, Token)));
        var export = await people[Who.Classmate].JsonAsync(HttpMethod.Get, "/me/export");
        Assert.Contains(export.GetProperty("lessonAnswers").EnumerateArray(), row => row.GetProperty("questionId").GetString() == question);

        var pollId = Guid.Parse(Id(poll));
        var left = await people.Site.DatabaseAsync(async database =>
        {
            await Erasure.PlacesAsync(
                database, ResultWriter.WithoutListeners, _made.Class.Id, [_made.Members[Who.Classmate].Id], haveLeft: false,
                people.Site.Time.GetUtcNow(), Token);
            return await database.Set<LessonAnswer>().SingleAsync(answer => answer.PollId == pollId, Token);
        });
        Assert.Equal(UserOf(Who.Learner), left.LearnerId);
    }

    [Fact]
    public async Task A_question_of_a_pending_exam_or_of_the_exam_pool_is_neither_offered_nor_asked_nor_revealed()
    {
        string question = QuestionOf(QuestionKind.SingleChoice);
        string button = $"[value='ask:{question}']";
        await LeadAsync("section", question.Split('/')[0]);
        Assert.NotNull((await Instructor.OpenAsync(Present)).QuerySelector(button));
        var poll = await AskAsync(question);

        await AssignAsync(new { what = "questions", questions = new { pick = new[] { question } }, minutes = 30, release = "by-hand" });

        Assert.Null((await Instructor.OpenAsync(Present)).QuerySelector(button));
        await AssertRefusedAsync("key", Id(poll));
        await AssertRefusedAsync("again", Id(poll));
        await AssertRefusedAsync("ask", question);
        await AssertRefusedAsync("ask", TestSite.RealCourse.ExamQuestions[0].Id);
    }

    [Theory]
    [InlineData(Who.OtherInstructor, true)]
    [InlineData(Who.OtherInstructor, false)]
    [InlineData(Who.Instructor, true)]
    public async Task A_poll_leaves_every_screen_while_another_classs_exam_withholds_its_question(Who examiner, bool isRevealed)
    {
        string question = QuestionOf(QuestionKind.MultipleChoice);
        var poll = await AskAsync(question);
        if (isRevealed) await LeadAsync("key", Id(poll));
        var other = (await people.ClassAsync(examiner)).Class;
        var exam = new { what = "questions", questions = new { pick = new[] { question } }, minutes = 30, release = "by-hand" };
        await people[examiner].JsonAsync(HttpMethod.Post, $"/classes/{other.Id}/assignments", exam);

        foreach (string view in (string[])[Present, Present + "?view=presenter"])
        {
            var page = await Instructor.OpenAsync(view);
            Assert.Empty(page.QuerySelectorAll($".present-poll, .present-key, [value='ask:{question}']"));
            Assert.Equal(view != Present, page.QuerySelector("[data-withheld]")!.TextContent.Contains("시험", StringComparison.Ordinal));
        }

        Assert.Equal(JsonValueKind.Null, (await PollAsync()).ValueKind);
        Assert.Equal(JsonValueKind.Null, (await OwnPollAsync()).ValueKind);
        Assert.Null((await Learner.OpenAsync(Home + "/lesson")).QuerySelector(".lesson-question"));
        var answer = new { poll = Id(poll), response = new { choice = Choice(poll, isRight: true) } };
        Assert.Equal(HttpStatusCode.BadRequest, await Learner.StatusAsync(HttpMethod.Put, Home + "/lesson/answer", answer));
        await AssertRefusedAsync("again", Id(poll));
        await AssertRefusedAsync("key", Id(poll));
        await AssertRefusedAsync("ask", question);

        await people.Site.DatabaseAsync(database => database.Set<Classroom>()
            .Where(classroom => classroom.Id == other.Id)
            .ExecuteUpdateAsync(set => set.SetProperty(classroom => classroom.ArchivedAt, other.CreatedAt), Token));
        Assert.Equal(Id(poll), Id(await PollAsync()));
        Assert.Equal(Id(poll), Id(await OwnPollAsync()));
    }

    [Fact]
    public async Task A_bank_is_listed_only_in_its_owners_presenter_view_and_only_they_can_ask_from_it()
    {
        string bank = await Instructor.CreateBankAsync();
        await Instructor.PublishAsync(bank, "leader");
        string listing = $"{Present}?view=presenter&bank={bank}";

        Assert.DoesNotContain(
            BankSteps.Secret, (await Instructor.OpenAsync($"{Present}?bank={bank}")).Source.Text, StringComparison.Ordinal);
        Assert.DoesNotContain(BankSteps.Secret, (await people[Who.Assistant].OpenAsync(listing)).Source.Text, StringComparison.Ordinal);
        Assert.Contains(BankSteps.Secret, (await Instructor.OpenAsync(listing)).Source.Text, StringComparison.Ordinal);
        await AssertRefusedAsync("ask", bank + "/leader", Who.Assistant);

        await AskAsync(bank + "/leader");
        Assert.Contains(BankSteps.Secret, (await Learner.OpenAsync(Home + "/lesson")).Source.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stream_gets_this_nodes_change_at_once_and_another_nodes_by_polling()
    {
        await using var body = await Learner.Http.GetStreamAsync(new Uri(Home + "/lesson/changes", UriKind.Relative), Token);
        await using var events = SseParser.Create(body).EnumerateAsync(Token).GetAsyncEnumerator(Token);
        await ExpectAsync("진행 중인 강의가 없습니다");

        await AskAsync(QuestionOf(QuestionKind.SingleChoice));
        await ExpectAsync("q0.choice");

        var services = people.Site.Services;
        var otherNode = ActivatorUtilities.CreateInstance<LessonWriter>(services, ActivatorUtilities.CreateInstance<LessonWatch>(services));
        await otherNode.ChangeAsync(_made.Class.Id, edit => edit.Show(LessonStage.Note, "4.3"), Token);
        await people.Site.WhileTimePassesAsync(ExpectAsync("/sections/4.3"), LessonWatch.Interval);

        async Task ExpectAsync(string text)
        {
            Assert.True(await events.MoveNextAsync());
            Assert.Contains(text, events.Current.Data, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task The_room_can_be_called_to_an_open_quiz_but_not_to_an_exam_or_a_closed_one()
    {
        string quiz = await AssignAsync(new { what = "quiz:3" });
        Assert.NotNull((await Instructor.OpenAsync(Present)).QuerySelector($"[value='quiz:{quiz}']"));
        await LeadAsync("quiz", quiz);

        var title = (await Instructor.OpenAsync(Present)).QuerySelector(".present-stage h2")!;
        Assert.Contains("3장", title.TextContent, StringComparison.Ordinal);
        var call = (await Learner.OpenAsync(Home + "/lesson")).QuerySelector("[data-call]")!;
        Assert.NotNull((await Learner.OpenAsync(call.GetAttribute("href")!)).QuerySelector($"form[action$='{quiz}/start']"));

        await AssertRefusedAsync("quiz", await AssignAsync(new { what = "quiz:2", minutes = 30 }));
        await AssertRefusedAsync("quiz", _made.Lab.Id.ToString());
        await Instructor.JsonAsync(HttpMethod.Post, $"{Home}/assignments/{quiz}/close");
        await AssertRefusedAsync("quiz", quiz);
    }

    [Fact]
    public async Task A_scene_closes_the_vote_runs_each_step_once_and_shows_what_the_cluster_answers()
    {
        await Instructor.JsonAsync(HttpMethod.Post, Present + "/scene", new { scene = "same-key" });
        await AnswerAsync(Who.Learner, await PollAsync(), new { choice = "0" });
        Assert.Equal(3, (await Instructor.OpenAsync(Present)).QuerySelectorAll("#picture .picture-broker").Length);

        foreach (int step in (int[])[0, 0, 1, 2])
        {
            // A step is refused while the command before it is still running.
            await Patience.UntilAsync(
                async () => await Instructor.StatusAsync(HttpMethod.Post, Present + "/scene", new { scene = "same-key", step })
                    == HttpStatusCode.NoContent,
                "the step is taken");
        }

        Assert.Equal("distribution", (await OwnPollAsync()).GetProperty("phase").GetString());
        await Patience.UntilAsync(
            async () => (await Instructor.OpenAsync(Present)).Source.Text.Contains("orders:2:6", StringComparison.Ordinal),
            "the output shows");
    }

    [Fact]
    public async Task A_lab_that_has_closed_says_that_it_does_not_count_and_the_instructor_reopens_it_with_one_click()
    {
        await LeadAsync("lab", _made.Lab.Scope);
        Assert.Null((await Instructor.OpenAsync(Present)).QuerySelector("[data-key=closed]"));

        await Instructor.JsonAsync(HttpMethod.Post, $"{Home}/assignments/{_made.Lab.Id}/close");

        var page = await Instructor.OpenAsync(Present);
        string button = page.QuerySelector("[data-key=closed] button")!.GetAttribute("value")!;
        Assert.Contains("마감됨", page.QuerySelector($"[value='lab:{_made.Lab.Scope}']")!.TextContent, StringComparison.Ordinal);
        Assert.Null((await people[Who.Assistant].OpenAsync(Present)).QuerySelector("[data-key=closed]")!.QuerySelector("button"));
        await AssertRefusedAsync("reopen", _made.Lab.Id.ToString(), Who.Assistant);

        Assert.Equal($"reopen:{_made.Lab.Id}", button);
        await LeadAsync("reopen", _made.Lab.Id.ToString());
        await LeadAsync("reopen", _made.Lab.Id.ToString());

        Assert.Null((await Instructor.OpenAsync(Present)).QuerySelector("[data-key=closed]"));
        var lab = await people.Site.DatabaseAsync(database => database.Set<Assignment>().SingleAsync(row => row.Id == _made.Lab.Id, Token));
        Assert.True(AssignmentTimes.Of(lab, null).IsOpen(people.Site.Time.GetUtcNow().AddHours(2)));
    }

    [Fact]
    public async Task A_closed_quiz_is_reopened_as_the_room_is_called_to_it()
    {
        string quiz = await AssignAsync(new { what = "quiz:3" });
        await Instructor.JsonAsync(HttpMethod.Post, $"{Home}/assignments/{quiz}/close");
        Assert.NotNull((await Instructor.OpenAsync(Present)).QuerySelector($"[value='reopen:{quiz}']"));

        await LeadAsync("reopen", quiz);

        var call = (await Learner.OpenAsync(Home + "/lesson")).QuerySelector("[data-call]")!;
        Assert.NotNull((await Learner.OpenAsync(call.GetAttribute("href")!)).QuerySelector($"form[action$='{quiz}/start']"));
    }

    [Fact]
    public async Task The_lab_of_a_closed_exam_says_that_it_is_practice_and_cannot_be_reopened()
    {
        string exam = await AssignAsync(new { what = "lab:size-the-brokers", practicalExam = true, minutes = 30 });
        await Instructor.JsonAsync(HttpMethod.Post, $"{Home}/assignments/{exam}/close");

        await LeadAsync("lab", "size-the-brokers");

        var notice = (await Instructor.OpenAsync(Present)).QuerySelector("[data-key=closed]")!;
        Assert.Contains("마감된 시험", notice.TextContent, StringComparison.Ordinal);
        Assert.Null(notice.QuerySelector("button"));
        await AssertRefusedAsync("reopen", exam);
    }

    [Fact]
    public async Task A_lab_shows_how_many_finished_each_task_and_the_commonest_mistake_without_anybodys_topic()
    {
        await LeadAsync("lab", "six-partitions");
        foreach (int partitions in (int[])[3, 3, 6])
        {
            var work = await StartLabAsync("six-partitions");
            string options = $"--topic {work.Topic} --partitions {partitions} --replication-factor 3";
            await work.RunAsync($"kafka-topics.sh --bootstrap-server localhost:9092 --create {options}");
            people.Site.Time.Advance(TimeSpan.FromSeconds(1));
            await work.Browser.JsonAsync(HttpMethod.Post, $"/lab-sessions/{work.Session}/evaluations");
        }

        var page = await Instructor.OpenAsync(Present);

        Assert.Equal(["1", "3"], page.QuerySelectorAll(".present-share strong").Select(done => done.TextContent));
        Assert.Contains("1단계, 2명", page.QuerySelector(".present-mistake")!.TextContent, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"orders-\w", page.QuerySelector(".present-stage")!.TextContent);
    }

    [Fact]
    public async Task A_request_for_help_shows_in_the_presenter_view_and_not_on_the_projector()
    {
        string link = $".present-stage a[href='{Home}?live=1#live']";
        await LeadAsync("start");
        Assert.Null((await Instructor.OpenAsync(Present + "?view=presenter")).QuerySelector(link));

        var work = await StartLabAsync(_made.Lab.Scope);
        await work.Browser.SubmitAsync($"{Home}/labs/{work.Session}/help", ("task", "event"), ("text", "stuck"));

        var shown = (await Instructor.OpenAsync(Present + "?view=presenter")).QuerySelector(link)!;
        Assert.Contains("1명", shown.TextContent, StringComparison.Ordinal);
        Assert.Null((await Instructor.OpenAsync(Present)).QuerySelector(link));
    }

    [Fact]
    public async Task A_cluster_is_shown_only_for_an_assigned_lab_and_only_while_nothing_in_it_names_its_learner()
    {
        await StartLabAsync("two-readers");
        await LeadAsync("lab", "two-readers");
        await AssertRefusedAsync("cluster", TestSite.RealCourse.Lab("two-readers")!.Tasks[0].Id);

        var work = await StartLabAsync(_made.Lab.Scope);
        await LeadAsync("lab", _made.Lab.Scope);
        await LeadAsync("cluster", "event");
        Assert.NotNull((await Instructor.OpenAsync(Present)).QuerySelector("#picture [data-node]"));
        Assert.DoesNotContain("Gildong", Instructor.Page.Source.Text, StringComparison.Ordinal);

        await work.RunAsync("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic gildong-test");
        Assert.Contains("Created topic", work.Browser.Text, StringComparison.Ordinal);
        Assert.Null((await Instructor.OpenAsync(Present)).QuerySelector("#picture [data-node]"));
    }

    [Fact]
    public async Task A_quiz_can_be_printed_for_the_room_and_a_lab_offers_no_paper()
    {
        const string Print = "a[href$='/print']";
        Assert.Null((await Instructor.OpenAsync($"{Home}/assignments/{_made.Lab.Id}")).QuerySelector(Print));

        var link = (await Instructor.OpenAsync($"{Home}/assignments/{_made.Quiz.Id}")).QuerySelector(Print)!;
        await Instructor.OpenAsync(link.GetAttribute("href")!);
        Assert.Equal(HttpStatusCode.OK, Instructor.Status);
    }

    [Fact]
    public async Task An_exam_shows_its_code_clock_and_announcements_but_no_private_message_and_learners_follow_nothing()
    {
        string exam = await AssignAsync(
            new { what = "quiz:4", minutes = 30, accessCode = "maple", dueAt = people.Site.Time.GetUtcNow().AddHours(2) });
        Guid[] members = [_made.Members[Who.Learner].Id];
        await Instructor.JsonAsync(HttpMethod.Post, $"{Home}/assignments/{exam}/messages", new { members, text = "only for you" });
        await LeadAsync("exam", exam);
        await Instructor.OpenAsync(Present);
        var page = await Instructor.DoubleClickAsync($"{Present}/announcements/{exam}", ("text", "Question 3 has a typo"));

        Assert.Equal("maple", page.QuerySelector(".present-huge")!.TextContent);
        Assert.Matches("^(1:59:..|2:00:00)$", page.QuerySelector("[role=timer]")!.TextContent);
        Assert.Equal("Question 3 has a typo", Assert.Single(page.QuerySelectorAll(".present-message")).TextContent);
        var notices = await Learner.JsonAsync(HttpMethod.Get, "/me/notices");
        Assert.Equal(JsonValueKind.Null, notices.GetProperty("lessonClass").ValueKind);
        Assert.Empty(notices.GetProperty("messages").EnumerateArray());
    }

    [Fact]
    public async Task A_message_to_everybody_reaches_learners_outside_its_lab_with_its_links_until_they_have_read_it()
    {
        const string Link = "https://kafka.apache.org/documentation";
        await Instructor.JsonAsync(HttpMethod.Post, $"{Home}/assignments/{_made.Lab.Id}/messages", new { text = Link + "을 보세요" });

        var message = Assert.Single(await ListAsync(Who.Classmate));
        Assert.Equal(Link, Assert.Single(message.GetProperty("links").EnumerateArray()).GetString());
        Assert.Empty(await ListAsync(Who.Removed));
        Assert.Empty(await ListAsync(Who.OtherLearner));

        await people[Who.Classmate].JsonAsync(HttpMethod.Post, $"/me/messages/{message.GetProperty("id")}/read");
        Assert.Empty(await ListAsync(Who.Classmate));

        async Task<List<JsonElement>> ListAsync(Who who) =>
            [.. (await people[who].JsonAsync(HttpMethod.Get, "/me/notices")).GetProperty("messages").EnumerateArray()];
    }

    [Theory]
    [InlineData(0, "", true)]
    [InlineData(0, "maple", false)]
    [InlineData(30, "", false)]
    public async Task An_assigned_quiz_lets_notices_in_unless_it_is_an_exam(int minutes, string accessCode, bool expected)
    {
        string quiz = await AssignAsync(new { what = "quiz:5", minutes = minutes > 0 ? minutes : (int?)null, accessCode });
        var learner = people.Site.Browser();
        var member = new ClassMember { Id = Guid.NewGuid(), ClassId = _made.Class.Id, AddedAt = _made.Class.CreatedAt };
        member.UserId = await ClassPeople.AccountAsync(people.Site, learner, Roles.Learner);
        await people.Site.DatabaseAsync(database => database.Add(member).Context.SaveChangesAsync(Token));

        await learner.OpenAsync($"{Home}/assignments/{quiz}");
        (string, string)[] typed = accessCode.Length > 0 ? [("accessCode", accessCode)] : [];
        var page = await learner.SubmitAsync($"{Home}/assignments/{quiz}/start", typed);

        Assert.Equal(expected, page.QuerySelector("[data-clock]")!.HasAttribute("data-allows-notices"));
    }

    [Theory]
    [InlineData("ko")]
    [InlineData("en")]
    public async Task The_page_links_to_its_help(string language)
    {
        var link = (await Instructor.OpenAsync(Present)).QuerySelector(".present a[href^='/help/']")!;

        var help = await people.Site.Browser(language).OpenAsync(link.GetAttribute("href")!);

        Assert.Equal(language == "ko" ? "강의 진행하기" : "Lead a room", help.QuerySelector("h1")!.TextContent);
    }

    private static string Id(JsonElement row) => row.GetProperty("id").GetString()!;

    private static string Choice(JsonElement poll, bool isRight) =>
        Id(poll.GetProperty("answers").EnumerateArray().First(bar => bar.GetProperty("isRight").GetBoolean() == isRight));

    private Guid UserOf(Who who) => _made.Members[who].UserId!.Value;

    private string QuestionOf(QuestionKind kind) => people.Site.Questions.First(question => question.Kind == kind).Id;

    private Task<JsonElement> LeadAsync(string action, string? target = null) =>
        Instructor.JsonAsync(HttpMethod.Post, Present, new { action, target });

    private async Task AssertRefusedAsync(string action, string target, Who who = Who.Instructor) =>
        Assert.Equal(HttpStatusCode.BadRequest, await people[who].StatusAsync(HttpMethod.Post, Present, new { action, target }));

    private async Task<JsonElement> AskAsync(string question)
    {
        await LeadAsync("ask", question);
        return await PollAsync();
    }

    private async Task<JsonElement> PollAsync() => (await Instructor.JsonAsync(HttpMethod.Get, Present)).GetProperty("poll");

    private async Task<JsonElement> OwnPollAsync() => (await Learner.JsonAsync(HttpMethod.Get, Home + "/lesson")).GetProperty("poll");

    private Task<JsonElement> AnswerAsync(Who who, JsonElement poll, object response) =>
        people[who].JsonAsync(HttpMethod.Put, Home + "/lesson/answer", new { poll = Id(poll), response });

    private async Task<string> AssignAsync(object settings) =>
        Id(await Instructor.JsonAsync(HttpMethod.Post, Home + "/assignments", settings));

    /// <summary>Enrols a new learner, who starts the lab and has it graded once.</summary>
    private async Task<PracticeSession> StartLabAsync(string lab)
    {
        var browser = people.Site.Browser();
        var member =
            new ClassMember { Id = Guid.NewGuid(), ClassId = _made.Class.Id, Name = "Hong Gildong", AddedAt = _made.Class.CreatedAt };
        member.UserId = await ClassPeople.AccountAsync(people.Site, browser, Roles.Learner);
        await people.Site.DatabaseAsync(database => database.Add(member).Context.SaveChangesAsync(Token));
        var work = await PracticeSession.StartAsync(people.Site, lab, browser);
        await browser.JsonAsync(HttpMethod.Post, $"/lab-sessions/{work.Session}/evaluations");
        return work;
    }
}
