using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Grades.Pages;
using KafkaQuiz.Web.Features.Grades.Regrades.Checks;
using KafkaQuiz.Web.Features.Grades.Regrades.ContentUpdates;
using KafkaQuiz.Web.Features.Grades.Regrades.Json;
using KafkaQuiz.Web.Features.Grades.Regrades.Offers;
using KafkaQuiz.Web.Features.Grades.Regrades.Pages;
using KafkaQuiz.Web.Features.Grades.Regrades.Rejected;
using KafkaQuiz.Web.Features.Grades.Regrades.Requests;
using KafkaQuiz.Web.Features.Grades.Regrades.Stuck;
using KafkaQuiz.Web.Features.Grades.Totals.Pages;
using KafkaQuiz.Web.Features.Grades.WorkLogs;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Pages;
using KafkaQuiz.Web.Features.Teaching.Overview;
using KafkaQuiz.Web.Platform.Layout;

namespace KafkaQuiz.Web.Features.Grades.Regrades;

/// <summary>Grading again (docs/reference/regrading.md): questions and labs that were corrected, and single answers that a learner asks about.</summary>
internal static class RegradesSetup
{
    public static void AddRegrades(this IServiceCollection services) => services
        .AddSingleton<GraderNames>().AddSingleton<RegradeQueue>().AddHostedService<RegradeWorker>()
        .AddScoped<RegradeAccess>().AddScoped<RegradeContent>().AddScoped<LearnerNames>().AddScoped<ForecastResults>()
        .AddScoped<AnswerGrades>().AddScoped<IAnswerDecisions, AnswerGrades>().AddScoped<SetAnswerPoints>()
        .AddScoped<CheckGrades>().AddScoped<ApplyGradeCheck>().AddScoped<IOpenItemSource, GradeCheckOpenItems>()
        .AddScoped<PreviewRegrade>().AddScoped<StartRegrade>().AddScoped<RunRegrade>().AddScoped<UndoRegrade>().AddScoped<ReadRegrades>()
        .AddScoped<AskForRegrade>().AddScoped<ReadRequests>().AddScoped<AnswerRequest>()
        .AddScoped<ListRejectedAnswers>().AddScoped<AcceptAnswer>()
        .AddScoped<ListStuckLearners>().AddScoped<PreviewAcceptance>().AddScoped<AcceptObservation>().AddScoped<LearnerCommands>()
        .AddAssignedLogs()
        .AddScoped<IPersonalData, RequestsOfUser>().AddScoped<IOpenItemSource, RegradeOpenItems>()
        .AddScoped<RegradeOpenItems>().AddScoped<GradeCheckOpenItems>().AddScoped<IOpenItemSource, RegradeInboxRows>()
        .AddScoped<FindOutdatedLabs>().AddScoped<FindGradeFaults>().AddScoped<IOpenItemSource, LabRegradeOffers>()
        .AddScoped<FindContentUpdates>().AddScoped<ReadContentUpdate>().AddScoped<UpdateContent>()
        .AddScoped<IOpenItemSource, ContentUpdateOffers>()
        .AddPagePart<AssignmentOverviewPage, ContentUpdateNote>()
        .AddPagePart<AttemptResult, RegradeNote>()
        .AddPagePart<AnswersPage, GradeStory>()
        .AddPagePart<AnswersPage, AnswerPointsLink>()
        .AddPagePart<AssignmentOverviewPage, GradeCheckNote>();

    public static void MapRegradePages(this IEndpointRouteBuilder site) => RegradePages.Map(site);

    public static void MapRegradesApi(this IEndpointRouteBuilder api) => RegradeApi.Map(api);
}
