using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>
/// Figures by their question's hash: of the current content, else as an attempt kept it. The course's never change, so browsers keep them.
/// An instructor's are checked with every request.
/// </summary>
internal static class FigureEndpoint
{
    public static void MapFigures(this IEndpointRouteBuilder site) => site.MapGet("/figures/{hash:length(64)}", HandleAsync).ExcludeFromDescription();

    private static async Task<Results<FileContentHttpResult, NotFound>> HandleAsync(
        HttpContext http, string hash, CurrentCourse course, ShownFigures figures, IPrivateFigures privateFigures,
        KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        var question = course.Content.QuestionByHash(hash);
        var figure = question is not null
            ? figures.Of(question)
            : await database.Set<ShownFigure>().AsNoTracking().SingleOrDefaultAsync(shown => shown.ContentHash == hash, cancellationToken);
        if (figure is null) return TypedResults.NotFound();
        string? privateId = question is null ? await privateFigures.FindQuestionAsync(hash, cancellationToken) : null;
        if (privateId is not null && !await privateFigures.MaySeeAsync(http.User, privateId, cancellationToken))
            return TypedResults.NotFound();

        http.Response.Headers.CacheControl = privateId is null ? "public, max-age=31536000, immutable" : "private, no-cache";
        // An SVG opened by itself is a document: it may do nothing.
        http.Response.Headers.ContentSecurityPolicy = "default-src 'none'; style-src 'unsafe-inline'; sandbox";
        return TypedResults.File(figure.Bytes, figure.MediaType);
    }
}
