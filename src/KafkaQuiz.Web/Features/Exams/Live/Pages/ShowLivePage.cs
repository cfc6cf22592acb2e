using KafkaQuiz.Web.Features.Exams.ExtraTime;

namespace KafkaQuiz.Web.Features.Exams.Live.Pages;

/// <summary>The live view of an assignment. Its details are read outside the transaction of a form that was refused.</summary>
internal sealed class ShowLivePage(ReadLive read, SendMessage messages, Scoped<ReadLiveDetails> details)
{
    public async Task<IResult> HandleAsync(
        HttpContext http, Guid id, Guid assignment, FormErrors errors, MessageForm? typed = null, GivenTime? given = null)
    {
        var cancellationToken = http.RequestAborted;
        if (await read.HandleAsync(http.User, id, assignment, cancellationToken) is not (var seat, var whole))
            return TypedResults.NotFound();
        var board = whole.GetSitting(LivePages.ReadSittingKey(http.Request));
        return LivePage.Render(new()
        {
            Seat = seat,
            Board = board,
            Details = await details.RunAsync(reader => reader.HandleAsync(board, cancellationToken)),
            Slice = LiveSlice.Of(board, http.Request.Query).Including(board, typed?.Members ?? []),
            Sent = await messages.SentAsync(assignment, cancellationToken),
            Errors = errors,
            Typed = typed,
            Given = given?.Members,
            HandedIn = given?.HandedIn ?? 0,
            Submitted = TypedNumber.Whole(http.Request.Query[LivePages.SubmittedParameter].ToString()),
        }).WithStatus(errors);
    }

    /// <summary>The page again, for a button that needs ticked learners and got none.</summary>
    public Task<IResult> AskForSelectionAsync(HttpContext http, Guid id, Guid assignment) =>
        HandleAsync(http, id, assignment, new("", T("먼저 표에서 학습자를 선택하세요.", "Select learners in the table first.")));
}
