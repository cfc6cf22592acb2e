using System.Diagnostics.CodeAnalysis;

namespace KafkaQuiz.Labs.Checks.Measuring;

/// <summary>Compares a value of a subject with a check's condition. Where the check has no such condition, nothing is measured.</summary>
internal static class Measure
{
    /// <summary>A missing number meets no condition.</summary>
    [return: NotNullIfNotNull(nameof(wanted))]
    public static Measurement? Number(this Subject subject, string quantity, long? observed, NumberCondition? wanted) => wanted is null
        ? null
        : new(subject, quantity, MeasuredValue.Of(observed), Requirement.From(wanted), observed is { } number && wanted.Holds(number));

    /// <summary>A missing text meets no condition.</summary>
    public static Measurement Text(this Subject subject, string quantity, string? observed, TextCondition wanted)
    {
        bool isMet = observed is not null && wanted.Holds(observed);
        return new(subject, quantity, MeasuredValue.Of(observed), Requirement.From(wanted, MeasuredValue.Of), isMet);
    }

    [return: NotNullIfNotNull(nameof(wanted))]
    public static Measurement? Id(this Subject subject, string quantity, int? observed, int? wanted) =>
        wanted is null ? null : subject.Text(quantity, observed is null ? null : $"{observed}", new(EqualTo: $"{wanted}"));

    /// <summary>Two lists of ids, which are compared in the order given.</summary>
    public static Measurement Ids(this Subject subject, string quantity, IEnumerable<int> observed, IEnumerable<int> wanted) =>
        subject.Text(quantity, string.Join(',', observed), new(EqualTo: string.Join(',', wanted)));

    [return: NotNullIfNotNull(nameof(wanted))]
    public static Measurement? Truth(this Subject subject, string quantity, bool observed, bool? wanted) => wanted is { } truth
        ? new(subject, quantity, MeasuredValue.Of(observed), new Requirement.Equal(MeasuredValue.Of(truth)), observed == truth)
        : null;

    /// <summary>A condition that the check itself has decided.</summary>
    public static Measurement Condition(this Subject subject, string quantity, string? observed, bool isMet) =>
        new(subject, quantity, MeasuredValue.Of(observed), new Requirement.Holds(), isMet);

    /// <summary>The subject, or a part that it must have, is not there.</summary>
    public static Measurement Missing(this Subject subject, string quantity = Quantities.Exists) =>
        subject.Condition(quantity, null, isMet: false);

    /// <summary>A config's value, compared as what it is.</summary>
    public static Measurement Config(this Subject subject, string key, string? observed, TextCondition? value, NumberCondition? range)
    {
        var requirement = (value, range) switch
        {
            (not null, null) => Requirement.From(value, MeasuredValue.OfSetting),
            (null, not null) => Requirement.From(range),
            _ => new Requirement.Holds(),
        };
        bool isMet = (value is null || ConfigValue.Holds(value, observed)) && ConfigRange.Holds(range, observed);
        return new(subject, Quantities.Config(key), MeasuredValue.OfSetting(observed), requirement, isMet);
    }
}
