using System.Globalization;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// Sentences about a config of a topic or a broker. Its name and its value may each be what the learner has to find. Until then the
/// sentences describe them, as <see cref="ConfigDescriptions"/> does.
/// </summary>
internal static class ConfigWords
{
    /// <summary>What the config must be; with neither a value nor a source, that it exists.</summary>
    public static Phrase Expected(Phrase owner, string key, TextCondition? value, int? source)
    {
        var config = Name(owner, key);
        var place = source is { } number ? ConfigSources.Describe(number) : null;
        if (value is null)
        {
            var where = place is null ? Words.None : Words.Text($"{place.Ko}에 ", $" in {place.En}");
            return Words.Text($"{config.Ko}값이 {where.Ko}있어{Must}", $"The {config.En} {Must} be set{where.En}.");
        }

        var hidden = ConfigDescriptions.DescribeWanted(key, value);
        var wanted = value switch
        {
            { Not: { } excluded, EqualTo: null, OneOf: null, Contains: null, IsSecret: false } =>
                Words.OtherThan(NameInRule(excluded, "특정 값", "a certain value")),
            { EqualTo: { } equal, Not: null, OneOf: null, Contains: null, IsSecret: false } =>
                Slot.ForWanted(equal, Phrase.Same($"'{equal}'"), hidden, ConfigDescriptions.ListRestatements(key, equal)),
            _ => Words.Condition(value, hidden),
        };
        var hasValue = Words.Text($"{config.Ko}은 {Words.MustBe(wanted.Ko)}", $"The {config.En} {Must} be {wanted.En}.");
        return place is null
            ? hasValue
            : Words.Join(hasValue, Words.Text($"이 값의 출처는 {Words.MustBe(place.Ko)}", $"That value {Must} come from {place.En}."));
    }

    /// <summary>What <c>not</c> around a check of one value requires; null for other checks, and for a secret.</summary>
    public static Phrase? ExpectedOpposite(TopicConfig check)
    {
        if (check.Value is not { IsSecret: false, OneOf: null, Contains: null } value) return null;
        var config = Name(Words.Target(check.Topic), check.Key);
        var place = check.Source is { } source ? ConfigSources.Describe((int)source) : null;
        var where = place is null ? Words.None : Words.Text($"{place.Ko}에서 ", $" in {place.En}");
        if (value is { EqualTo: null, Not: { } allowed })
        {
            var only = NameInRule(allowed, "허용된 값", "the allowed value");
            return Words.Text(
                $"{config.Ko}은 {where.Ko}{only.Ko} 이외의 값으로 지정해서는 안 됩니다.",
                $"The {config.En} must not be set to anything but {only.En}{where.En}.");
        }

        if (value is not { EqualTo: { } forbidden, Not: null }) return null;
        var named = NameInRule(forbidden, "금지된 값", "the forbidden value");
        return Negate(
            Words.Text($"{config.Ko}은 {where.Ko}{Words.MustBe(named.Ko)}", $"The {config.En} {Must} be set to {named.En}{where.En}."));
    }

    public static Phrase Observed(Phrase owner, string key, ConfigSeen entry, bool namesSource = true)
    {
        var config = Name(owner, key);
        if (entry.Value is null) return Words.Text($"{config.Ko}은 따로 지정되어 있지 않습니다.", $"The {config.En} is not set explicitly.");

        var amount = ConfigDescriptions.DescribeAmount(key, entry.Value);
        var meaning = amount is null ? Words.None : new Phrase($"({amount.Ko})", $" ({amount.En})");
        var value = Words.Text($"{config.Ko}은 '{entry.Value}'{meaning.Ko}입니다.", $"The {config.En} is '{entry.Value}'{meaning.En}");
        if (!namesSource) return new(value.Ko, value.En + ".");

        var place = ConfigSources.Describe(entry.Source);
        string name = ConfigSources.Name(entry.Source);
        var source = Slot.ForToolName(new($"({name})", $" ({name})"));
        return new($"{value.Ko} 출처는 {place.Ko}{source.Ko}입니다.", $"{value.En}, from {place.En}{source.En}.");
    }

    public static Phrase Missing(Phrase owner, string key)
    {
        var config = Name(owner, key);
        return Words.Text($"{config.Ko}이 지정되어 있지 않습니다.", $"The {config.En} is not set.");
    }

    /// <summary>It has no English article. The Korean always ends with 설정, so that the same particles fit.</summary>
    private static Phrase Name(Phrase owner, string key)
    {
        var purpose = ConfigDescriptions.DescribeKey(key);
        var name = Words.Wanted(key, new($"{key}", $"{key} config"), purpose.Ko, purpose.En);
        return Words.Text($"{owner.Ko}의 {name.Ko} 설정", $"{name.En} of {owner.En}");
    }

    /// <summary>A rule names its value, unless that is an amount, which the learner may have to work out for another check.</summary>
    private static Phrase NameInRule(string value, string hiddenKo, string hiddenEn)
    {
        var quoted = Phrase.Same($"'{value}'");
        bool isAmount = long.TryParse(value, CultureInfo.InvariantCulture, out long number) && number > 0;
        return isAmount ? Words.Wanted(value, quoted, hiddenKo, hiddenEn) : quoted;
    }
}
