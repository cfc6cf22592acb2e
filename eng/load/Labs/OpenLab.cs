using System.Diagnostics;
using System.Text.RegularExpressions;
using System.Threading.Channels;
using KafkaQuiz.Load.Exams;

namespace KafkaQuiz.Load.Labs;

/// <summary>A guest with a lab's workspace open on a practice cluster. It listens to the page's event stream as a browser does.</summary>
internal sealed partial class OpenLab(Uri server, LabScript script) : IAsyncDisposable
{
    /// <summary>The page is given no text for an exit code of 0.</summary>
    private const string SecondTerminalExit = "data: {\"terminal\":2,\"kind\":\"exit\",\"text\":\"";

    private static readonly TimeSpan TickTimeout = TimeSpan.FromSeconds(15);

    private readonly SiteBrowser _browser = new(server, "");
    private readonly CancellationTokenSource _closed = new();

    /// <summary>When each task list arrived, as a <see cref="Stopwatch"/> timestamp.</summary>
    private readonly Channel<long> _ticks = Channel.CreateUnbounded<long>();

    /// <summary>Whether each command of the second terminal has succeeded.</summary>
    private readonly Channel<bool> _exits = Channel.CreateUnbounded<bool>();

    private Task _listening = Task.CompletedTask;
    private string _session = "";
    private List<string> _names = [];
    private int _commands;

    /// <summary>Starts the lab, and waits for the first task list of the stream.</summary>
    public async Task OpenAsync(CancellationToken cancellationToken)
    {
        string address = $"/labs/{script.Lab}";
        var page = await _browser.OpenAsync(address, new(), cancellationToken);
        page = await _browser.PostAsync(page, $"{address}/start", [new("cluster", "practice")], new(), cancellationToken);
        if (TerminalForm().Match(page.Html) is not { Success: true } form)
            throw new InvalidOperationException($"{address} got no practice cluster. Is KAFKAQUIZ_PRACTICE_CLUSTERS too low?");
        _session = form.Groups[1].Value;
        int firstTask = page.Html.IndexOf("data-task=", StringComparison.Ordinal);
        _names = [.. Code().Matches(page.Html, firstTask).Select(code => code.Groups[1].Value)];
        _browser.UseTokenOf(page);
        _listening = ListenAsync();
        await _ticks.Reader.ReadAsync(cancellationToken).AsTask().WaitAsync(TimeSpan.FromMinutes(1), cancellationToken);
    }

    /// <summary>Enters the next command, and waits for the task list that shows its effect.</summary>
    /// <returns>When the wait began and ended, and whether a task list came within <see cref="TickTimeout"/>.</returns>
    public async Task<(long StartedAt, long EndedAt, bool IsTicked)> RunCommandAsync(CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(TickTimeout);
        string line = script.Command(_names, _commands++);
        long startedAt = Stopwatch.GetTimestamp();
        try
        {
            await _browser.CallAsync(HttpMethod.Post, $"lab-sessions/{_session}/practice/terminal", new { line }, limit.Token);
            while (true)
            {
                long tickedAt = await _ticks.Reader.ReadAsync(limit.Token);
                if (tickedAt > startedAt) return (startedAt, tickedAt, true);
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return (startedAt, Stopwatch.GetTimestamp(), false);
        }
    }

    public async Task EnterInSecondTerminalAsync(string line, CancellationToken cancellationToken) =>
        await _browser.CallAsync(HttpMethod.Post, $"lab-sessions/{_session}/practice/terminal?terminal=2", new { line }, cancellationToken);

    /// <returns>The time until the page is told that the line has ended.</returns>
    public async Task<TimeSpan> RunInSecondTerminalAsync(string line, CancellationToken cancellationToken)
    {
        long startedAt = Stopwatch.GetTimestamp();
        await EnterInSecondTerminalAsync(line, cancellationToken);
        if (!await _exits.Reader.ReadAsync(cancellationToken).AsTask().WaitAsync(TimeSpan.FromMinutes(1), cancellationToken))
            throw new InvalidOperationException($"This command failed: {line}");
        return Stopwatch.GetElapsedTime(startedAt);
    }

    public async ValueTask DisposeAsync()
    {
        await _closed.CancelAsync();
        await _listening.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _browser.Dispose();
        _closed.Dispose();
    }

    private async Task ListenAsync()
    {
        await foreach (string line in _browser.FollowAsync($"/labs/sessions/{_session}/live", _closed.Token))
        {
            if (line == "event: tasks") _ticks.Writer.TryWrite(Stopwatch.GetTimestamp());
            else if (line.StartsWith(SecondTerminalExit, StringComparison.Ordinal))
                _exits.Writer.TryWrite(line[SecondTerminalExit.Length] == '"');
        }
    }

    [GeneratedRegex("/sessions/([0-9a-f-]{36})/terminal")]
    private static partial Regex TerminalForm();

    [GeneratedRegex("<code[^>]*>(?:<span[^>]*>)?([^<]+)")]
    private static partial Regex Code();
}
