using KafkaQuiz.Web.Features.Classes.Json;
using KafkaQuiz.Web.Features.Home.Search;
using KafkaQuiz.Web.Features.Teaching.Learners;
using KafkaQuiz.Web.Features.Teaching.Today;

namespace KafkaQuiz.Web.Features.Home;

/// <summary>The pages that combine several features. Nothing depends on this feature.</summary>
internal static class HomeSetup
{
    public static void AddHome(this IServiceCollection services) =>
        services.AddScoped<ReadDashboard>().AddScoped<ReadUnderstanding>().AddScoped<ReadTaughtClasses>().AddScoped<ReadOwnDetails>()
            .AddScoped<ReadHomePage>().AddScoped<ReadChapterPage>().AddScoped<ReadSectionPage>().AddScoped<ReadProgressPage>()
            .AddScoped<ReadOwnClasses>().AddScoped<LearnerPages>().AddScoped<SearchSite>().AddSingleton<NoteIndexes>();

    public static void MapHomeApi(this IEndpointRouteBuilder api) => DashboardApi.Map(ClassApi.MapGroup(api));

    public static void MapHomePages(this IEndpointRouteBuilder site)
    {
        site.MapCoursePages();
        ClassHomePage.Map(site);
        LearnerPages.Map(site);
        LearnerView.Map(site);
    }
}
