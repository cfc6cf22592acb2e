namespace KafkaQuiz.Web.Features.Exams.Outages;

internal static class OutageSetup
{
    public static IServiceCollection AddLostTime(this IServiceCollection services) => services
        .AddSingleton(HeartbeatTolerance.Default)
        .AddScoped<ExtendExams>()
        .AddHostedSingleton<LostTime>()
        .AddHostedSingleton<ExamRunMonitor>();

    public static void UseLostTime(this WebApplication app) => app.UseMiddleware<LostTimeMiddleware>();
}
