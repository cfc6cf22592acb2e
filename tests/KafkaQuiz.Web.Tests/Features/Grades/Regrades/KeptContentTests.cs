using System.Net;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Grades.Regrades;

/// <summary>The course changes while an assignment is open.</summary>
[Trait("Category", "BothDatabases")]
public sealed class KeptContentTests : IAsyncLifetime
{
    private const string Picked = "4.3/empty-group";

    private static readonly string NewHash = new('a', 64);

    private NewClass _class = null!;

    private ClassPeople People { get; } = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private static CourseContent Shipped => TestSite.RealCourse;

    private static string OldHash => Shipped.Question(Picked)!.ContentHash;

    private TestBrowser Instructor => People[Who.Instructor];

    private CurrentCourse Course => People.Site.Services.GetRequiredService<CurrentCourse>();

    public async ValueTask InitializeAsync()
    {
        await People.InitializeAsync();
        _class = await People.ClassAsync();
    }

    public ValueTask DisposeAsync() => People.DisposeAsync();

    [Fact]
    public async Task A_started_quiz_keeps_its_question_until_the_instructor_switches()
    {
        string quiz = await StartAndChangeAsync();
        Assert.Equal([OldHash], await StartQuizAsync(Who.Classmate, quiz));

        string offer = (await FindOfferAsync())!;
        Assert.NotNull((await Instructor.OpenAsync($"/classes/{_class.Class.Id}")).QuerySelector($"a[href='{offer}']"));
        Assert.Equal(
            HttpStatusCode.BadRequest, await Instructor.StatusAsync(HttpMethod.Post, offer, new { version = "0", @switch = true }));
        Assert.Single((await Instructor.OpenAsync(offer)).QuerySelectorAll($"[data-change='{Picked}']"));
        await Instructor.SubmitAsync(offer, ("switch", "1"));

        Assert.Null(await FindOfferAsync());
        Assert.Equal([NewHash], await StartQuizAsync(Who.Assistant, quiz));
        Assert.Equal([OldHash], await StartQuizAsync(Who.Learner, quiz));
    }

    [Fact]
    public async Task Declining_ends_the_offer_and_a_copy_of_the_class_keeps_nothing()
    {
        string quiz = await StartAndChangeAsync();

        await DeclineAsync();

        Assert.Null(await FindOfferAsync());
        Assert.Equal([OldHash], await StartQuizAsync(Who.Classmate, quiz));
        var copy = (await Instructor.JsonAsync(HttpMethod.Post, $"/classes/{_class.Class.Id}/copy", new { })).GetProperty("id").GetGuid();
        Assert.Equal([""], await People.Site.DatabaseAsync(database =>
            database.Set<Assignment>().Where(row => row.ClassId == copy).Select(row => row.ContentHash).Distinct().ToListAsync(Token)));
    }

    [Fact]
    public async Task A_quiz_that_nobody_has_started_follows_the_course()
    {
        string quiz = await Instructor.AssignAsync(_class, new { pick = new[] { Picked } });
        ChangeQuestion();

        Assert.Equal([NewHash], await StartQuizAsync(Who.Learner, quiz));
        Assert.Null(await FindOfferAsync());
    }

    [Fact]
    public async Task A_regrade_with_the_corrected_question_also_gives_it_to_later_attempts()
    {
        string quiz = await StartAndChangeAsync();

        await Instructor.JsonAsync(HttpMethod.Post, "/regrades", new { question = Picked, @class = _class.Class.Id, why = "정답 수정" });

        Assert.Equal([NewHash], await StartQuizAsync(Who.Classmate, quiz));
    }

    [Fact]
    public async Task A_chapter_quiz_draws_from_its_own_questions_even_if_the_course_has_lost_them_all()
    {
        string quiz = $"/classes/{_class.Class.Id}/assignments/{_class.Quiz.Id}";
        int length = (await StartQuizAsync(Who.Learner, quiz)).Count;
        Course.Replace(new CourseContent(Shipped.Course, [], Shipped.Labs));

        Assert.Equal(length, (await StartQuizAsync(Who.Classmate, quiz)).Count);
        Assert.NotNull(await FindOfferAsync());
    }

    [Fact]
    public async Task A_quiz_of_an_optional_chapter_keeps_its_questions()
    {
        string assignments = $"/classes/{_class.Class.Id}/assignments";
        var created = await Instructor.JsonAsync(HttpMethod.Post, assignments, new { what = "quiz:17" });
        string quiz = $"{assignments}/{created.GetProperty("id")}";
        int length = (await StartQuizAsync(Who.Learner, quiz)).Count;
        Course.Replace(new CourseContent(Shipped.Course, [], Shipped.Labs));

        Assert.Equal(length, (await StartQuizAsync(Who.Classmate, quiz)).Count);
    }

    [Fact]
    public async Task Full_marks_reach_a_later_attempt_that_shows_the_kept_question()
    {
        string quiz = await StartAndChangeAsync();
        People.Site.Time.Advance(TimeSpan.FromSeconds(1));
        await Instructor.JsonAsync(
            HttpMethod.Post, "/regrades", new { question = Picked, @class = _class.Class.Id, mode = "full-marks", why = "출제 오류" });
        People.Site.Time.Advance(TimeSpan.FromSeconds(1));

        var attempt = (await People[Who.Classmate].JsonAsync(HttpMethod.Post, quiz + "/start")).GetProperty("attempt").GetGuid();
        await People[Who.Classmate].JsonAsync(HttpMethod.Post, $"/attempts/{attempt}/submit");

        var newest = await People.Site.DatabaseAsync(database =>
            database.Set<Grade>().Where(grade => grade.AttemptId == attempt).OrderByDescending(grade => grade.Revision).FirstAsync(Token));
        Assert.Equal(Assessment.Fraction.One, Assessment.Fraction.Parse(newest.Fraction));
    }

    [Fact]
    public void Editing_a_quiz_keeps_what_it_had_and_takes_additions_from_the_course()
    {
        ChangeQuestion();
        var stored = QuestionSnapshot.Parse(QuestionSnapshot.Take(Shipped, ["3.1", Picked]).ToJson(), Course.Content);

        var edited = stored.WithScopes(["4.3"], Course.Content);

        Assert.Equal(QuestionSnapshot.Take(Shipped, ["4.3"]).Hash, edited.Hash);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_started_lab_keeps_its_version_for_the_class_until_a_switch_or_a_regrade(bool regrades)
    {
        await Instructor.AssignLabAsync(_class, FaultyLab.Id);
        string kept = await StartLabAsync(Who.Learner);
        string newer = ChangeLab();
        Assert.Equal((kept, newer), (await StartLabAsync(Who.Classmate), await StartLabAsync(Who.Stranger)));

        string offer = (await FindOfferAsync())!;
        Assert.NotNull((await Instructor.OpenAsync(offer)).QuerySelector("[data-change=six-partitions]"));
        var regrade = new { lab = FaultyLab.Id, @class = _class.Class.Id, why = "검사 수정" };
        if (regrades) await Instructor.JsonAsync(HttpMethod.Post, "/regrades", regrade);
        else await Instructor.SubmitAsync(offer, ("switch", "1"));

        Assert.Null(await FindOfferAsync());
        Assert.Equal(newer, await StartLabAsync(Who.Classmate));
    }

    [Fact]
    public async Task A_practical_exam_keeps_its_lab()
    {
        var exam = new Assignment { Id = Guid.NewGuid(), ClassId = _class.Class.Id, Kind = AssignmentKind.Lab, Scope = FaultyLab.Id };
        (exam.Minutes, exam.Attempts) = (30, 1);
        await People.Site.DatabaseAsync(database => database.Add(exam).Context.SaveChangesAsync(Token));
        string start = $"/classes/{exam.ClassId}/assignments/{exam.Id}/start";

        await People[Who.Learner].JsonAsync(HttpMethod.Post, start);
        ChangeLab();
        await People[Who.Classmate].JsonAsync(HttpMethod.Post, start);

        string kept = Shipped.Lab(FaultyLab.Id)!.ContentHash;
        Assert.Equal([kept, kept], await People.Site.DatabaseAsync(database =>
            database.Set<LabSession>().Where(row => row.LabId == FaultyLab.Id).Select(row => row.LabHash).ToListAsync(Token)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_staff_are_told_of_an_assignment_that_changed_because_an_older_release_kept_nothing(bool isLab)
    {
        if (isLab)
        {
            await Instructor.AssignLabAsync(_class, FaultyLab.Id);
            People.Site.Time.Advance(TimeSpan.FromSeconds(1));
            await StartLabAsync(Who.Learner);
            ChangeLab();
        }
        else
        {
            await StartAndChangeAsync();
        }

        // As the migration leaves the rows.
        await People.Site.DatabaseAsync(database => database.Set<Assignment>().ExecuteUpdateAsync(
            set => set.SetProperty(row => row.ContentHash, "").SetProperty(row => row.IsUpgradeAcknowledged, false), Token));

        Assert.NotNull(await FindOfferAsync());
        Assert.Contains("업그레이드로", Instructor.Text, StringComparison.Ordinal);
        await DeclineAsync();
        Assert.Null(await FindOfferAsync());
    }

    private async Task<string> StartAndChangeAsync()
    {
        string quiz = await Instructor.AssignAsync(_class, new { pick = new[] { Picked } });
        await StartQuizAsync(Who.Learner, quiz);
        ChangeQuestion();
        return quiz;
    }

    private void ChangeQuestion()
    {
        var changed = QuestionArchive.Read(Shipped.Question(Picked)!.Info.Canonical, NewHash);
        var questions = Shipped.Questions.Select(question => question.Id == Picked ? changed : question);
        Course.Replace(new CourseContent(Shipped.Course, [.. questions], Shipped.Labs, Shipped.ExamQuestions));
    }

    private string ChangeLab()
    {
        var changed = FaultyLab.Version(People.Site);
        var labs = Shipped.Labs.Select(lab => lab.Id == changed.Id ? changed : lab);
        Course.Replace(new CourseContent(Shipped.Course, Shipped.Questions, [.. labs], Shipped.ExamQuestions));
        return changed.ContentHash;
    }

    private async Task<List<string>> StartQuizAsync(Who who, string assignment)
    {
        var attempt = (await People[who].JsonAsync(HttpMethod.Post, assignment + "/start")).GetProperty("attempt").GetGuid();
        await People[who].OpenAsync($"/attempts/{attempt}");
        Assert.Equal(HttpStatusCode.OK, People[who].Status);
        return await People.Site.DatabaseAsync(database =>
            database.Set<AttemptItem>().Where(item => item.AttemptId == attempt).Select(item => item.ContentHash).ToListAsync(Token));
    }

    private async Task<string> StartLabAsync(Who who)
    {
        var session = await People[who].JsonAsync(HttpMethod.Post, $"/labs/{FaultyLab.Id}/sessions", new { restart = true });
        var collecting = await People[who].JsonAsync(HttpMethod.Get, $"/lab-sessions/{session.GetProperty("id")}/collecting");
        Assert.Equal(Course.Content.Lab(FaultyLab.Id)!.ContentHash, collecting.GetProperty("currentHash").GetString());
        return collecting.GetProperty("labHash").GetString()!;
    }

    private async Task DeclineAsync()
    {
        string offer = (await FindOfferAsync())!;
        await Instructor.OpenAsync(offer);
        await Instructor.SubmitAsync(offer);
    }

    private async Task<string?> FindOfferAsync()
    {
        var inbox = await Instructor.OpenAsync($"/classes/{_class.Class.Id}");
        return inbox.QuerySelectorAll("[data-section=content-updates]").SingleOrDefault()?.QuerySelector("a")?.GetAttribute("href");
    }
}
