using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Content.Labs.Exercises;

/// <summary>
/// Compares results part by part. The parts are <c>topic</c>, <c>partition</c>, <c>key</c>, <c>header.NAME</c>, and those of the value:
/// <c>value.user.id</c> in JSON, or <c>value#2</c> for the second field of a text.
/// </summary>
/// <param name="free">A free value, field or header must be there, with any content. A free key or partition is ignored.</param>
public sealed partial class ResultComparer(IReadOnlyList<string> free)
{
    public const string Key = "key";
    public const string Partition = "partition";
    public const string Value = "value";
    private const string Topic = "topic";

    private static readonly ConditionalWeakTable<ExerciseRecord, Dictionary<string, string>> knownParts = [];

    /// <summary>The types that the model gave to each free part that varied between its runs.</summary>
    internal Dictionary<string, PartTypes> RequiredTypes { get; } = [];

    /// <summary>The field of its own value that a result's key must equal; null if keys are compared with the model's, or free.</summary>
    internal string? KeyField { get; private init; }

    /// <summary>A part that is free because the model's data is random, also a key, must be there and have the model's type.</summary>
    public static ResultComparer For(Exercise exercise)
    {
        var comparer = ForComparedParts(exercise);
        var waived = new ResultComparer([Partition, .. exercise.Free.Except(exercise.Varying)]);
        var random = exercise.Varying.Intersect(exercise.Free).Where(name => !waived.IsFree(name)).ToHashSet();
        if (random.Count == 0) return comparer;
        foreach (var (part, content) in exercise.AllResults.SelectMany(PartsOf))
        {
            string name = WithoutIndexes(part);
            if (!random.Contains(name)) continue;
            comparer.RequiredTypes[name] = comparer.RequiredTypes.GetValueOrDefault(name) | PartType.Classify(content);
        }

        return comparer;
    }

    /// <summary>The field of the value that the model's random keys always repeat, such as a customer id; null if there is none.</summary>
    public static string? FindKeyField(Exercise exercise)
    {
        if (!exercise.Varying.Contains(Key)) return null;
        var keyed = exercise.AllResults.Where(result => result.Key is not null).Select(PartsOf).ToList();
        return keyed.FirstOrDefault()?.Keys.FirstOrDefault(part => IsWithin(part, Value) && keyed.All(parts => IsKeyedBy(part, parts)));
    }

    /// <summary>The parts of a result that an author can set free.</summary>
    public static IEnumerable<string> ListParts(ExerciseRecord record) =>
        PartsOf(record).Keys.Where(part => part != Topic).Select(WithoutIndexes).Distinct();

    /// <summary>The parts that differ between two sets of results, however those are paired.</summary>
    public static IEnumerable<string> FindChangedParts(IEnumerable<ExerciseRecord> first, IEnumerable<ExerciseRecord> second)
    {
        return Count(first).Except(Count(second)).Select(content => WithoutIndexes(content.Part)).Distinct();

        static IEnumerable<(string Part, string Text, int Times)> Count(IEnumerable<ExerciseRecord> results) => results.SelectMany(PartsOf)
            .CountBy(part => (Name: part.Key, Text: part.Value)).Select(count => (count.Key.Name, count.Key.Text, count.Value));
    }

    /// <summary>The same text for two keys that are equal as data.</summary>
    public static string? NormalizeKey(ExerciseRecord record) => PartsOf(record).GetValueOrDefault(Key);

    /// <summary>The words and numbers of a text, in lower case.</summary>
    public static IEnumerable<string> ListWords(string text) => Word().Matches(text).Select(match => match.Value.ToLowerInvariant());

    public bool IsFree(string part) => free.Any(name => IsWithin(WithoutIndexes(part), name));

    public bool Matches(ExerciseRecord expected, ExerciseRecord arrived) => !FindDifferences(expected, arrived).Any();

    /// <summary>A key or header that the model does not write is no difference, because frameworks add their own.</summary>
    public IEnumerable<string> FindDifferences(ExerciseRecord expected, ExerciseRecord arrived)
    {
        var (wanted, found) = (PartsOf(expected), PartsOf(arrived));
        var changed = wanted.Keys.Where(part => found.GetValueOrDefault(part) != wanted[part] && !IsExcused(part, found));
        var added = found.Keys.Where(part => IsWithin(part, Value) && !wanted.ContainsKey(part) && !IsFree(part));
        if (KeyField is not null && expected.Key is not null && !IsKeyedBy(KeyField, found)) changed = changed.Prepend(Key);
        return changed.Concat(added).Select(WithoutIndexes).Distinct();
    }

    /// <summary>The contents of the parts that must equal the model's.</summary>
    public IEnumerable<string> ListComparedTexts(ExerciseRecord record) =>
        PartsOf(record).Where(part => part.Key != Topic && !IsFree(part.Key)).Select(part => part.Value);

    /// <summary>Like <see cref="For"/>, but without the required types of free parts.</summary>
    internal static ResultComparer ForComparedParts(Exercise exercise) => !exercise.Free.Contains(Key) && FindKeyField(exercise) is { } part
        ? new([.. exercise.Free, Key]) { KeyField = part }
        : new(exercise.Free);

    internal static bool HasJsonFields(ExerciseRecord record) =>
        PartsOf(record).Keys.Any(part => part.StartsWith($"{Value}.", StringComparison.Ordinal));

    private static bool IsKeyedBy(string part, Dictionary<string, string> parts) =>
        parts.TryGetValue(Key, out string? key)
        && parts.TryGetValue(part, out string? content)
        && key.Trim('"') == PartType.TrimSeparator(content).Trim('"');

    private bool IsExcused(string part, Dictionary<string, string> found)
    {
        string name = WithoutIndexes(part);
        if (RequiredTypes.TryGetValue(name, out var types)) return HasType(name, types, found);
        return free.Where(parent => IsWithin(name, parent))
            .Any(parent => parent is Key or Partition || found.Keys.Any(other => IsWithin(WithoutIndexes(other), parent)));
    }

    /// <summary>A part that the program has split further, such as a sentence in place of a word, counts as text.</summary>
    private static bool HasType(string name, PartTypes types, Dictionary<string, string> found)
    {
        var arrived = found.Where(part => IsWithin(WithoutIndexes(part.Key), name))
            .Select(part => WithoutIndexes(part.Key) == name ? PartType.Classify(part.Value) : PartTypes.Text)
            .ToList();
        return arrived.Count > 0 && arrived.TrueForAll(type => types.Accepts(type));
    }

    private static bool IsWithin(string part, string parent) =>
        part.StartsWith(parent, StringComparison.Ordinal) && (part.Length == parent.Length || part[parent.Length] is '.' or '#' or '[');

    private static string WithoutIndexes(string part) => part.Contains('[', StringComparison.Ordinal) ? Index().Replace(part, "[]") : part;

    private static Dictionary<string, string> PartsOf(ExerciseRecord record) => knownParts.GetValue(record, Split);

    private static Dictionary<string, string> Split(ExerciseRecord record)
    {
        var parts = new Dictionary<string, string>(StringComparer.Ordinal) { [Topic] = record.Topic ?? "" };
        if (record.Key is { } key)
        {
            var fields = key.StartsWith('{') ? TrySplitJson(key, "") : null;
            parts[Key] = fields is null ? key : string.Concat(fields.OrderBy(field => field.Key, StringComparer.Ordinal));
        }

        if (record.Value is { } value)
        {
            foreach (var (name, text) in TrySplitJson(value, Value) ?? SplitText(value)) parts[name] = text;
        }

        foreach (var (name, text) in record.Headers) parts[$"header.{name}"] = text;
        if (record.Partition is { } partition) parts[Partition] = partition.ToString(CultureInfo.InvariantCulture);
        return parts;
    }

    private static Dictionary<string, string> SplitText(string text)
    {
        string[] fields = FieldBoundary().Split(text);
        if (fields.Length == 1) return new() { [Value] = text };
        return fields.Index().ToDictionary(field => $"{Value}#{field.Index + 1}", field => field.Item);
    }

    private static Dictionary<string, string>? TrySplitJson(string text, string path)
    {
        if (text.AsSpan().TrimStart() is not ['{' or '[' or '"', ..] && !double.TryParse(text, CultureInfo.InvariantCulture, out _))
            return null;

        try
        {
            using var document = JsonDocument.Parse(text);
            var parts = new Dictionary<string, string>(StringComparer.Ordinal);
            AddJson(parts, path, document.RootElement);
            return parts;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // The second is thrown for a string with half of a surrogate pair.
            return null;
        }
    }

    private static void AddJson(Dictionary<string, string> parts, string path, JsonElement element)
    {
        if (element.ValueKind == JsonValueKind.Object && element.GetPropertyCount() > 0)
        {
            foreach (var property in element.EnumerateObject())
                AddJson(parts, $"{path}.{property.Name.Replace(".", "\\.", StringComparison.Ordinal)}", property.Value);
        }
        else if (element.ValueKind == JsonValueKind.Array && element.GetArrayLength() > 0)
        {
            foreach (var (index, item) in element.EnumerateArray().Index()) AddJson(parts, $"{path}[{index}]", item);
        }
        else
        {
            parts[path] = element.ValueKind switch
            {
                JsonValueKind.Object => "{}",
                JsonValueKind.Array => "[]",
                JsonValueKind.String => $"\"{element.GetString()}\"",
                JsonValueKind.Number => NormalizeNumber(element),
                _ => element.GetRawText(),
            };
        }
    }

    /// <summary>Fractions are rounded, because a sum of floating-point numbers depends on the order of its terms.</summary>
    private static string NormalizeNumber(JsonElement element) => element.TryGetDecimal(out decimal number)
        ? number.ToString(decimal.IsInteger(number) ? "0" : "G12", CultureInfo.InvariantCulture)
        : element.GetRawText();

    [GeneratedRegex(@"\[[0-9]+\]")]
    private static partial Regex Index();

    [GeneratedRegex(@"(?<=[,;|\t ])(?=[^ ])")]
    private static partial Regex FieldBoundary();

    [GeneratedRegex(@"\p{L}+|[0-9]+")]
    private static partial Regex Word();
}
