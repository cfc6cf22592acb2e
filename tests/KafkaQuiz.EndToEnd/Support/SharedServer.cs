namespace KafkaQuiz.EndToEnd.Support;

/// <summary>
/// One server with the default settings, for all journeys that neither stop it nor change anything site-wide. A new process spends most
/// of a journey compiling code and queries. Journeys stay independent by using their own accounts.
/// </summary>
public sealed class SharedServer : IAsyncDisposable
{
    private static int accounts;

    private readonly string _administratorEmail = NewEmail("administrator");
    private readonly TemporaryFolder _folder = new();
    private readonly Lazy<Task<ServerProcess>> _server;
    private readonly Lazy<Task<AccountHolder>> _administrator;

    public SharedServer()
    {
        _server = new(() => ServerProcess.StartAsync(Data, CancellationToken.None, isLongLived: true));
        _administrator = new(CreateAdministratorAsync);
    }

    /// <summary>The server's data folder.</summary>
    internal string Data => _folder.Path;

    /// <summary>An address that no other journey uses.</summary>
    internal static string NewEmail(string name) => $"{name}{Interlocked.Increment(ref accounts)}@example.com";

    /// <summary>Starts the server for the first journey that asks. The caller must not dispose of it.</summary>
    internal Task<ServerProcess> GetAsync() => _server.Value;

    /// <summary>Creates an instructor without classes, whose password is <see cref="AccountHolder.Password"/>.</summary>
    /// <returns>The instructor's e-mail address.</returns>
    internal async Task<string> CreateInstructorAsync(CancellationToken cancel)
    {
        var server = await GetAsync();
        var administrator = await _administrator.Value;
        string email = NewEmail("teacher");
        using var instructor = await AccountHolder.SignUpAsync(server.Address, cancel, email);
        await administrator.MakeInstructorAsync(email, cancel);
        return email;
    }

    /// <summary>The e-mail address of the administrator, whom all journeys share. A journey must not change this account.</summary>
    internal async Task<string> GetAdministratorAsync()
    {
        await _administrator.Value;
        return _administratorEmail;
    }

    public async ValueTask DisposeAsync()
    {
        if (_administrator is { IsValueCreated: true, Value.IsCompletedSuccessfully: true }) (await _administrator.Value).Dispose();
        if (_server is { IsValueCreated: true, Value.IsCompletedSuccessfully: true }) await (await _server.Value).DisposeAsync();
        _folder.Dispose();
    }

    private async Task<AccountHolder> CreateAdministratorAsync()
    {
        using var timeout = new CancellationTokenSource(Patience.Limit);
        var server = await GetAsync();
        var administrator = await AccountHolder.SignUpAsync(server.Address, timeout.Token, _administratorEmail);
        await administrator.BecomeAdministratorAsync(await server.AdministratorCodeAsync(timeout.Token), timeout.Token);

        // Journeys share this cookie. A delayed request with the old one would be refused once another journey had sent the new one.
        await administrator.RefreshCookieAsync(timeout.Token);
        return administrator;
    }
}
