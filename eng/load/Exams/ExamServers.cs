using KafkaQuiz.Data;
using KafkaQuiz.EndToEnd.Nodes;
using KafkaQuiz.Operations;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Load.Exams;

/// <summary>What an exam is held on: one server with SQLite, or one or several with a PostgreSQL. They are killed as the options say.</summary>
internal sealed class ExamServers : IAsyncDisposable
{
    private static readonly TimeSpan KillEvery = TimeSpan.FromSeconds(20);

    private readonly List<ServerProcess> nodes = [];
    private PostgreSqlServer? database;
    private PgBouncer? pooler;
    private Front? front;
    private NginxFront? nginx;
    private string directDatabase = "";
    private int kills;

    private ExamServers()
    {
    }

    /// <summary>Where learners come to.</summary>
    public Uri Address => nginx?.Address ?? front?.Address ?? nodes[0].Url;

    /// <summary>Of all servers, without that of a PostgreSQL.</summary>
    public TimeSpan ProcessorTime => nodes.Aggregate(TimeSpan.Zero, (sum, node) => sum + node.ProcessorTime);

    /// <summary>Of all servers together.</summary>
    public TimeSpan JitTime => nodes.Aggregate(TimeSpan.Zero, (sum, node) => sum + node.JitTime);

    /// <summary>Of the largest server, in bytes.</summary>
    public long PeakMemory => nodes.Max(node => node.PeakMemory);

    /// <summary>How often something was killed.</summary>
    public int Kills => kills;

    public static async Task<ExamServers> StartAsync(LoadOptions options, CancellationToken cancellationToken)
    {
        var servers = new ExamServers();
        try
        {
            string database = options.Database;
            if (database.Length == 0 && (options.Nodes > 1 || options.KillsDatabase || options.UsesPgBouncer))
            {
                servers.database = await PostgreSqlServer.StartAsync(cancellationToken);
                database = await servers.database.CreateDatabaseAsync(cancellationToken);
            }

            servers.directDatabase = database;
            if (options.UsesPgBouncer)
            {
                servers.pooler = await PgBouncer.StartAsync(servers.database!, cancellationToken);
                database = servers.pooler.AddressOf(database);
            }

            while (servers.nodes.Count < options.Nodes)
                servers.nodes.Add(await ServerProcess.StartAsync(database, options.Baseline, cancellationToken));
            if (options.UsesNginx) servers.nginx = new NginxFront(servers.nodes.Select(node => node.Url), options.Learners);
            else if (options.Nodes > 1) servers.front = new Front([.. servers.nodes.Select(node => node.Url.Port)]);
            return servers;
        }
        catch
        {
            await servers.DisposeAsync();
            throw;
        }
    }

    /// <summary>The code by which somebody becomes the first administrator: the last server that started has made it.</summary>
    public Task<string> AdministratorCodeAsync(CancellationToken cancellationToken) => nodes[^1].AdministratorCodeAsync(cancellationToken);

    /// <summary>The servers' database, for seeding.</summary>
    public KafkaQuizDbContext OpenDatabase()
    {
        var options = new DbContextOptionsBuilder<KafkaQuizDbContext>();
        ServerDatabase.Open(directDatabase, nodes[0].Folder).Use(options);
        return new KafkaQuizDbContext(options.Options);
    }

    public async Task RestartAsync(bool withLimits, CancellationToken cancellationToken)
    {
        foreach (var node in nodes) await node.RestartAsync(withLimits, cancellationToken);
    }

    /// <summary>Kills what the options name, and starts it again.</summary>
    /// <param name="options">What to kill.</param>
    /// <param name="halfway">Ends in the middle of the exam.</param>
    /// <param name="over">The exam has ended: nothing more is killed.</param>
    public async Task KillAsync(LoadOptions options, Task halfway, CancellationToken over)
    {
        var killing = new List<Task>();
        if (options is { Kills: true, Nodes: > 1 }) killing.Add(KillInTurnAsync(over));
        else if (options.Kills) killing.Add(KillOnceAsync(nodes[0].KillAsync, nodes[0].ContinueAsync, halfway, over));
        if (options.KillsDatabase && database is { } own) killing.Add(KillOnceAsync(own.KillAsync, own.ContinueAsync, halfway, over));
        try
        {
            await Task.WhenAll(killing);
        }
        catch (OperationCanceledException) when (over.IsCancellationRequested)
        {
            // Everybody has handed in.
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (front is not null) await front.DisposeAsync();
        if (nginx is not null) await nginx.DisposeAsync();
        foreach (var node in nodes) await node.DisposeAsync();
        if (pooler is not null) await pooler.DisposeAsync();
        if (database is not null) await database.DisposeAsync();
    }

    private async Task KillOnceAsync(Func<Task> kill, Func<CancellationToken, Task> start, Task halfway, CancellationToken over)
    {
        await halfway;
        await kill();
        Interlocked.Increment(ref kills);
        await start(over);
    }

    private async Task KillInTurnAsync(CancellationToken over)
    {
        await Task.Delay(KillEvery, over);
        for (int turn = 0; ; turn++)
        {
            var node = nodes[turn % nodes.Count];
            await node.KillAsync();
            Interlocked.Increment(ref kills);
            // Not the next one before this one is back.
            await Task.WhenAll(node.ContinueAsync(over), Task.Delay(KillEvery, over));
        }
    }
}
