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
}
