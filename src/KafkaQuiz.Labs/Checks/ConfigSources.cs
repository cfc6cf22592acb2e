using KafkaQuiz.Content;

namespace KafkaQuiz.Labs.Checks;

/// <summary>The places that a config's value comes from.</summary>
internal static class ConfigSources
{
    /// <summary>In everyday words.</summary>
    public static LocalizedText Describe(int source) => source switch
    {
        1 => new("토픽 수준 설정", "the topic's own config"),
        2 => new("브로커별 동적 설정", "a dynamic per-broker config"),
        3 => new("클러스터 전체의 동적 기본값", "the cluster-wide dynamic defaults"),
        4 => new("브로커 설정 파일", "the broker's properties file"),
        5 => new("Kafka의 기본값", "Kafka's defaults"),
        _ => new("알 수 없는 설정", "an unknown source"),
    };

    /// <summary>As kafka-configs prints it.</summary>
    public static string Name(int source) => source switch
    {
        1 => "DYNAMIC_TOPIC_CONFIG",
        2 => "DYNAMIC_BROKER_CONFIG",
        3 => "DYNAMIC_DEFAULT_BROKER_CONFIG",
        4 => "STATIC_BROKER_CONFIG",
        5 => "DEFAULT_CONFIG",
        _ => "UNKNOWN",
    };
}
