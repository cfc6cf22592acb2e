using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Web.Platform.Host.Paths;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace KafkaQuiz.Web.Platform.Api.Document;

/// <summary>
/// The OpenAPI document. Anyone may fetch it, and generating it takes seconds and much memory, so the server only hands out
/// <c>openapi.json</c>. <c>ApiDocumentTests</c> writes that file, and fails when it is out of date.
/// </summary>
internal sealed class ApiDocument(Settings settings)
{
    public const string Name = "v1";
    public const string Address = $"/openapi/{Name}.json";

    private readonly Lazy<byte[]> _json = new(() => Read(settings.SitePath));

    /// <summary>In UTF-8.</summary>
    public byte[] Json => _json.Value;

    public static void Add(IServiceCollection services)
    {
        var names = new SchemaNames();
        services.AddSingleton<ApiDocument>();
        services.AddOpenApi(Name, options =>
        {
            options.CreateSchemaReferenceId = names.GetName;
            options.AddOperationTransformer(ApiSecurity.Describe);
            options.AddOperationTransformer(OperationIds.AssignAsync);
            options.AddOperationTransformer(OperationConventions.ApplyAsync);
            options.AddDocumentTransformer((document, context, _) =>
            {
                DescribeApi(document);
                SchemaConventions.Apply(document, context, names);
                PlainDescriptions.Apply(document);
                return Task.CompletedTask;
            });
        });
    }

    public static void Map(IEndpointRouteBuilder app) => app.MapGet("/openapi/{documentName}.json", Serve).ExcludeFromDescription();

    /// <summary>The content of <c>openapi.json</c>, from the routes of a running site.</summary>
    public static async Task<string> GenerateAsync(IServiceProvider services)
    {
        var document = await services.GetRequiredKeyedService<IOpenApiDocumentProvider>(Name).GetOpenApiDocumentAsync();
        return (await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1)).ReplaceLineEndings("\n") + "\n";
    }

    private static IResult Serve(string documentName, ApiDocument document) => documentName.Equals(Name, StringComparison.OrdinalIgnoreCase)
        ? TypedResults.Bytes(document.Json, "application/json; charset=utf-8")
        : TypedResults.NotFound();

    /// <summary>The file describes a site at the root of its host.</summary>
    private static byte[] Read(SitePath path)
    {
        using var file = typeof(ApiDocument).Assembly.GetManifestResourceStream("openapi.json")!;
        if (path.IsRoot)
        {
            var bytes = new byte[file.Length];
            file.ReadExactly(bytes);
            return bytes;
        }

        var document = JsonNode.Parse(file)!;
        document["servers"]![0]!["url"] = path.Prefix;
        document["components"]!["securitySchemes"]![ApiSecurity.Cookie]!["description"] = DescribeCookie(path);
        return JsonSerializer.SerializeToUtf8Bytes(document);
    }

    private static string DescribeCookie(SitePath path) =>
        $"The session cookie set at sign-in; over HTTPS it is called {CookieNames.GetPrefix(path)}kq.session. "
        + "Write requests must also send the header returned by GET /api/v1/anti-forgery-token.";

    private static void DescribeApi(OpenApiDocument document)
    {
        document.Info = new OpenApiInfo
        {
            Title = "KafkaQuiz",
            Version = Name,
            Description = "Quizzes and labs of an Apache Kafka course. Create personal access tokens on the account page. "
                + "`Accept-Language` (`ko` or `en`) selects the language of texts. Errors are problem details (RFC 9457).",
        };
        // Relative, so that one document is right under every host name.
        document.Servers = [new OpenApiServer { Url = "/" }];
        document.Components ??= new OpenApiComponents();
        document.Components.SecuritySchemes = new Dictionary<string, IOpenApiSecurityScheme>
        {
            [ApiSecurity.Token] = new OpenApiSecurityScheme
            {
                Type = SecuritySchemeType.Http,
                Scheme = "bearer",
                Description = "Personal access token (kqp_...)",
            },
            [ApiSecurity.Cookie] = new OpenApiSecurityScheme
            {
                Type = SecuritySchemeType.ApiKey,
                In = ParameterLocation.Cookie,
                Name = "kq.session",
                Description = DescribeCookie(SitePath.FromUrl(null)),
            },
        };
    }
}
