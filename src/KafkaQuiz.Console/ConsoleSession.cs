using System.Collections.Concurrent;
using KafkaQuiz.Console.Budgets;
using KafkaQuiz.Console.Files;
using KafkaQuiz.Console.Jobs;
using KafkaQuiz.Console.Machine;
using KafkaQuiz.Console.Shell;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Protocol.Client;

namespace KafkaQuiz.Console;

/// <summary>
/// What a learner's console keeps from one command to the next: files, variables, background jobs. One foreground command at a time.
/// Disposing it ends the jobs.
/// </summary>
public sealed class ConsoleSession : IAsyncDisposable
{
    private readonly ConcurrentBag<Task> _following = [];
    private readonly CancellationTokenSource _end = new();
    private string? _advice;

    /// <param name="cluster">Which cluster the typed bootstrap servers lead to.</param>
    public ConsoleSession(ConsoleCluster cluster)
    {
        Cluster = cluster;
        Jobs = new ConsoleJobs(this);
    }

    public ConsoleCluster Cluster { get; }

    /// <summary>
    /// How connections are made: <see cref="KafkaClientOptions.Connect"/> is the place of an egress policy, every connection passes
    /// through it. Client id, SASL and TLS of a command's <c>--command-config</c> are laid over it.
    /// </summary>
    public KafkaClientOptions Client { get; init; } = new() { Timeout = TimeSpan.FromSeconds(30), MaxResponseSize = 64 * 1024 * 1024 };

    public ConsoleLimits Limits { get; init; } = new();

    /// <summary>Memory and CPU time, shared with the session's siblings and with every session that is given the same budget.</summary>
    public ConsoleBudget Budget { get; init; } = new();

    /// <summary>The session's files: what <c>cat &gt; file</c> wrote and <c>--command-config file</c> reads. In memory only.</summary>
    public VirtualFiles Files { get; init; } = new();

    /// <summary>Shell variables, <c>BOOTSTRAP=localhost:9092</c>.</summary>
    public IDictionary<string, string> Variables { get; } = new ConcurrentDictionary<string, string>(StringComparer.Ordinal);

    /// <summary>What its tools and those of its siblings were given as passwords.</summary>
    public GivenPasswords Passwords { get; private init; } = new();

    /// <summary>Commands that were started with <c>&amp;</c>.</summary>
    public ConsoleJobs Jobs { get; }

    /// <summary>Its running console consumers.</summary>
    public Consumer.ConsumerActivity Consumers { get; } = new();

    /// <summary>Receives the commands of its terminal, their input and their ends. It must not block.</summary>
    public Action<UserAction>? Recorder { get; set; }

    /// <summary>Awaited before each Kafka tool starts, so that a grader can see what the previous one left.</summary>
    public Func<CancellationToken, Task>? BeforeTool { get; set; }

    /// <summary>Commands that only this session has, by name.</summary>
    public IDictionary<string, ExtraCommand> ExtraCommands { get; private init; } =
        new ConcurrentDictionary<string, ExtraCommand>(StringComparer.Ordinal);

    /// <summary>The computer for nodes of the learner's own, or null: kafka-storage and kafka-server-start then say that there is none.</summary>
    public IConsoleMachine? Machine { get; init; }

    /// <summary>
    /// Where a background job's output goes as it comes, by job number. Null: nowhere; <c>fg</c> then shows the last 64 Ki characters.
    /// </summary>
    public Func<int, ConsoleStreams>? Terminal { get; set; }

    /// <summary>
    /// Whether the host opens the file that <see cref="ConsoleChunk.FileToEdit"/> names. Otherwise vi and nano say that there is no editor.
    /// </summary>
    public bool HasEditor { get; set; }

    /// <summary>Whether tools warn of options that Kafka 4.2 renamed. Default true; false suits the commands of an older Kafka.</summary>
    public bool WarnsOfRenamedOptions { get; set; } = true;

    /// <summary>Settings of the console consumer that replace Kafka's defaults. A command's own settings override them.</summary>
    public IReadOnlyDictionary<string, string> ConsumerDefaults { get; set; } = new Dictionary<string, string>();

    /// <summary>The language of the console's own messages; the tools' messages are English as Kafka prints them. Default Korean.</summary>
    public ConsoleLanguage Language { get; init; } = ConsoleLanguage.Korean;

    /// <summary>Clock of limits and of what tools compute from the time; a practice cluster's clock may be ahead.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Source of what the tools draw at random: group ids of consumers without a group, partitions of records without a key.</summary>
    public Random Random { get; init; } = new();

    /// <summary>
    /// Another shell on the same computer. It shares the files, servers and extra commands, and has its own variables, current folder
    /// and jobs. The caller disposes of it.
    /// </summary>
    public ConsoleSession CreateSibling() => new(Cluster)
    {
        Client = Client,
        Limits = Limits,
        Budget = Budget,
        Loop = Loop,
        Files = new VirtualFiles(Files),
        ExtraCommands = ExtraCommands,
        Passwords = Passwords,
        Machine = Machine,
        Language = Language,
        Time = Time,
        ServersByProcess = ServersByProcess,
    };

    /// <summary>Ends the background jobs as Ctrl+C would and waits for them.</summary>
    public async ValueTask DisposeAsync()
    {
        await Jobs.EndAsync();
        await _end.CancelAsync();
        await Task.WhenAll(_following).WaitAsync(Limits.StopTime).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Where the commands of this session and its siblings run.</summary>
    internal CommandLoop Loop
    {
        get => field ?? LazyInitializer.EnsureInitialized(ref field, () => new CommandLoop(Budget));
        private init;
    }

    /// <summary>What was entered in the terminal of this session.</summary>
    internal CommandHistory History { get; } = new();

    /// <summary>Names of the cluster's things, for completion.</summary>
    internal Completion.ClusterNames Names { get; } = new();

    private ConcurrentDictionary<int, StartedServer> ServersByProcess { get; init; } = new();

    /// <summary>Copies a server's log to where its start sent it, until it ends or the session does.</summary>
    private void Follow(IMachineServer server, TextWriter output) => _following.Add(CopyAsync(server, output));

    /// <summary>The properties file of a server. One that a page's button has restarted has a new process id, but the same text.</summary>
    internal string PathOf(IMachineServer server) =>
        ServersByProcess.GetValueOrDefault(server.ProcessId)?.Properties
        ?? server.PropertiesFile
        ?? StartedServers.Select(earlier => earlier.Properties).LastOrDefault(path => Files.Read(path) == server.Properties)
        ?? "server.properties";

    internal IReadOnlyList<StartedServer> StartedServers => [.. ServersByProcess.Values.OrderBy(s => s.ProcessId)];

    /// <param name="server">A process that runs.</param>
    /// <param name="properties">The file it was started with.</param>
    /// <param name="log">The file that its log goes to from its beginning on; null where it goes elsewhere.</param>
    internal void Started(IMachineServer server, string properties, string? log)
    {
        ServersByProcess[server.ProcessId] = new StartedServer(server.ProcessId, properties, log);
        foreach (int forgotten in ServersByProcess.Keys.Except((Machine?.Servers ?? []).Append(server).Select(known => known.ProcessId)))
            ServersByProcess.TryRemove(forgotten, out _);
        if (log is not null)
            Follow(server, new FileWriter(Files, log));
    }

    private async Task CopyAsync(IMachineServer server, TextWriter output)
    {
        try
        {
            await foreach (var line in server.ReadLogAsync(_end.Token))
                output.Write(line + "\n");
        }
        catch (OperationCanceledException)
        {
            // The session is over; the server goes on.
        }
        finally
        {
            await output.DisposeAsync();
        }
    }

    /// <summary>
    /// Keeps what a tool's usage text was printed for. The tools say it above a hundred lines, where nobody sees it: a terminal says it again when the command
    /// has ended.
    /// </summary>
    internal void Advise(string advice) => Interlocked.Exchange(ref _advice, advice);

    /// <summary>What is to be said now; null for nothing.</summary>
    internal string? TakeAdvice() => Interlocked.Exchange(ref _advice, null);

    internal Random NewRandom()
    {
        lock (Random)
            return new Random(Random.Next());
    }

    /// <summary>A text in the session's language.</summary>
    internal string Text(string korean, string english) => Language == ConsoleLanguage.Korean ? korean : english;
}

/// <summary>Language of the console's own messages.</summary>
public enum ConsoleLanguage
{
    Korean,
    English,
}
