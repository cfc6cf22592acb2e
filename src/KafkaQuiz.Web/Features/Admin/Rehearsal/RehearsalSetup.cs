namespace KafkaQuiz.Web.Features.Admin.Rehearsal;

/// <summary>Has the code of an exam compiled before a large class starts it (docs/guides/en/operator.md, "How large").</summary>
internal static class RehearsalSetup
{
    public static void AddExamRehearsal(this IServiceCollection services, Settings settings)
    {
        services.AddSingleton<ExamRehearsal>();
        if (settings.RehearsesExams) services.AddHostedService<RehearsalTimer>();
    }
}
