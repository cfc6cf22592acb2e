using System.Globalization;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>One small change to a step, a command line or a file.</summary>
/// <param name="Name">The kind of change and its subject, such as <c>without-parse.key</c>. It contains no drawn value.</param>
/// <param name="Description">The change in plain words, with code between backquotes.</param>
/// <param name="Result">The changed thing.</param>
internal sealed record Mutation<T>(string Name, LocalizedText Description, T Result)
{
    /// <summary>The option or setting that it changes; null for any other change.</summary>
    public string? Subject { get; init; }

    public Mutation<TOther> Select<TOther>(Func<T, TOther> convert) => new(Name, Description, convert(Result)) { Subject = Subject };
}

/// <summary>The kinds of change, and how each is worded.</summary>
internal static class Mutation
{
    /// <summary>Appended to a name or a value to make it a different one.</summary>
    public const string Typo = "-x";

    /// <summary>From here on a number is a size or a duration, for which being off by one is no realistic mistake.</summary>
    private const int LargeNumber = 100;

    public static Mutation<T> Without<T>(string subject, T result) =>
        new($"without-{subject.TrimStart('-')}", new($"`{subject}` 없이 실행", $"Without `{subject}`"), result) { Subject = subject };

    public static Mutation<T> Replace<T>(string kind, string subject, string before, string after, T result) => new(
        $"{kind}-{subject.TrimStart('-')}",
        subject.TrimStart('-') switch
        {
            "partitions" => new($"파티션 {before}개 대신 {after}개", $"{after} {(after == "1" ? "partition" : "partitions")} instead of {before}"),
            "replication-factor" => new($"복제 계수 {before} 대신 {after}", $"A replication factor of {after} instead of {before}"),
            _ => new($"`{subject}`에 `{before}` 대신 `{after}` 사용", $"`{subject}` is `{after}` instead of `{before}`"),
        },
        result)
    { Subject = subject };

    public static Mutation<T> Rename<T>(string subject, string name, Func<string, T> apply) =>
        Replace("other", subject, name, name + Typo, apply(name + Typo));

    public static Mutation<T> OtherValue<T>(T result) =>
        new("other-value", new("레코드의 값을 다르게 입력", "A record has a different value"), result);

    public static Mutation<T> WithoutLastLine<T>(T result) =>
        new("without-last-line", new("입력의 마지막 줄을 빠뜨림", "The last line of the input is missing"), result);

    /// <summary>More records than a task asks for are seldom a mistake, so only fewer are tried.</summary>
    public static IEnumerable<Mutation<T>> FewerRecords<T>(int count, Func<int, T> apply)
    {
        if (count < 2) yield break;
        int fewer = count < LargeNumber ? count - 1 : count / 2;
        var description = new LocalizedText(
            $"레코드 {count}개 대신 {fewer}개", $"{fewer} {(fewer == 1 ? "record" : "records")} instead of {count}");
        yield return new("fewer-records", description, apply(fewer));
    }

    public static IEnumerable<Mutation<T>> OtherNumbers<T>(string subject, long number, long minimum, Func<long, T> apply)
    {
        var (lower, higher) = number < LargeNumber ? (number - 1, number + 1) : (number / 2, number * 2);
        if (lower >= minimum) yield return Replace("lower", subject, Print(number), Print(lower), apply(lower));
        if (higher > number) yield return Replace("higher", subject, Print(number), Print(higher), apply(higher));
    }

    /// <summary>Other values of a number or a boolean; none for any other text.</summary>
    public static IEnumerable<Mutation<T>> OtherValues<T>(string subject, string value, Func<string, T> apply)
    {
        if (long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out long number))
            return OtherNumbers(subject, number, 0, other => apply(Print(other)));
        if (!bool.TryParse(value, out bool isOn)) return [];

        string opposite = isOn ? "false" : "true";
        return [Replace("other", subject, value, opposite, apply(opposite))];
    }

    /// <summary>Settings that hold addresses are never changed: a client could follow the result out of the practice cluster.</summary>
    public static bool IsAddress(string setting) =>
        ((string[])["bootstrap", "listener", "voters", "broker-list"]).Any(word => setting.Contains(word, StringComparison.Ordinal));

    public static string Print(long number) => number.ToString(CultureInfo.InvariantCulture);
}
