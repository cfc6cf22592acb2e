namespace KafkaQuiz.Web.Platform.Messages;

/// <summary>
/// What reaches a learner's open lab or quiz page from the staff: messages and changes of time. <c>Classes</c> makes them.
/// </summary>
internal static class MessagesSetup
{
    public static void AddMessages(this IServiceCollection services)
    {
        services.AddSingleton<OwnMessages>();
        services.AddSingleton<ClockStreams>();
        services.AddHostedSingleton<ClockWatch>();
    }
}
