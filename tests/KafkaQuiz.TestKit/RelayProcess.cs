using System.Collections.Concurrent;
using System.Diagnostics;

namespace KafkaQuiz.TestKit;

/// <summary>The relay as it runs on a learner's computer.</summary>
public sealed class RelayProcess : IAsyncDisposable
{
    private static readonly string[] ProxyVariables = ["http_proxy", "https_proxy", "all_proxy", "no_proxy"];

    private readonly ConcurrentQueue<string> _lines = new();
    private readonly Process _process;

    private RelayProcess(ProcessStartInfo start, IReadOnlyDictionary<string, string>? variables)
    {
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        foreach (string name in ProxyVariables.Concat(ProxyVariables.Select(name => name.ToUpperInvariant())))
            start.Environment.Remove(name);
        foreach (var (name, value) in variables ?? new Dictionary<string, string>()) start.Environment[name] = value;
        _process = Process.Start(start)!;
        _process.OutputDataReceived += (_, line) => _lines.Enqueue(line.Data ?? "");
        _process.ErrorDataReceived += (_, line) => _lines.Enqueue(line.Data ?? "");
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>What it has printed so far.</summary>
    public string Output => string.Join('\n', _lines);

    public bool HasExited => _process.HasExited;

    /// <summary>Runs the command of a lab's page in a shell.</summary>
    public static RelayProcess Paste(string command, IReadOnlyDictionary<string, string>? variables = null)
    {
        Find("curl");
        Find("python3");
        return new RelayProcess(new ProcessStartInfo(Find("sh"), ["-c", command]), variables);
    }

    /// <summary>Runs the script as that command does, from the standard input.</summary>
    public static RelayProcess Run(string script, IEnumerable<string> arguments, IReadOnlyDictionary<string, string>? variables = null)
    {
        // -S keeps installed packages out of reach.
        var relay = new RelayProcess(new ProcessStartInfo(FindPython(), ["-S", "-", .. arguments]), variables);
        relay._process.StandardInput.Write(script);
        relay._process.StandardInput.Close();
        return relay;
    }

    public async Task PrintsAsync(string text)
    {
        await Patience.UntilAsync(() => HasExited || Output.Contains(text, StringComparison.Ordinal), $"the relay prints '{text}'");
        if (HasExited) await WaitForExitAsync();
        Assert.True(Output.Contains(text, StringComparison.Ordinal), $"The relay ended without printing '{text}':\n{Output}");
    }

    public async Task<int> WaitForExitAsync()
    {
        await _process.WaitForExitAsync(TestContext.Current.CancellationToken).WaitAsync(Patience.Limit);
        return _process.ExitCode;
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill(entireProcessTree: true);
        await _process.WaitForExitAsync();
        _process.Dispose();
    }

    /// <summary>The system's own Python starts faster than a version manager's, and needs nothing on the path.</summary>
    public static string FindPython() =>
        Environment.GetEnvironmentVariable("KAFKAQUIZ_TEST_PYTHON")
            ?? (File.Exists("/usr/bin/python3") ? "/usr/bin/python3" : Find("python3"));

    /// <summary>Skips the test if the program is missing.</summary>
    public static string Find(string program)
    {
        string[] folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        string? found = folders.Select(folder => Path.Combine(folder, program)).FirstOrDefault(File.Exists);
        Assert.SkipWhen(found is null, $"The relay needs {program}, which is not on the path");
        return found!;
    }
}
