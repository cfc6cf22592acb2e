using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace KafkaQuiz.Web.Platform.Api.Input;

/// <summary>
/// Compares a JSON body with the type that it is bound to. The serializer itself decides whether a value can be read.
/// </summary>
internal sealed class BodyCheck(JsonSerializerOptions serializer, InputReport report)
{
    private static readonly ConcurrentDictionary<Type, ObjectFields> KnownObjects = new();

    /// <summary>For an operation that takes no body.</summary>
    public static void RefuseAll(ArraySegment<byte> body, InputReport report)
    {
        if (body.Count == 0) return;
        try
        {
            foreach (string name in JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(body)?.Keys.AsEnumerable() ?? [])
                report.Refuse(name, InputTexts.NoBodyTaken);
        }
        catch (JsonException)
        {
            report.Refuse(InputReport.Body, InputTexts.NoBodyTaken);
        }
    }

    /// <returns>Null if the body is no object.</returns>
    public SentFields? Check(ArraySegment<byte> body, Type type, bool isOptional)
    {
        try
        {
            using var document = body.Count == 0 ? null : JsonDocument.Parse(body);
            if (document is null || document.RootElement.ValueKind == JsonValueKind.Null)
            {
                if (!isOptional) report.Refuse(InputReport.Body, InputTexts.ExpectedObject);
                return null;
            }

            var root = document.RootElement;
            CheckValue(root, type, InputReport.Body, rule: null);
            return root.ValueKind == JsonValueKind.Object ? new SentFields(root.EnumerateObject().Select(sent => sent.Name)) : null;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // A name that is not valid UTF-8 is noticed only when it is read, with the second exception.
            report.Refuse(InputReport.Body, InputTexts.MalformedJson(error as JsonException));
            return null;
        }
    }

    private static string Child(string path, string name) => path == InputReport.Body ? name : $"{path}.{name}";

    private static bool HasValue(JsonElement owner, string name) => owner.EnumerateObject()
        .Any(sent => sent.Value.ValueKind != JsonValueKind.Null && sent.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    private void CheckValue(JsonElement value, Type type, string path, TextRuleAttribute? rule)
    {
        var underlying = Nullable.GetUnderlyingType(type);
        if (value.ValueKind == JsonValueKind.Null && (underlying is not null || !type.IsValueType)) return;

        var typeInfo = serializer.GetTypeInfo(underlying ?? type);
        switch (typeInfo.Kind, value.ValueKind)
        {
            case (JsonTypeInfoKind.Object, JsonValueKind.Object):
                CheckObject(value, typeInfo, path);
                break;
            case (JsonTypeInfoKind.Dictionary, JsonValueKind.Object):
                foreach (var entry in value.EnumerateObject())
                    CheckValue(entry.Value, typeInfo.ElementType!, Child(path, entry.Name), rule);
                break;
            case (JsonTypeInfoKind.Enumerable, JsonValueKind.Array):
                foreach (var (index, item) in value.EnumerateArray().Index())
                    CheckValue(item, typeInfo.ElementType!, string.Create(CultureInfo.InvariantCulture, $"{path}[{index}]"), rule);
                break;
            case (JsonTypeInfoKind.Object or JsonTypeInfoKind.Dictionary, _):
                report.Refuse(path, InputTexts.ExpectedObject);
                break;
            case (JsonTypeInfoKind.Enumerable, _):
                report.Refuse(path, InputTexts.ExpectedArray);
                break;
            default:
                CheckScalar(value, type, path, rule);
                break;
        }
    }

    private void CheckScalar(JsonElement value, Type type, string path, TextRuleAttribute? rule)
    {
        if (!CanRead(value, type))
        {
            bool isBadText = type == typeof(string) && value.ValueKind == JsonValueKind.String;
            string expected = rule?.Expectation ?? InputTexts.Expected(type);
            report.Refuse(path, isBadText ? InputTexts.MalformedJson(null) : expected);
        }
        else if (rule is not null && value.GetString() is { Length: > 0 } text && !rule.Allows(text))
        {
            report.Refuse(path, rule.Expectation);
        }
    }

    private void CheckObject(JsonElement value, JsonTypeInfo typeInfo, string path)
    {
        var fields = KnownObjects.GetOrAdd(typeInfo.Type, static (_, info) => new ObjectFields(info), typeInfo);
        foreach (var sent in value.EnumerateObject())
        {
            string name = Child(path, sent.Name);
            if (!fields.Writable.TryGetValue(sent.Name, out var field))
            {
                if (!fields.ReadOnly.Contains(sent.Name)) report.Refuse(name, InputTexts.UnknownField(fields.Writable.Keys));
                continue;
            }

            bool isNumberForText = sent.Value.ValueKind == JsonValueKind.Number && field.Type == typeof(string);
            if (isNumberForText && fields.ListNumericAlternatives(sent.Name) is [_, ..] alternatives)
                report.Refuse(name, InputTexts.ExpectedTextOr(alternatives));
            else
                CheckValue(sent.Value, field.Type, name, field.Rule);

            if (field.OverriddenBy is { } other && sent.Value.ValueKind != JsonValueKind.Null && HasValue(value, other))
                report.Refuse(name, InputTexts.Overridden(other));
        }
    }

    private bool CanRead(JsonElement value, Type type)
    {
        try
        {
            value.Deserialize(serializer.GetTypeInfo(type));
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private sealed record Field(Type Type, TextRuleAttribute? Rule, string? OverriddenBy);

    /// <summary>The fields of one type. Their names are compared as the serializer does, ignoring case.</summary>
    private sealed class ObjectFields
    {
        public ObjectFields(JsonTypeInfo typeInfo)
        {
            foreach (var field in typeInfo.Properties)
            {
                var overridden = (field.AttributeProvider as MemberInfo)?.GetCustomAttribute<OverriddenByAttribute>();
                if (field.Set is null && field.AssociatedParameter is null) ReadOnly.Add(field.Name);
                else Writable[field.Name] = new Field(field.PropertyType, TextRuleAttribute.Find(field), overridden?.Field);
            }

            if (typeInfo.Type.GetCustomAttribute<WritesBackAttribute>() is { } writesBack)
                ReadOnly.UnionWith(typeInfo.Options.GetTypeInfo(writesBack.Response).Properties.Select(field => field.Name));
        }

        public OrderedDictionary<string, Field> Writable { get; } = new(StringComparer.OrdinalIgnoreCase);

        public HashSet<string> ReadOnly { get; } = new(StringComparer.OrdinalIgnoreCase);

        /// <summary>The fields that take as a number what this one takes as text.</summary>
        public List<string> ListNumericAlternatives(string name) =>
        [
            .. Writable
                .Where(other => other.Value.Type == typeof(decimal?))
                .Where(other => name.Equals(other.Value.OverriddenBy, StringComparison.OrdinalIgnoreCase))
                .Select(other => other.Key),
        ];
    }
}
