using KafkaQuiz.Basics;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>
/// An author who shortens the retention for a while may wait for its next check, or meet it by chance. Neither is recorded, so the
/// solution lets one check pass before it restores the setting.
/// </summary>
internal static class RetentionPauses
{
    /// <param name="steps">The steps of each, which are changed in place.</param>
    public static void Insert(IEnumerable<RecordedPart> tasks, List<List<LabStep>> steps)
    {
        foreach (var (task, ofTask) in tasks.Zip(steps))
        {
            bool isChangedAfterExpiry = task.After.JournalSince(task.Before)
                .SkipWhile(entry => entry is not { Kind: JournalKind.Deleted, What: "retention" })
                .Any(entry => entry is { Kind: JournalKind.Topic, What: "configs" });
            int restoring = ofTask.FindLastIndex(ChangesRetention);
            if (isChangedAfterExpiry && restoring >= 0) ofTask.Insert(restoring, new Advance(TimeSpan.FromMinutes(6)));
        }
    }

    private static bool ChangesRetention(LabStep step) => RecordedSteps.CommandOf(step) is { } command
        && command.Contains("-alter", StringComparison.Ordinal) && command.Contains("retention.", StringComparison.Ordinal);
}
