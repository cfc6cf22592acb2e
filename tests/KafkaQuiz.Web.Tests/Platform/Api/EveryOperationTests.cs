using System.Net;
using System.Text.Json.Nodes;
using KafkaQuiz.Web.Platform.Api.Document;
using KafkaQuiz.Web.Tests.Features.Classes;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Platform.Api;

/// <summary>Sends an integrator's usual mistakes to every operation of the OpenAPI document.</summary>
[Trait("Category", "Slow")]
public sealed class EveryOperationTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    /// <summary>A browser session may call everything. It sends no anti-forgery header here, so no call changes anything.</summary>
    private ApiScript Administrator => new(people[Who.Administrator].Http);

    [Fact]
    public async Task Every_operation_refuses_exactly_the_unknown_input()
    {
        var wrong = new List<string>();
        foreach (var operation in await ListOperationsAsync())
        {
            string known = string.Concat(operation.Query.Select(parameter => $"&{parameter.Key}="));
            var reply = await Administrator.SendAsync($"{operation.Call()}?noSuchParameter=1{known}", operation.UnknownField);

            if (reply.Status != HttpStatusCode.BadRequest || !reply.Errors.Keys.SequenceEqual(operation.UnknownNames))
                wrong.Add($"{operation}: {reply}");
        }

        AssertNone(wrong);
    }

    [Fact]
    public async Task Every_put_takes_all_fields_that_the_get_of_its_address_returns()
    {
        var operations = await ListOperationsAsync();
        var wrong = new List<string>();
        foreach (var write in operations.Where(operation => operation.Method == "PUT" && operation.Fields.Count > 0))
        {
            var read = operations.Find(operation => operation.Method == "GET" && operation.Path == write.Path);
            // A recording is changed by single edits. Taking its tasks back would ignore what was changed in them.
            if (write.Path.EndsWith("/recording", StringComparison.Ordinal)) continue;
            if (read is null || !read.ResponseFields.Intersect(write.Fields.Keys).Any()) continue;

            var body = new JsonObject();
            foreach (string name in read.ResponseFields.Except(write.Fields.Keys)) body[name] = null;
            var reply = await Administrator.SendAsync(write.Call(), body.ToJsonString());
            if (reply.Errors.Count > 0) wrong.Add($"{write}: {string.Join(", ", reply.Errors.Keys)}");
        }

        AssertNone(wrong);
    }

    [Fact]
    public async Task Every_operation_names_each_field_and_parameter_of_a_wrong_type_and_what_it_takes()
    {
        var wrong = new List<string>();
        var operations = await ListOperationsAsync();
        foreach (var operation in operations)
        {
            foreach (var fields in operation.Fields.Where(field => TypeOf(field.Value) is not null).Chunk(20))
            {
                var body = new JsonObject();
                foreach (var (name, schema) in fields) body[name] = TypeOf(schema) == "string" ? 30 : "thirty";
                Compare(operation, fields, await Administrator.SendAsync(operation.Call(), body.ToJsonString()));
            }

            var typed = operation.Query.Where(parameter => TypeOf(parameter.Value) != "string").ToArray();
            if (typed.Length == 0) continue;
            string query = string.Join('&', typed.Select(parameter => parameter.Key + "=thirty"));
            Compare(operation, typed, await Administrator.SendAsync($"{operation.Call()}?{query}", operation.EmptyBody));
        }

        Assert.Contains(operations, operation => operation.Fields.ContainsKey("grade"));
        AssertNone(wrong);

        void Compare(Operation operation, KeyValuePair<string, JsonNode>[] sent, ApiReply reply)
        {
            var unexplained = sent.Where(field => reply.Errors.GetValueOrDefault(field.Key)?.Contains(Wording(field.Value)) != true);
            wrong.AddRange(unexplained.Select(field => $"{operation} {field.Key}: {reply}"));
        }
    }

    [Fact]
    public async Task Every_operation_tells_a_token_without_the_scope_of_its_method_which_one_it_lacks()
    {
        var reader = await ApiScript.WithTokenAsync(people, Who.Administrator, "read admin");
        var writer = await ApiScript.WithTokenAsync(people, Who.Administrator, "write admin");
        var wrong = new List<string>();
        foreach (var operation in await ListOperationsAsync())
        {
            var (script, missing) = operation.Method == "GET" ? (writer, "read") : (reader, "write");
            var reply = await script.SendAsync(operation.Call(), operation.EmptyBody);

            bool isExplained = reply.MissingScopes.SequenceEqual([missing]) || reply.ToString().Contains("No token may do this");
            if (reply.Status != HttpStatusCode.Forbidden || !isExplained) wrong.Add($"{operation}: {reply}");
        }

        AssertNone(wrong);
    }

    [Theory]
    [InlineData(Who.Assistant)]
    [InlineData(Who.Instructor)]
    [InlineData(Who.Administrator)]
    [InlineData(Who.EducationManager)]
    public async Task No_operation_answers_not_found_to_a_token_that_only_lacks_the_admin_scope(Who who)
    {
        using var wrongRequests = people.Site.ExpectWrongRequests();
        var limited = await ApiScript.WithTokenAsync(people, who, "read write");
        var full = await ApiScript.WithTokenAsync(people, who);
        var made = await people.ClassAsync();
        var wrong = new List<string>();
        int refusals = 0;
        foreach (var operation in await ListOperationsAsync())
        {
            var reply = await limited.SendAsync(operation.Call(made), operation.EmptyBody);
            if (reply.MissingScopes.SequenceEqual(["admin"]) && operation.IsInClass) refusals++;
            if (reply.Status != HttpStatusCode.NotFound) continue;

            var withScope = await full.SendAsync(operation.Call(made), operation.EmptyBody);
            if (withScope.Status != HttpStatusCode.NotFound) wrong.Add($"{operation}: with the scope {withScope}");
        }

        AssertNone(wrong);
        Assert.NotEqual(0, refusals);
    }

    [Fact]
    public async Task No_operation_tells_the_token_of_another_instructor_that_a_class_exists()
    {
        var script = await ApiScript.WithTokenAsync(people, Who.OtherInstructor, "read write");
        var made = await people.ClassAsync();
        var wrong = new List<string>();
        foreach (var operation in (await ListOperationsAsync()).Where(operation => operation.IsInClass))
        {
            var existing = await script.SendAsync(operation.Call(made), operation.EmptyBody);
            var unknown = await script.SendAsync(operation.Call(), operation.EmptyBody);

            if (existing.Status != unknown.Status) wrong.Add($"{operation}: {existing}, but {unknown} without the class");
        }

        AssertNone(wrong);
    }

    private static void AssertNone(List<string> wrong) => Assert.True(wrong.Count == 0, string.Join('\n', wrong));

    /// <returns>Null for free-form JSON.</returns>
    private static string? TypeOf(JsonNode schema) => schema["type"] switch
    {
        JsonArray types => types.Select(type => (string)type!).First(type => type != "null"),
        { } type => (string)type!,
        null => null,
    };

    /// <summary>What an error message says about a schema.</summary>
    private static string Wording(JsonNode schema) => (TypeOf(schema), (string?)schema["format"]) switch
    {
        _ when schema["enum"] is JsonArray values => values[0]!.ToString(),
        (_, "uuid") => "UUID",
        (_, "date" or "date-time") => "2027-03-02",
        ("boolean", _) => "true or false",
        var (type, _) => type!,
    };

    private async Task<List<Operation>> ListOperationsAsync()
    {
        var document = JsonNode.Parse(people.Site.Services.GetRequiredService<ApiDocument>().Json)!;
        return
        [
            .. from path in document["paths"]!.AsObject()
               from operation in path.Value!.AsObject()
               select new Operation(operation.Key.ToUpperInvariant(), path.Key["/api/v1".Length..], operation.Value!),
        ];
    }

    private sealed record Operation(string Method, string Path, JsonNode Description)
    {
        public bool IsInClass => Path.StartsWith("/classes/{id}", StringComparison.Ordinal);

        public Dictionary<string, JsonNode> Query => Parameters("query");

        public Dictionary<string, JsonNode> Fields =>
            (BodySchema?["properties"] as JsonObject)?.ToDictionary(entry => entry.Key, entry => Resolve(entry.Value!)) ?? [];

        public IEnumerable<string> ResponseFields =>
            Description["responses"]?["200"]?["content"]?["application/json"]?["schema"] is { } schema
                ? (Resolve(schema)["properties"] as JsonObject)?.Select(entry => entry.Key) ?? []
                : [];

        public string? EmptyBody => BodySchema is null ? null : "{}";

        /// <summary>Also for a write that takes no body. Only a GET and an upload get none.</summary>
        public string? UnknownField => Method == "GET" || IsUpload ? null : """{"noSuchField":1}""";

        public string[] UnknownNames => UnknownField is null ? ["noSuchParameter"] : ["noSuchParameter", "noSuchField"];

        private JsonNode? BodySchema =>
            Description["requestBody"]?["content"]?["application/json"]?["schema"] is { } schema ? Resolve(schema) : null;

        private bool IsUpload => Description["requestBody"] is not null && BodySchema?["properties"] is null;

        /// <summary>The method and an address. It names things of the class where it can, and otherwise things that do not exist.</summary>
        public string Call(NewClass? made = null)
        {
            string address = Path;
            foreach (var (name, schema) in Parameters("path"))
            {
                var id = name switch
                {
                    "id" when IsInClass => made?.Class.Id,
                    "assignment" => made?.Quiz.Id,
                    "member" => made?.Members[Who.Learner].Id,
                    "other" => made?.Members[Who.Classmate].Id,
                    "attempt" => made?.Attempt,
                    "announcement" => made?.Announcement,
                    _ => null,
                };
                string value = TypeOf(schema) == "integer" ? "1" : (id ?? Guid.NewGuid()).ToString();
                address = address.Replace($"{{{name}}}", value, StringComparison.Ordinal);
            }

            return $"{Method} {address}";
        }

        public override string ToString() => $"{Method} {Path}";

        private JsonNode Resolve(JsonNode schema)
        {
            if (schema["oneOf"] is JsonArray alternatives) return Resolve(alternatives[^1]!);
            return (string?)schema["$ref"] is { } target ? Description.Root["components"]!["schemas"]![target.Split('/')[^1]]! : schema;
        }

        private Dictionary<string, JsonNode> Parameters(string location) => (Description["parameters"]?.AsArray() ?? [])
            .Where(parameter => (string?)parameter!["in"] == location)
            .ToDictionary(parameter => (string)parameter!["name"]!, parameter => parameter!["schema"]!);
    }
}
