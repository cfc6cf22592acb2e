using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content.Questions.Own;
using static KafkaQuiz.Authoring.Drafts.Nodes;

namespace KafkaQuiz.Authoring.Drafts;

/// <summary>What one check requires. A row and a lab's YAML are compared in this form, whatever their layout.</summary>
/// <param name="Subject">The kind of check and what it is about. It stays the same when the amount or the visibility changes.</param>
/// <param name="Amount">The numbers that it allows; null if it has none.</param>
/// <param name="IsToFindOut">Whether it is left out of the requirements that learners see.</param>
internal sealed record RowRequirement(string Subject, Amount? Amount, bool IsToFindOut)
{
    public bool RequiresSameAs(RowRequirement other) => Subject == other.Subject && Amount == other.Amount;
}

/// <summary>
/// An immutable check as a lab has it. Any of its arguments may be a variable, so it becomes a <see cref="Check"/> only with a seed.
/// </summary>
[JsonConverter(typeof(Converter))]
internal sealed class WrittenCheck
{
    /// <summary>A record's size is the amount of its check, whose own number only says that there is such a record.</summary>
    public const string SizeKey = "value-bytes";

    private static readonly string[] comparisons = ["equals", "at-least", "at-most"];

    private readonly JsonObject _node;

    private WrittenCheck(JsonNode node) => _node = node.AsObject();

    public string Kind => _node.First().Key;

    public string? Topic => Scalar(Arguments["topic"]);

    public string? Group => Scalar(Arguments["group"]);

    /// <summary>Of a setting or a record; empty if it has none.</summary>
    public string Key => $"{Arguments["key"]}";

    /// <summary>Null unless it requires one certain value.</summary>
    public string? Value => Scalar(Arguments["equals"]);

    /// <summary>Null unless it has a condition on a whole number of 0 or more.</summary>
    public Amount? Amount => ReadAmount(Arguments);

    /// <summary>Null unless it requires one certain codec.</summary>
    public string? Codec => Scalar(Arguments["codec"]);

    public IEnumerable<string> Brokers => (Arguments["brokers"] as JsonArray ?? []).Select(id => $"{id}");

    /// <summary>The JSON fields and headers that it requires of a record.</summary>
    public IEnumerable<string> FieldNames => Fields.Select(entry => entry.Key);

    /// <summary>The certain values that it requires of a record's fields, headers, key, value and size.</summary>
    public IEnumerable<string> Contents => Fields.Select(entry => entry.Value)
        .Concat([Arguments["key"], Arguments["value"], Arguments[SizeKey]])
        .Select(condition => Scalar(Child(condition, "equals") ?? condition)).OfType<string>();

    public bool IsToFindOut => ListArguments(_node).Any(arguments => Scalar(arguments[FindOutKey]) == "true");

    /// <inheritdoc cref="Nodes.Fingerprint"/>
    public string Fingerprint => Nodes.Fingerprint(_node);

    /// <inheritdoc cref="Nodes.Digest"/>
    public string Digest => Nodes.Digest(_node);

    private JsonObject Arguments => Kind == "not" ? [] : _node.First().Value as JsonObject ?? [];

    private IEnumerable<KeyValuePair<string, JsonNode?>> Fields =>
        ((JsonNode?[])[Arguments["json"], Arguments["headers"]]).OfType<JsonObject>().SelectMany(map => map);

    /// <summary>With concrete names and unescaped braces; see <see cref="LabNames"/>.</summary>
    public static WrittenCheck Of(Check check) => new(CheckWriter.Write(check));

    public static WrittenCheck All(IEnumerable<WrittenCheck> parts) =>
        new(Map(("all", new JsonArray([.. parts.Select(part => part.ToNode())]))));

    /// <returns>Null unless the node has the shape of a check.</returns>
    public static WrittenCheck? Read(JsonNode? node) => IsCheck(node) ? new(node!) : null;

    /// <summary>The parts that must all hold. What is below <c>any</c> or <c>not</c> is not required by itself.</summary>
    public List<WrittenCheck> ListParts() => [.. ListParts(_node).Select(part => new WrittenCheck(part))];

    public List<RowRequirement> ListRequirements() => ListParts().ConvertAll(part => part.ToRequirement());

    public RowRequirement ToRequirement()
    {
        var subject = new WrittenCheck(ToNode());
        var arguments = subject.Arguments;

        // Labs that earlier releases recorded have a made-up name for any other user.
        if (Kind == "access" && Scalar(arguments["user"]) == "someone-else") arguments["user"] = Protocol.Acls.Acl.Wildcard;

        var size = arguments[SizeKey];
        var amount = ReadAmount(size is null ? arguments : size as JsonObject ?? Map(("equals", size.DeepClone())));
        if (amount is not null && size is not null) arguments[SizeKey] = "";
        foreach (string key in amount is not null && size is null ? comparisons : []) arguments.Remove(key);
        return new(subject.Fingerprint, amount, IsToFindOut);
    }

    public WrittenCheck And(WrittenCheck other) =>
        _node["all"] is JsonArray parts ? All([.. parts.Select(part => new WrittenCheck(part!)), other]) : All([this, other]);

    /// <summary>Replaces one of its parts, or drops it for null.</summary>
    public WrittenCheck? Replace(int index, WrittenCheck? part)
    {
        var replaced = ListParts(_node).ElementAt(index);
        return Copy(_node);

        // An `all` must not stay empty.
        WrittenCheck? Copy(JsonNode? node) => node!["all"] is not JsonArray parts
            ? (node == replaced ? part : new(node))
            : parts.Select(Copy).OfType<WrittenCheck>().ToList() is { Count: > 0 } kept ? All(kept) : null;
    }

    public WrittenCheck ToFindOut()
    {
        var copy = ToNode();
        foreach (var arguments in ListArguments(copy)) arguments[FindOutKey] = true;
        return new(copy);
    }

    public WrittenCheck With(Amount amount)
    {
        var copy = new WrittenCheck(ToNode());
        foreach (string key in comparisons) copy.Arguments.Remove(key);

        // The exact value of a config is a text.
        bool isText = amount.Comparison == "equals" && Kind.EndsWith("-config", StringComparison.Ordinal);
        bool isRange = amount.Comparison == Amount.Range;
        copy.Arguments[isRange ? "at-least" : amount.Comparison] = isText ? $"{amount.Number}" : (JsonNode)amount.Number;
        if (isRange) copy.Arguments["at-most"] = amount.Max;
        return copy;
    }

    /// <summary>With variables in place of the numbers that are their values.</summary>
    public WrittenCheck WithDrawnNumbers(IReadOnlyDictionary<string, string> values)
    {
        var copy = new WrittenCheck(ToNode());
        foreach (string comparison in comparisons)
        {
            string? variable = values.FirstOrDefault(drawn => drawn.Value == Scalar(Arguments[comparison])).Key;
            if (variable is not null) copy.Arguments[comparison] = $"{{{variable}}}";
        }

        return copy;
    }

    /// <inheritdoc cref="Nodes.SelectTexts"/>
    public WrittenCheck SelectTexts(Func<TextRole, string, string?> change) => new(Nodes.SelectTexts(_node, change)!);

    public JsonObject ToNode() => _node.DeepClone().AsObject();

    public string ToYaml() => QuestionYaml.Write(_node);

    /// <summary>As JSON.</summary>
    public override string ToString() => _node.ToJsonString();

    private static bool IsCheck(JsonNode? node) => node is JsonObject { Count: 1 } check && check.First() switch
    {
        ("all" or "any", var parts) => parts is JsonArray list && list.All(IsCheck),
        ("not", var part) => IsCheck(part),
        (_, var arguments) => arguments is not null,
    };

    private static IEnumerable<JsonNode> ListParts(JsonNode check) =>
        check["all"] is JsonArray parts ? parts.SelectMany(part => ListParts(part!)) : [check];

    /// <summary>The arguments of a check, or those of all the checks that it is made of.</summary>
    private static IEnumerable<JsonObject> ListArguments(JsonNode check) => check.AsObject().First() switch
    {
        ("all" or "any", JsonArray parts) => parts.SelectMany(part => ListArguments(part!)),
        ("not", { } part) => ListArguments(part),
        (_, JsonObject arguments) => [arguments],
        _ => [],
    };

    private static Amount? ReadAmount(JsonObject arguments)
    {
        long? Bound(string key) =>
            long.TryParse(Scalar(arguments[key]), NumberStyles.None, CultureInfo.InvariantCulture, out long number) ? number : null;
        if (Bound("equals") is { } exact) return Amount.Exactly(exact);
        return (Bound("at-least") ?? Bound("at-most")) is null ? null : Amount.Between(Bound("at-least"), Bound("at-most"));
    }

    /// <summary>The stored report of a test has checks as a lab has them.</summary>
    internal sealed class Converter : JsonConverter<WrittenCheck>
    {
        public override WrittenCheck Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new(JsonNode.Parse(ref reader)!);

        public override void Write(Utf8JsonWriter writer, WrittenCheck value, JsonSerializerOptions options) => value._node.WriteTo(writer);
    }
}
