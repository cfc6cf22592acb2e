using System.IO.Compression;
using System.Text;

namespace KafkaQuiz.Web.Tests.Features.Classes.EveryRoute;

/// <summary>Reads every address that a reader can guess, and looks for the words that they must not find.</summary>
internal sealed class SecretSearch(SecretTerm term, IEnumerable<string> readingRoutes)
{
    /// <summary>Pages that show more than any route of the API, and a search that finds the note.</summary>
    private static readonly string[] Pages =
    [
        "/", "/sections/4.3", "/classes/{id}", "/classes/{id}/lesson", "/classes/{id}/assignments/{assignment}/members/{member}",
        "/notes/{key}/{name}", "/labs/{lab}", "/attempts/{id}", "/api/v1/search?q=zebrafalcon",
    ];

    private readonly List<string> _templates = [.. readingRoutes, .. Pages];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <returns>Each finding as the reader, the word and the route.</returns>
    public async Task<List<string>> RunAsync(Reader reader)
    {
        var secrets = await term.ListSecretsAsync(reader);

        // Outsiders try a learner's ids. Members try their own, because ClassAccessTests cover those of a classmate.
        var member = await term.FindMemberAsync(reader);
        var pools = await term.ReadPoolsAsync(member is null ? term.Learners[0] : reader);
        pools["member"] = member is null ? [.. pools["member"].Take(1)] : [$"{member.Id}"];
        if (member is null) pools["assignment"] = pools["exam"];

        List<string> findings = [];
        foreach (string template in _templates)
        {
            foreach (string address in Addresses.Expand(template, pools))
            {
                using var response = await reader.Browser.Http.GetAsync(address, HttpCompletionOption.ResponseHeadersRead, Token);
                if ((int)response.StatusCode == 500) findings.Add($"{reader.Name} gets 500 from {template}");
                string text = await ReadAsync(response.Content);
                findings.AddRange(secrets.Where(text.Contains).Select(secret => $"{reader.Name} finds {secret} in {template}"));
            }
        }

        return findings;
    }

    /// <summary>A stream never ends, and repeats what its page shows. A workbook or a package is unpacked.</summary>
    private static async Task<string> ReadAsync(HttpContent content)
    {
        if (content.Headers.ContentType?.MediaType == "text/event-stream") return "";
        byte[] bytes = await content.ReadAsByteArrayAsync(Token);
        if (bytes is not [(byte)'P', (byte)'K', 3, 4, ..]) return Encoding.UTF8.GetString(bytes);

        await using var archive = new ZipArchive(new MemoryStream(bytes));
        return string.Concat(archive.Entries.Select(entry => new StreamReader(entry.Open()).ReadToEnd()));
    }
}
