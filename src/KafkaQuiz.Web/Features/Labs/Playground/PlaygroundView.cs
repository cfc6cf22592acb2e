using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Playground;

/// <summary>What the page of a running playground shows.</summary>
public sealed class PlaygroundView
{
    internal PlaygroundView(PlaygroundSession session, PracticeBench bench, PracticePicture picture) =>
        (Session, Bench, Picture) = (session, bench, picture);

    public PlaygroundSession Session { get; }

    public PracticePicture Picture { get; }

    internal PracticeBench Bench { get; }

    /// <summary>Where the playground's own forms are sent.</summary>
    internal string Path => $"{PlaygroundPages.Address}/sessions/{Session.Id}";

    /// <summary>Where the forms of its terminals, files and brokers are sent.</summary>
    internal string PracticePath => $"{LabPages.Address(LabSession.PlaygroundId)}/sessions/{Session.Id}";

    internal string Stream => $"/labs/sessions/{Session.Id}/live?from={TerminalPositions.FormatEnds(Bench.Bench.Terminals)}";
}
