using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Events;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Platform.Events;

/// <summary>Events for other systems. docs/reference/events.md describes them.</summary>
internal static class EventsSetup
{
    public static void AddEvents(this IServiceCollection services, Settings settings)
    {
        foreach (var topic in KafkaTopic.FromSettings(settings))
            services.AddSingletonFrom<ILogger<KafkaReader>, IOutboxReader>(log => new KafkaReader(topic, settings, log));
        services.AddSingletonFrom((IEnumerable<IOutboxReader> readers) => new EventOutbox(readers.SelectMany(reader => reader.Types)));
        services.AddSingleton<LearnerEvents>().AddSingleton<ResultWriter>();
        services.AddSingleton<IResultListener>(provider =>
            new ResultEvents(provider.GetRequiredService<EventOutbox>(), provider.GetRequiredService<LearnerEvents>().TitleOf));
        services.AddScoped<IGuestWork, EventsOfUser>().AddScoped<IPersonalData, EventsOfUser>();
        services.AddHostedService<EventPublisher>();
    }
}
