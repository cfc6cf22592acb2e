using KafkaQuiz.Data.Mail;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using MailKit.Net.Smtp;

namespace KafkaQuiz.Web.Platform.Mail;

/// <summary>
/// Sends the mails that wait in the database, behind the requests, so that response times do not tell whether an address has an account.
/// One node at a time is connected to the mail server. It sends the mails of all nodes at the configured rate, urgent ones first.
/// <see cref="MailFailures"/> decides whether a failure ends a mail, delays it, or pauses the whole queue.
/// </summary>
internal sealed class MailQueue(
    IMailTransport transport,
    SealedLetters letters,
    IDatabaseReader reader,
    IDurableWriter writer,
    Settings settings,
    TimeProvider time,
    ILogger<MailQueue> log) : BackgroundService
{
    /// <summary>
    /// A mail that fails this often, which takes two days, is given up though it would still be of use. Tries are counted rather than
    /// days, for no node may have been running.
    /// </summary>
    private const int MaxTries = 13;

    /// <summary>Between two polls for what failed before, or what a node left that died. What this node writes leaves at once.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(15);

    /// <summary>How long a node has a mail before another may send it, unless it renews the lease.</summary>
    private static readonly TimeSpan Lease = TimeSpan.FromMinutes(2);

    /// <summary>How long a sender that died keeps the other nodes waiting.</summary>
    private static readonly TimeSpan SenderLeaseDuration = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromHours(6);
    private static readonly TimeSpan ThrottledPause = TimeSpan.FromMinutes(1);

    /// <summary>Short enough that a password link gets several tries within its hour.</summary>
    private static readonly TimeSpan BlockedPause = TimeSpan.FromMinutes(10);

    private TaskCompletionSource _news = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isEnding;
    private bool _isAway;

    /// <summary>The end of this node's <see cref="MailSenderLease"/>; null while it has none.</summary>
    private DateTimeOffset? _senderLease;

    /// <summary>Between two mails of all nodes together. Files in the mail folder need no pacing.</summary>
    private TimeSpan Interval => settings is { Smtp: not null, MailRate: > 0 } ? TimeSpan.FromMinutes(1) / settings.MailRate : TimeSpan.Zero;

    /// <summary>There are new mails in the database.</summary>
    public void Look() => Volatile.Read(ref _news).TrySetResult();

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        if (settings.Smtp is not null && settings.MailFrom == Settings.MailSender.Default)
        {
            log.LogWarning(
                "{Variable}(--mail-from)을 설정하세요. 대부분의 메일 서버는 기본 발신 주소를 거부합니다. "
                + "/ Set it: most mail servers refuse the default sender {Sender}.",
                Settings.MailSender.Variable,
                settings.MailFrom);
        }
        return base.StartAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        _isEnding = true;
        Look();
        // What may be sent now still is, as long as the shutdown may take. The rest waits for the next start, or for another node.
        await Task.WhenAny(ExecuteTask ?? Task.CompletedTask, Task.Delay(Timeout.Infinite, cancellationToken));
        await base.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            // Both before the poll, so that nothing is missed that comes meanwhile.
            var news = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            Interlocked.Exchange(ref _news, news);
            var isLastPoll = _isEnding;

            var turn = await TakeAsync();
            if (turn.Mail is { } mail)
            {
                await SendAsync(mail, stoppingToken);
                continue;
            }
            if (turn.Wait is null || isLastPoll)
            {
                await transport.IdleAsync(stoppingToken);
                // Another node may have queued a mail meanwhile and left it to this one, so a release is followed by one more poll.
                if (await ReleaseSenderLeaseAsync() && !isLastPoll)
                    continue;
            }
            if (isLastPoll)
                return;
            await news.Task.WaitAsync(turn.Wait ?? PollInterval, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<MailTurn> TakeAsync()
    {
        var now = time.GetUtcNow();
        try
        {
            // Mostly there is none, and polling writes nothing.
            var turn = MailTurn.None;
            if (await reader.ReadAsync(state => MailWrites.IsAnyDueAsync(state, now), CancellationToken.None))
                (turn, _senderLease) = await writer.WriteAsync(state => TakeTurnAsync(state, now), CancellationToken.None);
            _isAway = false;
            return turn;
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            // One line for an outage, however long it is.
            if (!_isAway) log.LogError("Mails wait, for the database cannot be asked for them: {Fault}", fault.Message);
            _isAway = true;
            return MailTurn.None;
        }
    }

    private async ValueTask<(MailTurn Turn, DateTimeOffset? SenderLease)> TakeTurnAsync(IWriteTransaction state, DateTimeOffset now)
    {
        // Files in the mail folder need no connection, so every node may write them.
        DateTimeOffset? senderLease = null;
        if (settings.Smtp is not null)
        {
            senderLease = await MailSenderLease.TakeAsync(state, _senderLease, now, SenderLeaseDuration + Interval);
            if (senderLease is null)
                return (MailTurn.None, null);
        }

        return (await MailWrites.TakePacedAsync(state, now, now + Lease, Interval), senderLease);
    }

    /// <returns>Whether this node had the lease and has given it up.</returns>
    private async Task<bool> ReleaseSenderLeaseAsync()
    {
        if (_senderLease is not { } held)
            return false;

        _senderLease = null;
        try
        {
            await writer.WriteAsync(state => MailSenderLease.ReleaseAsync(state, held), CancellationToken.None);
            return true;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // The lease ends by itself, and the next poll reports the outage.
            return false;
        }
    }

    private async Task SendAsync(WaitingMail mail, CancellationToken stoppingToken)
    {
        var sending = TrySendAsync(mail, stoppingToken);
        await RenewLeasesUntilAsync(sending, mail);
        var fault = await sending;
        // The shutdown took too long. The mail is still in the database.
        if (fault is not null && stoppingToken.IsCancellationRequested) return;
        try
        {
            if (fault is null)
                await writer.WriteAsync(state => MailWrites.SentAsync(state, mail), CancellationToken.None);
            else
                await RecordFailureAsync(mail, fault);
        }
        catch (Exception unwritten) when (unwritten is not OutOfMemoryException)
        {
            log.LogError("What became of a mail was not written down, so that it is sent again: {Fault}", unwritten.Message);
        }
    }

    /// <summary>A server may take minutes to accept a mail. No other node must send it meanwhile.</summary>
    private async Task RenewLeasesUntilAsync(Task sending, WaitingMail mail)
    {
        while (true)
        {
            await sending.WaitAsync(RenewalInterval, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (sending.IsCompleted) return;
            try
            {
                _senderLease = await writer.WriteAsync(state => RenewLeasesAsync(state, mail), CancellationToken.None);
            }
            catch (Exception error) when (error is not OutOfMemoryException)
            {
                log.LogWarning("The lease of a mail was not renewed, so another node may send it too: {Fault}", error.Message);
            }
        }
    }

    private async ValueTask<DateTimeOffset?> RenewLeasesAsync(IWriteTransaction state, WaitingMail mail)
    {
        var now = time.GetUtcNow();
        await MailWrites.RenewAsync(state, mail, now + Lease);
        return _senderLease is null ? null : await MailSenderLease.TakeAsync(state, _senderLease, now, SenderLeaseDuration + Interval);
    }

    /// <returns>What kept it from leaving, or null.</returns>
    private async Task<Exception?> TrySendAsync(WaitingMail mail, CancellationToken cancellationToken)
    {
        try
        {
            // The queue was paused, no node was there to send it in time, or it came with a restored backup.
            if (time.GetUtcNow() >= mail.UntilAt) return new TimeoutException($"It is too old to be sent. {mail.Fault}".TrimEnd());
            var letter = letters.Open(mail.Letter) with { Id = mail.Id, Person = mail.PersonId };
            if (letter.To.Length > 0) await transport.SendAsync(letter, cancellationToken);
            return null;
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            return fault;
        }
    }

    private async Task RecordFailureAsync(WaitingMail mail, Exception fault)
    {
        var now = time.GetUtcNow();
        var failure = MailFailures.Classify(fault);
        // PostgreSQL takes no text with a NUL.
        mail.Fault = fault.Message.Replace('\0', ' ');
        // A mail server's refusal often repeats the address, which belongs into no log. Whoever asked for the mail reads it on a page.
        var detail = fault is SmtpCommandException refused ? $"the mail server answered {(int)refused.StatusCode}" : fault.Message;
        var logged = fault.GetType().Name + ": " + detail;

        if (failure is MailFailure.Throttled or MailFailure.SenderBlocked && !MailFailures.MayDependOnRecipient(fault))
        {
            var until = now + (failure == MailFailure.Throttled ? ThrottledPause : BlockedPause);
            await writer.WriteAsync(state => MailWrites.PauseAsync(state, mail, until), CancellationToken.None);
            log.LogError("Mail is paused until {Until:u}; the list of users says why: {Fault}", until, logged);
            return;
        }

        // Servers that turn unknown senders away at first expect them back after some minutes.
        var delay = TimeSpan.FromMinutes(Math.Min(MaxRetryDelay.TotalMinutes, Math.Pow(4, mail.Failures)));
        mail.Failures++;
        var isGivenUp = failure == MailFailure.Final || now + delay >= mail.UntilAt || mail.Failures >= MaxTries;
        if (isGivenUp) (mail.Letter, mail.GivenUpAt) = ("", now);
        else mail.DueAt = now + delay;
        await writer.WriteAsync(state => MailWrites.FailedAsync(state, mail), CancellationToken.None);
        log.LogError("A mail was not sent and is {Next}: {Fault}", isGivenUp ? "given up" : "tried again later", logged);
    }
}
