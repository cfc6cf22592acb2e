using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Home;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Layout;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Admin.Status;

internal static class StatusSetup
{
    public const string Address = "/admin/status";

    public static void AddStatus(this IServiceCollection services, Settings settings)
    {
        services.AddSingleton<JobFailures>().AddSingleton<TimerServices>().AddSingleton<DailyBackups>().AddSingleton<BackupRetention>();
        services.AddScoped<ReadStatus>().AddScoped<ReadSetupSteps>().AddPagePart<CoursePage, StatusNotice>();
        if (settings.DailyBackupFolder is not null && !settings.Preview) services.AddHostedService<DailyBackupTimer>();
        if (settings.DailyBackupFolder is null && !settings.Preview) services.AddHostedService<SafetyCopyTimer>();
        if (settings.Otlp is not null) services.AddHostedService<StatusMetrics>();
    }

    public static void MapStatusPage(this IEndpointRouteBuilder site) =>
        site.MapGet(Address, ShowAsync).RequireAuthorization(AccountPolicies.Administrator);

    public static void MapStatusApi(this IEndpointRouteBuilder api) => api.MapGet(Address, GetAsync)
        .RequireAuthorization(AccountPolicies.Administrator)
        .WithMetadata(new TokenScope(TokenScope.Admin))
        .WithTags("administration")
        .WithSummary("Get the site's status: resources, exams, failures and the last backup");

    private static async Task<RazorComponentResult> ShowAsync(HttpContext http, ReadStatus status, ReadSetupSteps steps) =>
        StatusPage.Render(new(
            OpenSteps: (await steps.HandleAsync(http.User.UserId(), http.RequestAborted)).FindAll(step => !step.IsDone),
            Status: await status.HandleAsync(http.RequestAborted)));

    private static async Task<Ok<SiteStatus>> GetAsync(ReadStatus status, CancellationToken cancellationToken) =>
        TypedResults.Ok(await status.HandleAsync(cancellationToken));
}
