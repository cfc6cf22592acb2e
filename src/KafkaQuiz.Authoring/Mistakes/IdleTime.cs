using System.Globalization;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>
/// Takes the waiting out of an attempt. A console consumer waits in real time for records that no other step is going to write, and a
/// lab is replayed dozens of times while its author watches.
/// </summary>
internal sealed class IdleTime(IReadOnlyList<LabStep?> steps)
{
    private const string Consumer = "kafka-console-consumer";

    /// <summary>With these, rebalances and commits take a fraction of a second instead of three and five seconds.</summary>
    public static IReadOnlyDictionary<string, string> ConsumerDefaults { get; } = new Dictionary<string, string>
    {
        ["heartbeat.interval.ms"] = "100",
        ["auto.commit.interval.ms"] = "100",
    };

    /// <summary>False if something may write records or send signals while a consumer waits: then the timing matters.</summary>
    public bool CanBeSkipped { get; } = !steps.OfType<ConsoleStep>().Any(ActsInBackground);

    /// <summary>Whether a command runs on beside later steps. Only then can a slow machine delay what a <c>wait</c> is for.</summary>
    public bool HasBackground => !CanBeSkipped || steps.Any(step => step is ConsoleStep { Background: true });

    /// <summary>The steps that have the same effect as <paramref name="step"/>, without its waiting.</summary>
    public IEnumerable<LabStep> Skip(LabStep step)
    {
        if (!CanBeSkipped || step is not ConsoleStep { Background: false } console) return [step];

        // A jump of the clock would end the sessions of consumers in the background.
        bool canJump = !HasBackground;
        var line = new CommandLine(console.Run);
        if (canJump && line.Tokens is [{ Value: "sleep" }, var time] && int.TryParse(time.Value, CultureInfo.InvariantCulture, out int seconds))
            return [new Advance(TimeSpan.FromSeconds(Math.Min(seconds, console.Seconds)))];
        if (!line.IsOneCommand || !line.Runs(Consumer)) return [step];

        var untilIdle = console with { UntilIdle = true };
        bool hasTimeout = int.TryParse(line.WordAfter("--timeout-ms"), CultureInfo.InvariantCulture, out int timeout);
        if (!canJump || !hasTimeout || line.Has("--max-messages")) return [untilIdle];
        return [untilIdle, new Advance(TimeSpan.FromMilliseconds(Math.Min(timeout, console.Seconds * 1000)))];
    }

    private static bool ActsInBackground(ConsoleStep step)
    {
        var line = new CommandLine(step.Run);
        bool onlyReads = line.IsSimple && (line.Runs(Consumer) || line.Text == "true");
        return line.Has("&") || (step.Background && !onlyReads);
    }
}
