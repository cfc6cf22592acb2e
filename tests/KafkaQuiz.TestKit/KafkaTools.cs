using System.Diagnostics;
using System.Globalization;
using System.Text.Json;

namespace KafkaQuiz.TestKit;

/// <summary>Kafka's own command line tools in one JVM (<c>Java/KafkaTools.java</c>), one after the other and in a folder of their own.</summary>
public sealed class KafkaTools : IAsyncDisposable
{
    private Process? _java;
    private Task<string>? _errors;

    /// <summary>What relative paths on their command lines are relative to.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("kafkaquiz-tools-").FullName;

    /// <summary>The process id of the JVM, once a tool has run.</summary>
    public int ProcessId => _java!.Id;

    public async ValueTask DisposeAsync()
    {
        if (_java is { } java)
        {
            if (!java.HasExited)
                java.Kill();
            await java.WaitForExitAsync();
            java.Dispose();
        }
        Directory.Delete(Folder, recursive: true);
    }

    /// <summary>Runs a tool to its end.</summary>
    /// <param name="words">The tool's name and its arguments.</param>
    /// <param name="input">What is typed.</param>
    /// <param name="until">It gets Ctrl+C once it has printed this.</param>
    /// <exception cref="TimeoutException">It did not end, or never printed that.</exception>
    public async Task<ToolRun> RunAsync(IReadOnlyList<string> words, string? input = null, string? until = null)
    {
        var run = await AskAsync(new { run = words, input, until });
        return run.Code is null ? throw new TimeoutException($"{string.Join(' ', words)} did not end. It printed:\n{run.Output}{run.Errors}") : run;
    }

    /// <summary>Starts a tool that goes on beside the next ones until <see cref="EndAsync"/>.</summary>
    /// <param name="name">What it is called until then.</param>
    /// <param name="words">The tool's name and its arguments.</param>
    /// <param name="until">Waits until it has printed this.</param>
    public Task<ToolRun> StartAsync(string name, IReadOnlyList<string> words, string? until = null) =>
        AskAsync(new { start = name, run = words, until });

    /// <summary>Ctrl+C for one that was started.</summary>
    public Task<ToolRun> EndAsync(string name) => AskAsync(new { end = name });

    private async Task<ToolRun> AskAsync(object request)
    {
        if (_java is null)
        {
            _java = JavaProgram.Start("KafkaTools", Folder, JavaProgram.Home, Patience.Limit.TotalSeconds.ToString(CultureInfo.InvariantCulture));
            _errors = _java.StandardError.ReadToEndAsync();
        }
        await _java.StandardInput.WriteLineAsync(JsonSerializer.Serialize(request));
        if (await _java.StandardOutput.ReadLineAsync() is { } answer)
            return JsonSerializer.Deserialize<ToolRun>(answer, JsonSerializerOptions.Web)!;
        // Some tools end Java themselves over arguments that they do not take. The next one gets a new one.
        var errors = await _errors!;
        _java.Dispose();
        _java = null;
        return new(1, "", $"It ended Java itself. {errors}");
    }
}

/// <summary>What came of a tool.</summary>
/// <param name="Code">Its exit code: 130 after Ctrl+C, null where it goes on.</param>
/// <param name="Output">Standard output.</param>
/// <param name="Errors">Standard error, with what it logged.</param>
public sealed record ToolRun(int? Code, string Output, string Errors);
