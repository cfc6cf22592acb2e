namespace KafkaQuiz.Practice.Topics;

/// <summary>The client ids that last wrote to a topic, for snapshots. It is not saved. Only on the loop.</summary>
internal sealed class RecentProducers
{
    private const int MaxCount = 3;
    private const int MaxIdLength = 64;

    private readonly List<string> _clientIds = [];

    /// <summary>By name, so that producers that take turns keep their order.</summary>
    public IEnumerable<string> ClientIds => _clientIds.Order(StringComparer.Ordinal);

    public void Add(string? clientId)
    {
        clientId ??= "";
        if (clientId.Length > MaxIdLength)
            clientId = clientId[..MaxIdLength];
        _clientIds.Remove(clientId);
        _clientIds.Add(clientId);
        if (_clientIds.Count > MaxCount)
            _clientIds.RemoveAt(0);
    }
}
