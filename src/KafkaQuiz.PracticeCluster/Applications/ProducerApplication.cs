using System.Text;
using KafkaQuiz.Practice.Sleep;
using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Applications;

/// <summary>
/// Publishes business events from an outbox. An event stays there until a broker has accepted it, so an outage delays events and loses
/// none. Only on the loop.
/// </summary>
internal sealed class ProducerApplication(Simulation simulation, ApplicationPlan plan) : Application(simulation, plan)
{
    /// <summary>Events that have no partition yet, oldest first.</summary>
    private List<int> _unrouted = [];
    private readonly List<PartitionSender> _senders = [];
    private SimulatedClient? _client;
    private Guid _topicId;
    private int _metadataTick;
    private int _publishedThisMinute;

    public ProducerSettings? Settings { get; private set; }

    /// <summary>A malformed record waits for the next batch.</summary>
    public bool HasPoison { get; set; }

    public bool IsRunning => _client is not null;

    public void SendPoison() => HasPoison = true;

    public override void Run()
    {
        for (var count = Simulation.ShareOfTick(Traffic.PerMinute); count > 0; count--)
            _unrouted.Add(Simulation.Ledger.Add(Simulation.Tick, Traffic));
        if (_client is null || !_client.Bootstrap())
            return;

        if (_client.FindTopic(Settings!.Topic) is { } topic)
            Publish(_client, topic);
        if (Simulation.Tick % Simulation.TicksPerMinute == 0)
            LogProgress();
    }

    public byte[]? KeyOf(int id) => Settings!.KeyField switch
    {
        "customer" => Encoding.UTF8.GetBytes(Simulation.Ledger.CustomerOf(id)),
        "id" => Encoding.UTF8.GetBytes($"e-{id}"),
        _ => null,
    };

    public void CountPublished(int events)
    {
        _publishedThisMinute += events;
        Simulation.Metrics.CountWritten(events);
    }

    public override void Exchange(SleepArchive archive)
    {
        base.Exchange(archive);
        HasPoison = archive.Bool(HasPoison);
        var outbox = archive.List(Outbox(), archive.Int);
        if (archive.IsWaking)
            _unrouted = outbox;
    }

    protected override void ReadSettings(ApplicationSettings settings) => Settings = new ProducerSettings(settings);

    protected override void SetRunning(int instances)
    {
        if (instances == 0)
        {
            ForgetRouting();
            _client = null;
            return;
        }

        var name = InstanceName(0);
        _client ??= new SimulatedClient(this, name, $"[Producer clientId={name}]", Settings!.BootstrapServers)
        {
            Principal = Settings.Principal,
        };
    }

    private List<int> Outbox() => [.. _senders.SelectMany(sender => sender.Unsent).Concat(_unrouted).Order()];

    private void ForgetRouting()
    {
        _unrouted = Outbox();
        _senders.Clear();
    }

    private void Publish(SimulatedClient client, Topic topic)
    {
        if (topic.Id != _topicId)
        {
            ForgetRouting();
            _topicId = topic.Id;
        }

        // Like the Java client, it learns of new partitions only when its metadata is due for a refresh.
        var metadataAge = Simulation.ToSpan(Simulation.Tick - _metadataTick);
        if (_senders.Count == 0 || metadataAge.TotalMilliseconds >= Settings!.MetadataMaxAgeMilliseconds)
        {
            _metadataTick = Simulation.Tick;
            while (_senders.Count < topic.Partitions.Count)
                _senders.Add(new PartitionSender(this, client, topic.Partitions[_senders.Count]));
        }

        foreach (var id in _unrouted)
            _senders[ChoosePartition(id)].Enqueue(id);
        _unrouted.Clear();

        // Each partition in turn gets the first share of a busy leader's capacity.
        for (var index = 0; index < _senders.Count; index++)
            _senders[(index + Simulation.Tick) % _senders.Count].Send();
    }

    private int ChoosePartition(int id)
    {
        // Records without a key stick to one partition for a batch, which here is what one tick generated.
        if (Settings!.IgnoresKeys || KeyOf(id) is not { } key)
            return Simulation.Ledger.Events[id].Tick % _senders.Count;
        var fixedCount = Settings.FixedPartitionCount;
        return Murmur2.Partition(key, fixedCount > 0 ? Math.Min(fixedCount, _senders.Count) : _senders.Count);
    }

    private void LogProgress()
    {
        var waiting = _unrouted.Count + _senders.Sum(sender => sender.Count);
        var message = $"Published {_publishedThisMinute} events to {Settings!.Topic} in the last minute; {waiting} wait in the outbox";
        Log.Write("INFO", message, Logger);
        _publishedThisMinute = 0;
    }
}
