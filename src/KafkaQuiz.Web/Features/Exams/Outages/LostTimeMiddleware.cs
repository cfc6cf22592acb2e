using KafkaQuiz.Data.Engines;

namespace KafkaQuiz.Web.Features.Exams.Outages;

/// <summary>The first request after an outage may be an answer that waited in a browser. It must find its attempt extended.</summary>
internal sealed class LostTimeMiddleware(RequestDelegate next, LostTime lostTime, ExamRunMonitor runs, IDatabaseEngine engine)
{
    /// <summary>The routes that act on an exam's deadline, or show what is released after it.</summary>
    private static readonly PathString[] ExamRoutes = ["/attempts", "/lab-sessions", "/labs", "/classes"];

    public Task InvokeAsync(HttpContext http) => IsExamRoute(http.Request.Path) ? ServeAsync(http) : next(http);

    private async Task ServeAsync(HttpContext http)
    {
        try
        {
            await lostTime.EnsureGivenBackAsync();
            await runs.EnsureGivenBackAsync();
            await next(http);
        }
        catch (Exception exception) when (engine.FaultOf(exception) is { } fault)
        {
            lostTime.ReportFailure(fault);
            throw;
        }
    }

    private static bool IsExamRoute(PathString path)
    {
        var route = path.StartsWithSegments("/api/v1", out var rest) ? rest : path;
        return Array.Exists(ExamRoutes, prefix => route.StartsWithSegments(prefix));
    }
}
