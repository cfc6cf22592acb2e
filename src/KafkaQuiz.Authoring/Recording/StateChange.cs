using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Texts;
using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>The cluster before and after a task. It also has the author's commands, texts and choices.</summary>
internal sealed record StateChange(RecordedEvidence Before, RecordedEvidence After)
{
    /// <summary>The cluster after the setup.</summary>
    public required RecordedEvidence Start { get; init; }

    /// <summary>The id of the task before this one; null for the first.</summary>
    public string? PreviousTask { get; init; }

    /// <summary>What that task changed.</summary>
    public StateChange? Previous { get; init; }

    /// <summary>With two dashes before every option, which the tools also take with one.</summary>
    public string Commands { get; init => field = ToolOptions.WithTwoDashes(value); } = "";

    /// <summary>The commands with the lines that they read.</summary>
    public string Typed { get; init; } = "";

    /// <summary>The task's text.</summary>
    public string Ask
    {
        get;
        init => (field, Text) = (value, new TaskText(value));
    } = "";

    /// <summary>What that text asks for.</summary>
    public TaskText Text { get; private init; } = new("");

    /// <summary>The same task without what its text gives only as an example.</summary>
    public StateChange WithoutExamples() => Text.Binding == Ask ? this : this with { Ask = Text.Binding };

    /// <summary>Where the author departs from a proposal, by its id.</summary>
    public IReadOnlyDictionary<string, CheckChoice> Choices { get; init; } = new Dictionary<string, CheckChoice>();

    /// <summary>Whether the author looked something up, then did other things, and did not look again.</summary>
    public bool LooksOnlyBeforeWork { get; init; }

    /// <summary>Whether the author used Fast-forward.</summary>
    public bool HasWaited { get; init; }

    /// <summary>The groups that the lab needs for more than reading once.</summary>
    public IReadOnlyList<string> ManagedGroups { get; init; } = [];

    public bool HasText => Ask.Length > 0;

    /// <summary>The introduction and the files.</summary>
    public string Material { get; init; } = "";

    /// <summary>By topic, how many of the records before this task a learner may lack, because they were not required.</summary>
    public IReadOnlyDictionary<string, long> Spare { get; init; } = new Dictionary<string, long>();

    /// <summary>What else the learner has been given: the introduction, earlier tasks and files.</summary>
    public string Given { get; init; } = "";

    /// <summary>What the journal recorded during the tasks before this one.</summary>
    public IReadOnlyList<JournalEvent> EarlierEvents { get; init; } = [];

    /// <summary>The ticked checks of all tasks before this one, in order.</summary>
    public IReadOnlyList<ProposedCheck> EarlierChecks { get; init; } = [];

    /// <summary>The ticked checks of the task before this one, if that task reset offsets.</summary>
    public IReadOnlyList<ProposedCheck> PreviousResetChecks { get; init; } = [];

    public IEnumerable<JournalEvent> Events => After.JournalSince(Before);

    public bool Ran(params string[] options) => options.Any(option => Commands.Contains(option, StringComparison.OrdinalIgnoreCase));

    public bool Saw(JournalKind kind, string topic) => Events.Any(entry => entry.Kind == kind && entry.Topic == topic);

    public bool Reconfigured(string topic) =>
        Events.Any(entry => entry is { Kind: JournalKind.Topic, What: "configs" } && entry.Topic == topic);

    public bool Asks(params string[] words) => words.Any(word => HasWord(Ask, word, StringComparison.OrdinalIgnoreCase));

    public DecidedCheck Decide(ProposedCheck proposal) => new(proposal, Choices.GetValueOrDefault(proposal.Id) ?? new(), this);

    /// <summary>Whether the learner can read a value somewhere, or copy it from a record.</summary>
    public bool Tells(string value) =>
        HasWord(Ask, value, StringComparison.Ordinal) || HasWord(Given, value, StringComparison.Ordinal) || IsCopied(value);

    /// <summary>The same topic before the task; null if it was created since.</summary>
    public TopicView? Old(TopicView topic) => Before.Topic(topic.Name) is { } old && old.Id == topic.Id ? old : null;

    public IEnumerable<RecordSeen> NewRecords(TopicView topic)
    {
        var old = Old(topic);
        return topic.Records.Where(record => record.Offset >= (old?.Partition(record.Partition)?.End ?? 0));
    }

    public long SpareBefore(TopicView topic) => Old(topic) is null ? 0 : Spare.GetValueOrDefault(topic.Name);

    /// <summary>Whether all of its records are the setup's, and hence the same for every learner.</summary>
    public bool IsPrepared(TopicView topic) => Start.Topic(topic.Name)?.End == topic.End;

    /// <summary>Whether learners will have a topic or group too: the setup makes it, or a text names it.</summary>
    public bool IsKnown(string name) => Start.Topic(name) is not null || Start.Group(name) is not null || Tells(name);

    /// <summary>Whether a producer or consumer created it by a mistyped name, and the author went on with another topic.</summary>
    public bool IsStray(string topic)
    {
        bool isCreated = Commands.Replace("\\\n", " ", StringComparison.Ordinal).Split('\n').Any(command =>
            command.Contains("--create", StringComparison.Ordinal)
            && (HasWord(command, topic, StringComparison.Ordinal) || command.Contains('$', StringComparison.Ordinal)));
        var lastUse = Events.LastOrDefault(entry => entry.Kind is JournalKind.Written or JournalKind.Read);
        return Before.Topic(topic) is null && !isCreated && !IsKnown(topic) && lastUse is not null && lastUse.Topic != topic;
    }

    /// <summary>What makes a journal check ignore earlier events; null if there were none.</summary>
    public Since? Since(Func<JournalEvent, bool> isCounted) => Before.Journal.Any(isCounted) ? new Since(PreviousTask) : null;

    /// <summary>The grader's verdict on a check of this task, in the state at its beginning or any later one.</summary>
    public bool Holds(Check check, RecordedEvidence state) =>
        CheckGrading.Evaluate(check, TaskScene.For(check, state, this)).Outcome == CheckOutcome.Holds;

    /// <summary>Korean particles may follow a word directly, so only ASCII letters and digits continue one.</summary>
    public static int CountWord(string text, string word, StringComparison comparison)
    {
        if (word.Length == 0) return 1;
        int count = 0;
        for (int at = text.IndexOf(word, comparison); at >= 0; at = text.IndexOf(word, at + 1, comparison))
        {
            int end = at + word.Length;
            bool begins = at == 0 || !char.IsAsciiLetterOrDigit(text[at - 1]);
            if (begins && (end == text.Length || !char.IsAsciiLetterOrDigit(text[end]))) count++;
        }

        return count;
    }

    private static bool HasWord(string text, string word, StringComparison comparison) => CountWord(text, word, comparison) > 0;

    /// <summary>A value that the task sends to the very topic that has it was typed again by chance.</summary>
    public bool IsCopied(string value) => Ran("console-consumer") && Start.Topics.Any(topic =>
        topic.Records.Any(record => record.Key == value || record.Value == value) && !Saw(JournalKind.Written, topic.Name));
}
