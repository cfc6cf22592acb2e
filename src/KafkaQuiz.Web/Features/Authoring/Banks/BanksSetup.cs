using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.Banks.Editing;
using KafkaQuiz.Web.Features.Authoring.Banks.Json;
using KafkaQuiz.Web.Features.Authoring.Banks.Pages;
using KafkaQuiz.Web.Features.Authoring.Banks.Sharing;
using KafkaQuiz.Web.Features.Authoring.Notes;
using KafkaQuiz.Web.Features.Authoring.OwnLabs;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Recording;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Pages;
using KafkaQuiz.Web.Platform.Layout;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>Instructors' own questions and labs (docs/reference/own-questions.md).</summary>
internal static class BanksSetup
{
    public static void AddBanks(this IServiceCollection services)
    {
        services.AddScoped<BankAccess>().AddScoped<BankGuard>();
        services.AddScoped<BankWrites>();
        services.AddScoped<ManageBank>();
        services.AddScoped<BankClasses>();
        services.AddScoped<TransferBank>();
        services.AddScoped<RetirementImpact>();
        services.AddScoped<ReadBank>();
        services.AddScoped<SaveQuestion>();
        services.AddScoped<ExchangeQuestions>();
        services.AddScoped<QuestionReports>();
        services.AddScoped<CourseReports>();
        services.AddScoped<IPrivateFigures, PrivateFigures>();
        services.AddSingleton(_ => new SolutionChecks(SolutionChecks.DefaultTimeout));
        services.AddHostedSingleton<LabTestJobs>();
        services.AddScoped<TestLab>();
        services.AddScoped<ResolveMistake>();
        services.AddScoped<ManageLabs>();
        services.AddScoped<ShareLab>();
        services.AddScoped<ReadLabUse>();
        services.AddScoped<ReadLabEditorPage>().AddScoped<ReadLabTestPage>().AddScoped<ReadProgramLabPage>();
        services.AddScoped<OwnLabs.Incidents.ReadIncidentFormPage>();
        services.AddScoped<IPersonalData, ManageLabs>();
        services.AddScoped<SaveLab>();
        services.AddScoped<OwnLabs.Incidents.CheckIncidentTime>();
        services.AddScoped<RecordLab>();
        services.AddScoped<EditProgramLab>();
        services.AddScoped<ReadProgramTrials>();
        services.AddPagePart<LabPage, AuthorNotice>();
        services.AddPagePart<LabPage, OwnRunNotice>();
        services.AddPagePart<LabPage, OwnLabs.Incidents.IncidentAuthorNotice>();
        services.AddScoped<ReadOwnRun>();
        services.AddScoped<RecordingClusters>();
        services.AddSingleton<Labs.Practice.SessionLocks>();
        services.AddNotes();
        services.AddScoped<BankPages>();
        services.AddScoped<KeptReviews>();
        services.AddScoped<EditorPages>();
        services.AddScoped<IPersonalData, BanksOfUser>();
        services.AddPagePart<AttemptResult, ReportLink>();
    }

    public static void MapBankPages(this IEndpointRouteBuilder site)
    {
        var banks = site.MapBanks();
        var bank = banks.MapOneBank();
        BankPages.Map(banks, bank);
        SharingPages.Map(site, bank);
        ExchangePages.Map(bank);
        EditorPages.Map(bank);
        NoteEditorPages.Map(bank);
        NotePages.Map(site);
        OwnContentPages.Map(site);
        ReportPages.Map(site);
        CourseReportEndpoints.MapPages(site);
        OwnLabPages.Map(site);
        RecorderPages.Map(site);
    }

    public static void MapBanksApi(this IEndpointRouteBuilder api)
    {
        BankApi.Map(api);
        NoteApi.Map(api);
        SharingApi.Map(api);
        CourseReportEndpoints.MapApi(api);
        OwnLabApi.Map(api);
        RecordingApi.Map(api);
    }
}
