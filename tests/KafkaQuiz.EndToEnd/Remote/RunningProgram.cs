using System.Collections.Concurrent;
using System.Diagnostics;

namespace KafkaQuiz.EndToEnd.Remote;

/// <summary>A program that runs until the test ends it.</summary>
internal sealed class RunningProgram : IAsyncDisposable
{
    private readonly Process _process;
    private readonly ConcurrentQueue<string> _lines = new();

    public RunningProgram(ProcessStartInfo start)
    {
        _process = Process.Start(start)!;
        _process.OutputDataReceived += Keep;
        _process.ErrorDataReceived += Keep;
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public string Output => string.Join('\n', _lines);

    /// <summary>The rest of each line that begins with <paramref name="prefix"/>.</summary>
    public IEnumerable<string> LinesAfter(string prefix) =>
        _lines.Where(line => line.StartsWith(prefix, StringComparison.Ordinal)).Select(line => line[prefix.Length..]);

    public void AssertRunning() =>
        Assert.False(_process.HasExited, $"{string.Join(' ', _process.StartInfo.ArgumentList)} ended:\n{Output}");

    /// <summary>Needs <see cref="ProcessStartInfo.RedirectStandardInput"/>.</summary>
    public Task WriteLineAsync(string line) => _process.StandardInput.WriteLineAsync(line);

    /// <summary>Waits for a line that begins with <paramref name="prefix"/>, and returns the rest of it.</summary>
    public async Task<string> ReadAfterAsync(string prefix)
    {
        string? found = null;
        await Patience.UntilAsync(
            () =>
            {
                AssertRunning();
                found = LinesAfter(prefix).FirstOrDefault();
                return found is not null;
            },
            $"a line that begins with {prefix}");
        return found!;
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill(entireProcessTree: true);
        await _process.WaitForExitAsync(CancellationToken.None);
        _process.Dispose();
    }

    private void Keep(object sender, DataReceivedEventArgs line)
    {
        if (line.Data is not null) _lines.Enqueue(line.Data);
    }
}
