using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.Layout;
using Microsoft.AspNetCore.Routing.Patterns;

namespace KafkaQuiz.Web.Platform.Host;

/// <summary>
/// What a client sees when something did not work: problem details (RFC 9457) under <c>/api</c> and for clients that ask for
/// JSON, else a page. Both are in the reader's language and carry the trace id, never the exception.
/// </summary>
internal static partial class FaultPages
{
    public static void UseFaultPages(this WebApplication app)
    {
        var engine = app.Services.GetRequiredService<IDatabaseEngine>();
        app.UseExceptionHandler(new ExceptionHandlerOptions
        {
            ExceptionHandler = http => AnswerAsync(http, http.Response.StatusCode),
            SuppressDiagnosticsCallback = context => IsToldBriefly(app.Logger, engine, context.Exception, context.HttpContext),
            // A page that failed half way has left its sections in the request's renderer, which could not render a second layout.
            CreateScopeForErrors = true,
            StatusCodeSelector = fault => StatusOf(fault, engine),
        });
        app.UseStatusCodePages(context =>
        {
            var http = context.HttpContext;
            if (!HttpMethods.IsGet(http.Request.Method) || WantsJson(http.Request) || FormsPage(http) is not { } page) return AnswerAsync(http, http.Response.StatusCode);
            http.Response.Redirect(page.ToUriComponent());
            return Task.CompletedTask;
        });
    }

    /// <summary>
    /// Where a form is sent to may be opened from the history, or after the language was chosen there. The form stands on the page above. Null for any other address.
    /// </summary>
    private static PathString? FormsPage(HttpContext http)
    {
        // The router says 405, or 404 where a page's route differs only by a constraint. A 404 from a page's own handler stays.
        if (http.Response.StatusCode != StatusCodes.Status405MethodNotAllowed && (http.Response.StatusCode != StatusCodes.Status404NotFound || http.GetEndpoint() is not null)) return null;
        var endpoints = http.RequestServices.GetRequiredService<EndpointDataSource>();
        string[] address = http.Request.Path.Value!.Split('/')[1..];
        return At(endpoints, HttpMethods.Post).Exists(form => IsAt(form, address)) ? PageAbove(address, endpoints) : default(PathString?);
    }

    /// <summary>The nearest page above an address; above all others is the first page.</summary>
    private static PathString PageAbove(string[] address, EndpointDataSource endpoints)
    {
        var pages = At(endpoints, HttpMethods.Get);
        var above = address[..^1];
        while (above.Length > 0 && !pages.Exists(page => IsAt(page, above))) above = above[..^1];
        return new PathString("/" + string.Join('/', above));
    }

    private static List<IReadOnlyList<RoutePatternPathSegment>> At(EndpointDataSource endpoints, string method) =>
    [
        .. from route in endpoints.Endpoints.OfType<RouteEndpoint>()
           where route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains(method) == true
               && !route.RoutePattern.Parameters.Any(part => part.IsCatchAll)
           select route.RoutePattern.PathSegments,
    ];

    private static bool IsAt(IReadOnlyList<RoutePatternPathSegment> page, string[] address) => page.Count == address.Length
        && page.Zip(address).All(part => part.First.Parts is not [RoutePatternLiteralPart literal] || literal.Content.Equals(part.Second, StringComparison.OrdinalIgnoreCase));

    private static int StatusOf(Exception fault, IDatabaseEngine engine) => fault is BadHttpRequestException bad ? bad.StatusCode : engine.FaultOf(fault) switch
    {
        StorageFault.Busy or StorageFault.Unreachable => StatusCodes.Status503ServiceUnavailable,
        StorageFault.Full => StatusCodes.Status507InsufficientStorage,
        _ => StatusCodes.Status500InternalServerError,
    };

    // Where the fault lies outside the program, where it came up says nothing: no trace.
    private static bool IsToldBriefly(ILogger log, IDatabaseEngine engine, Exception fault, HttpContext http)
    {
        // A client that went away is not a fault.
        if (fault is OperationCanceledException && http.RequestAborted.IsCancellationRequested) return true;
        if (engine.FaultOf(fault) is not { } storage) return false;
        if (storage == StorageFault.Full) LogFull(log);
        else if (storage == StorageFault.Unreachable) LogUnreachable(log);
        else LogBusy(log);
        return true;
    }

    [LoggerMessage(LogLevel.Error, "Not saved: the disk of the database is full")]
    private static partial void LogFull(ILogger log);

    [LoggerMessage(LogLevel.Warning, "Not saved: another process has locked the database for too long")]
    private static partial void LogBusy(ILogger log);

    [LoggerMessage(LogLevel.Error, "Request failed: the database server cannot be reached")]
    private static partial void LogUnreachable(ILogger log);

    private static Task AnswerAsync(HttpContext http, int status)
    {
        // Whoever sent something must know what became of it.
        bool sent = !HttpMethods.IsGet(http.Request.Method) && !HttpMethods.IsHead(http.Request.Method);
        if (status == StatusCodes.Status503ServiceUnavailable) http.Response.Headers.RetryAfter = "5";
        var trace = System.Diagnostics.Activity.Current?.TraceId.ToString() ?? http.TraceIdentifier;
        if (WantsJson(http.Request))
        {
            return TypedResults.Problem(
                statusCode: status, title: FaultTexts.Title(status), detail: FaultTexts.WhatToDo(http, status, sent),
                extensions: new Dictionary<string, object?> { ["traceId"] = trace }).ExecuteAsync(http);
        }

        return FaultPage.Render(new() { Status = status, Sent = sent, Trace = trace }, status).ExecuteAsync(http);
    }

    public static bool WantsJson(HttpRequest request) =>
        request.Path.StartsWithSegments("/api") || request.Path.StartsWithSegments("/openapi")
        || (request.Headers.Accept.ToString() is var accept
            && accept.Contains("json", StringComparison.OrdinalIgnoreCase)
            && !accept.Contains("text/html", StringComparison.OrdinalIgnoreCase));
}
