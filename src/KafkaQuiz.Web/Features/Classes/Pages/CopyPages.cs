using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Pages;

/// <summary>The page on which an instructor copies a class to the next term.</summary>
internal static class CopyPages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/copy", ShowAsync);
        classes.MapPost("{id:guid}/copy", CopyAsync).TakeOnce();
    }

    private static async Task<IResult> ShowAsync(HttpContext http, Guid id, CopyClass copy, CancellationToken cancellationToken) =>
        await PageAsync(http, id, copy, null, [], cancellationToken);

    private static async Task<IResult> CopyAsync(HttpContext http, Guid id, IFormCollection form, CopyClass copy, CancellationToken cancellationToken)
    {
        if (await copy.OfferAsync(http.User, id, cancellationToken) is not (var seat, _)) return TypedResults.NotFound();
        var typed = new CopyForm(form["name"], form["term"], form["firstDay"], form["newFirstDay"])
        {
            Drafts = CopyForm.MakesDrafts(seat.Class),
        };
        return await copy.HandleAsync(http.User, id, typed, cancellationToken) switch
        {
            Data.Classes.Classroom classroom => new SeeOther(ClassPages.Address(classroom.Id)),
            FormErrors errors => await PageAsync(http, id, copy, typed, errors, cancellationToken),
            Missing => TypedResults.NotFound(),
        };
    }

    private static async Task<IResult> PageAsync(HttpContext http, Guid id, CopyClass copy, CopyForm? typed, FormErrors errors, CancellationToken cancellationToken) =>
        await copy.OfferAsync(http.User, id, cancellationToken) is (var seat, var offered)
            ? CopyClassPage.Render(new(seat, typed ?? offered, errors)).WithStatus(errors)
            : TypedResults.NotFound();
}
