using System.Net.Sockets;
using KafkaQuiz.EndToEnd.Remote;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Durability;

public sealed class OpenFileLimitTests : IDisposable
{
    private const string Topic = "--bootstrap-server localhost:9092 --topic t";

    private const string SevenConsumers = $"kafka-topics.sh {Topic} --create --partitions 3; "
        + $"for i in 1 2 3 4 5 6 7; do kafka-console-consumer.sh {Topic} --group g$i & done";

    private readonly List<HttpClient> _clients = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Consumers_cannot_use_up_the_open_files_that_pages_and_quizzes_need()
    {
        using var folder = new TemporaryFolder();
        await using var server = await ServerProcess.StartAsync(folder.Path, Cancel, maxOpenFiles: 1024);
        var labs = new List<(LabCalls Guest, string Terminal)>();
        while (labs.Count < 12)
        {
            var guest = new LabCalls(Connect(server));
            labs.Add((guest, $"{await guest.StartAsync("six-partitions")}/practice/terminal"));
        }

        foreach (var (guest, terminal) in labs) await guest.CallAsync(HttpMethod.Post, terminal, new { line = SevenConsumers });
        await Patience.UntilAsync(IsAnyStoppedAsync, "a consumer is stopped with the reason", TimeSpan.FromMilliseconds(500));

        // Each of these clients keeps its connection open.
        for (int i = 0; i < 60; i++) await Connect(server).GetStringAsync(new Uri("/health/live", UriKind.Relative), Cancel);
        using var learner = await Learner.StartQuizAsync(server, "4", Cancel);
        await learner.SaveAsync(position: 1, sequence: 1, "saved", Cancel);
        Assert.Equal((1, "saved"), (await learner.AnswersAsync(Cancel))[1]);

        async Task<bool> IsAnyStoppedAsync()
        {
            var transcripts = await Task.WhenAll(labs.Select(lab => lab.Guest.GetAsync(lab.Terminal)));
            return transcripts.Any(transcript => transcript.GetRawText().Contains("too many open connections", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task Idle_visitors_make_way_for_a_learner_at_work_and_leave_the_site_unharmed()
    {
        using var folder = new TemporaryFolder();
        await using var server = await ServerProcess.StartAsync(folder.Path, Cancel, maxOpenFiles: 1024);
        using var learner = await Learner.StartQuizAsync(server, "4", Cancel);
        var visitors = new List<TcpClient>();
        try
        {
            while (visitors.Count < 1500)
            {
                visitors.Add(new TcpClient());
                await visitors[^1].ConnectAsync(server.Address.Host, server.Address.Port, Cancel);
            }

            // These pages are the first of their kind, so the server has to open assemblies for them.
            foreach (string page in (string[])["/", "/labs", "/search?q=offset", "/help", "/sign-in"])
                await Connect(server).GetStringAsync(new Uri(page, UriKind.Relative), Cancel);
            using var newcomer = await Learner.StartQuizAsync(server, "5", Cancel);
            await newcomer.SaveAsync(position: 1, sequence: 1, "saved", Cancel);
        }
        finally
        {
            visitors.ForEach(visitor => visitor.Dispose());
        }

        await learner.SaveAsync(position: 1, sequence: 1, "saved", Cancel);
        Assert.Equal((1, "saved"), (await learner.AnswersAsync(Cancel))[1]);
        Assert.DoesNotContain("fail:", server.Output, StringComparison.Ordinal);
    }

    public void Dispose() => _clients.ForEach(client => client.Dispose());

    private HttpClient Connect(ServerProcess server)
    {
        var client = server.Client();
        client.DefaultRequestHeaders.AcceptLanguage.ParseAdd("en");
        _clients.Add(client);
        return client;
    }
}
