using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Console.Machine;
using KafkaQuiz.Console.Options;
using Beans = System.Collections.Generic.IReadOnlyDictionary<string, System.Collections.Generic.IReadOnlyDictionary<string, object>>;

namespace KafkaQuiz.Console.Jmx;

/// <summary>kafka-jmx: prints the metrics of one of the machine's servers. It asks the machine, and opens no connection.</summary>
internal sealed partial class JmxTool : Tool
{
    private const int WaitMilliseconds = 10_000;

    /// <summary>A reading takes the cluster's time, so readings do not follow each other without a pause.</summary>
    private const int ShortestInterval = 100;

    private static readonly Usage Usage = Usage.Of("kafka-jmx");

    public override string Name => "kafka-jmx";

    public override async Task<int> RunAsync(ToolContext context, CancellationToken cancel)
    {
        try
        {
            var options = OptionParser.Parse(Usage, context.Arguments);
            context.MaybePrintHelpOrVersion(options);
            await ReportAsync(context, options, cancel);
            return 0;
        }
        catch (TerseException e)
        {
            context.ErrorLine(e.Message);
            return 1;
        }
        catch (JavaException e)
        {
            context.ErrorLine(e.MessageText);
            context.ErrorLine(e.Trace());
            return 1;
        }
    }

    private async Task ReportAsync(ToolContext context, OptionSet options, CancellationToken cancel)
    {
        var machine = context.RequireMachine(Name);
        string[]? attributes = options.ValueOf("attributes")?.Split(',', StringSplitOptions.RemoveEmptyEntries);
        var dateFormat = options.ValueOf("date-format") is { } pattern ? JavaDateFormat.Parse(pattern) : null;
        int interval = options.Int("reporting-interval")!.Value;
        string url = options.ValueOf("jmx-url")!;
        if (!url.StartsWith("service:jmx:", StringComparison.OrdinalIgnoreCase))
            throw new JavaException("java.net.MalformedURLException", "Service URL must start with service:jmx:");

        context.ErrorLine($"Trying to connect to JMX url: {url}");
        var beans = await ReadAsync();
        var queries = options.ValuesOf("object-name").Select(ObjectName.Parse).ToList();
        bool hasPatterns = queries.Exists(query => query.IsPattern);
        if (options.Has("wait") && !hasPatterns)
            beans = await WaitForAsync(context, queries, ReadAsync, cancel);

        var found = beans.Where(bean => queries.Count == 0 || IsAskedFor(bean.Key, queries)).ToList();
        var report = new JmxReport(found, attributes, options.ValueOf("report-format")!);
        if (found.Count == 0 || (hasPatterns && report.ColumnCount == 0))
            throw NothingMatched(context, queries);

        // Without a pattern, Kafka's tool prints nothing at all unless every MBean has every attribute.
        bool isSilent = !hasPatterns && attributes is not null && report.ColumnCount != found.Count * attributes.Length;
        if (isSilent)
        {
            context.Session.Advise(context.Session.Text(
                "--attributes의 속성이 없는 MBean이 있으면 아무것도 출력되지 않습니다. 이 옵션을 빼면 어떤 속성이 있는지 볼 수 있습니다.\n",
                "Nothing is printed if an MBean lacks one of the --attributes. Leave that option out to see which it has.\n"));
        }
        else if (report.Header is { } header)
            context.Line(header);

        while (true)
        {
            string time = dateFormat?.Format(context.Session.Time.GetLocalNow())
                ?? context.Milliseconds.ToString(CultureInfo.InvariantCulture);
            foreach (string line in isSilent ? [] : report.Format(time, beans))
            {
                context.Line(line);
                await context.YieldAsync(cancel);
            }
            if (interval < 0 || options.Has("one-time"))
                return;
            await Task.Delay(TimeSpan.FromMilliseconds(Math.Max(ShortestInterval, interval)), context.Session.Time, cancel);
            await context.WhileRunningAsync(cancel);
            beans = await ReadAsync();
        }

        async Task<Beans> ReadAsync() =>
            (FindPort(machine, url) is { } port ? await machine.ReadMetricsAsync(port, cancel) : null) ?? throw Unreachable(context, url);
    }

    private static async Task<Beans> WaitForAsync(
        ToolContext context, List<ObjectName> names, Func<Task<Beans>> read, CancellationToken cancel)
    {
        long start = context.Session.Time.GetTimestamp();
        while (true)
        {
            var beans = await read();
            var present = beans.Keys.Select(ObjectName.Parse).ToList();
            var missing = names.FindAll(name => !present.Exists(name.Matches));
            if (missing.Count == 0)
                return beans;
            if (context.Session.Time.GetElapsedTime(start).TotalMilliseconds >= WaitMilliseconds)
            {
                throw new TerseException(
                    $"Could not find all requested object names after {WaitMilliseconds} ms. Missing {string.Join(',', missing)}");
            }
            await Task.Delay(TimeSpan.FromMilliseconds(5 * ShortestInterval), context.Session.Time, cancel);
        }
    }

    private static bool IsAskedFor(string bean, List<ObjectName> queries)
    {
        var name = ObjectName.Parse(bean);
        return queries.Exists(query => query.Matches(name));
    }

    /// <summary>Null unless the URL names a port of this machine.</summary>
    private static int? FindPort(IConsoleMachine machine, string url)
    {
        var match = RmiUrl().Match(url);
        string host = match.Groups["host"].Value;
        return match.Success && (host.Length == 0 || machine.IsHere(host))
            ? int.Parse(match.Groups["port"].Value, CultureInfo.InvariantCulture)
            : null;
    }

    private static TerseException Unreachable(ToolContext context, string url)
    {
        const string example = "--jmx-url service:jmx:rmi:///jndi/rmi://localhost:10000/jmxrmi";
        context.Session.Advise(context.Session.Text(
            $"실행 중인 노드만 응답합니다. JMX 포트는 노드 ID에 9998을 더한 값입니다. 2번 노드라면: {example}\n",
            $"Only a running node answers. Its JMX port is its id plus 9998. For node 2: {example}\n"));
        return new TerseException($"Could not connect to JMX url {url} after {WaitMilliseconds} ms.");
    }

    private static TerseException NothingMatched(ToolContext context, List<ObjectName> queries)
    {
        context.Session.Advise(context.Session.Text(
            "연습 노드에는 Kafka 메트릭의 일부만 있습니다. 전체 목록: kafka-jmx --one-time --report-format properties\n",
            "A practice node has only some of Kafka's metrics. To list them: kafka-jmx --one-time --report-format properties\n"));
        return new TerseException($"No matched attributes for the queried objects [{string.Join(", ", queries)}].");
    }

    [GeneratedRegex(@"\Aservice:jmx:rmi://[^/]*/jndi/rmi://(?<host>[^/]*):(?<port>[0-9]{1,5})/jmxrmi\z")]
    private static partial Regex RmiUrl();
}
