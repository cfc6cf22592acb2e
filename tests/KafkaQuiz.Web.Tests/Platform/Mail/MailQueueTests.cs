using System.Collections.Concurrent;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Mail;
using KafkaQuiz.Web.Platform.Mail;
using KafkaQuiz.Web.Tests.Features.Insights.Analysis;
using KafkaQuiz.Web.Tests.Hosting;
using MailKit.Net.Smtp;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace KafkaQuiz.Web.Tests.Platform.Mail;

[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class MailQueueTests
{
    private const string Link = "https://quiz.example/password/reset?code=secret";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_mail_that_the_server_keeps_waiting_holds_up_the_next_only_until_it_times_out()
    {
        var transport = new Transport(mail => mail.Subject == "slow" ? throw new TimeoutException() : Task.CompletedTask);
        using var site = new TestSite().With(services => services.AddSingleton<IMailTransport>(transport));

        await PutAsync(site, "slow");
        await PutAsync(site, "next");

        Assert.Equal("next", await transport.NextAsync());
    }

    [Fact]
    public async Task Deferred_recipients_delay_nobody_else_and_keep_their_message_id()
    {
        var messageIds = new ConcurrentQueue<string?>();
        var transport = new Transport(mail =>
        {
            if (mail.Subject == "next") return Task.CompletedTask;
            using var message = MimeLetter.Create(mail, "quiz@example.com", DateTimeOffset.UnixEpoch);
            messageIds.Enqueue(message.MessageId);
            throw new SmtpCommandException(SmtpErrorCode.RecipientNotAccepted, (SmtpStatusCode)454, mail.Subject);
        });
        using var site = new TestSite().With(services => services.AddSingleton<IMailTransport>(transport));
        await using (var scope = site.Services.CreateAsyncScope())
        {
            string[] subjects = ["4.7.1 Relay access denied", "4.7.1 Client host rejected", "next"];
            foreach (string subject in subjects)
            {
                scope.ServiceProvider.GetRequiredService<Mailbox>().Put(new("a@example.com", subject, Link), Guid.NewGuid());
                site.Time.Advance(TimeSpan.FromMilliseconds(1));
            }

            await scope.ServiceProvider.GetRequiredService<KafkaQuizDbContext>().SaveChangesAsync(Token);
        }

        Assert.Equal("next", await transport.NextAsync().WaitAsync(Patience.Limit, Token));
        site.Time.Advance(TimeSpan.FromSeconds(61));
        site.Services.GetRequiredService<MailQueue>().Look();
        await Patience.UntilAsync(() => messageIds.Count == 4, "both mails are retried");
        Assert.Equal(2, messageIds.Distinct().Count());
    }

    [Fact]
    public async Task A_mail_stays_leased_while_a_slow_server_accepts_it()
    {
        var accepted = new TaskCompletionSource();
        var transport = new Transport(_ => accepted.Task);
        using var site = new TestSite().With(services => services.AddSingleton<IMailTransport>(transport));
        var later = site.Time.GetUtcNow().AddMinutes(10);
        await PutAsync(site, "slow");
        Task<DateTimeOffset> DueAtAsync() =>
            site.DatabaseAsync(database => database.Set<WaitingMail>().Select(mail => mail.DueAt).SingleAsync(Token));
        await Patience.UntilAsync(async () => await DueAtAsync() > site.Time.GetUtcNow().AddMinutes(1), "the mail is taken");

        var renewed = Patience.UntilAsync(async () => await DueAtAsync() > later, "the lease is renewed");
        await site.WhileTimePassesAsync(renewed, TimeSpan.FromMinutes(1));

        accepted.SetResult();
        Assert.Equal("slow", await transport.NextAsync());
    }

    [Fact]
    public async Task A_used_up_quota_pauses_the_queue_and_is_shown_and_afterwards_a_password_link_goes_first()
    {
        const string Reason = "5.4.5 Daily limit exceeded";
        var tries = 0;
        var isUsedUp = true;
        var transport = new Transport(_ =>
        {
            Interlocked.Increment(ref tries);
            return Volatile.Read(ref isUsedUp)
                ? throw new SmtpCommandException(SmtpErrorCode.MessageNotAccepted, SmtpStatusCode.MailboxUnavailable, Reason)
                : Task.CompletedTask;
        });
        using var site = new TestSite().With(services => services.AddSingleton<IMailTransport>(transport));
        var administrator = await RoleSteps.BrowserAsync(site, Roles.Administrator);
        await site.DatabaseAsync(database => database.Set<WaitingMail>().ExecuteDeleteAsync(Token));

        await PutManyAsync(site, "news", 20);
        await UntilAllAreDelayedAsync(site, 20);
        await PutAsync(site, "reset", goodFor: TimeSpan.FromHours(1));
        await UntilAllAreDelayedAsync(site, 21);

        Assert.InRange(tries, 2, 4);
        var alert = (await administrator.OpenAsync("/admin/users")).GetElementById("delayed-mail")!.TextContent;
        Assert.Contains("21통", alert, StringComparison.Ordinal);
        Assert.Contains(Reason, alert, StringComparison.Ordinal);

        Volatile.Write(ref isUsedUp, false);
        site.Time.Advance(TimeSpan.FromMinutes(11));
        site.Services.GetRequiredService<MailQueue>().Look();
        Assert.Equal("reset", await transport.NextAsync());
        for (var i = 0; i < 20; i++)
            Assert.Equal("news", await transport.NextAsync());
    }

    [Fact]
    public async Task Mails_leave_at_the_configured_rate()
    {
        var sentAt = new ConcurrentQueue<DateTimeOffset>();
        using var site = WithMailServer().With("KAFKAQUIZ_MAIL_RATE", "30");
        var transport = new Transport(_ =>
        {
            sentAt.Enqueue(site.Time.GetUtcNow());
            return Task.CompletedTask;
        });
        site.With(services => services.AddSingleton<IMailTransport>(transport));
        var start = site.Time.GetUtcNow();

        await PutManyAsync(site, "news", 3);
        for (var i = 0; i < 3; i++)
        {
            await transport.NextAsync();
            site.Time.Advance(TimeSpan.FromSeconds(2));
            site.Services.GetRequiredService<MailQueue>().Look();
        }

        Assert.Equal([0, 2, 4], sentAt.Select(at => (at - start).TotalSeconds));
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("quiz@example.com", 0)]
    public void A_mail_server_without_a_sender_gets_a_warning_at_start(string sender, int warnings)
    {
        var log = new Warnings();
        using var site = WithMailServer().With("KAFKAQUIZ_MAIL_FROM", sender).With(services => services.AddSingleton<ILogger<MailQueue>>(log));

        site.StartServer();

        Assert.Equal(warnings, log.Lines.Count(line => line.Contains("--mail-from", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(SmtpStatusCode.MailboxBusy, 3)]
    [InlineData(SmtpStatusCode.MailboxUnavailable, 1)]
    public async Task Mail_that_is_refused_for_now_is_tried_again_and_of_mail_that_is_refused_for_good_one_reads_why(SmtpStatusCode answer, int tries)
    {
        const string Reason = "no such mailbox here";
        var count = 0;
        var transport = new Transport(_ => Interlocked.Increment(ref count) == 3 ? Task.CompletedTask : throw new SmtpCommandException(SmtpErrorCode.RecipientNotAccepted, answer, Reason));
        using var site = new TestSite().With(services => services.AddSingleton<IMailTransport>(transport));
        var administrator = await RoleSteps.BrowserAsync(site, Roles.Administrator);
        await administrator.OpenAsync("/admin/users");
        await administrator.SubmitAsync("/admin/users", ("email", "learner@example.com"), ("name", "학습자"));

        await Patience.UntilAsync(
            async () =>
            {
                site.Time.Advance(TimeSpan.FromMinutes(1));
                return await site.DatabaseAsync(database => database.Set<WaitingMail>().AllAsync(mail => mail.GivenUpAt != null, Token));
            },
            "the mail has left or is given up");

        Assert.Equal(tries, count);
        await administrator.OpenAsync("/admin/users");
        Assert.Equal(tries == 1, administrator.Text.Contains(Reason, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_mail_that_could_not_leave_before_a_restart_leaves_after_it_and_its_link_cannot_be_read_in_the_database()
    {
        var away = new Transport(_ => throw new IOException("The mail server is away."));
        using var before = new TestSite { KeepsData = true }.With(services => services.AddSingleton<IMailTransport>(away));
        // The next site's clock starts at the real time: the mail is not due there before the test moves it, however long a start takes.
        before.Time.Advance(TimeSpan.FromMinutes(30));
        await PutAsync(before, "kept");
        before.Dispose();

        using var after = new TestSite { Data = before.Data };
        var stored = await after.DatabaseAsync(database => database.Set<WaitingMail>().AsNoTracking().SingleAsync(Token));
        Assert.DoesNotContain("secret", stored.Letter, StringComparison.Ordinal);
        await Patience.UntilAsync(
            () =>
            {
                after.Time.Advance(TimeSpan.FromMinutes(1));
                return after.Letters.Count > 0;
            },
            "the mail leaves");

        var letter = Assert.Single(after.Letters);
        Assert.Equal(("kept", Link), (letter.Subject, letter.Text));
    }

    [Fact]
    public async Task After_days_without_any_node_news_still_leaves_though_it_is_first_refused_and_a_link_that_has_expired_does_not()
    {
        var away = new Transport(_ => throw new IOException("The mail server is away."));
        using var before = new TestSite { KeepsData = true }.With(services => services.AddSingleton<IMailTransport>(away));
        await PutAsync(before, "new password", goodFor: TimeSpan.FromHours(1));
        await PutAsync(before, "news");
        before.Dispose();

        var count = 0;
        var busy = new Transport(_ => Interlocked.Increment(ref count) == 1 ? throw new SmtpCommandException(SmtpErrorCode.RecipientNotAccepted, SmtpStatusCode.MailboxBusy, "later") : Task.CompletedTask);
        using var after = new TestSite { Data = before.Data }.With(services => services.AddSingleton<IMailTransport>(busy));
        after.Time.Advance(TimeSpan.FromDays(3));
        await Patience.UntilAsync(
            () =>
            {
                after.Time.Advance(TimeSpan.FromMinutes(1));
                return after.DatabaseAsync(database => database.Set<WaitingMail>().AllAsync(mail => mail.GivenUpAt != null, Token));
            },
            "each mail has left or is given up");

        Assert.Equal("news", await busy.NextAsync());
        Assert.Equal(2, count);
        Assert.Equal("", (await after.DatabaseAsync(database => database.Set<WaitingMail>().AsNoTracking().SingleAsync(Token))).Letter);
    }

    private static async Task PutAsync(TestSite site, string subject, TimeSpan? goodFor = null)
    {
        await using var scope = site.Services.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<Mailbox>().Put(new("a@example.com", subject, Link), Guid.NewGuid(), goodFor);
        await scope.ServiceProvider.GetRequiredService<KafkaQuizDbContext>().SaveChangesAsync(Token);
    }

    /// <summary>The site's transport is replaced all the same, so nothing connects to this address.</summary>
    private static TestSite WithMailServer() =>
        new TestSite().With("KAFKAQUIZ_SMTP", "smtp://mail.invalid").With("KAFKAQUIZ_PUBLIC_URL", "http://localhost");

    private static async Task PutManyAsync(TestSite site, string subject, int count)
    {
        await using var scope = site.Services.CreateAsyncScope();
        for (var i = 0; i < count; i++)
            scope.ServiceProvider.GetRequiredService<Mailbox>().Put(new("a@example.com", subject, Link), Guid.NewGuid());
        await scope.ServiceProvider.GetRequiredService<KafkaQuizDbContext>().SaveChangesAsync(Token);
    }

    private static Task UntilAllAreDelayedAsync(TestSite site, int count) => Patience.UntilAsync(
        async () => count == await site.DatabaseAsync(
            database => database.Set<WaitingMail>().CountAsync(mail => mail.Fault != "" && mail.GivenUpAt == null, Token)),
        $"{count} mails are delayed");

    private sealed class Warnings : ILogger<MailQueue>
    {
        public ConcurrentQueue<string> Lines { get; } = new();

        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel == LogLevel.Warning;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
                Lines.Enqueue(formatter(state, exception));
        }
    }

    private sealed class Transport(Func<Letter, Task> send) : IMailTransport
    {
        private readonly System.Threading.Channels.Channel<string> _order = System.Threading.Channels.Channel.CreateUnbounded<string>();

        public async Task SendAsync(Letter mail, CancellationToken cancellationToken)
        {
            await send(mail);
            _order.Writer.TryWrite(mail.Subject);
        }

        public async Task<string?> NextAsync() => await _order.Reader.ReadAsync(Token);
    }
}
