using System.Globalization;
using System.Net.Sockets;
using KafkaQuiz.Differential.Tests.Recording;
using KafkaQuiz.Protocol;
using static KafkaQuiz.Differential.Tests.Recording.RecordSteps;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes of chapters 10 to 16 say about the resources that a broker uses. No test changes a kernel setting.</summary>
[Collection(nameof(OwnNodes))]
public sealed class ResourceClaimTests(KafkaTools tools) : IAsyncDisposable
{
    private readonly OwnNode _node = new(tools);

    private Conversation Kafka => _node.Conversation;

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [NeedsKafka]
    public async Task A_topic_stores_the_producers_codec_unless_it_names_its_own()
    {
        CourseNotes.AssertSays("11.1", "stores it in the codec it came in");
        CourseNotes.AssertSays("11.1", "the broker compresses every batch again");
        await _node.StartAsync();
        byte[] batch = new RecordBatchBuilder { Compression = CompressionType.Lz4 }.Build([Record(null, "click")]);

        foreach (var (setting, stored) in new[] { ("producer", CompressionType.Lz4), ("gzip", CompressionType.Gzip) })
        {
            var topic = await Kafka.TopicAsync(setting, [[1]], ("compression.type", setting));
            await Kafka.AppendAsync(topic, batch);

            var fetched = await Kafka.UntilAsync(FetchOf(topic, 0), response => LogSteps.BatchesOf(response).Count > 0);
            Assert.Equal(stored, LogSteps.BatchesOf(fetched)[0].Compression);
        }
    }

    [NeedsKafka]
    public async Task A_segment_takes_one_descriptor_and_two_maps_and_a_restart_frees_only_maps()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux lists the open files in /proc");
        CourseNotes.AssertSays("13.1", "it is the `.log` file that stays open");
        CourseNotes.AssertSays("16.1", "After a clean restart, most indexes of old segments are not mapped.");
        const int Segments = 6;
        await _node.StartAsync();
        var topic = await Kafka.TopicAsync("counted", [[1]], ("segment.bytes", "1048576"), ("retention.ms", "-1"));

        // Two fit in a segment. With only one, its offset index would be empty, and an empty file takes no map.
        byte[] batch = Batch(new string('x', 400_000));
        for (int written = 0; written < 2 * Segments; written++)
            await Kafka.AppendAsync(topic, batch);

        await Patience.UntilAsync(OnlyEveryLogIsOpen, "each segment has one descriptor");
        Assert.Equal([.. Enumerable.Repeat(".index", Segments), .. Enumerable.Repeat(".timeindex", Segments)], Mapped());

        await _node.StartAsync();

        await Patience.UntilAsync(OnlyEveryLogIsOpen, "each segment is open again");
        Assert.InRange(Mapped().Count, 0, Segments - 1);

        bool OnlyEveryLogIsOpen() =>
            ExtensionsOf(new DirectoryInfo($"/proc/{tools.ProcessId}/fd").GetFileSystemInfos().Select(file => file.LinkTarget ?? ""))
                .SequenceEqual(Enumerable.Repeat(".log", Segments));

        List<string> Mapped() => ExtensionsOf(File.ReadLines($"/proc/{tools.ProcessId}/maps"));

        List<string> ExtensionsOf(IEnumerable<string> paths) =>
        [
            .. paths.Where(path => path.Contains($"/{topic.Name}-0/", StringComparison.Ordinal))
                .Select(path => Path.GetExtension(path)).Order(StringComparer.Ordinal),
        ];
    }

    [NeedsKafka]
    public async Task The_kernel_caps_the_listen_queue_and_caps_and_doubles_the_receive_buffer()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && (await Shell.RunAsync("command -v ss")).Code == 0, "Not run: ss is not installed");
        CourseNotes.AssertSays("15.2", "Linux then **doubles** the value");
        CourseNotes.AssertSays("15.2", "The queue's length is the **smaller** of");
        int longestQueue = int.Parse(File.ReadLines("/proc/sys/net/core/somaxconn").First(), CultureInfo.InvariantCulture);

        await _node.StartAsync();
        Assert.Matches(@"LISTEN\s+\d+\s+50\s[\s\S]*,rb204800,", await DescribeListenerAsync());

        // Older kernels hide rmem_max in containers, so the cap is taken from another socket that asks for too much.
        const int TooMuch = 1_000_000_000;
        using var probe = new Socket(SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = TooMuch };
        await _node.StartAsync($"socket.receive.buffer.bytes={TooMuch}", $"socket.listen.backlog.size={longestQueue + 1}");
        Assert.Matches($@"LISTEN\s+\d+\s+{longestQueue}\s[\s\S]*,rb{probe.ReceiveBufferSize},", await DescribeListenerAsync());
    }

    private Task<string> DescribeListenerAsync() => Shell.RunAsync($"ss -ltnm 'sport = :{_node.Address(1).Port}'").SucceedAsync();
}
