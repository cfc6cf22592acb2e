using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Proposals;
using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>A row of the recorder: something that the author did, and what they require of learners about it.</summary>
internal sealed class DecidedCheck(ProposedCheck proposed, CheckChoice choice, StateChange change)
{
    public ProposedCheck Proposed => proposed;

    public CheckChoice Choice => choice;

    public bool IsTicked => choice.IsTicked ?? proposed.IsRecommended;

    public bool IsToFindOut => choice.IsToFindOut == true;

    /// <summary>Whether the task's text has a placeholder for its value, which is then as good as stated.</summary>
    public bool IsHeldByText => proposed.ValueName is { } name && change.Text.Has($"{{{name}}}", $"{{{name}:{proposed.Topic}}}");

    /// <summary>What it allows until the author decides, if that is more than what was done.</summary>
    public CheckChoice? Default => IsHeldByText ? null : proposed.Default;

    public bool AllowsAny => (choice.Comparison ?? (choice.Number is null ? Default?.Comparison : null)) == CheckChoice.Any;

    /// <summary>The amount that the author's choice departs from.</summary>
    public Amount? DefaultAmount =>
        proposed.Amount is { } done && Default is { Comparison: not CheckChoice.Any } looser ? looser.ApplyTo(done) : proposed.Amount;

    public ProposedCheck Adjusted => field ??= AllowsAny
        ? proposed.WithAnyValue(change)
        : proposed with { Amount = DefaultAmount is { } amount ? choice.ApplyTo(amount) : null };

    /// <summary>Why the row is looser than what was done; null if it is not, or the author has decided.</summary>
    public LocalizedText? Reason => choice with { IsToFindOut = null } == new CheckChoice() && !IsHeldByText ? proposed.Reason : null;

    /// <summary>What the choice "any" still requires of the N in <see cref="ProposedCheck.GeneralSentence"/>; otherwise null.</summary>
    public LocalizedText? AnyNumberRule => (AllowsAny ? Adjusted.Amount : null) switch
    {
        null => null,
        { Max: < long.MaxValue and var max } => new($"N이 {max + 1}보다 작기만 하면 통과", $"Any N below {max + 1} passes"),
        { Min: > 0 and var min } => new($"N이 {min - 1}보다 크기만 하면 통과", $"Any N above {min - 1} passes"),
        _ => new("N이 얼마든 통과", "Any N passes"),
    };

    /// <summary>A setting's number in a larger unit, such as "7 days"; null for any other check.</summary>
    public LocalizedText? Meaning => Adjusted.Amount is { UpTo: null } amount && proposed.Check.FindSetting() is { } setting
        ? ConfigDescriptions.DescribeAmount(setting.Key, $"{amount.Number}")
        : null;

    /// <summary>The values that it requires, and that the author's own texts do not have.</summary>
    public List<UntoldValue> Untold => UntoldValue.FindIn(Adjusted.Write(), change);

    /// <summary>The choice that requires it as it is now, whatever the text comes to say.</summary>
    public CheckChoice Pin()
    {
        var value = AllowsAny ? new(Comparison: CheckChoice.Any) : Adjusted.Amount is { } amount ? CheckChoice.Of(amount) : choice;
        return value with { IsTicked = true, IsToFindOut = choice.IsToFindOut };
    }

    public bool HoldsIn(RecordedEvidence state) => Adjusted.HoldsIn(state, change);

    public DecidedCheck With(CheckChoice other) => new(proposed, other, change);

    /// <summary>As in a lab's YAML, with concrete names.</summary>
    public WrittenCheck Write(RecordedTask task)
    {
        var check = WrittenCheck.Of(LateReading.Allow(task, this));
        return IsToFindOut ? check.ToFindOut() : check;
    }

    /// <summary>The task's text with a sentence that tells the learner the check's values, unless it has that sentence.</summary>
    public string Say(bool inKorean)
    {
        if (change.Asks(Adjusted.Sentence.Ko, Adjusted.Sentence.En)) return change.Ask;
        string sentence = inKorean ? $"완료 조건: {Adjusted.Sentence.Ko}." : $"When you are done: {Adjusted.Sentence.En}.";
        string text = $"{change.Ask}\n\n{sentence}";

        // A sentence abbreviates long values and lists.
        var rest = UntoldValue.FindIn(Adjusted.Write(), change with { Ask = text }).Where(value => value.Required is null);
        return text + string.Concat(rest.Select(value => $"\n- `` {value.Text.En} ``"));
    }
}
