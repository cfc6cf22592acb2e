using System.Globalization;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>
/// Compaction skips the active segment. With a short <c>segment.ms</c>, an author closes it just by typing slowly, but a replay sends
/// all lines in one batch. So the solution pauses before the last records that precede a compaction.
/// </summary>
internal static class SegmentPauses
{
    /// <summary>For anything longer the author has used Fast-forward, which is recorded.</summary>
    private const int MaxPauseMilliseconds = 300_000;

    /// <summary>With several partitions, any of the last lines may be the one that closes a segment.</summary>
    private const int MaxPausedLines = 8;

    /// <param name="steps">The steps of each, which are changed in place.</param>
    public static void Insert(IEnumerable<RecordedPart> tasks, List<List<LabStep>> steps)
    {
        foreach (var (index, task) in tasks.Index())
        {
            foreach (var topic in task.After.Topics.Where(topic => topic.Compacted > (task.Before.Topic(topic.Name)?.Compacted ?? 0)))
            {
                long age = Math.Min(ReadDuration(topic, "segment.ms"), ReadDuration(topic, "max.compaction.lag.ms"));
                var writing = steps.Take(index + 1).LastOrDefault(ofTask => ofTask.Exists(step => WritesTo(step, topic)));
                if (age <= MaxPauseMilliseconds && writing is not null)
                    PauseLastProducer(writing, topic, new(TimeSpan.FromSeconds((age / 1000) + 1)));
            }
        }
    }

    private static void PauseLastProducer(List<LabStep> steps, TopicView topic, Advance pause)
    {
        int position = steps.FindLastIndex(step => WritesTo(step, topic));
        var runs = SplitInput(steps[position], topic.Partitions.Count == 1 ? 1 : MaxPausedLines);
        bool followsPause = position > 0 && steps[position - 1] is Advance;
        steps.RemoveAt(position);
        steps.InsertRange(position, runs.SelectMany(run => new[] { pause, run }).Skip(followsPause ? 1 : 0));
    }

    /// <summary>Gives each of the last lines its own run of the producer.</summary>
    private static List<LabStep> SplitInput(LabStep step, int lastLines)
    {
        if (step is not ConsoleStep { Input: { } input } producer) return [step];
        string[] lines = input.TrimEnd('\n').Split('\n');
        var inputs = lines.TakeLast(lastLines).Prepend(string.Join('\n', lines.SkipLast(lastLines)));
        return [.. inputs.Where(text => !string.IsNullOrWhiteSpace(text)).Select(text => producer with { Input = text + "\n" })];
    }

    private static bool WritesTo(LabStep step, TopicView topic) =>
        RecordedSteps.CommandOf(step)?.Contains("-producer", StringComparison.Ordinal) == true
        && RecordedSteps.TopicsOf(step).Any(name => name == topic.Name || name.Contains('$', StringComparison.Ordinal));

    private static long ReadDuration(TopicView topic, string key) =>
        long.TryParse(topic.Config.GetValueOrDefault(key), CultureInfo.InvariantCulture, out long value) ? value : long.MaxValue;
}
