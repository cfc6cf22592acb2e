using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Privacy;
using KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;
using KafkaQuiz.Web.Features.Admin.Demo.Pages;
using KafkaQuiz.Web.Features.Admin.Rehearsal;
using KafkaQuiz.Web.Features.Admin.Status;
using KafkaQuiz.Web.Features.Assignments.Rules;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion;
using KafkaQuiz.Web.Features.Completion.Finishing;
using KafkaQuiz.Web.Features.Completion.Recording;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Course.Help;
using KafkaQuiz.Web.Features.Exams.Outages;
using KafkaQuiz.Web.Features.Exams.Rooms;
using KafkaQuiz.Web.Features.Grades.Marking;
using KafkaQuiz.Web.Features.Grades.Regrades;
using KafkaQuiz.Web.Features.Home;
using KafkaQuiz.Web.Features.Home.Reviews;
using KafkaQuiz.Web.Features.Home.Search;
using KafkaQuiz.Web.Features.Insights.Analysis;
using KafkaQuiz.Web.Features.Insights.Levels;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Features.Lti;
using KafkaQuiz.Web.Features.Lti.Embedding;
using KafkaQuiz.Web.Features.Lti.Sync;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Json;
using KafkaQuiz.Web.Features.Teaching.Lessons;
using KafkaQuiz.Web.Features.Teaching.Schedules;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Api.Reference;
using KafkaQuiz.Web.Platform.Events;
using KafkaQuiz.Web.Platform.Host.Connections;
using KafkaQuiz.Web.Platform.Host.Files;
using KafkaQuiz.Web.Platform.Host.Keys;
using KafkaQuiz.Web.Platform.Host.Networks;
using KafkaQuiz.Web.Platform.Host.Paths;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Web.Platform.Layout;
using KafkaQuiz.Web.Platform.Mail;
using KafkaQuiz.Web.Platform.Messages;
using KafkaQuiz.Web.Platform.Operations;
using KafkaQuiz.Web.Platform.TimeZones;
using KafkaQuiz.Web.Platform.Uploads;

namespace KafkaQuiz.Web;

/// <summary>Everything that the site consists of: its services, its middleware and its routes.</summary>
internal static class SiteSetup
{
    /// <summary>For the real site, which is configured by the command line and the environment.</summary>
    public static WebApplicationBuilder CreateBuilder(string[] arguments) => WebApplication.CreateBuilder(new WebApplicationOptions
    {
        Args = SettingsReader.ToConfiguration(arguments),
        // The command line runs this program, too.
        ApplicationName = typeof(SiteSetup).Assembly.GetName().Name,
        ContentRootPath = AppContext.BaseDirectory,
    });

    /// <summary>Builds the real site, the only one that rehearses exams.</summary>
    public static WebApplication BuildSite(this WebApplicationBuilder builder, Settings settings)
    {
        builder.AddSite(settings);
        builder.Services.AddExamRehearsal(settings);
        return builder.Build();
    }

    /// <summary>For a throw-away site, which takes no configuration from the environment or from files.</summary>
    public static WebApplicationBuilder CreateIsolatedBuilder()
    {
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions
        {
            Args = ["--hostBuilder:reloadConfigOnChange=false"],
            ApplicationName = typeof(SiteSetup).Assembly.GetName().Name,
            ContentRootPath = AppContext.BaseDirectory,
            EnvironmentName = Environments.Production,
        });

        // The operator's environment may name ports and certificates, which belong to the real site.
        builder.Configuration.Sources.Clear();
        builder.Configuration.AddInMemoryCollection();
        return builder;
    }

    public static void AddSite(this WebApplicationBuilder builder, Settings settings)
    {
        builder.Services.AddSingleton(typeof(Scoped<>));
        builder.AddHost(settings);
        builder.AddSiteFiles();
        builder.AddDatabase(settings);
        builder.AddTelemetry(settings);
        builder.KeepFailedStartQuiet();
        builder.Services.AddLanguages();
        builder.Services.AddPages();
        builder.Services.AddApi();
        builder.Services.AddSitePath(settings);
        builder.Services.AddClassroom(settings);
        builder.Services.AddRateLimits(settings);
        builder.Services.AddMail(settings);
        builder.Services.AddUploads();
        builder.Services.AddAccounts(settings);
        builder.Services.AddCourse(settings);
        builder.Services.AddMessages();
        builder.Services.AddQuizzes(settings);
        builder.Services.AddBanks();
        builder.Services.AddLabs(settings);
        builder.Services.AddAnalysis();
        builder.Services.AddClasses();
        builder.Services.AddCompanyRules();
        builder.Services.AddCompletion();
        builder.Services.AddCompletionRecording();
        builder.Services.AddEvents(settings);
        builder.Services.AddReviews();
        builder.Services.AddLevels();
        builder.Services.AddFinishing();
        builder.Services.AddLessons();
        builder.Services.AddRegrades();
        builder.Services.AddLti();
        builder.Services.AddLmsSync();
        builder.Services.AddMarking();
        builder.Services.AddSchedules();
        builder.Services.AddHome();
        builder.Services.AddPrivacy();
        builder.Services.AddHealth();
        builder.Services.AddStatus(settings);
        builder.Services.AddSingleton<OwnMachineAccess>();
    }

    /// <param name="app">The built application.</param>
    /// <param name="limitsRates">False for a host that ends before its process: ASP.NET Core never stops the limiters' timers.</param>
    public static void UseSite(this WebApplication app, Settings settings, bool limitsRates = true)
    {
        app.Use(app.Services.GetRequiredService<WebConnections>().TrackAsync);
        app.Use(app.Services.GetRequiredService<OwnMachineAccess>().ObserveAsync);
        app.UseProxyHeaders(settings);
        app.UseClassroom(settings);
        app.UseHeadRequests();
        app.UseNodePasses();
        app.UseSitePath(settings);
        app.UseHostCookies(settings);
        app.UseSecurityHeaders();
        app.UseRequestLocalization();
        app.UseReaderZone();
        app.UseResponseBodies(settings);
        app.UseMiddleware<AllowLmsFrames>();
        app.UseWebSockets();
        app.UseHttp2WebSockets();
        app.UseMiddleware<ServeSiteFiles>();
        app.UseRouting();
        app.UseLostTime();
        app.UseAuthentication();
        app.UseUnreadKeys();
        app.UseAuthorization();
        if (limitsRates) app.UseRateLimiter();
        app.UseMiddleware<ExamGate>();
        app.UseBenchForwarding();
        app.UseAntiForgery();
        app.UseMiddleware<ApiCallCheck>();
        app.UseEmptyQueryValues();
        app.Use(EmptyForms.AllowAsync);

        app.MapHealth();
        MapApiRoutes(app);
        MapPages(app, settings);
        app.BuildEndpoints();
    }

    private static void MapApiRoutes(WebApplication app)
    {
        var api = app.MapApi();
        api.LogAccess();
        api.WaitForCompletions();
        api.MapAccountsApi();
        api.MapCourseApi();
        api.MapErrorApi();
        api.MapSearchApi();
        api.MapAttemptApi();
        api.MapLabs();
        api.MapBanksApi();
        api.MapAnalysisApi();
        api.MapClassesApi();
        api.MapCompanyRulesApi();
        api.MapCompletionApi();
        api.MapValidityApi();
        api.MapReviewApi();
        api.MapLevelApi();
        api.MapFinishingApi();
        api.MapLessonApi();
        api.MapLmsSyncApi();
        api.MapRegradesApi();
        api.MapMarkingApi();
        api.MapSchedulesApi();
        api.MapHomeApi();
        api.MapLtiApi();
        api.MapPrivacyApi();
        api.MapStatusApi();
    }

    private static void MapPages(WebApplication app, Settings settings)
    {
        var site = app.MapSite();
        site.LogAccess();
        site.WaitForCompletions();
        site.MapLanguageSwitch();
        site.MapThemeSwitch();
        site.MapZoneSwitch();
        ApiReference.Map(site);
        site.MapAccounts(settings);
        site.MapQuizPages(settings);
        site.MapLabPages();
        site.MapBankPages();
        site.MapAnalysisPages();
        site.MapClassPages();
        site.MapCompanyRulePages();
        site.MapCompletionPages();
        site.MapValidityPages();
        site.MapReviewPages();
        site.MapLevelPages();
        site.MapFinishingPages();
        site.MapLessonPages();
        site.MapRegradePages();
        site.MapLtiPages();
        site.MapLmsSyncPages();
        site.MapMarkingPages();
        site.MapSchedulePages();
        site.MapPrivacyPages();
        site.MapHelpPages();
        site.MapErrorPages();
        site.MapOptionalNotePages();
        site.MapSearchPage();
        site.MapStatusPage();
        site.MapHomePages();
        site.MapDemoPages();
    }
}
