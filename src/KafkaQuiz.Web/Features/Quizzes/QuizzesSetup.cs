using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Quizzes.MockExams;
using KafkaQuiz.Web.Features.Quizzes.Pages;
using KafkaQuiz.Web.Features.Quizzes.Preview;
using KafkaQuiz.Web.Platform.Markdown;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>Practices and quizzes: their use cases, pages and API.</summary>
internal static class QuizzesSetup
{
    public static void AddQuizzes(this IServiceCollection services, Settings settings)
    {
        services.AddSingleton<MarkdownHtml>();
        services.AddSingleton<ShownVariants>();
        services.AddSingleton(new ShownFigures(Path.Combine(settings.Content, "questions")));
        if (settings.Preview) services.AddSingletonFrom((TimeProvider time) => new ContentWatch(settings.Content, time));
        services.AddSingleton<PublishedBankCache>();
        services.AddSingleton<KeptQuestions>();
        services.AddScoped<PublishedBanks>();
        services.AddScoped<AttemptReader>();
        services.AddScoped<GradeAttempt>();
        services.AddScoped<GradeDeferredAnswers>();
        services.AddScoped<StartAttempt>();
        services.AddScoped<SaveResponses>();
        services.AddScoped<CheckAnswer>();
        services.AddScoped<TryAgain>();
        services.AddKeyedSingleton<RequestQueue>(SubmitAttempt.QueueKey);
        services.AddScoped<SubmitAttempt>();
        services.AddScoped<RetryWrong>();
        services.AddSingleton<ExamineeKeys>();
        services.AddSingleton<DeviceLog>();
        services.AddSingleton<RecentAttempts>();
        services.AddScoped<ListAttempts>().AddScoped<FirstStep>();
        services.AddScoped<ReadGains>();
        services.AddScoped<AttemptClock>();
        services.AddScoped<ReadMockExams>().AddScoped<StartMockExam>().AddScoped<FlagQuestion>();
        services.AddScoped<IGuestWork, AttemptsOfUser>();
        services.AddScoped<IPersonalData, AttemptsOfUser>();
    }

    public static void MapQuizPages(this IEndpointRouteBuilder site, Settings settings)
    {
        site.MapAttemptPages();
        MockExamPages.Map(site);
        site.MapFigures();
        if (settings.Preview) site.MapPreview();
    }
}
