using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Tests.Features.Grades.Regrades;
using KafkaQuiz.Web.Tests.Features.Lti.Launching;
using KafkaQuiz.Web.Tests.Features.Lti.Sync;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Exams;

/// <summary>An exam is safe with the fewest possible fields, however it came to be. Homework is as quick as ever.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class ExamDefaultTests
{
    private const string Chapter = "4";
    private const string ChapterQuiz = "quiz:" + Chapter;
    private const string Drawn = "drawn";
    private const string Picked = "picked";
    private const string Lab = "lab:" + FaultyLab.Id;
    private const string Question = "4.3/idle-consumer";
    private const string Code = "4711";

    /// <summary>More than the chapter has exam-only questions, so that public ones fill the gap.</summary>
    private const string Overdrawn = "overdrawn";

    private static readonly string[] Kinds = [ChapterQuiz, Drawn, Overdrawn, Picked, Lab];

    public enum Route
    {
        Api,
        ApiEdit,
        ApiSentBack,
        Form,
        FormPreset,
        FormEdit,
        LmsPicker,
        CopyOfEarlierVersion,
        Plan,
    }

    public static TheoryData<Route, string, string> Exams =>
    [
        .. from route in Enum.GetValues<Route>()
           from kind in Kinds
           from setting in (string[])["minutes", "accessCode"]
           where Exists(route, kind, setting)
           select (route, kind, setting),
    ];

    public static TheoryData<Route, string> Homework =>
        [.. from route in (Route[])[Route.Api, Route.Form, Route.LmsPicker]
            from kind in (string[])[ChapterQuiz, Drawn, Picked, Lab]
            where Exists(route, kind, "minutes")
            select (route, kind)];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Exams))]
    public async Task An_exam_shows_no_key_or_score_to_a_learner_or_a_guest_while_somebody_sits_it(Route route, string kind, string setting)
    {
        await using var first = await OpenAsync();
        var (room, exam) = await CreateExamAsync(first, route, kind, setting);
        var (finisher, writer) = (await room.EnrolAsync(), await room.EnrolAsync());
        string? homework = kind == Lab ? await room.AssignAsync(new { what = Lab }) : null;

        var running = await StartAsync(writer, exam);
        var finished = await SitAsync(room, finisher, exam);

        await AssertNoScoreAsync(room, finisher, exam);
        if (homework is not null) await AssertNoLabWorkAsync(room, finisher, homework);
        else await AssertNoKeyAsync(room, finisher, finished!.Value, running!.Value);

        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/close", new { });
        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/release");
        await AnnounceAsync(room);
        Assert.Equal(100, await ResultAsync(finisher, exam));
        if (homework is not null) Assert.Equal(100, await ResultAsync(finisher, homework));
    }

    [Theory]
    [MemberData(nameof(Homework))]
    public async Task Homework_shows_its_score_and_keys_at_once(Route route, string kind)
    {
        await using var first = await OpenAsync();
        var (room, homework) = await CreateAsync(first, route, kind);
        var (finisher, writer) = (await room.EnrolAsync(), await room.EnrolAsync());
        await StartAsync(writer, homework);

        if (kind == Lab)
        {
            var session = await ApiSessionAsync(finisher);
            await FaultyLab.GradeAsync(room.Site, session, partitions: 6, room.Site.Time.GetUtcNow());
        }
        else
        {
            var attempt = (await SitAsync(room, finisher, homework))!.Value;
            var keys = new KeyCollector();
            await keys.ReadAsync(finisher.Browser, attempt);
            Assert.Equal(await QuestionsAsync(room, attempt), keys.Known);
            Assert.DoesNotContain(keys.Known, TestSite.RealCourse.IsExamOnly);
            Assert.NotEqual(attempt, await StartAsync(finisher, homework));
        }

        Assert.Equal(100, await ResultAsync(finisher, homework));
    }

    [Fact]
    public async Task An_exam_has_one_attempt_draws_reserved_questions_and_releases_its_score_when_it_closes()
    {
        await using var room = await OpenAsync();
        var questions = new { draw = new[] { new { from = Chapter, count = 5 } } };
        string exam = await room.AssignAsync(new { what = "questions", questions, minutes = 30, dueAt = room.Minute.AddHours(1) });
        Assert.Equal(("when-closed", "score", 1, true), await ReadSettingsAsync(room, exam));

        await CallAsync(room.Instructor, HttpMethod.Put, exam, new { questions });
        Assert.Equal(("when-closed", "score", 1, true), await ReadSettingsAsync(room, exam));
    }

    [Fact]
    public async Task What_an_instructor_chooses_instead_survives_edits_and_copies()
    {
        await using var room = await OpenAsync();
        var draw = new[] { new { from = Chapter, count = 5 } };
        string exam = await room.AssignAsync(
            new { what = "questions", questions = new { draw, examPool = false }, minutes = 30, release = "at-once", attempts = 0 });

        await CallAsync(room.Instructor, HttpMethod.Put, exam, new { minutes = 20, questions = new { draw } });
        await room.Instructor.OpenAsync(ToPage(exam));
        await room.Instructor.SubmitAsync(ToPage(exam), ("accessCode", Code), ("draw." + Chapter, "6"));
        var (next, copied) = await CopyAsync(room);

        Assert.Equal(("at-once", "keys", 0, false), await ReadSettingsAsync(room, exam));
        Assert.Equal(("at-once", "keys", 0, false), await ReadSettingsAsync(next, copied));
    }

    [Fact]
    public async Task Editing_an_exam_of_an_earlier_version_changes_only_what_was_asked()
    {
        await using var room = await OpenAsync();
        var (_, exam) = await CreateAsync(room, Route.Api, Drawn);
        await MakeEarlierExamAsync(room, "minutes");

        await CallAsync(room.Instructor, HttpMethod.Put, exam, new { minutes = 45 });

        Assert.Equal(("at-once", "keys", 0, false), await ReadSettingsAsync(room, exam));
    }

    [Fact]
    public async Task Drawn_questions_return_to_practice_when_the_attempt_is_over()
    {
        await using var room = await OpenAsync();
        var attempt = await BeginAsync(await room.EnrolAsync(), await room.AssignAsync(new { what = ChapterQuiz, minutes = 30 }));

        room.Site.Time.Advance(TimeSpan.FromMinutes(31));

        var keys = new KeyCollector();
        await keys.ExhaustQuizzesAsync(await GuestAsync(room), Chapter);
        Assert.NotEmpty(keys.Known.Intersect(await QuestionsAsync(room, attempt)));
    }

    [Fact]
    public async Task A_running_practical_exam_with_results_at_once_reaches_neither_the_lms_nor_homework()
    {
        await using var room = await OpenAsync(LmsPeople.StopWorkers);
        var (solver, other) = (await room.EnrolAsync(), await room.EnrolAsync());
        var exam = await TestExam.AssignAsync(room, ExamKind.Practical, new { release = "at-once" });
        string homework = await room.AssignAsync(new { what = Lab });
        await using var linked = await LinkedCourse.StartAsync(room.Site, room.ClassId, Lti.Platform.LmsMode.Canvas);
        await linked.EnrolAsync(solver.Member);
        await linked.EnrolAsync(other.Member, "이두리");
        foreach (var column in (Guid?[])[exam.Id, ToId(homework), null]) await linked.AddColumnAsync(column);

        await exam.StartAsync(solver);
        await exam.SolveAsync(solver);
        await AnnounceAsync(room);
        await linked.SendAsync(TimeSpan.FromMinutes(11));
        Assert.Equal(0, linked.ScoreRequests);
        await AssertNoLabWorkAsync(room, solver, homework);

        room.Site.Time.Advance(TimeSpan.FromMinutes(20));
        await AnnounceAsync(room);
        await linked.SendAsync(TimeSpan.FromMinutes(11));
        Assert.Equal(3, linked.ScoreRequests);
        Assert.Equal(100, await ResultAsync(solver, homework));
    }

    private static bool Exists(Route route, string kind, string setting)
    {
        if (setting == "accessCode" && (kind is Lab or Overdrawn || route is Route.FormPreset or Route.Plan)) return false;
        return route switch
        {
            Route.LmsPicker => kind is ChapterQuiz or Lab,
            Route.Plan => kind == Drawn,
            _ => true,
        };
    }

    private static async Task<(ExamRoom Room, string Address)> CreateExamAsync(ExamRoom room, Route route, string kind, string setting)
    {
        string typed = setting == "minutes" ? "30" : Code;
        var value = setting == "minutes" ? JsonValue.Create(30) : JsonValue.Create(Code);
        switch (route)
        {
            case Route.Api:
                var body = Describe(kind);
                body[setting] = value;
                return (room, await room.AssignAsync(body));
            case Route.Form:
                return (room, await SubmitFormAsync(room, kind, (setting, typed)));
            case Route.FormPreset:
                return (room, await SubmitFormAsync(room, kind, ("preset", "exam")));
            case Route.Plan:
                return (room, await ApplyPlanAsync(room));
            default:
                break;
        }

        (room, string address) = await CreateAsync(room, route is Route.FormEdit ? Route.Form : route, kind);
        if (route is Route.CopyOfEarlierVersion)
        {
            await MakeEarlierExamAsync(room, setting);
            return await CopyAsync(room);
        }

        if (route is Route.FormEdit or Route.LmsPicker)
        {
            await room.Instructor.OpenAsync(ToPage(address));
            await room.Instructor.SubmitAsync(ToPage(address), (setting, typed));
            return (room, address);
        }

        var change = route is Route.ApiEdit ? [] : JsonObject.Create(await CallAsync(room.Instructor, HttpMethod.Get, address))!;
        change[setting] = value;
        if (route is Route.ApiSentBack && kind == Lab) change["practicalExam"] = true;
        await CallAsync(room.Instructor, HttpMethod.Put, address, change);
        return (room, address);
    }

    /// <summary>Homework, with nothing but what it asks.</summary>
    private static async Task<(ExamRoom Room, string Address)> CreateAsync(ExamRoom room, Route route, string kind)
    {
        if (route is Route.Form) return (room, await SubmitFormAsync(room, kind));
        if (route is not Route.LmsPicker) return (room, await room.AssignAsync(Describe(kind)));

        await using var lms = await LaunchingLms.WithClassAsync(room.Site);
        await lms.AddLinksAsync(kind);
        var linked = room.InClass(lms.ClassId, lms.TeacherBrowser);
        return (linked, await FindOnlyAssignmentAsync(linked));
    }

    private static JsonNode Describe(string kind) => JsonSerializer.SerializeToNode<object>(kind switch
    {
        Picked => new { what = "questions", questions = new { pick = new[] { Question } } },
        Drawn or Overdrawn => new { what = "questions", questions = new { draw = new[] { new { from = Chapter, count = Count(kind) } } } },
        _ => new { what = kind },
    })!;

    private static int Count(string kind) => kind == Drawn ? 5 : 25;

    private static async Task<string> SubmitFormAsync(ExamRoom room, string kind, params (string Name, string Value)[] fields)
    {
        var content = kind switch
        {
            Picked => ("pick", Question),
            Drawn or Overdrawn => ("draw." + Chapter, $"{Count(kind)}"),
            _ => ("what", kind),
        };
        string assignments = ToPage(room.Address) + "/assignments";
        await room.Instructor.OpenAsync(assignments + (kind is ChapterQuiz or Lab ? "/new" : "/new?what=questions&list=4.3"));
        await room.Instructor.SubmitAsync(assignments, [content, .. fields]);
        return await FindOnlyAssignmentAsync(room);
    }

    private static async Task<string> ApplyPlanAsync(ExamRoom room)
    {
        await CallAsync(room.Instructor, HttpMethod.Post, room.Address + "/schedule", new { plan = "three-days", firstDay = "2099-03-02" });
        var id = await room.Site.DatabaseAsync(database =>
            database.Set<Assignment>().Where(row => row.Minutes > 0).Select(row => row.Id).SingleAsync(Token));
        string exam = $"{room.Address}/assignments/{id}";
        await CallAsync(room.Instructor, HttpMethod.Put, exam, new { opensAt = room.Minute.AddHours(-1) });
        return exam;
    }

    /// <summary>Earlier versions stored the time limit or the code, and left the rest as for homework.</summary>
    private static Task<int> MakeEarlierExamAsync(ExamRoom room, string setting) => room.Site.DatabaseAsync(database =>
        database.Set<Assignment>().Where(row => row.ClassId == room.ClassId).ExecuteUpdateAsync(
            set => set.SetProperty(row => row.Minutes, setting == "minutes" ? 30 : 0)
                .SetProperty(row => row.AccessCode, setting == "minutes" ? "" : Code),
            Token));

    private static async Task<(ExamRoom Room, string Address)> CopyAsync(ExamRoom room)
    {
        var copy = await CallAsync(room.Instructor, HttpMethod.Post, room.Address + "/copy", new { });
        var next = room.InClass(copy.GetProperty("id").GetGuid(), room.Instructor);
        string address = await FindOnlyAssignmentAsync(next);
        if ((await CallAsync(next.Instructor, HttpMethod.Get, address)).GetProperty("hasAccessCode").GetBoolean())
            await CallAsync(next.Instructor, HttpMethod.Put, address, new { accessCode = Code });
        return (next, address);
    }

    private static async Task<string> FindOnlyAssignmentAsync(ExamRoom room)
    {
        var listed = await CallAsync(room.Instructor, HttpMethod.Get, room.Address + "/assignments");
        return $"{room.Address}/assignments/{Assert.Single(listed.EnumerateArray()).GetProperty("assignment").GetProperty("id")}";
    }

    /// <returns>The attempt; null for a lab.</returns>
    private static async Task<Guid?> StartAsync(Examinee learner, string assignment) =>
        (await CallAsync(learner.Browser, HttpMethod.Post, assignment + "/start", new { accessCode = Code }))
        .GetProperty("attempt").Deserialize<Guid?>();

    /// <summary>Hands in with full marks.</summary>
    private static async Task<Guid?> SitAsync(ExamRoom room, Examinee learner, string assignment)
    {
        if (await StartAsync(learner, assignment) is { } attempt)
        {
            await room.SubmitAsync(learner, attempt);
            return attempt;
        }

        var session = PracticalExams.SessionId(ToId(assignment), learner.Member);
        await FaultyLab.GradeAsync(room.Site, session, partitions: 6, room.Site.Time.GetUtcNow());
        await CallAsync(learner.Browser, HttpMethod.Post, $"/api/v1/lab-sessions/{session}/exam/hand-in");
        return null;
    }

    private static async Task<Guid> ApiSessionAsync(Examinee learner) =>
        (await CallAsync(learner.Browser, HttpMethod.Post, $"/api/v1/labs/{FaultyLab.Id}/sessions")).GetProperty("id").GetGuid();

    private static async Task AssertNoScoreAsync(ExamRoom room, Examinee learner, string exam)
    {
        await AnnounceAsync(room);
        Assert.Equal(100, await ResultAsync(learner with { Browser = room.Instructor }, exam));
        Assert.Null(await ResultAsync(learner, exam));
        var works = (await CallAsync(learner.Browser, HttpMethod.Get, room.Address + "/assignments")).EnumerateArray();
        Assert.All(works, work => Assert.Equal(JsonValueKind.Null, work.GetProperty("result").ValueKind));
        var totals = await CallAsync(learner.Browser, HttpMethod.Get, room.Address + "/grades/own");
        Assert.Equal(JsonValueKind.Null, totals.GetProperty("currentTotal").ValueKind);

        string export = (await CallAsync(learner.Browser, HttpMethod.Get, "/api/v1/me/export")).GetRawText();
        Assert.DoesNotMatch("""(?i)"(points|result|earned|fraction)":\s*"?[1-9]""", export);
        foreach (string page in (string[])["/", ToPage(room.Address), $"{ToPage(exam)}/members/{learner.Member}"])
        {
            await learner.Browser.OpenAsync(page);
            Assert.DoesNotMatch(@"\b100\s?(점|/ 100)", learner.Browser.Text);
        }
    }

    /// <summary>The finisher looks at her own attempt and practises, as does a guest, while a classmate still writes.</summary>
    private static async Task AssertNoKeyAsync(ExamRoom room, Examinee finisher, Guid finished, Guid running)
    {
        var keys = new KeyCollector();
        await keys.ReadAsync(finisher.Browser, finished);
        Assert.Empty(keys.Known);

        var asked = await QuestionsAsync(room, running);
        foreach (var browser in (TestBrowser[])[await GuestAsync(room), finisher.Browser])
        {
            await keys.ExhaustQuizzesAsync(browser, asked.First().Split('.')[0]);
            await keys.SubmitBlankAsync(browser, "/api/v1/review", new { });
        }

        Assert.NotEmpty(keys.Known);
        Assert.Empty(keys.Known.Intersect(asked));
    }

    private static async Task AssertNoLabWorkAsync(ExamRoom room, Examinee learner, string homework)
    {
        Assert.Null(await ResultAsync(learner, homework));
        string page = $"{ToPage(homework)}/members/{learner.Member}";
        Assert.Empty((await learner.Browser.OpenAsync(page)).QuerySelectorAll(".work-attempts li"));

        // The staff have the address of a grading, and the learner could find its id in the session's history.
        string grading = (await room.Instructor.OpenAsync(page)).QuerySelector(".work-attempts li a")!.GetAttribute("href")!;
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(learner.Browser, HttpMethod.Get, grading));
    }

    private static async Task<(string?, string?, int, bool)> ReadSettingsAsync(ExamRoom room, string exam)
    {
        var read = await CallAsync(room.Instructor, HttpMethod.Get, exam);
        return (
            read.GetProperty("release").GetString(),
            read.GetProperty("releaseLevel").GetString(),
            read.GetProperty("attempts").GetInt32(),
            read.GetProperty("questions").GetProperty("examPool").GetBoolean());
    }

    private static async Task<HashSet<string>> QuestionsAsync(ExamRoom room, Guid attempt) =>
        [.. (await QuizPlayer.VariantsAsync(room.Site, attempt)).Select(variant => variant.QuestionId)];

    private static async Task<TestBrowser> GuestAsync(ExamRoom room)
    {
        var guest = room.Site.Browser();
        await CallAsync(guest, HttpMethod.Post, "/api/v1/guest");
        return guest;
    }

    /// <summary>What the server does every minute.</summary>
    private static async Task AnnounceAsync(ExamRoom room)
    {
        await using var scope = room.Site.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<ReleasedResults>().TellAsync(Token);
    }

    private static Guid ToId(string address) => Guid.Parse(address.Split('/')[^1]);

    private static string ToPage(string address) => address["/api/v1".Length..];
}
