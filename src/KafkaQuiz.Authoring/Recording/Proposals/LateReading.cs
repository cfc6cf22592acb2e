using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Basics;
using KafkaQuiz.Content.Labs.Checks;

namespace KafkaQuiz.Authoring.Recording.Proposals;

/// <summary>
/// Lets learners send the records of several tasks and read them all at the end. The first task that requires reading is then done last,
/// so a check that counts from it needs the <c>earlier</c> argument to see the work that came before.
/// </summary>
internal static class LateReading
{
    /// <summary>The row's check, with <c>earlier</c> where it applies.</summary>
    public static Check Allow(RecordedTask task, DecidedCheck row)
    {
        var (check, change) = (row.Adjusted.Check, task.Change);
        bool countsSinceTask = check is EndOffset { Since.Task: not null, Partition: null }
            or GroupRead { Since.Task: not null, Partition: null, Consumers: null, Showing: null };
        if (!countsSinceTask) return check;

        // Counting more records could break an upper bound.
        if (row.Adjusted.Amount is { Max: < long.MaxValue }) return check;
        if (change.After.Topic(check.FindTopic()) is not { } topic || change.Old(topic) is not { } old) return check;
        if (!change.EarlierChecks.Any(earlier => earlier.Check is GroupRead) || MustReadFirst(task, topic)) return check;

        return check is EndOffset sending
            ? sending with { Earlier = ForSending(task, old, row) }
            : (GroupRead)check with { Earlier = ForReading(change, topic, row) };
    }

    /// <summary>The first of the tasks, up to this one, that follow the author's previous reading of a topic.</summary>
    public static StateChange FindFirstUnread(StateChange change, string topic)
    {
        while (change.Previous is { } previous && !previous.Saw(JournalKind.Read, topic) && IsKept(previous, topic)) change = previous;
        return change;
    }

    private static bool IsKept(StateChange change, string name) => change.After.Topic(name) is { } topic && change.Old(topic) is not null;

    private static bool MustReadFirst(RecordedTask task, TopicView topic) =>
        task.Ticked.Any(rule => rule.Check is InOrder { First: "read" } order && order.Topic == topic.Name);

    private static EarlierRecords ForSending(RecordedTask task, TopicView old, DecidedCheck row)
    {
        long required = old.End - task.Change.SpareBefore(old);

        // Where the task dictates every record, an earlier task's surplus cannot pass for them.
        int dictated = task.Ticked.Where(check => !check.HoldsIn(task.Part.Before, task.Change))
            .SelectMany(check => check.Check.Everything())
            .Count(check => check is RecordCount { Value: not null } records && records.Topic == old.Name);
        return new(required, dictated >= row.Adjusted.Amount?.Min ? required : old.End);
    }

    /// <returns>Null if nothing was sent since the previous reading, so that the task is to read again.</returns>
    private static EarlierRecords? ForReading(StateChange change, TopicView topic, DecidedCheck row)
    {
        long expected = FindFirstUnread(change, topic.Name).Before.Topic(topic.Name)?.End ?? 0;
        if (expected >= topic.End) return null;

        long others = topic.End - RecordNeeds.Spare(change, topic) - (row.Proposed.Amount?.Number ?? 1);
        return new(Math.Clamp(others, 0, expected), expected);
    }
}
