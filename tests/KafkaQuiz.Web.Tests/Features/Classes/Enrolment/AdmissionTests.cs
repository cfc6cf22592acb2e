using System.Net;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Classes.Enrolment;

/// <summary>What somebody gets who has only the join code.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class AdmissionTests(ClassPeople people) : IClassFixture<ClassPeople>, IAsyncLifetime
{
    private RosteredClass _class = null!;

    private TestBrowser Instructor => people[Who.Instructor];

    public async ValueTask InitializeAsync() => _class = await RosteredClass.CreateAsync(people.Site, Instructor);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task In_a_class_with_a_roster_its_own_notes_labs_and_questions_open_with_the_approval()
    {
        await _class.ImportRosterAsync("학번,이름\n20270001,김하나\n");
        string bank = await Instructor.CreateBankAsync();
        await Instructor.PublishAsync(bank, "leader");
        await Instructor.JsonAsync(HttpMethod.Put, $"/banks/{bank}/notes/rules", new { title = "규칙", text = "내용", publish = true });
        await _class.PutAsync("/schedule", new { items = new[] { new { item = $"note:{bank}/rules" } } });
        string lab = await Instructor.CreateLabAsync();
        await Instructor.PublishLabAsync(lab, OwnLabSteps.AnswerLab());
        await AssignAsync(new { what = "lab:" + lab });
        string ownQuiz = await AssignAsync(new { what = "questions", questions = new { draw = new[] { new { from = bank, count = 1 } } } });
        string courseQuiz = await AssignAsync(new { what = "quiz:4" });
        var (student, _) = await JoinAsync("20270001");

        Assert.Equal("False False False False True", await ReachAsync());
        await _class.IdentifyAllAsync();
        Assert.Equal("True True True True True", await ReachAsync());

        async Task<string> ReachAsync() => string.Join(
            ' ',
            (await student.Browser.OpenAsync(_class.Page)).QuerySelector($"a[href='/notes/{bank}/rules']") is not null,
            await OpensAsync(student, $"/notes/{bank}/rules"),
            await OpensAsync(student, $"/labs/{lab}"),
            await StartsAsync(student, ownQuiz),
            await StartsAsync(student, courseQuiz));
    }

    [Theory]
    [InlineData("quiz:4")]
    [InlineData("lab:six-partitions")]
    public async Task Without_a_roster_whoever_joins_after_an_exam_has_opened_does_homework_and_waits_to_be_admitted(string what)
    {
        var (early, _) = await JoinAsync();
        string exam = await AssignAsync(new { what, minutes = 30, practicalExam = what.StartsWith("lab", StringComparison.Ordinal) });
        string homework = await AssignAsync(new { what = "quiz:5" });
        var (late, member) = await JoinAsync();

        Assert.True(await StartsAsync(early, exam));
        Assert.False(await StartsAsync(late, exam));
        Assert.True(await StartsAsync(late, homework));
        await late.Browser.OpenAsync(_class.Page);
        Assert.Contains("시험이 열린 뒤에 수업에 참여했기 때문에", late.Browser.Text, StringComparison.Ordinal);
        await Instructor.OpenAsync(_class.Page);
        Assert.Contains("1명이 입장 허용을 기다립니다", Instructor.Text, StringComparison.Ordinal);
        Assert.NotNull((await Instructor.OpenAsync($"{_class.Page}{exam}/live")).QuerySelector($"button#admit-{member}"));

        await _class.PostAsync(exam + "/admissions", new { members = new[] { member } });
        Assert.True(await StartsAsync(late, exam));
    }

    [Fact]
    public async Task Nobody_is_late_for_an_exam_that_opened_in_an_empty_class_or_was_still_a_draft()
    {
        string always = await AssignAsync(new { what = "quiz:4", minutes = 30 });
        await JoinAsync();
        string draft = await AssignAsync(new { what = "quiz:5", minutes = 30, draft = true });
        var (second, _) = await JoinAsync();

        await _class.PutAsync(draft, new { draft = false });

        Assert.True(await StartsAsync(second, always));
        Assert.True(await StartsAsync(second, draft));
    }

    private static async Task<bool> OpensAsync(Student student, string address)
    {
        await student.Browser.OpenAsync(address);
        return student.Browser.Status == HttpStatusCode.OK;
    }

    private async Task<bool> StartsAsync(Student student, string assignment) =>
        (int)await _class.TryPostAsync(assignment + "/start", student.Browser) < 300;

    private async Task<string> AssignAsync(object assignment) =>
        $"/assignments/{(await _class.PostAsync("/assignments", assignment)).Text("id")}";

    private async Task<(Student Student, Guid Member)> JoinAsync(string? number = null)
    {
        people.Site.Time.Advance(TimeSpan.FromMinutes(1));
        var student = await RosteredClass.SignUpAsync(people.Site, "김하나");
        var member = await _class.JoinAsync(student, number);
        people.Site.Time.Advance(TimeSpan.FromMinutes(1));
        return (student, member);
    }
}
