using System.Net;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Labs.WorkLogs;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Exams;
using KafkaQuiz.Web.Tests.Features.Labs;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Grades.WorkLogs;

/// <summary>Nobody but a learner and her staff reads her work log, and the staff read only what they assigned.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class WorkLogAccessTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private const string Lab = "clean-up";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Only_the_learner_and_her_staff_read_a_log_and_each_view_of_the_staff_is_in_the_access_log()
    {
        var made = await people.ClassAsync();
        var member = made.Members[Who.Classmate];
        var work = await ApiLab.StartAsync(people.Site, people[Who.Classmate], made.Lab.Scope, restart: true);
        await work.RunAsync("kafka-topics", "--describe --topic marker");
        string assigned = $"/classes/{made.Class.Id}/assignments/{made.Lab.Id}/members/{member.Id}/log";
        Who[] staff = [Who.Assistant, Who.Instructor, Who.Administrator];
        string[] own = [WorkLogEndpoints.Address(made.Lab.Scope, work.Session), $"/api/v1/lab-sessions/{work.Session}/log"];

        foreach (var who in Enum.GetValues<Who>())
        {
            foreach (string address in own.Concat([assigned, "/api/v1" + assigned]))
            {
                using var answer = await people[who].CallAsync(HttpMethod.Get, address);
                bool isShown = (await answer.Content.ReadAsStringAsync(Token)).Contains("--topic marker", StringComparison.Ordinal);
                Assert.True(isShown == (own.Contains(address) ? who == Who.Classmate : staff.Contains(who)), $"{who}: {address}");
            }

            var comment = new { session = work.Session, step = 1, text = "확인" };
            var status = await StatusAsync(people[who], HttpMethod.Put, $"/api/v1{assigned}/comment", comment);
            Assert.True(staff.Contains(who) == (status == HttpStatusCode.NoContent), $"{who}: {status}");
        }

        int views = await people.Site.DatabaseAsync(database =>
            database.Set<AccessRecord>().CountAsync(record => record.Kind == AccessKind.WorkLog && record.MemberId == member.Id, Token));
        Assert.Equal(2 * staff.Length, views);
    }

    [Fact]
    public async Task The_staff_see_neither_practice_from_before_an_assignment_nor_steps_after_its_close()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var practice = await ApiLab.StartAsync(room.Site, learner.Browser, Lab);
        await practice.RunAsync("kafka-topics", "--delete --topic {keep}");
        room.Site.Time.Advance(TimeSpan.FromMinutes(1));
        string lab = await room.AssignAsync(new { what = $"lab:{Lab}" });
        string log = $"{lab}/members/{learner.Member}/log";
        Assert.DoesNotContain("--delete", await ReadAsync(room, log), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(room.Instructor, HttpMethod.Get, $"{log}?session={practice.Session}"));

        var work = await ApiLab.StartAsync(room.Site, learner.Browser, Lab, restart: true);
        await work.RunAsync("kafka-topics", "--describe --topic assigned");
        room.Site.Time.Advance(TimeSpan.FromMinutes(1));
        await CallAsync(room.Instructor, HttpMethod.Post, lab + "/close");
        room.Site.Time.Advance(TimeSpan.FromMinutes(2));
        await work.RunAsync("kafka-topics", "--delete --topic {keep}");
        await work.CallAsync(HttpMethod.Post, "/evaluations");

        string seen = await ReadAsync(room, log + "?step=2") + await ReadAsync(room, lab + "/harmful-steps");
        Assert.Contains("--topic assigned", seen, StringComparison.Ordinal);
        Assert.DoesNotContain("--delete", seen, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(PrivacyNotice.FirstWithExamLogs, true)]
    [InlineData(PrivacyNotice.FirstWithExamLogs - 1, false)]
    public async Task An_exams_log_reaches_its_learner_at_the_release_and_the_staff_only_under_the_new_notice(int consent, bool isShown)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        await AgreeAsync(room, learner, consent);
        var homework = await ApiLab.StartAsync(room.Site, learner.Browser, Lab);
        string exam = await room.AssignAsync(new { what = $"lab:{Lab}", practicalExam = true, minutes = 10, release = "by-hand" });
        await CallAsync(learner.Browser, HttpMethod.Post, exam + "/start");
        var work = await ApiLab.StartAsync(room.Site, learner.Browser, Lab);
        await work.RunAsync("kafka-topics", "--describe --topic marker");
        await AgreeAsync(room, learner, PrivacyNotice.Version);

        string seen = await ReadAsync(room, $"{exam}/members/{learner.Member}/log");
        Assert.Equal(isShown, seen.Contains("--topic marker", StringComparison.Ordinal));
        Assert.Equal(HttpStatusCode.Forbidden, await ReadOwnAsync(homework));
        room.Site.Time.Advance(TimeSpan.FromMinutes(11));
        Assert.Equal(HttpStatusCode.Forbidden, await ReadOwnAsync(work));
        string export = (await CallAsync(learner.Browser, HttpMethod.Get, "/api/v1/me/export")).GetRawText();
        Assert.DoesNotContain("--topic marker", export, StringComparison.Ordinal);

        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/release");

        Assert.Contains("--topic marker", (await work.CallAsync(HttpMethod.Get, "/log")).GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Leaving_a_class_deletes_its_comments_and_deleting_the_account_the_log()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        string lab = await room.AssignAsync(new { what = $"lab:{Lab}" });
        var work = await ApiLab.StartAsync(room.Site, learner.Browser, Lab);
        await work.RunAsync("kafka-topics", "--describe --topic marker");
        string log = $"{lab}/members/{learner.Member}/log";
        await CallAsync(room.Instructor, HttpMethod.Put, log + "/comment", new { session = work.Session, step = 1, text = "확인" });
        var user = await FindUserAsync(room, learner);

        await CallAsync(learner.Browser, HttpMethod.Post, room.Address + "/leave");

        using var answer = await room.Instructor.CallAsync(HttpMethod.Get, log);
        Assert.DoesNotContain("marker", await answer.Content.ReadAsStringAsync(Token), StringComparison.Ordinal);
        Assert.Equal((1, 0), await CountAsync());
        await room.Site.DatabaseAsync(database => database.Set<User>().Where(row => row.Id == user).ExecuteDeleteAsync(Token));
        Assert.Equal((0, 0), await CountAsync());

        Task<(int Steps, int Comments)> CountAsync() => room.Site.DatabaseAsync(async database =>
            (await database.Set<WorkLogStep>().CountAsync(Token), await database.Set<WorkLogComment>().CountAsync(Token)));
    }

    private static async Task<string> ReadAsync(ExamRoom room, string address) =>
        (await CallAsync(room.Instructor, HttpMethod.Get, address)).GetRawText();

    private static Task<HttpStatusCode> ReadOwnAsync(ApiLab work) =>
        StatusAsync(work.Browser, HttpMethod.Get, $"/api/v1/lab-sessions/{work.Session}/log");

    private static Task<Guid?> FindUserAsync(ExamRoom room, Examinee learner) => room.Site.DatabaseAsync(database =>
        database.Set<ClassMember>().Where(member => member.Id == learner.Member).Select(member => member.UserId).SingleAsync(Token));

    private static async Task AgreeAsync(ExamRoom room, Examinee learner, int version)
    {
        var user = await FindUserAsync(room, learner);
        await room.Site.DatabaseAsync(database => database.Set<User>().Where(row => row.Id == user)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.ConsentVersion, version), Token));
    }
}
