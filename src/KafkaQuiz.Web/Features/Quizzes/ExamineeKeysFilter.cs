using KafkaQuiz.Web.Features.Quizzes.Pages;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>Applies <see cref="ExamineeKeys"/> to routes that read one question.</summary>
internal static class ExamineeKeysFilter
{
    /// <summary>
    /// Answers 403 if the question (the route's <c>section</c> and <c>name</c>, or a <c>question</c> field)
    /// is withheld from the user. It replaces the result, so a handler that changes anything must ask <see cref="ExamineeKeys"/> itself.
    /// </summary>
    public static TBuilder WithholdKeysFromExaminees<TBuilder>(this TBuilder routes)
        where TBuilder : IEndpointConventionBuilder =>
        routes.AddEndpointFilter(async (context, next) =>
        {
            // The handler's own refusal comes first. Otherwise any learner could probe which questions the exam asks.
            var result = await next(context);
            var inner = result is INestedHttpResult nested ? nested.Result : result;
            if (inner is IStatusCodeHttpResult { StatusCode: StatusCodes.Status404NotFound }) return result;
            return await IsWithheldAsync(context.HttpContext) ? Refuse(context.HttpContext) : result;
        });

    private static async Task<bool> IsWithheldAsync(HttpContext http)
    {
        var keys = http.RequestServices.GetRequiredService<ExamineeKeys>();
        var (request, route) = (http.Request, http.Request.RouteValues);
        if (route["section"] is string section && route["name"] is string name)
            return await keys.WithholdsAsync(http.User, $"{section}/{name}", http.RequestAborted);
        string? question = HttpMethods.IsPost(request.Method) && request.HasFormContentType ? request.Form["question"] : request.Query["question"];
        return await keys.WithholdsAsync(http.User, question, http.RequestAborted);
    }

    /// <summary>The refusal as a page or as a problem, by the address.</summary>
    public static IResult Refuse(HttpContext http) => http.Request.Path.StartsWithSegments("/api", StringComparison.OrdinalIgnoreCase)
        ? TypedResults.Problem(ExamineeKeys.Refusal, statusCode: StatusCodes.Status403Forbidden)
        : new RazorComponentResult<KeyWithheld> { StatusCode = StatusCodes.Status403Forbidden };
}
