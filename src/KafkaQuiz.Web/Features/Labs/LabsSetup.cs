using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.CleanUp;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Exams;
using KafkaQuiz.Web.Features.Labs.Incidents;
using KafkaQuiz.Web.Features.Labs.Json;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Pictures;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Relay;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Features.Labs.WorkLogs;
using KafkaQuiz.Web.Platform.Layout;
using KafkaQuiz.Web.Platform.Operations;
using KafkaQuiz.Workbench.Saving;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.AspNetCore.DataProtection;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>Labs: their use cases, pages, API and watches.</summary>
internal static class LabsSetup
{
    public static void AddLabs(this IServiceCollection services, Settings settings)
    {
        services.AddSingleton(EvidenceTimeouts.Default);
        services.AddSingleton(provider => new EgressPolicy(settings.LabNetworks, connect: provider.GetService<EgressConnector>())
        {
            Timeouts = provider.GetRequiredService<EvidenceTimeouts>(),
        });
        services.AddHostedService<OwnPorts>();
        services.AddSingleton<ClusterSecret>();
        services.AddSingletonFrom((IDataProtectionProvider protection) =>
        {
            var protector = protection.CreateProtector("KafkaQuiz.Labs.SavedCluster.v1");
            return new SaveEncryption(protector.Protect, protector.Unprotect);
        });
        services.AddSingleton<SleepingBenches>();
        if (settings.Database.Length > 0) services.AddSharedBenches();
        else services.AddSingletonFrom<SleepingBenches, IKeptBenches>(sleeping => sleeping);
        services.AddSingleton<BenchLife>();
        services.AddSingleton<LabQueues>();
        services.AddSingleton<LearnerBudgets>();
        services.AddHealthChecks().AddCheck<LabsHealth>("labs", tags: [Health.Ready]);
        services.AddHostedSingleton<PracticeBenches>();
        services.AddHostedService<ForgottenBenches>();
        services.AddRemoteAccess(settings);
        services.AddRelays();
        services.AddSingleton<ClusterHosts>().AddSingleton<ClusterConnections>();
        services.AddSingleton<Preparations>();
        services.AddSingleton<LabVersions>();
        // Hosted services stop in reverse order, so the watches grade the practice clusters before these are suspended.
        services.AddHostedSingleton<LabWatches>();
        services.AddScoped<LabCatalog>();
        services.AddScoped<LabSessions>();
        services.AddScoped<StartLab>();
        services.AddScoped<ListLabHistory>().AddScoped<ReadLabScores>();
        services.AddScoped<StartPractice>().AddScoped<RecoverPractice>();
        services.AddScoped<WorkPractice>();
        services.AddSingleton<Checkpoints>();
        services.AddScoped<UndoTask>();
        services.AddScoped<PlaygroundSessions>().AddScoped<StartPlayground>().AddScoped<ActInPlayground>().AddScoped<RunNoteExample>();
        services.AddScoped<ChangeApplication>();
        services.AddScoped<IncidentReviews>();
        services.AddScoped<LabExams>().AddScoped<HandInExam>().AddScoped<StartExamSessions>().AddScoped<SetAsideSessions>();
        services.AddScoped<PrepareRun>().AddScoped<DownloadStarter>().AddScoped<RunStarter>().AddSingleton<StarterRunLimit>();
        services.AddHostedSingleton<OutageProbe>();
        services.AddScoped<ProgramDrafts>().AddScoped<ProgramSources>();
        services.AddSingletonFrom<IWebHostEnvironment, BrowserLibraries>(BrowserLibraries.Find);
        services.AddScoped<ConnectCluster>();
        services.AddScoped<DisconnectCluster>();
        services.AddScoped<PrepareCluster>().AddScoped<RequestPreparation>();
        services.AddScoped<PastAttempts>().AddScoped<CleanUpCluster>();
        services.AddScoped<LabGrading>();
        services.AddScoped<SaveAnswers>();
        services.AddScoped<EvaluateLab>().AddScoped<SubmitEvidence>();
        services.AddScoped<ListEvaluations>().AddScoped<LearnerVerdicts>();
        services.AddSingleton<WatchDuty>().AddSingleton<WatchServices>().AddScoped<TurnServices>();
        services.AddSingleton<PracticeStream>().AddScoped<ReadLiveTasks>();
        services.AddScoped<LabView>().AddScoped<ReadExamParts>().AddScoped<ReadExamTime>().AddScoped<ReadPlaygroundPage>();
        services.AddScoped<NextSteps>();
        services.AddScoped<LabRecords>().AddScoped<IGuestWork, LabRecords>().AddScoped<IPersonalData, LabRecords>();
        services.AddSingleton<WorkLogWriter>().AddSingleton<RecordWork>();
        services.AddScoped<WorkLogReader>().AddScoped<ReadOwnLog>().AddScoped<IPersonalData, ReadOwnLog>();
        services.AddPagePart<LabWorkspace, DebriefLink>();
        services.AddScoped<HtmlRenderer>();
    }

    public static void MapLabPages(this IEndpointRouteBuilder site)
    {
        site.MapTunnel();
        site.MapRelayRoutes();
        site.MapStarterRun();
        site.MapProgramSandbox();
        site.MapPlaygroundRoutes();
        site.MapComposeFiles();
        site.MapWorkLogPages();
        // All of them may show the session's practice cluster.
        var pages = site.MapGroup("").WithMetadata(AtBench.Here).NotifyWatches();
        pages.MapLabRoutes();
        pages.MapCleanUpRoutes();
        pages.MapProgramRoutes();
        pages.MapPracticeRoutes();
        pages.MapRecordRoute();
        pages.MapIncidentRoutes();
        pages.MapExamRoutes();
        pages.MapLiveRoute();
    }

    public static void MapLabs(this IEndpointRouteBuilder api)
    {
        api.MapLabApi();
        api.MapPlaygroundApi();
        api.MapWorkLogApi();
    }
}
