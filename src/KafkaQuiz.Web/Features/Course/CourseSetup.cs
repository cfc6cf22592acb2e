using KafkaQuiz.Content;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course.OwnNotes;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>The course: its content and how far learners are.</summary>
internal static partial class CourseSetup
{
    public static void AddCourse(this IServiceCollection services, Settings settings)
    {
        services.AddSingleton<ContentSource>(ContentLoader.LoadForLearners);
        services.AddSingletonFrom((ContentSource read) => read(settings.Content, new ContentCache(CacheOf(settings))));
        services.AddSingletonFrom((LoadedContent loaded) => new CurrentCourse(loaded.Content!));
        services.AddScoped<GradeHistory>();
        services.AddScoped<ProgressReader>();
        services.AddScoped<ReadWeek>();
        services.AddScoped<ChooseChapter>();
        services.AddScoped<NoteCatalog>().AddScoped<NoteReadings>().AddScoped<IPersonalData, NoteReadings>();
        services.AddScoped<ChooseGoal>().AddScoped<IGuestWork, GoalOfUser>().AddScoped<IPersonalData, GoalOfUser>();
    }

    // The installed package brings along what was read of its course (Package.targets).
    private static string CacheOf(Settings settings)
    {
        var packaged = Path.Combine(settings.Content, "cache");
        return Directory.Exists(packaged) ? packaged : Path.Combine(settings.Data, "cache", "content");
    }

    /// <summary>Reads the content on another thread, while the database and the endpoints are prepared.</summary>
    public static Task<LoadedContent> ReadCourseAsync(this WebApplication app) => Task.Run(app.Services.GetRequiredService<LoadedContent>);

    /// <summary>Logs what was read and what was left out.</summary>
    /// <returns>False where there is no course to serve; the log says why.</returns>
    public static bool CheckCourse(this WebApplication app, LoadedContent loaded)
    {
        foreach (var fault in loaded.Faults)
        {
            string text = fault.In(Language.Ko);
            if (fault.Severity == FaultSeverity.Error) LogLeftOut(app.Logger, text);
            else LogWarning(app.Logger, text);
        }

        if (loaded.Content is not { } content) return false;
        LogLoaded(app.Logger, content.Full.Questions.Count, content.Full.Labs.Count, content.Version[..12]);
        return true;
    }

    [LoggerMessage(LogLevel.Error, "Content left out: {Fault}")]
    private static partial void LogLeftOut(ILogger logger, string fault);

    [LoggerMessage(LogLevel.Warning, "Content: {Fault}")]
    private static partial void LogWarning(ILogger logger, string fault);

    [LoggerMessage(LogLevel.Information, "Content: {Questions} questions, {Labs} labs, version {Version}")]
    private static partial void LogLoaded(ILogger logger, int questions, int labs, string version);
}
