using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Admin.Demo.Simulation;

/// <summary>What one action of a simulated person runs with. Like a request, it has a service scope of its own.</summary>
internal sealed record Step(IServiceProvider Services, CancellationToken Cancellation)
{
    public DateTimeOffset Now => Get<TimeProvider>().GetUtcNow();

    public T Get<T>() where T : notnull => Services.GetRequiredService<T>();

    /// <exception cref="StepRefusedException">The use case gave no result.</exception>
    public static T Require<T>(ClassAnswer<T> answer)
        where T : notnull => answer switch
        {
            FormErrors errors => throw new StepRefusedException($"{typeof(T).Name}: {string.Join(' ', errors)}"),
            Missing => throw new StepRefusedException($"{typeof(T).Name}: not found"),
            T result => result,
        };
}

/// <summary>A use case refused what a simulated person tried.</summary>
internal sealed class StepRefusedException(string message) : Exception(message);
