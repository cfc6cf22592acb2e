using System.Text.Json;

namespace KafkaQuiz.Labs.Relay;

/// <summary>The relay as the single Python file that a learner downloads.</summary>
public static class RelayProgram
{
    private const string EmptySettings = "SETTINGS: dict[str, str] = {}";

    private static readonly Lazy<string> source = new(InlineNetworkModule);

    /// <param name="url">The address of the server's WebSocket, with http or https.</param>
    /// <param name="token">Identifies the learner's relay.</param>
    /// <param name="language">Of its messages: ko or en.</param>
    public static string Create(string url, string token, string language)
    {
        // A JSON object of strings is also a Python literal.
        var settings = JsonSerializer.Serialize(new { url, token, language });
        return source.Value.Replace(EmptySettings, $"SETTINGS = {settings}", StringComparison.Ordinal);
    }

    /// <summary>Replaces the import of the Python starter's <c>network.py</c> with its code.</summary>
    private static string InlineNetworkModule()
    {
        // Python accepts this import only at the top of a file, where relay.py has it too.
        var network = ReadLines("network.py").Where(line => !line.StartsWith("from __future__ ", StringComparison.Ordinal));
        var lines = ReadLines("relay.py").SelectMany(line => line.StartsWith("from network ", StringComparison.Ordinal) ? network : [line]);
        return string.Join('\n', lines);
    }

    private static string[] ReadLines(string resource)
    {
        using var reader = new StreamReader(typeof(RelayProgram).Assembly.GetManifestResourceStream(resource)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n").Split('\n');
    }
}
