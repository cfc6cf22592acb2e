namespace KafkaQuiz.Web.Platform.Host;

/// <summary>Registrations that the container has no short form for.</summary>
internal static class Registrations
{
    /// <summary>A hosted service that other services use, too. Hosted services start in the order of these calls.</summary>
    public static IServiceCollection AddHostedSingleton<T>(this IServiceCollection services)
        where T : class, IHostedService =>
        services.AddSingleton<T>().AddHostedService(provider => provider.GetRequiredService<T>());

    /// <summary>A singleton that is made from another one, or is the same object under an interface.</summary>
    public static IServiceCollection AddSingletonFrom<TSource, TService>(this IServiceCollection services, Func<TSource, TService> create)
        where TSource : notnull
        where TService : class =>
        services.AddSingleton(provider => create(provider.GetRequiredService<TSource>()));
}
