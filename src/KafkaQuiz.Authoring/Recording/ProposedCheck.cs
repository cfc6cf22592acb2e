using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>A check that describes one outcome of a task, with a sentence that says the same.</summary>
internal sealed partial record ProposedCheck
{
    /// <summary>Where the <see cref="Amount"/> stands in the <see cref="Template"/>.</summary>
    public const string Slot = "\uE010";

    /// <summary>The <see cref="ValueName"/> of the row that counts what was sent to a topic.</summary>
    public const string RecordsName = "records";

    private readonly Check _check;

    /// <summary>A check on a number, which the author can adjust.</summary>
    public ProposedCheck(Check check, Amount? amount, LocalizedText template)
    {
        (_check, Amount, Template) = (check, amount, template);
        var written = WrittenCheck.Of(check);
        Id = $"{written.Kind}-{written.Digest}";
    }

    /// <summary>A check with nothing to adjust.</summary>
    public ProposedCheck(Check check, LocalizedText sentence)
        : this(check, null, sentence)
    {
    }

    /// <summary>Stays the same when the amount changes.</summary>
    public string Id { get; }

    public Amount? Amount { get; init; }

    /// <summary>The sentence, with names in backticks.</summary>
    public LocalizedText Template { get; }

    /// <summary>Whether it is ticked until the author decides.</summary>
    public bool IsRecommended { get; init; } = true;

    /// <summary>What it allows until the author decides, if that is more than what was done.</summary>
    public CheckChoice? Default { get; init; }

    /// <summary>Why it is not ticked, or has a <see cref="Default"/>; null if the text had no part in that.</summary>
    public LocalizedText? Reason { get; init; }

    /// <summary>Whether the task's text is known to ask for it.</summary>
    public bool IsStated { get; init; }

    /// <summary>What a text calls its value, as in <c>{partitions}</c>; null if no text can hold it.</summary>
    public string? ValueName { get; init; }

    /// <summary>Null unless it is one check about a topic.</summary>
    public string? Topic => _check.FindTopic();

    /// <summary>The check for the choice "any". Without it, a number only has to change in the same direction as the author's.</summary>
    public ProposedCheck? AnyValue { get; init; }

    /// <summary>The keys, values or field names of the author's records that it requires.</summary>
    public IReadOnlyList<string> Contents { get; init; } = [];

    /// <summary>It is about the order or the method of the work, not its result.</summary>
    public bool IsRule { get; init; }

    /// <summary>It holds only for a time, such as while a program runs.</summary>
    public bool IsTransient { get; init; }

    /// <summary>Whether a later task may make it false for a learner, even if it holds after the author's solution.</summary>
    public Predicate<StateChange> IsUpsetBy { get; init; } = _ => false;

    /// <summary>Set if the commands aim at this outcome but did not reach it: what the author can do.</summary>
    public LocalizedText? Shortfall { get; init; }

    /// <summary>A consequence of requiring it that its sentence does not show.</summary>
    public LocalizedText? Caveat { get; init; }

    /// <summary>It comes true some time after the last command, as retention does.</summary>
    public bool IsDelayed { get; init; }

    /// <summary>
    /// The partition whose leader must fail, and that leader in this cluster. An empty topic means the active controller.
    /// </summary>
    public (string Topic, int Partition, int Broker)? FailedLeader { get; init; }

    /// <summary>With its amount, and with the author's own names.</summary>
    public Check Check => Amount?.ApplyTo(_check) ?? _check;

    /// <summary>Its amount is the size of a record, not their number.</summary>
    private bool IsOfSize => _check is RecordCount { ValueBytes: not null };

    /// <summary>The template with its English noun in the singular or plural of the present amount.</summary>
    public LocalizedText FittedTemplate =>
        new(Template.Ko, CountedNoun().Replace(Template.En, (Amount?.UpTo ?? Amount?.Number) == 1 ? "$1" : "$1s"));

    /// <summary>The sentence with "N" for its amount, so that it is true of every comparison and number.</summary>
    public LocalizedText GeneralSentence => new(Fill(Template.Ko, "N"), Fill(CountedNoun().Replace(Template.En, "$1s"), "N"));

    public LocalizedText Sentence => Amount is { } amount
        ? new(Fill(Template.Ko, amount.Phrase.Ko), Fill(FittedTemplate.En, amount.Phrase.En))
        : Template;

    /// <summary>As in a lab's YAML, but with concrete names and unescaped braces; see <see cref="LabNames.InCheck"/>.</summary>
    public WrittenCheck Write() => WrittenCheck.Of(Check);

    /// <inheritdoc cref="StateChange.Holds"/>
    public bool HoldsIn(RecordedEvidence state, StateChange change) => change.Holds(Check, state);

    /// <summary>The number that the grader measures in a state; null if its topic, group or setting is missing.</summary>
    public long? Measure(RecordedEvidence state, StateChange change)
    {
        if (Amount is null) return null;

        // The grader counts the records that have a size, so it does not measure the size itself.
        if (IsOfSize)
            return state.Topic(Topic!)?.Records.Select(record => record.Value?.Length).MinBy(size => Math.Abs((size ?? 0) - Amount.Number));

        var check = Check;
        var measurements = CheckGrading.Measure(check, TaskScene.For(check, state, change));

        // Some kinds are measured for each partition. As a setting, -1 means no limit.
        var least = measurements.Where(each => each.Quantity == measurements[0].Quantity).Min(each => each.Observed.Number);
        return least < 0 ? long.MaxValue : (long?)least;
    }

    /// <summary>The check that requires the same work, but leaves its value to the learner.</summary>
    public ProposedCheck WithAnyValue(StateChange change)
    {
        if (AnyValue is not null) return AnyValue with { IsUpsetBy = IsUpsetBy };
        if (Amount is null) return this;

        var (before, after) = (IsOfSize ? 0 : Measure(change.Before, change) ?? 0, Measure(change.After, change) ?? 0);
        if (after < before) return this with { Amount = Amount.AtMost(before - 1) };
        return this with { Amount = Amount.AtLeast(Math.Min(Amount.Min, after == before ? 1 : before + 1)) };
    }

    private static string Fill(string template, string amount) => template.Replace(Slot, amount, StringComparison.Ordinal);

    [GeneratedRegex("(" + Slot + @" (?:[a-z-]+ )?(?:record|partition|replica|consumer|broker))s?\b")]
    private static partial Regex CountedNoun();
}
