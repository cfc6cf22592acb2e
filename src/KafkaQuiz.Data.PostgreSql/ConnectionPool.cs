using Npgsql;

namespace KafkaQuiz.Data.PostgreSql;

/// <summary>Connections for one purpose, set up for a direct route or for a pooler (<see cref="ServerRoute"/>).</summary>
internal sealed class ConnectionPool : IDisposable
{
    /// <summary>
    /// The driver's own limit comes later than <see cref="StatementDeadline"/>, and ends results that stop in their middle.
    /// </summary>
    private const int DriverGraceSeconds = 25;

    private readonly ServerRoute _route;
    private readonly IReadOnlyList<string> _settings;
    private readonly NpgsqlDataSource _direct;
    private readonly NpgsqlDataSource _pooled;

    /// <param name="size">The maximum of connections; null for the address's.</param>
    /// <param name="settings">Of the server, each as <c>name=value</c> without spaces.</param>
    public ConnectionPool(ServerRoute route, int? size, params string[] settings)
    {
        _route = route;
        _settings = settings;
        var address = route.CopyAddress();
        address.MaxPoolSize = size ?? address.MaxPoolSize;
        address.MinPoolSize = Math.Min(address.MinPoolSize, address.MaxPoolSize);
        if (address.CommandTimeout > 0) address.CommandTimeout += DriverGraceSeconds;
        _pooled = NpgsqlDataSource.Create(address);

        // The operator's options come last, and so win.
        address.Options = $"{string.Join(' ', settings.Select(setting => "-c " + setting))} {address.Options}".Trim();
        // Statements are few and come again all the time.
        address.SetDefault("Max Auto Prepare", 200);
        address.SetDefault("Auto Prepare Min Usages", 2);
        _direct = NpgsqlDataSource.Create(address);
    }

    /// <summary>For the route as far as it is known.</summary>
    public NpgsqlDataSource Source => _route.IsDirect ? _direct : _pooled;

    public TimeSpan StatementTimeout => _route.StatementTimeout;

    public TimeSpan MaxWait => _route.MaxWait;

    /// <summary>Statements that give a transaction the settings that its session lacks.</summary>
    public IEnumerable<string> TransactionSettings => _route.IsDirect ? [] : _settings.Select(setting => "SET LOCAL " + setting);

    /// <param name="timeLeft">For all hosts together.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async ValueTask<NpgsqlConnection> OpenAsync(TimeSpan timeLeft, CancellationToken cancellationToken)
    {
        await _route.DetectAsync(cancellationToken);
        var opening = Source.OpenConnectionAsync(cancellationToken).AsTask();
        try
        {
            return await opening.WaitAsync(timeLeft > TimeSpan.Zero ? timeLeft : TimeSpan.Zero, CancellationToken.None);
        }
        catch (TimeoutException timeout)
        {
            // Not cancelled: the driver has to find out which host is silent, so that the next request goes to another.
            _ = CloseWhenOpenAsync(opening);
            throw new NpgsqlException("The server gave no connection in time.", timeout);
        }
    }

    public void Dispose()
    {
        _direct.Dispose();
        _pooled.Dispose();
    }

    private static async Task CloseWhenOpenAsync(Task<NpgsqlConnection> opening)
    {
        await ((Task)opening).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (opening.IsCompletedSuccessfully) await (await opening).DisposeAsync();
    }
}
