using KafkaQuiz.Content.Scenes;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>Where a newcomer goes on among the starter levels. They count towards nothing.</summary>
internal static class StarterLevels
{
    /// <summary>The first unfinished level after this one, or else the first that was left out; null if all are finished.</summary>
    public static PlaygroundScene? FindAfter(CourseContent content, CourseProgress progress, PlaygroundScene level) => content.Scenes
        .ListLevels()
        .Where(other => other.Id != level.Id && !progress.StarterLevelTimes.ContainsKey(other.Id))
        .MinBy(other => (other.Level!.Number < level.Level!.Number, other.Level.Number));

    /// <summary>The level to go on with; null unless the last thing that the learner finished was a level.</summary>
    public static PlaygroundScene? FindDue(CourseContent content, CourseProgress progress)
    {
        var times = progress.StarterLevelTimes;
        var last = content.Scenes.ListLevels().Where(level => times.ContainsKey(level.Id))
            .MaxBy(level => (times[level.Id], level.Level!.Number));
        return last is null || progress.LastWork >= times[last.Id] ? null : FindAfter(content, progress, last);
    }
}
