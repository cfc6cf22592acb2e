namespace KafkaQuiz.EndToEnd.Support;

/// <summary>The whole browser, for journeys that need third-party cookies blocked. The headless shell cannot block them.</summary>
public sealed class FullChromium : Chromium
{
    protected override IEnumerable<string> Programs => base.Programs.Where(name => name != HeadlessShell);
}
