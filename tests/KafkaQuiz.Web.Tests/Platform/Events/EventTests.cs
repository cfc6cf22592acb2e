using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Events;
using KafkaQuiz.Tests;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Platform.Events;
using KafkaQuiz.Web.Platform.Host;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Completion;
using KafkaQuiz.Web.Tests.Features.Insights.Analysis;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Platform.Events;

/// <summary>What other systems are told of learners.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class EventTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task What_learners_do_is_published_in_order_as_the_schemas_say_and_names_nobody()
    {
        await using var events = await EventSite.StartAsync(Cancel);
        var site = events.Site;
        var player = new QuizPlayer(site);
        var email = await player.Browser.SignUpAsync();
        var learner = await site.IdAsync(email);
        await site.PassAsync(learner, butChapters: 4);
        await player.StartAsync("/chapters/4", AttemptKind.ChapterQuiz, FeedbackTiming.End);
        var variants = await player.VariantsAsync();
        await player.AnswerAsync("review", [.. variants.Select((variant, at) => (at + 1, variant.RightResponse()))]);
        await player.AnswerAsync("submit");
        await DecideAsync(site, learner);
        var guest = await PassLabAsync(site);

        var read = events.Read(EventSite.Topic, all => all.Count == 6);
        foreach (var (key, value) in read)
        {
            var type = value.GetProperty("type").GetString()![CloudEvent.TypePrefix.Length..];
            var schema = await player.Browser.Http.GetFromJsonAsync<JsonElement>(new Uri($"/schemas/events/{type}.json", UriKind.Relative), Cancel);
            var data = value.GetProperty("data");
            Assert.Empty(new SchemaValidator(schema).Check(data));
            Assert.Empty(data.EnumerateObject().Select(field => field.Name).Except(schema.GetProperty("properties").EnumerateObject().Select(field => field.Name)));
            Assert.Equal(("1.0", key), (value.GetProperty("specversion").GetString(), value.GetProperty("subject").GetString()));
            Assert.Equal($"http://quiz.example.com/schemas/events/{type}.json", value.GetProperty("dataschema").GetString());
            Assert.All(new[] { email, "홍길동", "구두로" }, secret => Assert.DoesNotContain(secret, value.GetRawText(), StringComparison.Ordinal));
        }

        var own = read.Where(one => one.Key == learner.ToString()).Select(one => one.Value).ToList();
        Assert.Equal(
            [FactTypes.AttemptSubmitted, FactTypes.ChapterPassed, FactTypes.CourseCompleted, FactTypes.GradeChanged],
            own.Select(one => one.GetProperty("type").GetString()![CloudEvent.TypePrefix.Length..]));
        Assert.Equal(1, own[0].GetProperty("data").GetProperty("score").GetProperty("share").GetDecimal());
        Assert.Equal(0.7m, own[3].GetProperty("data").GetProperty("share").GetDecimal());
        var merged = read.Single(one => one.Value.GetProperty("type").GetString()!.Contains(FactTypes.LearnerMerged, StringComparison.Ordinal));
        Assert.Equal(guest, merged.Value.GetProperty("data").GetProperty("guest").GetGuid());

        // Each of them but the last is a statement, too.
        var statements = events.Read(EventSite.Topic + ".xapi", all => all.Count == 5);
        Assert.Equal(read.Except([merged]).Select(one => Id(one.Value)).Order(), statements.Select(one => Id(one.Value)).Order());
        var passed = statements.Single(one => Id(one.Value) == Id(own[1])).Value;
        Assert.Equal(learner, passed.GetProperty("actor").GetProperty("account").GetProperty("name").GetGuid());
        Assert.Equal("http://adlnet.gov/expapi/verbs/passed", passed.GetProperty("verb").GetProperty("id").GetString());
        Assert.Equal("http://quiz.example.com/activities/chapter/4", passed.GetProperty("object").GetProperty("id").GetString());
    }

    [Fact]
    public async Task While_Kafka_is_away_learners_go_on_and_afterwards_nothing_is_missing_or_out_of_order()
    {
        await using var events = await EventSite.StartAsync(Cancel);
        events.GiveUpQuickly();
        await events.Kafka.StopBrokerAsync(EventSite.Broker);
        var player = new QuizPlayer(events.Site);
        var attempts = new List<Guid>();
        for (int i = 0; i < 4; i++) attempts.Add(await SubmitAsync(player));
        await Patience.UntilAsync(
            () =>
            {
                // The client gives up by its own clock, the publisher tries again by the site's.
                events.Site.Time.Advance(TimeSpan.FromSeconds(1));
                return Outages(events) > 0;
            },
            "the log says that events are not published");

        attempts.Add(await SubmitAsync(player));
        await events.Kafka.StartBrokerAsync(EventSite.Broker);

        var read = events.Read(EventSite.Topic, all => all.DistinctBy(one => Id(one.Value)).Count() == attempts.Count);
        Assert.Equal(attempts, read.DistinctBy(one => Id(one.Value)).Select(one => one.Value.GetProperty("data").GetProperty("attempt").GetGuid()));
        Assert.Equal(1, Outages(events));
    }

    [Fact]
    public async Task A_missing_xAPI_topic_holds_up_no_other_topic_and_the_log_names_it()
    {
        await using var events = await EventSite.StartAsync([EventSite.Topic], Cancel);
        events.GiveUpQuickly();
        var player = new QuizPlayer(events.Site);
        await SubmitAsync(player);
        await Patience.UntilAsync(
            () =>
            {
                events.Site.Time.Advance(TimeSpan.FromSeconds(1));
                return events.Log.Lines.Any(line => line.Contains("to the topic kafkaquiz.events.xapi", StringComparison.Ordinal));
            },
            "the log names the missing topic");
        await SubmitAsync(player);

        var published = events.Read(EventSite.Topic, all => all.DistinctBy(record => Id(record.Value)).Count() == 2);
        await events.CreateTopicsAsync(EventSite.Topic + ".xapi");
        var statements = events.Read(EventSite.Topic + ".xapi", all => all.DistinctBy(record => Id(record.Value)).Count() == 2);

        Assert.Equal(published.Select(record => Id(record.Value)).Distinct(), statements.Select(record => Id(record.Value)).Distinct());
    }

    [Fact]
    public async Task Results_go_to_a_topic_of_their_own_as_their_schema_says()
    {
        await using var events = await EventSite.StartAsync([EventSite.Topic, EventSite.Topic + ".xapi", EventSite.Topic + ".results"], Cancel);
        var site = events.Site.With("KAFKAQUIZ_EVENTS_RESULTS", "on");
        var browser = site.Browser();
        var learner = await ClassPeople.AccountAsync(site, browser, Roles.Learner);
        await DecideAsync(site, learner);

        var (key, value) = Assert.Single(events.Read(EventSite.Topic + ".results", all => all.Count == 1));

        var schema = await browser.Http.GetFromJsonAsync<JsonElement>(new Uri($"/schemas/events/{FactTypes.ResultUpdated}.json", UriKind.Relative), Cancel);
        Assert.Empty(new SchemaValidator(schema).Check(value.GetProperty("data")));
        Assert.Equal((learner.ToString(), 0.7m), (key, value.GetProperty("data").GetProperty("share").GetDecimal()));
    }

    [Fact]
    public async Task Without_Kafka_each_reader_advances_alone_and_an_event_is_kept_until_all_have_it()
    {
        var (working, failing) = (new ResultMirror("working"), new ResultMirror("failing") { IsDown = true });
        await using var site = new TestSite().With(services => services.AddSingleton<IOutboxReader>(working).AddSingleton<IOutboxReader>(failing));
        await DecideAsync(site, await ClassPeople.AccountAsync(site, site.Browser(), Roles.Learner));

        await working.CatchUpAsync(site);
        Assert.Equal(70, Assert.Single(working.Results).Value);
        Assert.Empty(failing.Results);
        Assert.Equal(1, await WaitingAsync(site));

        failing.IsDown = false;
        await failing.CatchUpAsync(site);
        Assert.Equal(70, Assert.Single(failing.Results).Value);
        Assert.Equal(0, await WaitingAsync(site));
    }

    [Fact]
    public async Task What_a_node_sent_and_could_not_delete_before_it_died_comes_again_with_the_same_id()
    {
        await using var events = await EventSite.StartAsync(Cancel);
        await SubmitAsync(new QuizPlayer(events.Site));
        // The site's own publisher waits for its clock.
        var waiting = await events.Site.DatabaseAsync(database => database.Set<OutboxEvent>().AsNoTracking().ToListAsync(Cancel));
        using (var died = new EventSender(events.Site.Services.GetRequiredService<Settings>())) await died.SendAsync(waiting, _ => { }, Cancel);

        var read = events.Read(EventSite.Topic, all => all.Count == 2);
        Assert.Equal([waiting[0].Id], read.Select(one => Id(one.Value)).Distinct());
    }

    [Fact]
    public async Task What_waits_of_a_learner_goes_with_the_account_and_without_a_Kafka_nothing_waits()
    {
        await using var events = await EventSite.StartAsync(Cancel);
        await SubmitAsync(new QuizPlayer(events.Site));
        Assert.Equal(1, await WaitingAsync(events.Site));
        await events.Site.DatabaseAsync(database => database.Users.ExecuteDeleteAsync(Cancel));
        Assert.Equal(0, await WaitingAsync(events.Site));

        using var silent = new TestSite();
        await SubmitAsync(new QuizPlayer(silent));
        Assert.Equal(0, await WaitingAsync(silent));
    }

    [Fact]
    public async Task Of_an_exam_that_is_held_back_no_result_leaves_before_its_release_not_even_by_a_regrade()
    {
        await using var site = new TestSite().With(services => services.AddSingleton(new EventOutbox(isOn: true)));
        var learner = site.Browser();
        var user = await ClassPeople.AccountAsync(site, learner, Roles.Learner);
        var now = site.Time.GetUtcNow();
        var exam = new Assignment { Id = Guid.NewGuid(), ClassId = Guid.NewGuid(), Scope = "4", Release = ResultRelease.ByHand, Weight = 100, CreatedAt = now };
        await site.DatabaseAsync(database =>
        {
            database.Add(new Classroom { Id = exam.ClassId, Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = now });
            database.AddRange(exam, new ClassMember { Id = Guid.NewGuid(), ClassId = exam.ClassId, UserId = user, AddedAt = now });
            return database.SaveChangesAsync(Cancel);
        });
        using var begun = await learner.CallAsync(HttpMethod.Post, $"/api/v1/classes/{exam.ClassId}/assignments/{exam.Id}/start");
        var attempt = (await QuizPlayer.ReadAsync(begun)).GetProperty("attempt").GetGuid();
        using (var submitted = await learner.CallAsync(HttpMethod.Post, $"/api/v1/attempts/{attempt}/submit")) Assert.Equal(HttpStatusCode.OK, submitted.StatusCode);
        var (questions, administrator) = (await QuizPlayer.VariantsAsync(site, attempt), await RoleSteps.BrowserAsync(site, Roles.Administrator));
        await GiveFullMarksAsync(administrator, questions[0].QuestionId);

        var (type, told) = Assert.Single(await ToldAsync(site, user));
        Assert.Equal((FactTypes.AttemptSubmitted, "chapter-quiz", false), (type, told.GetProperty("kind").GetString(), told.TryGetProperty("score", out _)));

        await site.DatabaseAsync(database => database.Set<Assignment>().ExecuteUpdateAsync(set => set.SetProperty(one => one.ReleaseAt, now), Cancel));
        await using (var scope = site.Services.CreateAsyncScope()) await scope.ServiceProvider.GetRequiredService<ReleasedResults>().TellAsync(Cancel);
        await GiveFullMarksAsync(administrator, questions[1].QuestionId);

        // What it earned by the time of the release; then the attempt and the result of the assignment, which another regrade changed.
        var changes = (await ToldAsync(site, user)).Skip(1).Select(one => one.Data).ToList();
        Assert.Equal(["release", "regrade", "regrade"], changes.Select(change => change.GetProperty("reason").GetString()));
        Assert.Equal([true, true, false], changes.Select(change => change.TryGetProperty("attempt", out _)));
        Assert.True(changes[0].GetProperty("share").GetDecimal() > 0);
        Assert.True(changes[1].GetProperty("share").GetDecimal() > changes[0].GetProperty("share").GetDecimal());
    }

    private static async Task GiveFullMarksAsync(TestBrowser administrator, string question)
    {
        using var regraded = await administrator.CallAsync(HttpMethod.Post, "/api/v1/regrades", new { question, mode = "full-marks", why = "…" });
        Assert.Equal(HttpStatusCode.OK, regraded.StatusCode);
    }

    /// <summary>What waits to be told of a learner, in its order.</summary>
    private static async Task<List<(string Type, JsonElement Data)>> ToldAsync(TestSite site, Guid learner) =>
        (await site.DatabaseAsync(database => database.Set<OutboxEvent>().AsNoTracking().Where(waiting => waiting.LearnerId == learner).OrderBy(waiting => waiting.Sequence).ToListAsync(Cancel)))
            .ConvertAll(waiting => (waiting.Type, JsonSerializer.Deserialize<JsonElement>(waiting.Data)));

    private static Guid Id(JsonElement value) => value.GetProperty("id").GetGuid();

    private static int Outages(EventSite events) => events.Log.Lines.Count(line => line.Contains("Events are not published", StringComparison.Ordinal));

    private static Task<int> WaitingAsync(TestSite site) => site.DatabaseAsync(database => database.Set<OutboxEvent>().CountAsync(Cancel));

    /// <summary>Hands in a quiz without an answer.</summary>
    private static async Task<Guid> SubmitAsync(QuizPlayer player)
    {
        await player.StartAsync("/chapters/4", AttemptKind.ChapterQuiz, FeedbackTiming.End);
        using var submitted = await player.Browser.CallAsync(HttpMethod.Post, $"/api/v1/attempts/{player.Attempt}/submit");
        Assert.Equal(HttpStatusCode.OK, submitted.StatusCode);
        return player.Attempt;
    }

    /// <summary>Puts the learner into a class, whose instructor gives them 70.</summary>
    private static async Task DecideAsync(TestSite site, Guid learner)
    {
        var instructor = site.Browser();
        var teacher = await ClassPeople.AccountAsync(site, instructor, Roles.Instructor);
        var now = site.Time.GetUtcNow();
        var classroom = new Classroom { Id = Guid.NewGuid(), Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = now };
        var member = new ClassMember { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = learner, AddedAt = now };
        var assignment = new Assignment { Id = Guid.NewGuid(), ClassId = classroom.Id, Scope = "4", Weight = 100, CreatedAt = now };
        await site.DatabaseAsync(database =>
        {
            database.AddRange(classroom, member, assignment, new ClassMember { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = teacher, Role = ClassRole.Instructor, AddedAt = now });
            return database.SaveChangesAsync(Cancel);
        });
        using var decided = await instructor.CallAsync(
            HttpMethod.Put, $"/api/v1/classes/{classroom.Id}/assignments/{assignment.Id}/members/{member.Id}", new { grade = "70", why = "구두로 설명함" });
        Assert.Equal(HttpStatusCode.NoContent, decided.StatusCode);
    }

    /// <summary>A guest completes a lab and then signs in to an account.</summary>
    /// <returns>The guest's id.</returns>
    private static async Task<Guid> PassLabAsync(TestSite site)
    {
        var email = await site.Browser().SignUpAsync();
        var work = await PracticeSession.StartAsync(site, "six-partitions");
        var me = await work.Browser.Http.GetFromJsonAsync<JsonElement>(new Uri("/api/v1/me", UriKind.Relative), Cancel);
        await work.RunAsync($"kafka-topics.sh --bootstrap-server localhost:9092 --create --topic {work.Topic} --partitions 6 --replication-factor 3");
        using var graded = await work.Browser.CallAsync(HttpMethod.Post, $"/api/v1/lab-sessions/{work.Session}/evaluations");
        Assert.True((await graded.Content.ReadFromJsonAsync<JsonElement>(Cancel)).GetProperty("complete").GetBoolean());
        await work.Browser.SignInAsync(email);
        return me.GetProperty("id").GetGuid();
    }
}
