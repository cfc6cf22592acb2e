using System.Security.Cryptography;
using System.Text;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>
/// The hidden frame in which a learner's program runs. It has an opaque origin, so it reaches no cookies, storage or page, and its policy,
/// which its worker inherits, allows no request at all. It holds no data, so any page may frame it, also one inside an LMS.
/// </summary>
internal static class SandboxPage
{
    public const string Address = "/program-sandbox.html";

    /// <summary>Inline, because the frame may load nothing. The first port is the program's, and the second reports errors.</summary>
    private static readonly string Script = """
        addEventListener("message", ({ data: { script, ...settings }, ports: [program, errors] }) => {
          const worker = new Worker(URL.createObjectURL(new Blob([script], { type: "text/javascript" })));
          worker.onerror = ({ message, lineno, colno }) => errors.postMessage({ message, lineno, colno });
          worker.postMessage(settings, [program]);
        }, { once: true });
        """.ReplaceLineEndings("\n");

    private static readonly string Policy =
        $"sandbox allow-scripts; default-src 'none'; script-src 'sha256-{Hash(Script)}'; worker-src blob:; "
        + "form-action 'none'; base-uri 'none'";

    public static void MapProgramSandbox(this IEndpointRouteBuilder site) => site.MapGet(Address, Serve).AllowAnonymous();

    private static IResult Serve(HttpContext http)
    {
        http.AllowedOrigins().SandboxPolicy = Policy;
        string html = $"<!DOCTYPE html><html lang=\"en\"><title>Sandbox</title><script>{Script}</script>";
        return Results.Content(html, "text/html", Encoding.UTF8);
    }

    private static string Hash(string script) => Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(script)));
}
