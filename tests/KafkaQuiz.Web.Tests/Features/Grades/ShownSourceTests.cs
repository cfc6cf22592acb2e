using System.Security.Claims;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Tests.Features.Classes;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Grades;

public sealed class ShownSourceTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_session_whose_id_looks_like_an_exams_hides_its_source_only_if_it_is_another_exam(bool isExam)
    {
        var (here, other) = (await people.ClassAsync(), await people.ClassAsync(Who.OtherInstructor));
        var now = people.Site.Time.GetUtcNow();
        var session = new LabSession
        {
            Id = PracticalExams.SessionId(isExam ? other.Lab.Id : Guid.NewGuid(), other.Members[Who.Learner].Id),
            ExamId = isExam ? other.Lab.Id : null,
            LearnerId = here.Members[Who.Learner].UserId!.Value,
            LabId = here.Lab.Scope,
            StartedAt = now,
            EndedAt = now,
        };
        await people.Site.DatabaseAsync(database =>
        {
            database.Attach(other.Lab).Entity.Minutes = isExam ? 30 : 0;
            database.Add(session);
            return database.SaveChangesAsync(Token);
        });
        var instructor = here.Members[Who.Instructor];
        var user = new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.NameIdentifier, $"{instructor.UserId}")], "test"));
        await using var scope = people.Site.Services.CreateAsyncScope();
        var members = scope.ServiceProvider.GetRequiredService<ClassMembers>();
        var entry = await members.FindAsync(here.Class.Id, here.Members[Who.Learner].Id, Token);
        var view = new WorkView(new(here.Class, instructor, instructor.Role), here.Lab, entry!, new(), [], [], []);
        var evaluation = new LabEvaluation { Id = Guid.NewGuid(), SessionId = session.Id, Session = session, TakenAt = now };

        bool isShown = MemberWork.ShowsSource(user, view, evaluation);

        Assert.Equal(!isExam, isShown);
    }
}
