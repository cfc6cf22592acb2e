using System.Text;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Applications;

/// <summary>Publishes a sample of bulky diagnostic records, and drops those that it cannot send. Only on the loop.</summary>
internal sealed class TracerApplication(Simulation simulation, ApplicationPlan plan) : Application(simulation, plan)
{
    private const int TraceBytes = 1_000;

    private static readonly byte[] trace = Encoding.UTF8.GetBytes("TRACE span=http.request ".PadRight(TraceBytes, '.'));

    private IReadOnlyList<string> _bootstrapServers = [];
    private int _samplePercent;
    private SimulatedClient? _client;

    public string TopicName { get; private set; } = "";

    public long BytesPerMinute => _client is null ? 0 : (long)TracesPerMinute * TraceBytes;

    private int TracesPerMinute => Traffic.PerMinute * _samplePercent / 100;

    public override void Run()
    {
        var count = Simulation.ShareOfTick(TracesPerMinute);
        if (count == 0 || _client is null || !_client.Bootstrap() || _client.FindTopic(TopicName) is not { } topic)
            return;
        var partition = topic.Partitions[Simulation.Tick % topic.Partitions.Count];
        if (_client.Connect(partition.Leader) is not { } leader)
            return;

        var record = new Record { Value = trace, Timestamp = Simulation.Machine.Time.Milliseconds };
        var batch = new RecordBatchBuilder().Build([.. Enumerable.Repeat(record, count)]);
        _ = _client.SendAsync<ProduceResponse>(leader, PartitionSender.CreateRequest(partition, batch, acks: 1), version: 9);
        if (Log.IsDue("progress"))
            Log.Write("INFO", $"Sampling {_samplePercent}% of the requests into {TopicName}", Logger);
    }

    protected override void ReadSettings(ApplicationSettings settings)
    {
        _bootstrapServers = settings.List("bootstrap.servers");
        TopicName = settings.Topics("topic", max: 1)[0];
        _samplePercent = settings.Number("sample.percent", 1, min: 0, max: 100);
    }

    protected override void SetRunning(int instances)
    {
        var name = InstanceName(0);
        _client = instances == 0 ? null : _client ?? new SimulatedClient(this, name, $"[Producer clientId={name}]", _bootstrapServers);
    }
}
