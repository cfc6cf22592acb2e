using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Teaching.Lessons.Json;
using KafkaQuiz.Web.Features.Teaching.Lessons.Pages;
using KafkaQuiz.Web.Platform.Layout;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>Leading a room from the projector page: docs/guides/en/lessons.md.</summary>
internal static class LessonsSetup
{
    public static void AddLessons(this IServiceCollection services)
    {
        services.AddSingleton<LessonWatch>().AddSingleton<LessonWriter>().AddSingleton<LessonStreams>().AddSingleton<PollWarmUp>();
        services.AddSingleton<ReadOwnLesson>().AddSingleton<AnswerPoll>().AddHostedService<AbandonedPollsTimer>();
        services.AddScoped<LeadLesson>().AddScoped<PlayScene>().AddScoped<LessonCatalog>().AddScoped<ReopenWork>();
        services.AddScoped<ReadProjection>().AddScoped<ReadLabProgress>().AddScoped<ReadExamBoard>().AddScoped<AnonymousClusters>();
        services.AddScoped<ShowProjection>().AddScoped<IPersonalData, LessonAnswersOfUser>();
        services.AddPagePart<ClassTools, PresentButton>();
    }

    public static void MapLessonPages(this IEndpointRouteBuilder site)
    {
        PresentPages.Map(site);
        LessonPages.Map(site);
    }

    public static void MapLessonApi(this IEndpointRouteBuilder api)
    {
        PresentApi.Map(api);
        LessonApi.Map(api);
    }
}
