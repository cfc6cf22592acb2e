using System.Data.Common;
using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Exams;

/// <summary>The live view of a class: what it shows of saved answers, what it costs, and who gets a message.</summary>
public sealed class LiveTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private const string Text = "3번 문제의 \"파티션\"은 <b>리더</b>를 말합니다.";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_table_shows_what_was_saved_and_after_the_end_what_was_right()
    {
        var made = await people.ClassAsync();
        var assignment = await AssignAsync(made);
        var attempt = await BeginAsync(assignment, Who.Learner);
        var right = (await QuizPlayer.VariantsAsync(people.Site, attempt)).Select(variant => JsonSerializer.Deserialize<JsonElement>(variant.RightResponse().Json)).ToList();
        using (var saved = await people[Who.Learner].CallAsync(HttpMethod.Post, $"/api/v1/attempts/{attempt}/responses", new { responses = new[] { new { position = 1, response = right[0] } } }))
            Assert.Equal(HttpStatusCode.OK, saved.StatusCode);

        var learners = await LookAsync(assignment, Who.Assistant);
        Assert.Equal(["working", "not-begun"], learners.Select(learner => learner.GetProperty("state").GetString()));
        Assert.Equal(["answered", "now", "open"], Cells(learners[0]).Order());
        // Behind the line stand the answers, judged as if they were handed in now.
        await people[Who.Assistant].OpenAsync($"/classes/{made.Class.Id}/attempts/{attempt}");
        Assert.Single(people[Who.Assistant].Page.QuerySelectorAll(".outcome-title.right"));
        Assert.Equal(2, people[Who.Assistant].Page.QuerySelectorAll(".outcome-title.open").Length);
        Assert.DoesNotContain("내 답", people[Who.Assistant].Text, StringComparison.Ordinal);

        using (var submitted = await people[Who.Learner].CallAsync(HttpMethod.Post, $"/api/v1/attempts/{attempt}/submit")) Assert.Equal(HttpStatusCode.OK, submitted.StatusCode);
        learners = await LookAsync(assignment, Who.Assistant);
        Assert.Equal(["not-begun", "finished"], learners.Select(learner => learner.GetProperty("state").GetString()));
        Assert.Equal(["right", "skipped", "skipped"], Cells(learners[1]).Order());

        // The page says the same in words, and leads on to the answers.
        var instructor = people[Who.Instructor];
        await instructor.OpenAsync(Page(assignment) + "/live");
        Assert.Equal(2, instructor.Page.QuerySelectorAll(".live-table tbody tr").Length);
        var cells = instructor.Page.QuerySelectorAll(".live-table tbody tr:last-child td[class]").Select(cell => cell.TextContent).ToList();
        Assert.Equal(["–건너뜀", "–건너뜀", "○정답"], cells.Order(StringComparer.Ordinal));
        Assert.NotNull(instructor.Page.QuerySelector($".live-table a[href='/classes/{made.Class.Id}/attempts/{attempt}']"));
    }

    [Fact]
    public async Task An_open_page_is_told_of_a_new_answer()
    {
        var made = await people.ClassAsync();
        var assignment = await AssignAsync(made);
        var attempt = await BeginAsync(assignment, Who.Learner);
        using var open = await people[Who.Assistant].Http.GetAsync(new Uri(Page(assignment) + "/live/changes", UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, Token);
        Assert.Equal("text/event-stream", open.Content.Headers.ContentType?.MediaType);
        using var events = new StreamReader(await open.Content.ReadAsStreamAsync(Token));
        var first = (await QuizPlayer.VariantsAsync(people.Site, attempt))[0].RightResponse();
        using (var saved = await people[Who.Learner].CallAsync(HttpMethod.Post, $"/api/v1/attempts/{attempt}/responses", new { responses = new[] { new { position = 1, response = JsonSerializer.Deserialize<JsonElement>(first.Json) } } }))
            Assert.Equal(HttpStatusCode.OK, saved.StatusCode);

        const string Answered = "class=\"answered\"";
        var told = ToldAsync(events, Answered);
        while (!told.IsCompleted)
        {
            people.Site.Time.Advance(TimeSpan.FromSeconds(1));
            await Task.WhenAny(told, Task.Delay(20, Token));
        }

        Assert.Contains(Answered, await told, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_message_comes_to_the_page_of_whom_it_is_for_and_to_no_other_until_it_is_read()
    {
        var made = await people.ClassAsync();
        var assignment = await AssignAsync(made);
        var (learner, classmate) = (await BeginAsync(assignment, Who.Learner), await BeginAsync(assignment, Who.Classmate));
        using (var sent = await people[Who.Assistant].CallAsync(HttpMethod.Post, assignment + "/messages", new { members = new[] { made.Members[Who.Learner].Id }, text = Text }))
            Assert.Equal(1, (await QuizPlayer.ReadAsync(sent)).GetProperty("members").GetInt32());

        // The answer that the page asks for every few seconds holds the message and nothing of the quiz.
        var told = await TimeAsync(Who.Learner, learner);
        Assert.Equal(
            ["at", "closesAt", "endReason", "id", "links", "messages", "now", "pollAfterSeconds", "submittedAt", "text"],
            AnswerSecrets.Names(told).Order(StringComparer.Ordinal));
        Assert.Equal(Text, told.GetProperty("messages")[0].GetProperty("text").GetString());
        Assert.Empty((await TimeAsync(Who.Classmate, classmate)).GetProperty("messages").EnumerateArray());
        await people[Who.Classmate].OpenAsync($"/attempts/{classmate}");
        Assert.Empty(people[Who.Classmate].Page.QuerySelectorAll("[data-note]"));
        await people[Who.Learner].OpenAsync($"/attempts/{learner}?q=2");
        Assert.Equal(Text, people[Who.Learner].Page.QuerySelector("[data-notes] [data-note] p")!.TextContent);

        var read = $"/api/v1/me/messages/{told.GetProperty("messages")[0].GetProperty("id").GetGuid()}/read";
        using (var other = await people[Who.Classmate].CallAsync(HttpMethod.Post, read)) Assert.Equal(HttpStatusCode.NotFound, other.StatusCode);
        // Without a script the button beside the message saves the answers too, and comes back to the question.
        var button = people[Who.Learner].Page.QuerySelector("[data-note] button")!;
        Assert.Equal("go:2", button.GetAttribute("value"));
        await PressAsync(people[Who.Learner], button.GetAttribute("formaction")!, "go:2");
        Assert.Empty((await TimeAsync(Who.Learner, learner)).GetProperty("messages").EnumerateArray());
        var export = await people[Who.Learner].Http.GetFromJsonAsync<JsonElement>(new Uri("/api/v1/me/export", UriKind.Relative), Token);
        Assert.Contains(
            export.GetProperty("classes").EnumerateArray().SelectMany(one => one.GetProperty("messages").EnumerateArray()), message => message.GetProperty("text").GetString() == Text);
        await people[Who.Instructor].OpenAsync(Page(assignment) + "/live");
        Assert.Contains("1명이 읽음", people[Who.Instructor].Page.QuerySelector(".live-sent")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task From_the_live_page_everybody_at_a_lab_gets_a_message_and_more_time()
    {
        var made = await people.ClassAsync();
        var (assistant, learner) = (people[Who.Assistant], people[Who.Learner]);
        var address = $"/classes/{made.Class.Id}/assignments/{made.Lab.Id}";
        await assistant.OpenAsync(address + "/live");
        await assistant.SubmitAsync(address + "/messages", ("text", "아무도 고르지 않음"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, assistant.Status);
        Assert.Contains("학습자를 선택해", assistant.Text, StringComparison.Ordinal);
        await assistant.SubmitAsync(address + "/messages", ("all", "1"), ("text", Text));
        Assert.Equal(address + "/live", assistant.Address);
        // Closing is for instructors.
        Assert.Empty(assistant.Page.QuerySelectorAll($"form[action='{address}/close']"));

        await learner.OpenAsync($"/labs/{made.Lab.Scope}");
        Assert.Contains(learner.Page.QuerySelectorAll("[data-note] p"), note => note.TextContent == Text);
        var told = await learner.Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1/me/messages?lab={made.Lab.Scope}", UriKind.Relative), Token);
        Assert.Contains(told.GetProperty("messages").EnumerateArray(), message => message.GetProperty("text").GetString() == Text);
        var other = await people[Who.Stranger].Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1/me/messages?lab={made.Lab.Scope}", UriKind.Relative), Token);
        Assert.Empty(other.GetProperty("messages").EnumerateArray());

        await assistant.OpenAsync(address + "/live");
        await PressAsync(assistant, address + "/time", null, ("all", "1"), ("minutes", "５분"), ("from", "live"));
        Assert.Equal(2, await people.Site.DatabaseAsync(database => database.Set<AssignmentStanding>().CountAsync(
            standing => standing.AssignmentId == made.Lab.Id && standing.MoreMinutes == 5, Token)));
    }

    [Fact]
    public async Task Staff_finds_who_is_at_a_lab_and_sees_the_cluster_of_an_assigned_one_without_touching_it_or_what_was_typed()
    {
        var made = await people.ClassAsync();
        var (learner, assistant) = (people[Who.Learner], people[Who.Assistant]);
        var work = await PracticeSession.StartAsync(people.Site, "six-partitions", learner);
        await work.RunAsync("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic private-topic");
        await learner.SubmitAsync($"{work.Path}/evaluate");
        // Nobody assigned this lab; its page is open.
        using (var open = await learner.Http.GetAsync(new Uri($"/labs/sessions/{work.Session}/open", UriKind.Relative), Token)) Assert.Equal(HttpStatusCode.NoContent, open.StatusCode);
        List<JsonElement> labs;
        do
        {
            people.Site.Time.Advance(TimeSpan.FromSeconds(1));
            await Task.Delay(20, Token);
            var now = await assistant.Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1/classes/{made.Class.Id}/live", UriKind.Relative), Token);
            labs = [.. now.GetProperty("labs").EnumerateArray()];
        }
        while (labs.Count == 0);
        Assert.Equal((work.Session, "six-partitions"), (labs[0].GetProperty("session").GetGuid(), labs[0].GetProperty("lab").GetString()));

        var address = $"/classes/{made.Class.Id}/members/{made.Members[Who.Learner].Id}/labs/{work.Session}";
        await AssertPrivateAsync(hasVerdict: false);

        // An assignment does not uncover what was practised before it.
        using var assigned = await people[Who.Instructor].CallAsync(
            HttpMethod.Post, $"/api/v1/classes/{made.Class.Id}/assignments", new { what = "lab:six-partitions" });
        assigned.EnsureSuccessStatusCode();
        await AssertPrivateAsync(hasVerdict: true);

        await learner.SubmitAsync("/labs/six-partitions/start", ("restart", "1"));
        work = PracticeSession.Of(people.Site, "six-partitions", learner);
        await work.RunAsync("echo typed-by-the-learner");
        address = $"/classes/{made.Class.Id}/members/{made.Members[Who.Learner].Id}/labs/{work.Session}";
        await assistant.OpenAsync(address);
        Assert.NotEmpty(assistant.Page.QuerySelectorAll("#picture [data-node]"));
        Assert.NotEmpty(assistant.Page.QuerySelectorAll(".lab-task"));
        Assert.Empty(assistant.Page.QuerySelectorAll("main form, main input"));
        Assert.DoesNotContain("typed-by-the-learner", assistant.Page.Source.Text, StringComparison.Ordinal);

        // The page is closed. A look that was still under way would count as use of the cluster.
        var watches = people.Site.Services.GetRequiredService<LabWatches>();
        await Patience.UntilAsync(
            () =>
            {
                people.Site.Time.Advance(LabWatch.Outlasts);
                return !watches.IsWatched(work.Session);
            },
            "the grader no longer looks");
        var benches = people.Site.Services.GetRequiredService<PracticeBenches>();
        people.Site.Time.Advance(TimeSpan.FromMinutes(31));
        await benches.TendAsync();
        Assert.False(benches.IsAwake(work.Session));
        await assistant.OpenAsync(address);
        Assert.Contains("다시 시작하지 않고", assistant.Text, StringComparison.Ordinal);
        Assert.False(benches.IsAwake(work.Session));

        async Task AssertPrivateAsync(bool hasVerdict)
        {
            await assistant.OpenAsync(address);
            string json = await assistant.Http.GetStringAsync(new Uri("/api/v1" + address, UriKind.Relative), Token);
            Assert.Contains("개인 연습", assistant.Text, StringComparison.Ordinal);
            Assert.DoesNotContain("private-topic", assistant.Page.Source.Text + json, StringComparison.Ordinal);
            Assert.Equal(hasVerdict, assistant.Page.QuerySelector(".lab-task") is not null);
            Assert.Equal(hasVerdict, json.Contains("\"tasks\"", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task A_lab_that_was_graded_again_shows_the_verdict_that_counts_now()
    {
        people.Site.Time.Advance(TimeSpan.FromMinutes(1));
        var made = await people.ClassAsync();
        var assignment = $"/api/v1/classes/{made.Class.Id}/assignments/{made.Lab.Id}";
        var before = Verdict(2, 0);
        await people.Site.DatabaseAsync(database => database.Set<LabEvaluation>().Where(look => look.Id == made.Evaluation)
            .ExecuteUpdateAsync(set => set.SetProperty(look => look.Verdict, before), Token));
        Assert.Equal(["done", "now"], Cells((await LookAsync(assignment, Who.Assistant)).Single(learner => learner.GetProperty("state").GetString() != "not-begun")));

        await people.Site.DatabaseAsync(database =>
        {
            database.Add(new LabRegrading { Id = Guid.NewGuid(), EvaluationId = made.Evaluation, At = people.Site.Time.GetUtcNow(), Why = "…", Complete = true, Verdict = Verdict(2, 1) });
            return database.SaveChangesAsync(Token);
        });

        Assert.Contains(await LookAsync(assignment, Who.Assistant), learner => learner.GetProperty("state").GetString() == "finished");
        var seen = await people[Who.Assistant].Http.GetFromJsonAsync<JsonElement>(
            new Uri($"/api/v1/classes/{made.Class.Id}/members/{made.Members[Who.Learner].Id}/labs/{made.Session}", UriKind.Relative), Token);
        Assert.True(VerdictJson.ReadVerdict(seen.GetProperty("verdict").GetRawText()).IsComplete);

        static string Verdict(decimal first, decimal second) => VerdictJson.Write(new LabVerdict(
            DateTimeOffset.UnixEpoch, null, [Insights.Analysis.ClassAnalysisTests.Graded("event", first, 2), Insights.Analysis.ClassAnalysisTests.Graded("only-once", second, 1)], first + second, 3));
    }

    [Fact]
    public async Task A_look_takes_two_statements_however_many_learners_there_are_and_one_more_for_what_is_new()
    {
        const int Learners = LiveReads.Most + 10;
        var made = await people.ClassAsync();
        var attempts = await CrowdAsync(made, Learners);
        var counted = new CountingReader(people.Site.Services.GetRequiredService<IDatabaseReader>());
        using var boards = ActivatorUtilities.CreateInstance<LiveBoards>(people.Site.Services, counted, people.Site.Time);

        // Everything is read once, by portions.
        var board = await boards.OfAsync(made.Class.Id, made.Quiz.Id);
        Assert.Equal(Learners, board!.Rows.Count(row => row.Cells.Contains(LiveCell.Now)));
        Assert.Equal(4, counted.Take());
        // Whoever else asks within a second is told the same.
        Assert.Same(board, await boards.OfAsync(made.Class.Id, made.Quiz.Id));
        Assert.Equal(0, counted.Take());
        people.Site.Time.Advance(TimeSpan.FromSeconds(1));
        await boards.OfAsync(made.Class.Id, made.Quiz.Id);
        Assert.Equal(2, counted.Take());

        var (learner, attempt) = attempts[0];
        await people.Site.Services.GetRequiredService<IDurableWriter>().WriteAsync(
            database => AttemptWrites.SaveAsync(database, learner, attempt, [new GivenResponse(1, null, """{"choice":["a"]}""")], people.Site.Time.GetUtcNow()), Token);
        people.Site.Time.Advance(TimeSpan.FromSeconds(1));
        board = await boards.OfAsync(made.Class.Id, made.Quiz.Id);
        Assert.Equal(3, counted.Take());
        Assert.Single(board!.Rows, row => row.Work == attempt && row.Done == 1);
        // A class sees its own assignments alone.
        Assert.Null(await boards.OfAsync((await people.ClassAsync()).Class.Id, made.Quiz.Id));
    }

    /// <summary>A quiz of three questions that everybody gets, for some hours.</summary>
    /// <returns>Its address in the API.</returns>
    private async Task<string> AssignAsync(NewClass made)
    {
        var address = $"/api/v1/classes/{made.Class.Id}/assignments";
        var picked = people.Site.Questions.Where(question => question.Section == "1.1").Take(3).Select(question => question.Id);
        using var answer = await people[Who.Instructor].CallAsync(HttpMethod.Post, address, new { what = "questions", questions = new { pick = picked }, minutes = 60 });
        return $"{address}/{(await QuizPlayer.ReadAsync(answer)).GetProperty("id").GetGuid()}";
    }

    /// <summary>The line of a stream that holds a word.</summary>
    private static async Task<string> ToldAsync(StreamReader events, string word)
    {
        string line;
        do line = await events.ReadLineAsync(Token) ?? throw new EndOfStreamException("The stream ended.");
        while (!line.Contains(word, StringComparison.Ordinal));
        return line;
    }

    private static string Page(string assignment) => assignment["/api/v1".Length..];

    private async Task<Guid> BeginAsync(string assignment, Who who)
    {
        using var begun = await people[who].CallAsync(HttpMethod.Post, assignment + "/start");
        return (await QuizPlayer.ReadAsync(begun)).GetProperty("attempt").GetGuid();
    }

    /// <summary>The learners' lines as they are a moment later.</summary>
    private async Task<List<JsonElement>> LookAsync(string assignment, Who who)
    {
        people.Site.Time.Advance(TimeSpan.FromSeconds(1));
        var board = await people[who].Http.GetFromJsonAsync<JsonElement>(new Uri(assignment + "/live", UriKind.Relative), Token);
        return [.. board.GetProperty("learners").EnumerateArray()];
    }

    private static IEnumerable<string?> Cells(JsonElement learner) => learner.GetProperty("cells").EnumerateArray().Select(cell => cell.GetString());

    private async Task<JsonElement> TimeAsync(Who who, Guid attempt) =>
        await people[who].Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1/attempts/{attempt}/time", UriKind.Relative), Token);

    /// <summary>Presses a button that sends its form elsewhere.</summary>
    private static async Task PressAsync(TestBrowser browser, string address, string? action, params (string Name, string Value)[] fields)
    {
        var values = fields.Append(("__RequestVerificationToken", browser.Page.QuerySelector("input[name=__RequestVerificationToken]")!.GetAttribute("value")!));
        if (action is not null) values = values.Append(("action", action));
        using var form = new FormUrlEncodedContent(values.Select(field => new KeyValuePair<string, string>(field.Item1, field.Item2)));
        using var answer = await browser.Http.PostAsync(new Uri(address, UriKind.Relative), form, Token);
        Assert.Equal(HttpStatusCode.SeeOther, answer.StatusCode);
    }

    /// <summary>Learners who take the class's quiz, of one question each, and have not answered it.</summary>
    private async Task<List<(Guid Learner, Guid Attempt)>> CrowdAsync(NewClass made, int count)
    {
        var learners = await new Insights.Analysis.Class(people.Site).EnrolAsync(count);
        var now = people.Site.Time.GetUtcNow();
        return await people.Site.DatabaseAsync(async database =>
        {
            var begun = new List<(Guid, Guid)>();
            foreach (var learner in learners)
            {
                var member = new ClassMember { Id = Guid.NewGuid(), ClassId = made.Class.Id, UserId = learner, AddedAt = now };
                var attempt = new Attempt { Id = Guid.NewGuid(), LearnerId = learner, Kind = AttemptKind.ChapterQuiz, Scope = "4", Feedback = FeedbackTiming.End, ItemCount = 1, StartedAt = now, MaxPoints = "1" };
                database.AddRange(
                    member, attempt, new AttemptItem { AttemptId = attempt.Id, Position = 1, QuestionId = "4.3/idle-consumer" },
                    new AssignedAttempt { AttemptId = attempt.Id, AssignmentId = made.Quiz.Id, MemberId = member.Id });
                begun.Add((learner, attempt.Id));
            }

            await database.SaveChangesAsync(Token);
            return begun;
        });
    }

    /// <summary>Counts statements; the same on every machine, however busy it is.</summary>
    private sealed class CountingReader(IDatabaseReader reader) : IDatabaseReader
    {
        private int _statements;

        /// <summary>Statements since the last call.</summary>
        public int Take() => Interlocked.Exchange(ref _statements, 0);

        public ValueTask<T> ReadAsync<T>(Func<IReadTransaction, T> work, CancellationToken cancellationToken) =>
            reader.ReadAsync<T>(state => work(new Counted(this, state)), cancellationToken);

        private sealed class Counted(CountingReader by, IReadTransaction state) : IReadTransaction
        {
            public List<T> Query<T>(string sql, Func<DbDataReader, T> read, params ReadOnlySpan<object?> values)
            {
                Interlocked.Increment(ref by._statements);
                return state.Query(sql, read, values);
            }
        }
    }
}
