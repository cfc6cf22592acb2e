using System.Net;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Lti.Roster;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Grades;
using KafkaQuiz.Web.Tests.Features.Lti.Platform;
using KafkaQuiz.Web.Tests.Features.Lti.Sync;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Classes;

/// <summary>Large LMS courses during an exam on SQLite.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class LargeLmsChangeTests(LmsPeople people) : LongWriteGuardTests(people), IClassFixture<LmsPeople>
{
    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, LongWriteGuard.MaxLearners + 1)]
    public async Task A_large_roster_is_synchronised_after_the_exam_and_reports_no_failure(bool isLargeAlready, int enrolments)
    {
        TestSite.SkipOnServer();
        var term = isLargeAlready ? await CreateLargeClassAsync() : await GradedClass.CreateAsync(People);
        await using var linked = await LinkedCourse.StartAsync(People.Site, term.Made.Class.Id, LmsMode.Moodle);
        for (int number = 0; number < enrolments; number++) linked.Course.Enrol($"학습자 {number}", LmsRoles.Learner);
        int before = (await ListLearnersAsync(term)).Count;
        await StartExamAsync();

        Assert.Contains(Refusal, await term.RefusedAsync(HttpMethod.Post, "/lms/roster"), StringComparison.Ordinal);
        await SyncDueAsync();
        Assert.Equal(before, (await ListLearnersAsync(term)).Count);
        Assert.Empty(await linked.DiagnosesAsync());

        People.Site.Time.Advance(TimeSpan.FromMinutes(15));
        await SyncDueAsync();
        Assert.Equal(before + enrolments, (await ListLearnersAsync(term)).Count);
    }

    [Fact]
    public async Task A_course_with_more_than_20000_sent_scores_is_unlinked_only_after_the_exam()
    {
        TestSite.SkipOnServer();
        var term = await CreateLargeClassAsync();
        await using var linked = await LinkedCourse.StartAsync(People.Site, term.Made.Class.Id, LmsMode.Moodle);
        var empty = await linked.AddSectionAsync();
        for (int number = 0; number < 40; number++) await linked.AddColumnAsync(await term.AddOfflineAsync($"과제 {number}"));
        var learners = await ListLearnersAsync(term);
        await People.Site.DatabaseAsync(async database =>
        {
            var columns = await database.Set<LtiLineItem>().Where(column => column.CourseId == linked.Link.Id).ToListAsync(Token);
            database.AddRange(
                columns.SelectMany(_ => learners, (column, member) => new LtiScore { LineItemId = column.Id, MemberId = member }));
            var registration = await database.Set<LtiRegistration>().SingleAsync(row => row.Id == linked.Link.RegistrationId, Token);
            registration.DisabledAt = People.Site.Time.GetUtcNow();
            return await database.SaveChangesAsync(Token);
        });
        string path = $"/lms/courses/{linked.Link.Id}";
        string lms = $"/admin/lms/registrations/{linked.Link.RegistrationId}";
        await StartExamAsync();

        await term.CallAsync(HttpMethod.Delete, $"/lms/courses/{empty.Link.Id}");
        Assert.Contains(Refusal, await term.RefusedAsync(HttpMethod.Delete, path), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.BadRequest, await People[Who.Administrator].StatusAsync(HttpMethod.Delete, lms));
        await term.Instructor.OpenAsync(term.Address + "/lms");
        await term.Instructor.SubmitAsync($"{term.Address}{path}/unlink");
        Assert.Contains(Refusal, term.Instructor.Text, StringComparison.Ordinal);

        EndExam();
        await term.CallAsync(HttpMethod.Delete, path);
        Assert.Equal(HttpStatusCode.NoContent, await People[Who.Administrator].StatusAsync(HttpMethod.Delete, lms));
    }

    private async Task SyncDueAsync()
    {
        await using var scope = People.Site.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<SyncRoster>().SyncDueAsync(Token);
    }
}
