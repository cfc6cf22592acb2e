using KafkaQuiz.Labs.Checks.Kinds;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Why a reader may not see a slot's value. A stored violation keeps these by name.</summary>
internal enum SlotKind
{
    /// <summary>A value that the check requires.</summary>
    Wanted,

    /// <summary>A required value that comes from a secret variable.</summary>
    Secret,

    /// <summary>Something observed that a task may ask for.</summary>
    Fact,

    /// <summary>A number that the check compares with.</summary>
    Amount,

    /// <summary>What Kafka's tools call something. It helps a learner to read their output, and is noise in the staff's lists.</summary>
    ToolName,

    /// <summary>Sentences that are of no use with a gap. A reader who may not see all slots within them gets the other ones.</summary>
    Whole,
}

/// <summary>What a verdict may give away, and what stands for it until the reader may know.</summary>
/// <param name="Kind">Why it may be hidden.</param>
/// <param name="Key">The value, or the name of the fact.</param>
/// <param name="Shown">The wording with the value.</param>
/// <param name="Hidden">The wording without it. It may contain further slots.</param>
internal sealed record Slot(SlotKind Kind, string Key, Wording Shown, Wording Hidden)
{
    public static Phrase ForWanted(string value, bool isSecret, Phrase shown, Phrase hidden) =>
        Create(isSecret ? SlotKind.Secret : SlotKind.Wanted, value, shown, hidden);

    /// <summary>A value that a task may state in other ways, such as "3 days", with the phrase for each.</summary>
    public static Phrase ForWanted(string value, Phrase shown, Phrase hidden, IEnumerable<(string Stated, Phrase Phrase)> restatements)
    {
        foreach (var (stated, phrase) in restatements.Reverse()) hidden = Create(SlotKind.Wanted, stated, phrase, hidden);
        return Create(SlotKind.Wanted, value, shown, hidden);
    }

    public static Phrase ForAmount(string value, bool isSecret, Phrase shown, Phrase hidden) =>
        Create(isSecret ? SlotKind.Secret : SlotKind.Amount, value, shown, hidden);

    /// <summary>A phrase that contains the fact which the check's kind declares that it gives away.</summary>
    public static Phrase ForFact(Check check, Phrase shown, Phrase hidden)
    {
        string fact = CheckKinds.For(check).FactInSlot
            ?? throw new InvalidOperationException($"{check.GetType().Name} does not declare the fact that it gives away.");
        return Create(SlotKind.Fact, fact, shown, hidden);
    }

    public static Phrase ForToolName(Phrase name) => Create(SlotKind.ToolName, "", name, Words.None);

    public static Phrase ForWhole(Phrase complete, Phrase otherwise) => Create(SlotKind.Whole, "", complete, otherwise);

    /// <summary>Stands for "2단계" or "task 2".</summary>
    public static Wording ForTask(string id) => new([new(PartKind.Task, id)]);

    public Wording ToWording() => new([new(PartKind.Slot, Slot: this)]);

    private static Phrase Create(SlotKind kind, string key, Phrase shown, Phrase hidden) =>
        new(new Slot(kind, key, shown.Ko, hidden.Ko).ToWording(), new Slot(kind, key, shown.En, hidden.En).ToWording());
}
