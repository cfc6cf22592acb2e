namespace KafkaQuiz.Web.Features.Teaching.Lessons.Pages;

/// <summary>Shows the projector page, or the presenter view.</summary>
internal sealed class ShowProjection(ReadProjection projection, LessonCatalog catalog)
{
    public async Task<IResult> HandleAsync(HttpContext http, Guid id, FormErrors errors)
    {
        if (await projection.HandleAsync(http.User, id, http.RequestAborted) is not { } shown) return TypedResults.NotFound();

        // A bank's questions are private until they are asked, so the projector never lists them.
        bool isPresenter = PresentPages.IsPresenterView(http.Request);
        string? bank = isPresenter ? http.Request.Query["bank"].FirstOrDefault() : null;
        string? search = bank is null ? null : http.Request.Query["search"].FirstOrDefault()?.Trim();
        var menu = await catalog.ReadMenuAsync(http.User, shown.Lesson, bank, search, http.RequestAborted);
        return PresentPage.Render(new(shown, menu, isPresenter, errors))
            .WithStatus(errors);
    }
}
