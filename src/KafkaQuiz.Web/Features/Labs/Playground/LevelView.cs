using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Workbench;
using KafkaQuiz.Workbench.Playground;

namespace KafkaQuiz.Web.Features.Labs.Playground;

/// <summary>What the page of a level shows.</summary>
/// <param name="Session">The playground in which it is played.</param>
/// <param name="Now">Its cluster as it is.</param>
/// <param name="Line">The last line that was entered.</param>
/// <param name="Output">What that line printed.</param>
public sealed record LevelView(PlaygroundSession Session, Sketch Now, string Line, string Output)
{
    private const int MaxOutputLength = 1500;

    /// <summary>The first line of the tool's complaint; empty if it had none.</summary>
    public string Error { get; init; } = "";

    /// <summary>A line in <c>typed</c> that was refused without running is kept too, and has no output.</summary>
    internal static async Task<LevelView> ReadAsync(
        PlaygroundSession session, SceneLevel level, LabEnvironment bench, bool hasFailed, string? typed)
    {
        var now = await LevelSketch.DrawAsync(bench, level.Shows);
        var (line, output, error) = LevelDriver.ReadLastCommand(bench, withErrors: hasFailed);
        if (typed is not null && PlaygroundAction.Tidy(typed) != line) return new(session, now, typed, "");
        return new(session, now, line, Shorten(output)) { Error = Shorten(error) };
    }

    private static string Shorten(string text) => text.Length > MaxOutputLength ? text[..MaxOutputLength] + "…" : text;
}
