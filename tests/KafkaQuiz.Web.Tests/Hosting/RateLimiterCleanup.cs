using System.Reflection;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace KafkaQuiz.Web.Tests.Hosting;

/// <summary>
/// Disposes of a host's rate limiters, which ASP.NET Core never does. Each has a timer that fires ten times a second and keeps the whole
/// stopped host in memory. The middleware does not expose them, so they are found by reflection.
/// </summary>
internal sealed class RateLimiterCleanup : IStartupFilter
{
    public List<PartitionedRateLimiter<HttpContext>> Limiters { get; } = [];

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
    {
        app.Use(pipeline =>
        {
            Limiters.AddRange(Middleware(pipeline, []).SelectMany(FieldValues).OfType<PartitionedRateLimiter<HttpContext>>());
            return pipeline;
        });
        next(app);
    };

    public void Stop() => Limiters.ForEach(limiter => limiter.Dispose());

    /// <summary>Each step of a pipeline holds the next one in a field.</summary>
    private static IEnumerable<object> Middleware(RequestDelegate pipeline, HashSet<object> visited)
    {
        if (pipeline.Target is not { } step || !visited.Add(step)) return [];
        return FieldValues(step).OfType<RequestDelegate>().SelectMany(next => Middleware(next, visited)).Prepend(step);
    }

    private static IEnumerable<object?> FieldValues(object owner)
    {
        const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        for (var type = owner.GetType(); type is not null; type = type.BaseType)
        {
            foreach (var member in type.GetFields(Declared)) yield return member.GetValue(owner);
        }
    }
}
