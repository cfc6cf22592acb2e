using System.Globalization;
using static KafkaQuiz.Authoring.Recording.CheckParts;
using static KafkaQuiz.Authoring.Recording.LabSyntax;

namespace KafkaQuiz.Authoring.Recording.Proposals;

/// <summary>Checks of a setting that a task gave to a topic or a broker.</summary>
internal static class SettingProposals
{
    /// <param name="require">Makes the check that the owner has the setting, with such a value or with any.</param>
    /// <param name="setting">With the author's value.</param>
    /// <param name="owner">The topic or broker.</param>
    /// <param name="old">The owner's own value before the task; null if it had none.</param>
    public static ProposedCheck For(
        Func<TextCondition?, Check> require, (string Key, string Value) setting, LocalizedText owner, string? old)
    {
        var (key, pair) = (Code(setting.Key), Code($"{setting.Key}={setting.Value}"));
        var exact = require(EqualTo(setting.Value));
        var check = long.TryParse(setting.Value, NumberStyles.None, CultureInfo.InvariantCulture, out long number)
            ? new ProposedCheck(
                exact,
                Amount.Exactly(number),
                new($"{owner.Ko}의 {key} 값이 {ProposedCheck.Slot}입니다", $"{owner.En} has {key} set to {ProposedCheck.Slot}"))
            : new(exact, new($"{owner.Ko}에 {pair} 설정이 있습니다", $"{owner.En} has the setting {pair}"));

        // A setting that was there before must at least have changed.
        ProposedCheck anyValue = new(
            require(string.IsNullOrWhiteSpace(old) ? null : new TextCondition(Not: old)),
            new($"{owner.Ko}의 {key} 설정에 새 값을 지정했습니다", $"{owner.En} has {key} set to any new value"));
        return check with { AnyValue = anyValue, ValueName = setting.Key };
    }
}
