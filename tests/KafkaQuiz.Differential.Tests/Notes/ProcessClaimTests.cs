using System.Globalization;
using System.Net;
using KafkaQuiz.Differential.Tests.Recording;
using KafkaQuiz.Protocol.Messages;
using static KafkaQuiz.Differential.Tests.Recording.RecordSteps;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about a node as a process: its signals, sockets and threads. Each test starts a JVM for its node.</summary>
[Collection(nameof(OwnClusters))]
public sealed class ProcessClaimTests(KafkaTools tools) : IAsyncDisposable
{
    /// <summary>Supplies the files and the client. It is not started in the JVM of the tools.</summary>
    private readonly OwnNode _node = new(tools);

    private Conversation Kafka => _node.Conversation;

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [NeedsKafka]
    public async Task One_process_serves_both_roles_and_on_SIGTERM_it_flushes_its_logs_and_leaves_the_marker()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux lists the sockets of a process in /proc");
        CourseNotes.AssertSays("7.3", "A node with both roles is a single process");
        CourseNotes.AssertSays("5.2", "flushes all logs to disk and leaves a clean-shutdown marker");
        await using var process = await StartAsync();
        var topic = await Kafka.TopicAsync("stopped", [[1]]);
        await Kafka.AppendAsync(topic, Batch("trip"));

        // The columns of a socket: 1 is its address, 3 its state (0A while it listens) and 9 its inode. Java may use either table.
        var own = new DirectoryInfo($"/proc/{process.Id}/fd").GetFileSystemInfos().Select(file => file.LinkTarget).ToList();
        var ports =
            from table in Directory.GetFiles($"/proc/{process.Id}/net", "tcp*")
            from line in File.ReadLines(table)
            let columns = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            where columns[3] == "0A" && own.Contains($"socket:[{columns[9]}]")
            select Convert.ToInt32(columns[1].Split(':')[1], 16);
        int[] both = [IPEndPoint.Parse(_node.Files.Servers).Port, IPEndPoint.Parse(_node.Files.Controller).Port];
        await Patience.UntilAsync(() => ports.ToHashSet().SetEquals(both), "the process listens as the broker and as the controller");

        await Shell.RunAsync("kill $1", process.Id.ToString(CultureInfo.InvariantCulture)).SucceedAsync();
        await Patience.UntilAsync(() => process.HasEnded, "the node has stopped");

        Assert.True(File.Exists(Path.Combine(_node.Files.Data, ToolSteps.CleanShutdownMarker)));
        Assert.Contains($"{topic.Name} 0 1", File.ReadLines(Path.Combine(_node.Files.Data, "recovery-point-offset-checkpoint")));
    }

    [NeedsKafka]
    public async Task With_a_flush_interval_of_one_record_the_thread_that_handles_a_write_flushes_it()
    {
        CourseNotes.AssertSays("9.5", "makes every write wait for the disk");
        const int Writes = 10;
        await using var process = await StartAsync("log.flush.interval.messages=1");
        var topic = await Kafka.TopicAsync("flushed", [[1]]);

        for (int write = 0; write < Writes; write++)
            await Kafka.AppendAsync(topic, Batch("trip"));

        var flushes = process.Log.Where(line => line.StartsWith("flush by ", StringComparison.Ordinal))
            .Where(line => line.Contains(topic.Name, StringComparison.Ordinal));
        await Patience.UntilAsync(() => flushes.Any(line => line.Contains($"offset {Writes} ", StringComparison.Ordinal)), "all is logged");
        Assert.Equal(Writes, flushes.Count());
        Assert.All(flushes, line => Assert.Contains("kafka-request-handler", line, StringComparison.Ordinal));
    }

    /// <summary>The node runs in a network namespace with no link to the outside, so nobody else has or reaches its ports.</summary>
    [NeedsKafka]
    public async Task An_empty_host_or_0_0_0_0_accepts_connections_on_every_interface_and_an_address_only_on_its_own()
    {
        CourseNotes.AssertSays("7.4", "With an empty host, or `0.0.0.0`, `listeners` accepts connections on every network interface.");
        const string InNamespace = """PATH=$PATH:/usr/sbin:/sbin exec unshare --map-root-user --net bash -ec "$@" """;
        const string Network = """
            ip link set lo up
            ip link add eth0 type veth peer name eth1
            ip address add 198.18.0.1/30 dev eth0
            ip link set eth0 up
            ip link set eth1 up

            """;
        const string Probe = """
            "$1" "$2" >"$2.log" 2>&1 &
            trap 'kill -9 $!' EXIT
            accepts() { (: <"/dev/tcp/$1/$2") 2>/dev/null; }
            for port in 9092 9093 9094; do
              until accepts 127.0.0.1 $port; do kill -0 $! || { cat "$2.log"; exit 1; }; sleep 0.1; done
              if accepts 198.18.0.1 $port; then echo "$port both"; else echo "$port loopback"; fi
            done
            """;
        Assert.SkipUnless((await Shell.RunAsync(InNamespace, Network)).Code == 0, "Not run: no network namespace can be made here");
        string file = Path.Combine(tools.Folder, "interfaces.properties");
        _node.Files.Write(
            file,
            [
                "listeners=PLAINTEXT://:9092,CONTROLLER://127.0.0.1:9093,ZEROS://0.0.0.0:9094",
                "advertised.listeners=PLAINTEXT://198.18.0.1:9092,ZEROS://198.18.0.1:9094",
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,ZEROS:PLAINTEXT",
                "controller.quorum.bootstrap.servers=127.0.0.1:9093", .. ToolSteps.PatientNode,
            ]);
        await tools.SucceedAsync(["kafka-storage", "format", "--standalone", "-t", ToolSteps.ClusterId, "-c", file]);
        string start = Path.Combine(JavaProgram.Home, "bin", "kafka-server-start.sh");

        string printed = await Shell.RunAsync(InNamespace, Network + Probe, "bash", start, file).SucceedAsync();

        Assert.StartsWith("9092 both\n9093 loopback\n9094 both\n", printed, StringComparison.Ordinal);
    }

    private async Task<NodeProcess> StartAsync(params string[] settings)
    {
        var files = _node.Files;
        string[] combined = ["process.roles=broker,controller", $"listeners=PLAINTEXT://{files.Servers},CONTROLLER://{files.Controller}"];
        var process = await NodeProcess.StartAsync(tools, files, [.. combined, .. files.OnlyVoter, .. settings]);
        try
        {
            await Kafka.UntilAsync(new MetadataRequest { Topics = [] }, response => response.Brokers.Count > 0);
            return process;
        }
        catch
        {
            await process.DisposeAsync();
            throw;
        }
    }
}
