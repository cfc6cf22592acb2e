using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Exams.Live.Pages;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Teaching.HelpRequests.Pages;

/// <summary>A learner's requests for help. The staff's queue of them is part of Live.</summary>
internal static class HelpPages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/labs/{session:guid}/help", ShowOwnAsync);
        // A request stores the terminals' text, which only the node that runs the cluster has.
        classes.MapPost("{id:guid}/labs/{session:guid}/help", AskAsync).WithMetadata(AtBench.Seen).TakeOnce();
        classes.MapPost("{id:guid}/labs/{session:guid}/help/withdraw", WithdrawAsync);
        WorkspacePages.Map(classes);
    }

    public static string QueueAddress(Guid id) => ClassLivePages.SectionAddress(id);

    public static string OwnAddress(OwnHelp help) => $"{ClassPages.Address(help.Class.Id)}/labs/{help.Run.Session.Id}/help";

    private static async Task<IResult> ShowOwnAsync(
        HttpContext http, Guid id, Guid session, AskForHelp ask, CancellationToken cancellationToken) =>
        await ask.ReadAsync(http.User, id, session, cancellationToken) is { } help
            ? OwnHelpPage.Render(new() { Help = help })
            : TypedResults.NotFound();

    private static async Task<IResult> AskAsync(
        HttpContext http, Guid id, Guid session, IFormCollection form, AskForHelp ask, CancellationToken cancellationToken)
    {
        var typed = new HelpForm(form["task"], form["text"]);
        var answer = await ask.HandleAsync(http.User, id, session, typed, cancellationToken);
        if (answer is Labs.LabRun run) return new SeeOther(LabPages.Address(run.Session.LabId));
        if (answer is not FormErrors errors || await ask.ReadAsync(http.User, id, session, cancellationToken) is not { } help)
            return TypedResults.NotFound();
        return OwnHelpPage.Render(new() { Help = help, Typed = typed, Errors = errors }).WithStatus(errors);
    }

    private static async Task<IResult> WithdrawAsync(
        HttpContext http, Guid id, Guid session, AskForHelp ask, CancellationToken cancellationToken) =>
        await ask.WithdrawAsync(http.User, id, session, cancellationToken) is Labs.LabRun run
            ? new SeeOther(LabPages.Address(run.Session.LabId))
            : TypedResults.NotFound();
}
