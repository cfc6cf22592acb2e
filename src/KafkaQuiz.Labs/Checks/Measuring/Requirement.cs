namespace KafkaQuiz.Labs.Checks.Measuring;

/// <summary>What a measured value must be.</summary>
internal closed record Requirement
{
    private Requirement()
    {
    }

    public static Requirement From(NumberCondition condition) => condition switch
    {
        { Not: not null } => new Holds(),
        { EqualTo: { } number } => new Equal(MeasuredValue.Of(number)),
        _ => new Range(condition.AtLeast, condition.AtMost),
    };

    /// <param name="condition">On a text.</param>
    /// <param name="read">How to read each of its texts.</param>
    public static Requirement From(TextCondition condition, Func<string, MeasuredValue> read) => condition switch
    {
        { EqualTo: { } text, OneOf: null, Contains: null, Not: null } => new Equal(read(text)),
        { EqualTo: null, OneOf: { } texts, Contains: null, Not: null } => new OneOf([.. texts.Select(read)]),
        _ => new Holds(),
    };

    public sealed record Equal(MeasuredValue Value) : Requirement;

    /// <summary>Both bounds are included; null is no bound.</summary>
    public sealed record Range(decimal? Min, decimal? Max) : Requirement;

    public sealed record OneOf(IReadOnlyList<MeasuredValue> Values) : Requirement;

    /// <summary>Any other condition. Only its check can tell whether a value meets it.</summary>
    public sealed record Holds : Requirement;
}
