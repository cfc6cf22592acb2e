using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment.Pages;
using KafkaQuiz.Web.Features.Completion.OfClasses.Pages;

namespace KafkaQuiz.Web.Features.Completion.Deadlines.Pages;

/// <summary>Moves one learner's deadline. The staff do it on the learner's page; education managers get one without grades.</summary>
internal static class MemberDeadlinePages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/completion/{member:guid}/deadline", ShowAsync);
        classes.MapPost("{id:guid}/completion/{member:guid}/deadline", MoveAsync);
    }

    public static string Address(Guid classId, Guid memberId) => $"{ClassCompletionPages.Address(classId)}/{memberId}/deadline";

    private static Task<IResult> ShowAsync(
        HttpContext http, Guid id, Guid member, MoveDeadline move, CancellationToken cancellationToken) =>
        RenderAsync(http, id, member, move, typed: null, errors: [], cancellationToken);

    private static async Task<IResult> MoveAsync(
        HttpContext http, Guid id, Guid member, IFormCollection form, MoveDeadline move, CancellationToken cancellationToken)
    {
        string? typed = form[MoveDeadline.Field];
        var answer = await move.HandleAsync(http.User, id, member, typed, cancellationToken);
        if (answer.IsDone) return new SeeOther(Address(id, member) + "?saved=1");
        if (answer is not FormErrors errors) return TypedResults.NotFound();
        return await RenderAsync(http, id, member, move, typed, errors, cancellationToken);
    }

    private static async Task<IResult> RenderAsync(
        HttpContext http, Guid id, Guid member, MoveDeadline move, string? typed, FormErrors errors, CancellationToken cancellationToken)
    {
        if (await move.FindAsync(http.User, id, member, cancellationToken) is not var (seat, entry)) return TypedResults.NotFound();
        if (seat.IsStaff && errors.Count == 0 && CompletionDeadline.For(seat.Class, entry.Member).CompleteBy is not null)
            return TypedResults.LocalRedirect($"{LearnersLink.OfMember(id, member)}{http.Request.QueryString}#completion");

        string? movedBy = await move.FindMoverAsync(entry.Member, cancellationToken);
        return MemberDeadlinePage.Render(new()
        {
            Seat = seat,
            Entry = entry,
            MovedBy = movedBy,
            Typed = typed,
            Errors = errors,
        }).WithStatus(errors);
    }
}
