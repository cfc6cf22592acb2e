using KafkaQuiz.Sheets.Writing;
using KafkaQuiz.Web.Platform.Api.Input;
using KafkaQuiz.Web.Platform.Host.Repeats;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Infrastructure;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace KafkaQuiz.Web.Platform.Api.Document;

/// <summary>Adds to an operation what its handler's signature does not show: headers, files in either direction, and errors.</summary>
internal static class OperationConventions
{
    private const string Json = "application/json";
    private const string AnyType = "*/*";
    private const string ProblemType = "application/problem+json";
    private const string StrictDescription =
        "With `handling=strict`, a change that lowers a total or closes an open assignment is not saved, and returns 409.";

    /// <summary>What a download is, by the end of its route.</summary>
    private static readonly (string Ending, string MediaType)[] Downloads =
    [
        (".csv", "text/csv"),
        (".xlsx", SheetWriter.WorkbookType),
        ("/pdf", "application/pdf"),
        ("/badge", Json),
        ("/jwt", "application/jwt"),
        ("/events", "text/event-stream"),
    ];

    public static async Task ApplyAsync(OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken cancellationToken)
    {
        var route = context.Description.RelativePath!.TrimEnd('/');
        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        var isGet = HttpMethods.IsGet(context.Description.HttpMethod!);
        var responses = operation.Responses ??= new OpenApiResponses();

        DescribeQueryRules(operation, context);
        if (metadata.OfType<StrictHandling>().Any())
            AddHeader(operation, StrictHandling.Header, StrictDescription);
        if (!isGet)
            AddHeader(operation, "RequestVerificationToken", "From `GET /api/v1/anti-forgery-token`. Not needed with a personal access token.");
        if (metadata.OfType<IdempotentEndpoint>().Any())
            AddHeader(operation, SentId.Header, "A new random value for each call. A repeat with the same value gets the first response.");

        // A handler that takes a large body and binds none reads the stream itself.
        if (!isGet && operation.RequestBody is null && metadata.OfType<BodyLimit>().Any())
        {
            var mediaType = route.EndsWith("/evidence", StringComparison.Ordinal) ? Json : AnyType;
            operation.RequestBody = new OpenApiRequestBody { Required = true, Content = FileContent(mediaType) };
        }

        // A file or stream result declares no response, and a bare IResult an empty 200.
        var successes = responses.Where(response => response.Key[0] == '2').ToList();
        var declaresNoBody = successes.All(response => response.Key == "200" && response.Value.Content is not { Count: > 0 });
        if (successes.Count == 0 || (isGet && declaresNoBody))
        {
            var download = Array.Find(Downloads, candidate => route.EndsWith(candidate.Ending, StringComparison.Ordinal));
            responses["200"] = new OpenApiResponse { Description = "OK", Content = FileContent(download.MediaType ?? AnyType) };
        }

        await AddErrorsAsync(responses, context, cancellationToken);
    }

    /// <summary>Authentication, limits and faults can end any call, and <see cref="FaultPages"/> gives every error a body.</summary>
    private static async Task AddErrorsAsync(
        OpenApiResponses responses, OpenApiOperationTransformerContext context, CancellationToken cancellationToken)
    {
        var document = context.Document!;
        if (document.Components?.Schemas?.ContainsKey(SchemaNames.Problem) != true)
            document.AddComponent<IOpenApiSchema>(SchemaNames.Problem, await context.GetOrCreateSchemaAsync(typeof(ProblemDetails), null, cancellationToken));

        responses["4XX"] = new OpenApiResponse { Description = "The request was refused" };
        responses["5XX"] = new OpenApiResponse { Description = "The server failed or is busy" };
        var errors = responses.Where(response => response.Key[0] is '4' or '5').Select(response => response.Value).OfType<OpenApiResponse>();
        foreach (var error in errors.Where(error => error.Content is not { Count: > 0 }))
        {
            var problem = new OpenApiMediaType { Schema = new OpenApiSchemaReference(SchemaNames.Problem, document) };
            error.Content = new Dictionary<string, IOpenApiMediaType> { [ProblemType] = problem };
        }
    }

    private static void DescribeQueryRules(OpenApiOperation operation, OpenApiOperationTransformerContext context)
    {
        foreach (var described in context.Description.ParameterDescriptions)
        {
            var rule = TextRuleAttribute.Find((described.ParameterDescriptor as IParameterInfoParameterDescriptor)?.ParameterInfo);
            if (operation.Parameters?.FirstOrDefault(parameter => parameter.Name == described.Name)?.Schema is OpenApiSchema schema)
                rule?.Describe(schema);
        }
    }

    private static void AddHeader(OpenApiOperation operation, string name, string description)
    {
        operation.Parameters ??= [];
        operation.Parameters.Add(new OpenApiParameter
        {
            Name = name,
            In = ParameterLocation.Header,
            Description = description,
            Schema = new OpenApiSchema { Type = JsonSchemaType.String },
        });
    }

    private static Dictionary<string, IOpenApiMediaType> FileContent(string mediaType)
    {
        var schema = mediaType == Json
            ? new OpenApiSchema { Type = JsonSchemaType.Object, AdditionalProperties = new OpenApiSchema() }
            : new OpenApiSchema { Type = JsonSchemaType.String, Format = "binary" };
        return new() { [mediaType] = new OpenApiMediaType { Schema = schema } };
    }
}
