using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaQuiz.Web.Platform.Api.Document;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.OpenApi;

namespace KafkaQuiz.Web.Tests.Platform.Api;

/// <summary>What the OpenAPI document says. That every call fits it is checked in all tests, by <see cref="ContractMonitor"/>.</summary>
[Trait("Category", "Slow")]
public sealed class ApiDocumentTests(TestSite site) : IClassFixture<TestSite>
{
    private const string Json = "application/json";

    [Fact]
    public async Task The_stored_document_describes_the_routes_as_they_are()
    {
        string generated = await ApiDocument.GenerateAsync(site.Services);
        if (Environment.GetEnvironmentVariable("KAFKAQUIZ_GOLDEN") == "write")
        {
            string file = Path.Combine(TestKit.Repository.Root, "src/KafkaQuiz.Web/Platform/Api/Document/openapi.json");
            await File.WriteAllTextAsync(file, generated, TestContext.Current.CancellationToken);
            return;
        }

        Assert.True(
            generated == (await JsonAsync()).ReplaceLineEndings("\n"),
            "openapi.json is out of date. To write it: KAFKAQUIZ_GOLDEN=write ./test --filter='/*/*/ApiDocumentTests/The_stored*'");
    }

    [Fact]
    public async Task The_document_is_valid_OpenAPI()
    {
        var read = OpenApiDocument.Parse(await JsonAsync(), "json");

        Assert.Empty(read.Diagnostic!.Errors.Select(error => error.ToString()));
        Assert.Equal(OpenApiSpecVersion.OpenApi3_1, read.Diagnostic.SpecificationVersion);
    }

    [Fact]
    public async Task Every_operation_has_an_id_of_its_own_and_a_summary()
    {
        var paths = (await DocumentAsync())["paths"]!.AsObject();
        var operations = paths.SelectMany(path => path.Value!.AsObject()).Select(operation => operation.Value!).ToList();
        var ids = operations.Select(operation => (string)operation["operationId"]!).ToList();

        Assert.All(ids, id => Assert.Matches("^(get|post|put|patch|delete)[A-Z][A-Za-z0-9]+$", id));
        Assert.Distinct(ids);
        Assert.Empty(operations.Where(operation => operation["summary"] is null).Select(operation => (string?)operation["operationId"]));
    }

    [Theory]
    [InlineData("GET", "api/v1/classes", "getClasses")]
    [InlineData("GET", "api/v1/classes/{id}", "getClass")]
    [InlineData("PUT", "api/v1/classes/{id:guid}/assignments/{assignment}/members/{member}", "putClassAssignmentMember")]
    [InlineData("GET", "api/v1/classes/{id}/grades.csv", "getClassGradesCsv")]
    [InlineData("POST", "api/v1/join/{code}", "postJoinByCode")]
    [InlineData("DELETE", "api/v1/lab-sessions/{session}/cluster", "deleteLabSessionCluster")]
    public void An_operation_id_follows_from_the_route(string method, string route, string id) =>
        Assert.Equal(id, OperationIds.FromRoute(method, route));

    [Fact]
    public void Types_of_one_name_get_different_schema_names()
    {
        var names = new SchemaNames();

        Assert.Equal("Timer", names.GetName(typeof(System.Threading.Timer)));
        Assert.Equal("TimersTimer", names.GetName(typeof(System.Timers.Timer)));
        Assert.Equal("Timer", names.GetName(typeof(System.Threading.Timer)));
    }

    [Fact]
    public async Task A_draw_and_the_members_of_a_class_have_their_own_fields()
    {
        var document = await DocumentAsync();
        var assignment = RequestOf(document, "/api/v1/classes/{id}/assignments");
        var plan = Resolve(document, assignment["properties"]!["questions"]!["oneOf"]![1]!);
        var draw = Resolve(document, plan["properties"]!["draw"]!["items"]!);
        var member = Resolve(document, ResponseOf(document, "/api/v1/classes/{id}/members")["items"]!);

        Assert.Superset(new HashSet<string> { "from", "count" }, Fields(draw));
        Assert.Contains("studentNumber", Fields(member));
    }

    [Theory]
    [InlineData("/api/v1/attempts", "kind scope")]
    [InlineData("/api/v1/classes/{id}/assignments", "")]
    [InlineData("/api/v1/sign-in", "email password")]
    public async Task A_request_requires_only_what_cannot_be_left_out(string path, string required) =>
        Assert.Equal(required, string.Join(' ', Required(RequestOf(await DocumentAsync(), path))));

    [Fact]
    public async Task A_response_requires_every_field_because_null_is_written_too()
    {
        var me = ResponseOf(await DocumentAsync(), "/api/v1/me");

        Assert.Equal(Fields(me).Order(StringComparer.Ordinal), Required(me));
    }

    [Theory]
    [InlineData("Assignment", "kind", """["chapter-quiz","lab","quiz","offline"]""")]
    [InlineData("AssignmentInput", "counting", """["best","last","mean",null]""")]
    [InlineData("AssignmentInput", "evidence", """["practice-cluster","own-cluster","self-reported"]""")]
    [InlineData("AttemptStart", "kind", """["section-practice","chapter-practice","chapter-quiz"]""")]
    [InlineData("BankClassBody", "access", """["all","none",null]""")]
    [InlineData("AccountMe", "role", """["learner","education-manager","instructor","administrator"]""")]
    public async Task A_field_with_fixed_values_is_an_enum(string schema, string name, string values)
    {
        var field = (await DocumentAsync())["components"]!["schemas"]![schema]!["properties"]![name]!;

        Assert.Equal(values, (field["items"] ?? field)["enum"]!.ToJsonString());
    }

    [Fact]
    public async Task A_query_parameter_has_its_values_or_its_format()
    {
        var parameters = (await DocumentAsync())["paths"]!["/api/v1/completions"]!["get"]!["parameters"]!.AsArray()
            .ToDictionary(parameter => (string)parameter!["name"]!, parameter => parameter!["schema"]!);

        Assert.Equal("""["classes","all"]""", parameters["of"]["enum"]!.ToJsonString());
        Assert.Equal("date", (string?)parameters["from"]["format"]);
    }

    [Fact]
    public async Task No_description_holds_a_CSharp_name()
    {
        var typeNames = typeof(Program).Assembly.GetTypes().Concat(typeof(Data.KafkaQuizDbContext).Assembly.GetTypes())
            .Select(type => type.Name)
            .ToHashSet(StringComparer.Ordinal);
        var prose = Descriptions(await DocumentAsync()).Select(text => Regex.Replace(text, "`[^`]*`", "code")).ToList();

        Assert.NotEmpty(prose);
        Assert.All(prose, text =>
        {
            Assert.DoesNotMatch(@"\b[A-Z]\w+\.[A-Z][a-z]|\b(string|int|bool|decimal|Guid)\?|IReadOnly|\n", text);
            Assert.DoesNotContain(Regex.Matches(text, @"\b([A-Z][a-z]+){2,}\b"), word => typeNames.Contains(word.Value));
        });
    }

    [Theory]
    [InlineData("Out of which string? DecisionForm.Grade is typed.", "Out of which `grade` is typed.")]
    [InlineData("Always string ApiDocument.Name.", "Always `v1`.")]
    [InlineData("Of the ClassMessage,\ntyped as DueAt.", "Of the class message, typed as `dueAt`.")]
    [InlineData("`DoLab` or `DueAt`, by WebAuthn.", "`DoLab` or `DueAt`, by WebAuthn.")]
    public void References_to_code_are_rewritten(string comment, string description) =>
        Assert.Equal(description, new PlainDescriptions().Rewrite(comment, new HashSet<string> { "dueAt" }));

    [Theory]
    [InlineData("""{"kind":"chapter-quiz"}""", 201, "request: $: required")]
    [InlineData("""{"kind":"chapter-quiz","scope":4}""", 201, "request: $.scope: type")]
    [InlineData("""{"kind":"chapter-quiz","scope":"4"}""", 201, "response: $.surprise: unknown")]
    [InlineData("""{"kind":"chapter-quiz","scope":"4"}""", 200, "response: the document has no such status")]
    [InlineData("{}", 422, "response: the document has no body of type application/json")]
    public async Task The_contract_notices_a_call_that_does_not_fit(string request, int status, string violation)
    {
        var response = new ApiBody(Json, """{"surprise":1}""");
        var exchange = new ApiExchange("POST", "/api/v1/attempts", [], new ApiBody(Json, request), status, response);

        var violations = new ApiContract(await JsonAsync()).Check(exchange);

        Assert.Contains(violations, found => found.Contains(violation, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_wrong_request_that_was_refused_is_no_violation()
    {
        var problem = new ApiBody("application/problem+json", """{"status":422}""");
        var exchange = new ApiExchange("POST", "/api/v1/attempts", ["unknown"], ApiBody.None, 422, problem);

        Assert.Empty(new ApiContract(await JsonAsync()).Check(exchange));
    }

    [Fact]
    public async Task A_site_that_served_a_violation_fails_when_it_is_disposed()
    {
        var other = new TestSite();
        // The serializer ignores the case of a name, which the document does not.
        var browser = other.Browser();
        using var guest = await browser.CallAsync(HttpMethod.Post, "/api/v1/guest");
        using var body = new StringContent("""{"Kind":"section-practice","scope":"1.1"}""", null, "application/json");
        using var answer = await browser.SendAsync(HttpMethod.Post, "/api/v1/attempts", body);

        var failure = Assert.ThrowsAny<Exception>(other.Dispose);

        Assert.True(answer.IsSuccessStatusCode);
        Assert.Contains("POST /api/v1/attempts (201) request: $", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_reference_shows_every_operation_and_every_schema_that_it_links_to()
    {
        var ids = (await DocumentAsync())["paths"]!.AsObject()
            .SelectMany(path => path.Value!.AsObject())
            .Select(operation => (string)operation.Value!["operationId"]!);
        var browser = site.Browser();
        var index = await browser.OpenAsync("/api-reference");
        var shown = new List<string>();

        foreach (var address in index.QuerySelectorAll("main h2 a").Select(link => link.GetAttribute("href")!).ToList())
        {
            var page = await browser.OpenAsync(address);
            shown.AddRange(page.QuerySelectorAll(".api-entry:not([id^=schema-])").Select(card => card.Id!));
            Assert.All(page.QuerySelectorAll("main a[href^='#']"), link => Assert.NotNull(page.GetElementById(link.GetAttribute("href")![1..])));
            Assert.Empty(page.QuerySelectorAll("[style], style, script:not([src^='/']), link:not([href^='/'])"));
        }

        Assert.Equal(ids.Order(StringComparer.Ordinal), shown.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("/api-reference?tag=nothing")]
    [InlineData("/openapi/v2.json")]
    public async Task An_unknown_tag_or_version_is_not_found(string address)
    {
        using var answer = await site.Browser().Http.GetAsync(new Uri(address, UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
    }

    private static JsonNode RequestOf(JsonNode document, string path) =>
        Resolve(document, document["paths"]![path]!["post"]!["requestBody"]!["content"]![Json]!["schema"]!);

    private static JsonNode ResponseOf(JsonNode document, string path) =>
        Resolve(document, document["paths"]![path]!["get"]!["responses"]!["200"]!["content"]![Json]!["schema"]!);

    private static JsonNode Resolve(JsonNode document, JsonNode schema) =>
        (string?)schema["$ref"] is { } reference ? document["components"]!["schemas"]![reference.Split('/')[^1]]! : schema;

    private static HashSet<string> Fields(JsonNode schema) => [.. schema["properties"]!.AsObject().Select(field => field.Key)];

    private static IEnumerable<string> Required(JsonNode schema) =>
        (schema["required"]?.AsArray().Select(name => (string)name!) ?? []).Order(StringComparer.Ordinal);

    private static IEnumerable<string> Descriptions(JsonNode? node) => node switch
    {
        JsonObject members => members.SelectMany(member => Descriptions(member.Value)),
        JsonArray items => items.SelectMany(Descriptions),
        JsonValue { Parent: JsonObject } text when text.GetPropertyName() is "description" or "summary" => [(string)text!],
        _ => [],
    };

    private Task<string> JsonAsync() => site.CreateClient().GetStringAsync(ApiDocument.Address, TestContext.Current.CancellationToken);

    private async Task<JsonNode> DocumentAsync() => JsonNode.Parse(await JsonAsync())!;
}
