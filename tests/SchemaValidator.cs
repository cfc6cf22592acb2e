using System.Text.Json;
using Json.Schema;

namespace KafkaQuiz.Tests;

/// <summary>Validates JSON against a JSON Schema 2020-12, formats included.</summary>
/// <param name="options">From <see cref="CreateOptions"/>, shared by schemas that refer to each other.</param>
internal sealed class SchemaValidator(JsonElement schema, BuildOptions? options = null)
{
    private readonly JsonSchema _schema = JsonSchema.Build(schema, options ?? CreateOptions());

    public static BuildOptions CreateOptions() => new() { Dialect = Dialect.Draft202012, SchemaRegistry = new SchemaRegistry() };

    public bool Accepts(JsonElement value) => Evaluate(value, OutputFormat.Flag).IsValid;

    /// <returns>Each violation, as <c>$.field: keyword (message)</c>.</returns>
    public IReadOnlyList<string> Check(JsonElement value) =>
        Accepts(value) ? [] : [.. Describe(Evaluate(value, OutputFormat.Hierarchical)).DefaultIfEmpty("$: invalid")];

    private static IEnumerable<string> Describe(EvaluationResults result)
    {
        if (result.IsValid) return [];
        var path = "$" + result.InstanceLocation.ToString().Replace('/', '.');
        // A field that "additionalProperties: false" refuses has an error without a keyword.
        var errors = result.Errors?.Select(error => $"{path}: {(error.Key.Length == 0 ? "unknown" : error.Key)} ({error.Value})") ?? [];
        return errors.Concat(result.Details?.SelectMany(Describe) ?? []);
    }

    private EvaluationResults Evaluate(JsonElement value, OutputFormat format) =>
        _schema.Evaluate(value, new EvaluationOptions { OutputFormat = format, RequireFormatValidation = true });
}
