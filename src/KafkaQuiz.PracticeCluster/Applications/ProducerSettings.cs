namespace KafkaQuiz.Practice.Applications;

/// <summary>The settings of a producer application that have an effect. The defaults are those of the Java client.</summary>
internal sealed class ProducerSettings(ApplicationSettings settings)
{
    public IReadOnlyList<string> BootstrapServers { get; } = settings.List("bootstrap.servers");

    public string Topic { get; } = settings.Topics("topic", max: 1)[0];

    /// <summary>From <c>sasl.username</c>, as librdkafka names it.</summary>
    public string Principal { get; } = "User:" + settings.Text("sasl.username", "ANONYMOUS");

    /// <summary>-1 for all.</summary>
    public short Acks { get; } = settings.Choice("acks", "all", "-1", "0", "1") switch
    {
        "0" => 0,
        "1" => 1,
        _ => -1,
    };

    /// <summary>The field of the event that is the record's key: customer, id or none.</summary>
    public string KeyField { get; } = settings.Choice("key.field", "customer", "id", "none");

    /// <summary>A custom partitioner that divides the key's hash by this number; 0 for Kafka's own.</summary>
    public int FixedPartitionCount { get; } = settings.Number("partitioner.fixed.count", 0, min: 0);

    /// <summary>Records keep their key, but are spread as if they had none. As in Kafka, a custom partitioner overrides this.</summary>
    public bool IgnoresKeys { get => field && FixedPartitionCount == 0; } = settings.Flag("partitioner.ignore.keys");

    public int MaxRequestSize { get; } = settings.Number("max.request.size", 1_048_576, min: 0);

    public int MetadataMaxAgeMilliseconds { get; } = settings.Number("metadata.max.age.ms", 300_000, min: 0);

    public CompressionType Compression { get; } =
        Enum.Parse<CompressionType>(settings.Choice("compression.type", "none", "gzip", "snappy", "lz4", "zstd"), ignoreCase: true);

    /// <summary>Equal for settings that give records the same keys and partitions.</summary>
    public string DescribePartitioning(int partitions) =>
        $"{KeyField}/{IgnoresKeys}/{(FixedPartitionCount < partitions ? FixedPartitionCount : 0)}";
}
