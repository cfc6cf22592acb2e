using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Web.Features.Lti.Embedding;

/// <summary>The middleware for <see cref="EmbeddedRequests"/>.</summary>
internal sealed class AllowLmsFrames(RequestDelegate next, IDatabaseReader reader)
{
    public async Task InvokeAsync(HttpContext http)
    {
        http.KeepPartition();
        if (http.FindEmbeddingLms() is { } id && !http.Request.Path.StartsWithSegments("/admin"))
        {
            var lms = await reader.ReadLatestAsync(state => LaunchStatements.FindRegistrationAsync(state, id), http.RequestAborted);
            if (lms is { DisabledAt: null }) http.AllowedOrigins().FrameAncestors = lms.Sites();
        }

        await next(http);
    }
}
