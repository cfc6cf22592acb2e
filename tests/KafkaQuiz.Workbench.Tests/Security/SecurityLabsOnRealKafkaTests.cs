using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using System.Threading.Channels;
using KafkaQuiz.Console;
using KafkaQuiz.Console.Files;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Replays.LocalKafka;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;
using KafkaQuiz.Workbench.Security;

namespace KafkaQuiz.Workbench.Tests.Security;

/// <summary>
/// The labs with logins, ACLs or quotas exist only on practice clusters. Here each is set up and solved on a real broker too, with
/// Kafka's own tools. Before and after the solution, every user tries every topic, and both sides must print and refuse the same.
/// </summary>
[Trait("Category", "External")]
public sealed partial class SecurityLabsOnRealKafkaTests(ITestOutputHelper output)
{
    private const string Admin = "--command-config admin.properties";

    /// <summary>It commits nothing, so that the solution finds the group's offsets as they were.</summary>
    private const string ReadOne = "--from-beginning --max-messages 1 --command-property enable.auto.commit=false";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("scram-login")]
    [InlineData("least-privilege")]
    [InlineData("rotate-password")]
    [InlineData("deny-overrides-allow")]
    [InlineData("noisy-neighbour")]
    public async Task Real_tools_print_and_refuse_what_the_practice_cluster_does(string id)
    {
        Assert.SkipWhen(KafkaHome.Find(out string? reason) is null, $"Needs a real Kafka: {reason}");
        var lab = ShippedCourse.Loaded.Content!.Lab(id)!.For(1);
        var bench = await LabEnvironment.StartAsync(LabEnvironmentOptions.For(lab), Cancel);
        await using var practice = new PracticeReplayCluster(bench, lab);
        await LabReplay.PrepareAsync(lab, practice, Cancel);
        await using var kafka = new SecuredKafka();
        await kafka.StartAsync(lab, bench.Terminal.Session.Files);

        List<string> differences = [];
        foreach (var step in ListProbes(lab).Concat(lab.Solution).Concat(ListProbes(lab)))
        {
            if (step is WriteFile file)
            {
                bench.Terminal.Session.Files.Write(file.Path, file.Text);
                await kafka.ApplyAsync(file);
                continue;
            }

            var command = (ConsoleStep)step;
            string simulated = Summarize(command, await RunAsync(bench, command));
            string real = Summarize(command, await kafka.RunAsync(command));
            output.WriteLine($"$ {command.Run}\n{real}");
            if (real != simulated) differences.Add($"$ {command.Run}\nKafka:\n{real}\nPractice cluster:\n{simulated}");
        }

        Assert.True(differences.Count == 0, string.Join("\n\n", differences));
    }

    private static IEnumerable<LabStep> ListProbes(Lab lab)
    {
        if (lab.Users.Count == 0)
        {
            yield return Command("kafka-configs.sh --describe --entity-type clients");
            yield return Command("kafka-configs.sh --describe --entity-type users");
            yield break;
        }

        yield return Command($"kafka-acls.sh {Admin} --list");
        yield return Command($"kafka-configs.sh {Admin} --describe --entity-type users");
        var topics = lab.Setup.OfType<CreateTopic>().Select(step => step.Topic).ToList();

        // Whoever may read then has something to read, and no consumer needs a timeout.
        foreach (string topic in topics) yield return Command($"kafka-console-producer.sh {Admin} --topic {topic}", "first\n");
        string group = lab.Vars.GetValueOrDefault("group", "probe");
        foreach (var user in lab.Users.Where(user => user.HasFile && user.Name != LabUser.SuperUser))
        {
            string login = $"--command-config {user.Name}.properties";
            yield return Command($"kafka-topics.sh {login} --list");
            yield return Command($"kafka-acls.sh {login} --list");
            foreach (string topic in topics)
            {
                yield return Command($"kafka-console-producer.sh {login} --topic {topic}", "probe\n");
                yield return Command($"kafka-console-consumer.sh {login} --topic {topic} --group {group} {ReadOne}");
            }
        }
    }

    private static ConsoleStep Command(string line, string? input = null) => new(line, input, Background: false, Seconds: 30);

    private static async Task<ToolRun> RunAsync(LabEnvironment bench, ConsoleStep step)
    {
        var input = Channel.CreateUnbounded<string>();
        foreach (string line in (step.Input ?? "").Split('\n', StringSplitOptions.RemoveEmptyEntries)) input.Writer.TryWrite(line);
        input.Writer.Complete();

        using var printed = new StringWriter();
        using var errors = new StringWriter();
        var streams = new ConsoleStreams(TextWriter.Synchronized(printed), TextWriter.Synchronized(errors), input.Reader);
        int code = await KafkaConsole.RunAsync(BootstrapOption.AddTo(step.Run, "localhost:9092"), bench.Terminal.Session, streams, Cancel);
        return new ToolRun(code, printed.ToString(), errors.ToString());
    }

    /// <summary>The exit code, the printed lines in any order, and the exceptions with their messages.</summary>
    private static string Summarize(ConsoleStep step, ToolRun run)
    {
        var lines = Varying().Replace(run.Output, "").Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var exceptions = KafkaException().Matches(Varying().Replace(run.Output + run.Errors, "")).Select(match => match.Value.Trim());
        string summary = string.Join('\n', lines.Select(SortMechanisms).Concat(exceptions.Distinct()).Order(StringComparer.Ordinal));

        // A real producer that is refused an id fails if it learns so before it reads its first line, and otherwise only logs the error.
        bool isRace = step.Input is not null && summary.Contains("ClusterAuthorizationException", StringComparison.Ordinal);
        return isRace ? summary : $"exit code {run.Code}\n{summary}";
    }

    /// <summary>Kafka lists a user's mechanisms in the order of a hash map, which differs from run to run.</summary>
    private static string SortMechanisms(string line) => line.Split(" are ") is [var user, var mechanisms]
        ? $"{user} are {string.Join(", ", mechanisms.Split(", ").Order(StringComparer.Ordinal))}"
        : line;

    /// <summary>Measured rates, stack frames, and what identifies a connection.</summary>
    [GeneratedRegex(@"^\d+ records sent.*$|^\s+(at|\.\.\.) .*$|processor=.*Session@\w+", RegexOptions.Multiline)]
    private static partial Regex Varying();

    [GeneratedRegex(@"org\.apache\.kafka\.common\.errors\.\w+Exception(: .*)?")]
    private static partial Regex KafkaException();

    /// <summary>One node on loopback, in the JVM of the tools, secured as a lab's practice cluster is.</summary>
    private sealed partial class SecuredKafka : IAsyncDisposable
    {
        private readonly KafkaTools _tools = new();

        /// <summary>Kafka can bind the port of a socket that does not listen, and the system gives it to nobody else.</summary>
        private readonly Socket[] _ports = [Reserve(), Reserve()];

        private string _login = "";
        private int _barriers;

        private string Servers => $"{_ports[0].LocalEndPoint}";

        public async Task StartAsync(Lab lab, VirtualFiles files)
        {
            await File.WriteAllLinesAsync(Path.Combine(_tools.Folder, "server.properties"), ListSettings(lab), Cancel);
            var credentials = from user in lab.Users
                              from bits in (string[])["256", "512"]
                              select $"--add-scram=SCRAM-SHA-{bits}=[name={user.Name},password={user.Password}]";
            string[] format = ["kafka-storage", "format", "--standalone", "-t", "MkU3OEVBNTcwNTJENDM2Qg", "-c", "server.properties"];
            AssertSuccess(await _tools.RunAsync([.. format, .. credentials]));
            await _tools.StartAsync("server", ["kafka-server-start", "server.properties"]);

            foreach (string name in lab.Users.Where(user => user.HasFile).Select(user => $"{user.Name}.properties"))
                await ApplyAsync(new WriteFile(name, files.Read(name)!));
            _login = lab.Users.Count > 0 ? Admin : "";
            foreach (var step in lab.Setup)
            {
                if (step is WriteFile file) await ApplyAsync(file);
                else AssertSuccess(await RunAsync(ToCommand(step, _login)));
            }
        }

        public Task ApplyAsync(WriteFile file) => File.WriteAllTextAsync(Path.Combine(_tools.Folder, file.Path), file.Text, Cancel);

        public async Task<ToolRun> RunAsync(ConsoleStep step)
        {
            var words = Word().Matches(BootstrapOption.AddTo(step.Run, Servers)).Select(word => word.Value.Trim('\'')).ToList();
            var run = await _tools.RunAsync(words, step.Input);
            if (words.Exists(word => word is "--add" or "--remove" or "--alter")) await AwaitChangeAsync();
            return run;
        }

        public async ValueTask DisposeAsync()
        {
            await _tools.DisposeAsync();
            foreach (var port in _ports) port.Dispose();
        }

        private static void AssertSuccess(ToolRun run) => Assert.True(run.Code == 0, run.Output + run.Errors);

        private static ConsoleStep ToCommand(LabStep step, string login) => step switch
        {
            CreateTopic create => Command($"kafka-topics.sh {login} --create --topic {create.Topic} --partitions {create.Partitions}"),
            Produce produce => Command(
                $"kafka-console-producer.sh {login} --topic {produce.Topic}",
                string.Join('\n', Enumerable.Range(0, produce.Records).Select(number => Fill(produce.Value, number))) + "\n"),
            _ => (ConsoleStep)step,
        };

        private static string Fill(string value, int number) => value.Replace("{i}", $"{number}", StringComparison.Ordinal);

        /// <summary>A change reaches the broker a moment after its tool has ended, but before a topic that is created afterwards.</summary>
        private async Task AwaitChangeAsync()
        {
            string topic = $"--topic barrier-{++_barriers} {_login}";
            AssertSuccess(await RunAsync(Command($"kafka-topics.sh --create {topic}")));
            await Patience.UntilAsync(
                async () => (await RunAsync(Command($"kafka-topics.sh --list {topic}"))).Output.Trim().Length > 0, "the broker has the topic");
        }

        private string[] ListSettings(Lab lab)
        {
            string listener = lab.Users.Count > 0 ? "SASL_PLAINTEXT" : "PLAINTEXT";
            string[] settings =
            [
                "process.roles=broker,controller", "node.id=1", "log.dirs=data", "controller.listener.names=CONTROLLER",
                $"listeners={listener}://{Servers},CONTROLLER://{_ports[1].LocalEndPoint}", $"inter.broker.listener.name={listener}",
                $"controller.quorum.bootstrap.servers={_ports[1].LocalEndPoint}", "log.cleaner.enable=false",
                "offsets.topic.replication.factor=1", "offsets.topic.num.partitions=1", "group.initial.rebalance.delay.ms=0",
                $"broker.session.timeout.ms={Patience.Milliseconds}",
                $"listener.security.protocol.map=CONTROLLER:PLAINTEXT,{listener}:{listener}",
            ];
            if (lab.Users.Count == 0) return settings;

            // The node reaches its own controller without a login. Its listener for clients requires one.
            var secured = SecuritySettings.ForLab.Select(setting => $"{setting.Key}={setting.Value}");
            return [.. settings, .. secured, $"super.users=User:{LabUser.SuperUser};User:ANONYMOUS"];
        }

        private static Socket Reserve()
        {
            var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
            return socket;
        }

        [GeneratedRegex(@"'[^']*'|\S+")]
        private static partial Regex Word();
    }
}
