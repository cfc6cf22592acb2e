using System.Collections.Concurrent;
using System.Diagnostics;
using KafkaQuiz.Differential.Tests.Banks;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>A broker in a JVM of its own, which it may halt, and whose log is at level INFO.</summary>
internal sealed class NodeProcess : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _log = [];
    private readonly Process _java;

    private NodeProcess(Process java)
    {
        _java = java;
        java.ErrorDataReceived += (_, line) => _log.Enqueue(line.Data ?? "");
        java.BeginErrorReadLine();
        java.BeginOutputReadLine();
    }

    public int Id => _java.Id;

    public bool HasEnded => _java.HasExited;

    public IEnumerable<string> Log => _log;

    /// <summary>Formats and starts a broker. The settings must say where its controller is.</summary>
    public static async Task<NodeProcess> StartAsync(
        KafkaTools tools, SingleNode broker, string[] settings, string cluster = ToolSteps.ClusterId)
    {
        string file = $"process-{Guid.NewGuid():N}.properties";
        broker.Write(file, ["process.roles=broker", $"listeners=PLAINTEXT://{broker.Servers}", .. ToolSteps.PatientNode, .. settings]);
        await tools.SucceedAsync(["kafka-storage", "format", "-t", cluster, "-c", file]);
        return new(JavaProgram.Start(CourseNotes.Program("Node"), tools.Folder, file));
    }

    public Task LogsAsync(string text) =>
        Patience.UntilAsync(() => _log.Any(line => line.Contains(text, StringComparison.Ordinal)), $"the broker logs '{text}'");

    public async ValueTask DisposeAsync()
    {
        _java.Kill();
        await _java.WaitForExitAsync();
        TestContext.Current.TestOutputHelper?.WriteLine($"The broker last logged:\n{string.Join('\n', _log.TakeLast(20))}");
        _java.Dispose();
    }
}
