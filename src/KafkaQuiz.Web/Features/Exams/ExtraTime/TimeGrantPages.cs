using System.Globalization;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Exams.Live.Pages;
using Microsoft.AspNetCore.WebUtilities;

namespace KafkaQuiz.Web.Features.Exams.ExtraTime;

/// <summary>The Undo button of <see cref="TimeGrantList"/>. It leads back to the page that showed the list.</summary>
internal static class TimeGrantPages
{
    /// <summary>The query parameter with the number of members for whom a grant was just undone.</summary>
    public const string Undone = "timeUndone";

    public static void Map(IEndpointRouteBuilder classes) =>
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/time/undo", UndoAsync).PreviewLostTime();

    private static async Task<IResult> UndoAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, UndoTimeGrant undo, CancellationToken cancellationToken)
    {
        if (!Guid.TryParse(form["grant"], out var grant)) return TypedResults.NotFound();
        var members = form.ContainsKey("member") ? LivePages.Members(form) : null;

        // The preview asks before any attempt loses time.
        var request = new UndoTimeForm(grant, members, EndAttempts: true) { Sitting = form[LivePages.SittingField] };
        var answer = await undo.HandleAsync(http.User, id, assignment, request, cancellationToken);
        if (answer is Missing) return TypedResults.NotFound();

        string page = $"{ClassPages.Address(id)}/assignments/{assignment}/" + (members is [var member] ? $"members/{member}" : "time");
        string count = (answer is UndoneTime undone ? undone.Members : 0).ToString(CultureInfo.InvariantCulture);
        return new SeeOther(QueryHelpers.AddQueryString(LivePages.Back(form, id, assignment, page), Undone, count));
    }
}
