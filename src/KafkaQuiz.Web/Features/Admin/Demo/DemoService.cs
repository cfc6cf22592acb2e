using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Admin.Demo.Simulation;
using KafkaQuiz.Web.Features.Admin.Status;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Exams.Live.Pages;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace KafkaQuiz.Web.Features.Admin.Demo;

/// <summary>Plays the past weeks before the server listens or any background job starts, and then keeps the learners working.</summary>
internal sealed class DemoService(Timeline timeline, DemoEntries entries, CurrentCourse course, IServer server, ILogger<DemoService> log)
    : BackgroundService, IHostedLifecycleService
{
    public async Task StartingAsync(CancellationToken cancellationToken)
    {
        System.Console.WriteLine("가상의 수업을 준비하는 중입니다… / Preparing the simulated classes…");
        timeline.UseLanguage();
        var administrator = new SimulatedUser(T("관리자 1", "Administrator 1"), "administrator1") { Role = Roles.Administrator };
        var instructor = new SimulatedUser(T("강사 1", "Instructor 1"), "instructor1") { Role = Roles.Instructor };
        var manager = new SimulatedUser(T("교육 담당자 1", "Manager 1"), "manager1") { Role = Roles.EducationManager };
        foreach (var user in new[] { administrator, instructor, manager }) timeline.Add(timeline.Day(-50, hour: 9), user.CreateAsync);

        var term = new UniversityTerm(timeline, instructor, course.Content);
        var onboarding = new CompanyOnboarding(timeline, instructor);
        term.Schedule();
        onboarding.Schedule();
        try
        {
            await timeline.PlayPastAsync(cancellationToken);
        }
        catch (StepRefusedException refusal)
        {
            throw new UnusableSettingException(
                Settings.ContentAt,
                "데모를 준비하지 못했습니다. 기본 코스가 필요합니다.",
                "the demo could not be prepared. It needs the shipped course.",
                refusal);
        }

        entries["learner"] = (term.FirstLearner.Id, "/");
        entries["lab"] = (term.FirstLearner.Id, $"/labs/{UniversityTerm.CurrentLab}");
        entries["progress"] = (term.FirstLearner.Id, "/progress");
        entries["incident"] = (term.FirstLearner.Id, "/labs/statuses-out-of-order");
        entries["program"] = (term.FirstLearner.Id, "/labs/at-least-once");
        entries["instructor"] = (instructor.Id, term.Address);
        entries["gradebook"] = (instructor.Id, $"{term.Address}/grades");
        entries["live"] = (instructor.Id, $"{term.Address}?{ClassLivePages.Parameter}=1#live");
        entries["present"] = (instructor.Id, $"{term.Address}/present");
        entries["inbox"] = (instructor.Id, term.Address);
        entries["manager"] = (manager.Id, $"/skills/classes/{onboarding.ClassId}");
        entries["report"] = (manager.Id, $"/completions?of=classes&class={onboarding.ClassId}&state=all");
        entries["administrator"] = (administrator.Id, StatusSetup.Address);
    }

    public Task StartedAsync(CancellationToken cancellationToken)
    {
        System.Console.WriteLine(
            "데모가 준비되었습니다. Ctrl+C로 끝내면 데이터는 모두 삭제됩니다. / The demo is ready. Ctrl+C stops it and deletes its data:\n  "
            + server.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault());
        return Task.CompletedTask;
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => timeline.PlayPresentAsync(log, stoppingToken);
}
