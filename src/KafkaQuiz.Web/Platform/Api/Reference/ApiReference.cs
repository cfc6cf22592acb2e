using System.Text.Json.Nodes;
using KafkaQuiz.Web.Platform.Api.Document;

namespace KafkaQuiz.Web.Platform.Api.Reference;

/// <summary>One operation of the OpenAPI document.</summary>
public sealed record ReferenceOperation(string Method, string Path, JsonNode Definition)
{
    public string Id => (string)Definition["operationId"]!;

    public string Tag => (string?)Definition["tags"]?[0] ?? "";

    public string? Summary => (string?)Definition["summary"];
}

/// <summary>
/// The OpenAPI document, arranged for the reference page. The page is rendered on the server because the usual viewers need
/// inline styles, which the content security policy forbids.
/// </summary>
public sealed class ApiReference
{
    public const string Address = "/api-reference";

    private readonly JsonObject _schemas;

    private ApiReference(JsonNode document)
    {
        _schemas = document["components"]!["schemas"]!.AsObject();
        var operations = from path in document["paths"]!.AsObject()
                         from operation in path.Value!.AsObject()
                         select new ReferenceOperation(operation.Key.ToUpperInvariant(), path.Key, operation.Value!);
        OperationsByTag = operations.OrderBy(operation => operation.Path, StringComparer.Ordinal).ToLookup(operation => operation.Tag);
    }

    public ILookup<string, ReferenceOperation> OperationsByTag { get; }

    public static void Map(IEndpointRouteBuilder site) => site.MapGet(Address, Show);

    public static string TagAddress(string tag) => $"{Address}?tag={Uri.EscapeDataString(tag)}";

    /// <summary>The members of a JSON object; none if it is absent.</summary>
    public static IEnumerable<(string Name, JsonNode Value)> Members(JsonNode? node) =>
        (node as JsonObject)?.Where(member => member.Value is not null).Select(member => (member.Key, member.Value!)) ?? [];

    /// <summary>The name of the component that a schema refers to; null for a schema that is written in place.</summary>
    public static string? ReferencedName(JsonNode schema) => ((string?)schema["$ref"])?.Split('/')[^1];

    /// <summary>The components that the operations of a tag use, by name.</summary>
    public SortedDictionary<string, JsonNode> SchemasOf(string tag)
    {
        var found = new SortedDictionary<string, JsonNode>(StringComparer.Ordinal);
        foreach (var operation in OperationsByTag[tag])
            CollectSchemas(operation.Definition, found);
        return found;
    }

    private static Results<RazorComponentResult, NotFound> Show(string? tag, ApiDocument document)
    {
        var reference = new ApiReference(JsonNode.Parse(document.Json)!);
        if (tag is not null && !reference.OperationsByTag.Contains(tag))
            return TypedResults.NotFound();
        RazorComponentResult page = ApiReferencePage.Render(new(reference, tag));
        return page;
    }

    private void CollectSchemas(JsonNode node, SortedDictionary<string, JsonNode> found)
    {
        if (node is JsonObject && ReferencedName(node) is { } name && found.TryAdd(name, _schemas[name]!))
            CollectSchemas(_schemas[name]!, found);
        var children = node is JsonArray items ? items.OfType<JsonNode>() : Members(node).Select(member => member.Value);
        foreach (var child in children)
            CollectSchemas(child, found);
    }
}
