using System.Net;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Classes.Enrolment;

/// <summary>What nobody gains by leaving a class.</summary>
[Trait("Category", "BothDatabases")]
public sealed class LeaveClassTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_exam_that_was_never_handed_in_tells_no_answers_to_who_leaves_its_archived_class()
    {
        var made = await people.ClassAsync();
        var (learner, address, now) = (people[Who.Learner], $"/classes/{made.Class.Id}", people.Site.Time.GetUtcNow());
        await people.Site.DatabaseAsync(async database =>
        {
            await database.Set<Assignment>().Where(one => one.Id == made.Quiz.Id).ExecuteUpdateAsync(set => set.SetProperty(one => one.Release, ResultRelease.ByHand), Token);
            await database.Set<AssignedAttempt>().Where(one => one.AttemptId == made.Attempt)
                .ExecuteUpdateAsync(set => set.SetProperty(one => one.HandedInAt, (DateTimeOffset?)null), Token);
            await database.Set<Attempt>().Where(one => one.Id == made.Attempt)
                .ExecuteUpdateAsync(set => set.SetProperty(one => one.SubmittedAt, (DateTimeOffset?)null).SetProperty(one => one.Points, (string?)null), Token);
            return await database.Set<Classroom>().Where(one => one.Id == made.Class.Id).ExecuteUpdateAsync(set => set.SetProperty(one => one.ArchivedAt, now), Token);
        });

        await learner.OpenAsync(address + "/leave");
        await learner.SubmitAsync(address + "/leave");
        Assert.Equal("/classes", learner.Address);

        await learner.OpenAsync($"/attempts/{made.Attempt}");
        Assert.Equal(HttpStatusCode.NotFound, learner.Status);
    }

    [Fact]
    public async Task The_code_lets_who_left_in_again_only_to_a_place_that_was_kept_since()
    {
        var made = await people.ClassAsync();
        var (learner, address) = (people[Who.Classmate], $"/classes/{made.Class.Id}");
        await KeepPlaceAsync("20270001");
        people.Site.Time.Advance(TimeSpan.FromMinutes(1));
        await learner.OpenAsync(address + "/leave");
        await learner.SubmitAsync(address + "/leave");

        await JoinAsync("20270001");
        Assert.Equal(HttpStatusCode.UnprocessableEntity, learner.Status);

        people.Site.Time.Advance(TimeSpan.FromMinutes(1));
        await KeepPlaceAsync("");
        await JoinAsync("-");
        Assert.Equal(HttpStatusCode.UnprocessableEntity, learner.Status);

        await KeepPlaceAsync("20270002");
        await JoinAsync("20270002");
        Assert.Equal(address, learner.Address);

        Task<int> KeepPlaceAsync(string number) => people.Site.DatabaseAsync(database =>
        {
            database.Add(new ClassMember { Id = Guid.NewGuid(), ClassId = made.Class.Id, StudentNumber = number, AddedAt = people.Site.Time.GetUtcNow() });
            return database.SaveChangesAsync(Token);
        });

        async Task JoinAsync(string number)
        {
            await learner.OpenAsync("/join/" + made.Class.JoinCode);
            await learner.SubmitAsync(learner.Page.QuerySelector("form[action^='/join/']")!.GetAttribute("action")!, ("studentNumber", number));
        }
    }
}
