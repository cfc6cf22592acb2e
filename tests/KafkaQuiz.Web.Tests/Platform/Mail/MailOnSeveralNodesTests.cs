using System.Collections.Concurrent;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Mail;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.Mail;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Platform.Mail;

/// <summary>The limits of a mail provider are those of the whole account, however many nodes send for it.</summary>
[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class MailOnSeveralNodesTests
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private readonly ConcurrentQueue<(string Subject, DateTimeOffset At)> _sent = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task One_connection_carries_the_mails_of_both_nodes_at_one_pace_and_a_password_link_from_the_other_node_is_next()
    {
        using var server = new SmallMailServer();
        string database = await MigratedDatabases.CreateAsync();
        await using var first = Node(database, server);
        await using var second = Node(database, server).With(services => services.AddSingleton<TimeProvider>(first.Time));
        TestSite[] nodes = [first, second];
        foreach (var node in nodes) node.StartServer();
        var start = first.Time.GetUtcNow();

        await PutAsync(first, "news", count: 5);
        await UntilSentAsync(1, first);
        await PutAsync(second, "reset", goodFor: TimeSpan.FromHours(1));
        for (int count = 2; count <= 6; count++)
        {
            first.Time.Advance(Interval);
            await UntilSentAsync(count, nodes);
        }

        Assert.Equal(["news", "reset", "news", "news", "news", "news"], _sent.Select(mail => mail.Subject));
        Assert.Equal([0, 2, 4, 6, 8, 10], _sent.Select(mail => (mail.At - start).TotalSeconds));
        Assert.Equal(1, server.Connections);

        // The sender has given up its lease, so the other node need not wait for it to end.
        await Patience.UntilAsync(async () => !await IsLeasedAsync(first), "the idle sender gives up its lease");
        await first.DisposeAsync();
        first.Time.Advance(Interval);
        await PutAsync(second, "later");
        await UntilSentAsync(7, second);
    }

    [Fact]
    public async Task The_lease_of_a_dead_sender_keeps_others_out_until_it_ends_and_its_holder_cannot_end_the_next_one()
    {
        await using var site = new TestSite().With("KAFKAQUIZ_DATABASE", await MigratedDatabases.CreateAsync());
        var writer = site.Services.GetRequiredService<IDurableWriter>();
        var start = site.Time.GetUtcNow();
        Task<DateTimeOffset?> TakeAsync(DateTimeOffset? held, int second) => writer.WriteAsync(
            database => MailSenderLease.TakeAsync(database, held, start.AddSeconds(second), TimeSpan.FromMinutes(1)), Token);

        var renewed = await TakeAsync(await TakeAsync(held: null, second: 0), second: 30);
        Assert.Null(await TakeAsync(held: null, second: 89));
        Assert.NotNull(await TakeAsync(held: null, second: 90));

        await writer.WriteAsync(database => MailSenderLease.ReleaseAsync(database, renewed!.Value), Token);
        Assert.Null(await TakeAsync(renewed, second: 91));
        // The clock was put back by an hour.
        Assert.NotNull(await TakeAsync(held: null, second: -3600));
    }

    private static Task<bool> IsLeasedAsync(TestSite node) =>
        node.DatabaseAsync(database => database.Set<Duty>().AnyAsync(duty => duty.Name == "mail-sender", Token));

    private static async Task PutAsync(TestSite node, string subject, int count = 1, TimeSpan? goodFor = null)
    {
        await using var scope = node.Services.CreateAsyncScope();
        var mailbox = scope.ServiceProvider.GetRequiredService<Mailbox>();
        for (int i = 0; i < count; i++) mailbox.Put(new("a@example.com", subject, "text"), Guid.NewGuid(), goodFor);
        await scope.ServiceProvider.GetRequiredService<KafkaQuizDbContext>().SaveChangesAsync(Token);
    }

    /// <summary>Keeps waking the nodes, so that each competes for every mail.</summary>
    private Task UntilSentAsync(int count, params TestSite[] nodes) => Patience.UntilAsync(
        () =>
        {
            foreach (var node in nodes.Reverse()) node.Services.GetRequiredService<MailQueue>().Look();
            return _sent.Count >= count;
        },
        $"{count} mails are sent");

    private TestSite Node(string database, SmallMailServer server) => new TestSite()
        .With("KAFKAQUIZ_DATABASE", database)
        .With("KAFKAQUIZ_SMTP", $"smtp://127.0.0.1:{server.Port}")
        .With("KAFKAQUIZ_MAIL_FROM", "quiz@example.com")
        .With("KAFKAQUIZ_PUBLIC_URL", "http://localhost")
        .With(services => services.AddSingleton(provider => CreateSender(provider)))
        .With(services => services.AddSingleton<IMailTransport>(provider =>
            new RecordedTransport(provider.GetRequiredService<MailServer>(), provider.GetRequiredService<TimeProvider>(), _sent)));

    private static MailServer CreateSender(IServiceProvider provider) =>
        new(provider.GetRequiredService<Web.Platform.Host.Settings>(), TimeProvider.System) { Patience = Patience.Limit };

    private sealed class RecordedTransport(MailServer server, TimeProvider time, ConcurrentQueue<(string, DateTimeOffset)> sent)
        : IMailTransport
    {
        public async Task SendAsync(Letter mail, CancellationToken cancellationToken)
        {
            await server.SendAsync(mail, cancellationToken);
            sent.Enqueue((mail.Subject, time.GetUtcNow()));
        }

        public Task IdleAsync(CancellationToken cancellationToken) => server.IdleAsync(cancellationToken);
    }
}
