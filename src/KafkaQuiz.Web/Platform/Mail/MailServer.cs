using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;

namespace KafkaQuiz.Web.Platform.Mail;

/// <summary>
/// Hands mail to the SMTP server of the settings, encrypted unless that is this machine. One connection and one login serve
/// all mails until the queue is idle.
/// </summary>
internal sealed class MailServer(Settings settings, TimeProvider time) : IMailTransport, IDisposable
{
    private const int SubmissionPort = 587;
    private const int EncryptedPort = 465;

    private readonly SmtpAccessTokens? _tokens = settings.SmtpOAuth is { } oauth ? new SmtpAccessTokens(oauth, time) : null;
    private SmtpClient? _client;

    /// <summary>How long the server may keep silent. Some greet late on purpose, to see who cannot wait.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// How long the server may take to accept a message that it has received (RFC 5321, 4.5.3.2.6). It usually delivers the message
    /// even if the client gives up, so a short timeout causes duplicates.
    /// </summary>
    public TimeSpan AcceptanceTimeout { get; init; } = TimeSpan.FromMinutes(10);

    public async Task SendAsync(Letter mail, CancellationToken cancellationToken)
    {
        using var message = MimeLetter.Create(mail, settings.MailFrom, time.GetUtcNow());
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        // For a server that always says something, but never what is waited for.
        limit.CancelAfter(3 * Patience);
        var client = await FindOpenConnectionAsync(limit.Token);
        try
        {
            client ??= await ConnectAsync(limit.Token);
            await client.SendAsync(message, limit.Token, new ExtendTimeoutOnData(client, limit, AcceptanceTimeout));
        }
        catch (Exception fault) when (client is null || fault is not SmtpCommandException)
        {
            // After a refused mail MailKit resets the session. After anything else its state is unknown.
            Close();
            throw;
        }
        finally
        {
            _client?.Timeout = (int)Patience.TotalMilliseconds;
        }
    }

    public async Task IdleAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (_client is not null)
                await _client.DisconnectAsync(quit: true, cancellationToken);
        }
        catch (Exception fault) when (IsLostConnection(fault) || fault is OperationCanceledException)
        {
            // Every mail was already accepted.
        }
        Close();
    }

    public void Dispose()
    {
        Close();
        _tokens?.Dispose();
    }

    /// <summary>
    /// <c>smtps</c> and port 465 are encrypted from the first byte (RFC 8314), everything else by STARTTLS, without which nothing is
    /// sent to another machine.
    /// </summary>
    internal static (int Port, SecureSocketOptions Encryption) Reach(Uri server) =>
        server.Scheme == "smtps" || server.Port == EncryptedPort
            ? (server.Port > 0 ? server.Port : EncryptedPort, SecureSocketOptions.SslOnConnect)
            : (server.Port > 0 ? server.Port : SubmissionPort, server.IsLoopback ? SecureSocketOptions.StartTlsWhenAvailable : SecureSocketOptions.StartTls);

    private static bool IsLostConnection(Exception fault) =>
        fault is IOException or TimeoutException or ProtocolException or CommandException or ServiceNotConnectedException;

    /// <summary>Asks first whether the server is still there: a mail that fails halfway may have arrived, and is not simply repeated.</summary>
    private async Task<SmtpClient?> FindOpenConnectionAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (_client is not null)
                await _client.NoOpAsync(cancellationToken);
        }
        catch (Exception fault) when (IsLostConnection(fault))
        {
            Close();
        }
        return _client;
    }

    private async Task<SmtpClient> ConnectAsync(CancellationToken cancellationToken)
    {
        var server = settings.Smtp!;
        var client = _client = new SmtpClient { Timeout = (int)Patience.TotalMilliseconds, CheckCertificateRevocation = false };
        // Nobody stands between two programs of one machine, and a mail server there often signs its own certificate.
#pragma warning disable CA5359 // Only for this machine's own server.
        if (server.IsLoopback) client.ServerCertificateValidationCallback = (_, _, _, _) => true;
#pragma warning restore CA5359
        var (port, encryption) = Reach(server);
        await client.ConnectAsync(server.IdnHost, port, encryption, cancellationToken);

        var login = server.UserInfo.Split(':', 2).Select(Uri.UnescapeDataString).ToArray();
        if (_tokens is not null)
            await SignInWithTokenAsync(client, login[0], _tokens, cancellationToken);
        else if (login is [var user, var password])
            await client.AuthenticateAsync(user, password, cancellationToken);
        return client;
    }

    private static async Task SignInWithTokenAsync(SmtpClient client, string user, SmtpAccessTokens tokens, CancellationToken cancellationToken)
    {
        try
        {
            await client.AuthenticateAsync(new SaslMechanismOAuth2(user, await tokens.GetAsync(cancellationToken)), cancellationToken);
        }
        catch (AuthenticationException)
        {
            // It may have been revoked before its time.
            tokens.Forget();
            throw;
        }
    }

    private void Close()
    {
        _client?.Dispose();
        _client = null;
    }

    /// <summary>MailKit has one timeout for all replies. It reports progress only while it writes the message itself.</summary>
    private sealed class ExtendTimeoutOnData(SmtpClient client, CancellationTokenSource limit, TimeSpan timeout) : ITransferProgress
    {
        public void Report(long bytesTransferred, long totalSize) => Report(bytesTransferred);

        public void Report(long bytesTransferred)
        {
            client.Timeout = (int)timeout.TotalMilliseconds;
            limit.CancelAfter(timeout);
        }
    }
}
