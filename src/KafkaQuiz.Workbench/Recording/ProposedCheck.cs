using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaQuiz.Content;

namespace KafkaQuiz.Bench.Recording;

/// <summary>A check that describes one outcome of a task, with a sentence that says the same.</summary>
internal sealed partial record ProposedCheck
{
    /// <summary>Where the <see cref="Amount"/> stands in the <see cref="Template"/>.</summary>
    public const string Slot = "\uE010";

    private readonly JsonObject _check;
    private readonly Func<PracticeState, long?> _measure;

    /// <summary>A check on a number, which the author can adjust.</summary>
    public ProposedCheck(JsonObject check, Amount? amount, Func<PracticeState, long?> measure, LocalizedText template)
    {
        (_check, Amount, _measure, Template) = (check, amount, measure, template);
        Id = $"{check.First().Key}-{Digest(check)}";
    }

    /// <summary>A check with nothing to adjust.</summary>
    public ProposedCheck(JsonObject check, Func<PracticeState, bool> holds, LocalizedText sentence)
        : this(check, null, state => holds(state) ? 1 : 0, sentence)
    {
    }

    /// <summary>Stays the same when the amount changes.</summary>
    public string Id { get; }

    public Amount? Amount { get; init; }

    /// <summary>The sentence, with names in backticks.</summary>
    public LocalizedText Template { get; }

    /// <summary>Whether it is ticked until the author decides.</summary>
    public bool IsRecommended { get; init; } = true;

    /// <summary>The argument that has the amount, such as a record's size; null if it is the check's own number.</summary>
    public string? AmountKey { get; init; }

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

    /// <summary>As in a lab's YAML, but with concrete names and unescaped braces; see <see cref="LabNames.InCheck"/>.</summary>
    public JsonObject Check
    {
        get
        {
            var check = _check.DeepClone().AsObject();
            if (AmountKey is null)
            {
                Amount?.WriteTo(check);
                return check;
            }

            var argument = LabSyntax.Tagged(AmountKey);
            Amount?.WriteTo(argument);
            check.First().Value![AmountKey] = (argument[AmountKey]!["equals"] ?? argument[AmountKey])!.DeepClone();
            return check;
        }
    }

    /// <summary>The template with its English noun in the singular or plural of the present amount.</summary>
    public LocalizedText FittedTemplate =>
        new(Template.Ko, CountedNoun().Replace(Template.En, (Amount?.UpTo ?? Amount?.Number) == 1 ? "$1" : "$1s"));

    /// <summary>The sentence with "N" for its amount, so that it is true of every comparison and number.</summary>
    public LocalizedText GeneralSentence => new(Fill(Template.Ko, "N"), Fill(CountedNoun().Replace(Template.En, "$1s"), "N"));

    public LocalizedText Sentence => Amount is { } amount
        ? new(Fill(Template.Ko, amount.Phrase.Ko), Fill(FittedTemplate.En, amount.Phrase.En))
        : Template;

    /// <summary>Predicts the grader's verdict. Only the grader decides a score.</summary>
    public bool HoldsIn(PracticeState state) => _measure(state) is { } value && (Amount?.Allows(value) ?? value == 1);

    /// <summary>Its number in a state; null if its topic, group or setting is missing.</summary>
    public long? Measure(PracticeState state) => _measure(state);

    /// <summary>The check that requires the same work, but leaves its value to the learner.</summary>
    public ProposedCheck WithAnyValue(StateChange change)
    {
        if (AnyValue is not null) return AnyValue with { IsUpsetBy = IsUpsetBy };
        if (Amount is null) return this;

        var (before, after) = (AmountKey is null ? Measure(change.Before) ?? 0 : 0, Measure(change.After) ?? 0);
        if (after < before) return this with { Amount = Amount.AtMost(before - 1) };
        return this with { Amount = Amount.AtLeast(Math.Min(Amount.Min, after == before ? 1 : before + 1)) };
    }

    /// <summary>The amount of a check in a lab's YAML, if that check is of the same kind.</summary>
    public Amount? ReadAmount(JsonObject written)
    {
        if (Amount is null || written[_check.First().Key] is not JsonObject arguments) return null;
        if (AmountKey is null) return Amount.Read(arguments);
        return Amount.Read(arguments[AmountKey] as JsonObject ?? LabSyntax.Map(("equals", arguments[AmountKey]?.DeepClone())));
    }

    public static string Digest(JsonNode node) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(node.ToJsonString())), 0, 4);

    private static string Fill(string template, string amount) => template.Replace(Slot, amount, StringComparison.Ordinal);

    [GeneratedRegex("(" + Slot + @" (?:[a-z-]+ )?(?:record|partition|replica|consumer|broker))s?\b")]
    private static partial Regex CountedNoun();
}
