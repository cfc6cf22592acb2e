using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Insights.Levels.Json;
using KafkaQuiz.Web.Features.Insights.Levels.Pages;

namespace KafkaQuiz.Web.Features.Insights.Levels;

/// <summary>"Check my level": docs/reference/progress.md#level-check.</summary>
internal static class LevelsSetup
{
    public static void AddLevels(this IServiceCollection services)
    {
        services.AddScoped<ReadLevelChecks>().AddScoped<ReadLevelStatus>().AddScoped<StartLevelCheck>().AddScoped<AnswerLevelCheck>();
        services.AddScoped<ReadClassLevels>().AddScoped<AssignLevelChecks>().AddScoped<IClassCopyListener, AssignLevelChecks>();
        services.AddScoped<ShowLevelResult>();
        services.AddScoped<IGuestWork, LevelChecksOfUser>().AddScoped<IPersonalData, LevelChecksOfUser>();
    }

    public static void MapLevelPages(this IEndpointRouteBuilder site)
    {
        LevelPages.Map(site);
        ClassLevelPages.Map(site);
    }

    public static void MapLevelApi(this IEndpointRouteBuilder api)
    {
        LevelApi.Map(api);
        ClassLevelApi.Map(api);
    }
}
