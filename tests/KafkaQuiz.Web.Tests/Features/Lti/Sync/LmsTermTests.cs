using System.Collections.Concurrent;
using System.Text.Json;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Events;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Lti;
using KafkaQuiz.Web.Features.Lti.Grades;
using KafkaQuiz.Web.Features.Lti.Sync;
using KafkaQuiz.Web.Platform.Events;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Classes.Terms;
using KafkaQuiz.Web.Tests.Features.Exams;
using KafkaQuiz.Web.Tests.Features.Grades.Regrades;
using KafkaQuiz.Web.Tests.Features.Lti.Platform;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Lti.Sync;

/// <summary>From a class to the gradebook of an LMS, with everything in between.</summary>
[Trait("Category", "Slow")]
public sealed class LmsTermTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_servers_own_jobs_read_the_roster_and_send_a_submitted_quiz()
    {
        await using var room = await ExamRoom.OpenAsync();
        var learner = await room.EnrolAsync();
        string quiz = await room.AssignAsync(new { what = "quiz:4" });
        await using var linked = await LinkedCourse.StartAsync(room.Site, room.ClassId, LmsMode.Canvas);
        var person = await linked.EnrolAsync(learner.Member);
        linked.Course.Enrol("이두리", LmsRoles.Learner);
        var column = await linked.AddColumnAsync(Guid.Parse(quiz[^36..]));

        await room.SubmitAsync(learner, await ExamRoom.BeginAsync(learner, quiz));
        Assert.True(await room.Site.DatabaseAsync(database => database.Set<OutboxEvent>().AnyAsync(Token)));

        // Each job gets one turn.
        room.Site.Time.Advance(TimeSpan.FromMinutes(1));
        await Patience.UntilAsync(
            () => room.Site.DatabaseAsync(async database =>
                !column.Results.IsEmpty
                && await database.Set<LtiMember>().CountAsync(Token) == 2
                && !await database.Set<OutboxEvent>().AnyAsync(Token)),
            "the score arrives, the roster is read and the event is acknowledged");

        Assert.Equal(100, column.Results[person.Subject].Points);
    }

    /// <summary>One class is taught in a Canvas course and a Moodle course at once, by two nodes.</summary>
    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task A_term_of_two_hundred_ends_with_equal_gradebooks_despite_outages_limits_new_keys_and_a_killed_node()
    {
        string connection = await MigratedDatabases.CreateAsync();
        await using var site = Node(connection);
        var instructor = site.Browser();
        await ClassPeople.AccountAsync(site, instructor, Roles.Instructor);
        var term = await TermClass.CreateAsync(site, instructor, TermScript.Learners);
        term.Parallelism = 1;
        await using var canvas = await LinkedCourse.StartAsync(site, term.Id, LmsMode.Canvas);
        await using var moodle = await LinkedCourse.StartAsync(site, term.Id, LmsMode.Moodle);
        LinkedCourse[] courses = [canvas, moodle];
        foreach (var linked in courses)
        {
            for (int at = 0; at < TermScript.Learners; at++)
                linked.Course.Enrol(new LmsMember(Subject(at), $"학습자 {at}", [LmsRoles.Learner]) { StudentNumber = $"{20270000 + at}" });
            for (int number = 0; number < 100; number++) linked.Course.AddLineItem($"다른 도구 {number}", 10);
            await linked.AddColumnAsync(null);
            linked.Lms.ServiceCallsPerMinute = 300;
        }

        var synced = await ExamRoom.CallAsync(instructor, HttpMethod.Post, term.Address + "/lms/roster");
        Assert.Equal(0, synced.GetProperty("added").GetInt32());

        // A quiz with a wrong key, a lab with partial scores and late credit, and an exam that is held back.
        var begins = new DateTimeOffset(site.Time.GetUtcNow().UtcDateTime.Date.AddDays(-16 * 7), TimeSpan.Zero);
        var script = new TermScript(begins, site.Services.GetRequiredService<CurrentCourse>().Content
                .LabsOfKind(KafkaQuiz.Content.Labs.LabKind.Standard).Select(found => found.Id));
        var (labScript, examScript) = (script.Labs[1], script.Quizzes[0]);
        var quiz = await term.AssignAsync(script.Keyed);
        var lab = await term.AssignAsync(labScript);
        var exam = await term.AssignAsync(new
        {
            what = examScript.What,
            dueAt = examScript.DueAt,
            closesAt = examScript.DueAt.AddDays(3),
            counting = examScript.Counting,
            release = "by-hand",
        });
        await ExamRoom.CallAsync(instructor, HttpMethod.Post, term.Address + "/lms/columns");
        var question = site.Questions.OfType<SingleChoiceQuestion>().First(found => !found.IsParameterised && found.Info.Figure is null);
        var corrected = (SingleChoiceVariant)question.Vary(7);
        await term.HandInAsync(quiz, script.Keyed, script.KeyedAnswers, corrected.BeforeCorrection(), corrected);
        await term.HandInAsync(new Dictionary<Guid, TermAssignment> { [exam] = examScript });

        // The killed node leaves its leases, and scores of which nobody knows whether they arrived.
        await KillWhileSendingAsync(connection, site, courses);
        Assert.True(await site.DatabaseAsync(
            database => database.Set<LtiScore>().AnyAsync(score => score.SentValue.Contains(LmsGrade.UnknownValue), Token)));
        var stored = courses.Select(StoredScores).ToList();
        await LinkedCourse.SendDueAsync(site, Token);
        Assert.Equal(stored, courses.Select(StoredScores));

        // Work goes on while both platforms are down.
        foreach (var linked in courses) linked.Lms.IsDown = true;
        await term.DoLabsAsync([labScript]);
        for (int turn = 0; turn < 3; turn++) await canvas.SendAsync();
        foreach (var linked in courses) linked.Lms.IsDown = false;
        await CatchUpAsync([site], courses, instructor);
        Assert.All(courses, linked => Assert.Empty(linked.Course.Column($"{exam}")!.Results));

        // Both sides get new keys, and a new node takes the dead one's place.
        foreach (var linked in courses) linked.Lms.RotateKeys();
        await using (var scope = site.Services.CreateAsyncScope())
        {
            var keys = scope.ServiceProvider.GetRequiredService<ToolKeys>();
            await keys.RetireAsync((await keys.ActiveAsync(Token))[0].Id, Token);
        }

        await using var replacement = Node(connection).With(services => services.AddSingleton<TimeProvider>(site.Time));
        var regrade = new { question = corrected.QuestionId, @class = term.Id, neverLower = true, why = "정답이 잘못되어 있었습니다" };
        await ExamRoom.CallAsync(instructor, HttpMethod.Post, "/api/v1/regrades", regrade);
        await term.DecideAsync(lab, 40, new { grade = "66.6667", why = "클러스터 장애" });
        await term.DecideAsync(lab, 41, new { excused = true, why = "병가" });
        await ExamRoom.CallAsync(instructor, HttpMethod.Post, $"{term.Address}/assignments/{exam}/release");
        await CatchUpAsync([site, replacement], courses, instructor);

        var table = await ExamRoom.CallAsync(instructor, HttpMethod.Get, term.Address + "/grades");
        var totals = table.GetProperty("learners").EnumerateArray().ToDictionary(
            row => term.LearnerOf(row.GetProperty("member").GetGuid()),
            row => row.GetProperty("total").Deserialize<decimal?>());
        foreach (var linked in courses)
        {
            AssertColumn(linked, quiz, at => script.Keyed.ResultOf(at) / 10_000m);
            AssertColumn(linked, lab, at => at switch { 40 => 66.6667m, 41 => null, _ => labScript.ResultOf(at) / 10_000m });
            AssertColumn(linked, exam, at => examScript.ResultOf(at) / 10_000m);
            AssertColumn(linked, term.Id, at => totals[at]);
            Assert.Equal(100 + 4, linked.Course.LineItems.Count);
            Assert.Superset(new HashSet<string> { "unavailable", "rate-limited" }, (await linked.DiagnosesAsync()).ToHashSet());
            Assert.DoesNotContain(linked.Lms.Requests, request => request.Status is 400 or 409 or 422);
        }
    }

    private static string Subject(int learner) => $"learner-{learner:D3}";

    private static int StoredScores(LinkedCourse linked) => linked.Course.LineItems.Values.Sum(item => item.Results.Count);

    /// <summary>A node whose turns the test gives, a sweep apart. The other jobs would only take time.</summary>
    private static TestSite Node(string connection) => new TestSite().With("KAFKAQUIZ_DATABASE", connection).With(services =>
        LmsPeople.RemoveWorkers(
            services,
            typeof(LmsGradesTimer),
            typeof(LmsRostersTimer),
            typeof(EventPublisher),
            typeof(OverdueAttemptsTimer)));

    /// <summary>
    /// Starts a second node as a process, and kills it with SIGKILL when each platform has stored a score and not answered yet.
    /// Its leases end when the test moves the clock of the surviving node.
    /// </summary>
    private static async Task KillWhileSendingAsync(string connection, TestSite survivor, LinkedCourse[] courses)
    {
        var unanswered = new ConcurrentDictionary<LinkedCourse, CancellationToken>();
        var clockGate = new Lock();
        foreach (var linked in courses)
        {
            // The process has the real time, and the platforms check its tokens by the survivor's clock.
            linked.Lms.Intercept = _ =>
            {
                lock (clockGate)
                {
                    var lag = TimeProvider.System.GetUtcNow() - survivor.Time.GetUtcNow();
                    if (lag > TimeSpan.Zero) survivor.Time.Advance(lag);
                }

                return Task.FromResult(false);
            };
            linked.Lms.AfterScore = async http =>
            {
                if (StoredScores(linked) < 70) return;
                unanswered[linked] = http.RequestAborted;
                await Task.Delay(Timeout.Infinite, http.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            };
        }

        await using var node = new NodeProcess(connection);
        // On a busy machine the first request may time out before the second one arrives, so only one has to be pending.
        await node.KillWhenAsync(
            () => unanswered.Count == courses.Length && unanswered.Values.Any(request => !request.IsCancellationRequested),
            "each platform has left a score unanswered, and the node waits for one of them");
        foreach (var linked in courses) (linked.Lms.Intercept, linked.Lms.AfterScore) = (null, null);
    }

    /// <summary>Gives the nodes turns at the same moment, until the instructor sees nothing waiting.</summary>
    private static async Task CatchUpAsync(TestSite[] nodes, LinkedCourse[] courses, TestBrowser instructor)
    {
        for (int turn = 0; turn < 20; turn++)
        {
            nodes[0].Time.Advance(TimeSpan.FromMinutes(10));
            await Task.WhenAll(nodes.Select(node => LinkedCourse.SendDueAsync(node, Token)));
            bool hasProblem = await nodes[0].DatabaseAsync(
                database => database.Set<LtiCourse>().AnyAsync(course => course.GradeProblem != "", Token));
            if (hasProblem) continue;
            foreach (var linked in courses) Assert.Equal(0, (await linked.StatusAsync(instructor)).GetProperty("unsent").GetArrayLength());
            return;
        }

        Assert.Fail($"Grades still wait: {string.Join('\n', courses.SelectMany(linked => linked.Lms.Refusals.TakeLast(3)))}");
    }

    private static void AssertColumn(LinkedCourse linked, Guid resource, Func<int, decimal?> expected)
    {
        var results = linked.Course.Column($"{resource}")!.Results;
        var learners = Enumerable.Range(0, TermScript.Learners).ToList();
        Assert.Equal(learners.Select(expected), learners.Select(at => results[Subject(at)].Points));
    }
}
