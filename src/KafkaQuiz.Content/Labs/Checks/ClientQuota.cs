using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>client-quota: { client-id, user, key, at-most }</c>: the byte rate that brokers allow a client, whichever entity's quota it comes
/// from. No quota is more than any number.
/// </summary>
/// <param name="ClientId">The client's <c>client.id</c>; null for any client that has no quota of its own.</param>
/// <param name="User">The user that it logs in as.</param>
/// <param name="Key"><c>producer_byte_rate</c> or <c>consumer_byte_rate</c>.</param>
/// <param name="Rate">Bytes per second.</param>
internal sealed record ClientQuota(string? ClientId, string User, string Key, NumberCondition Rate) : Check
{
    /// <summary>The user of every client that does not log in.</summary>
    public const string Anonymous = "ANONYMOUS";

    public const string ProducerByteRate = "producer_byte_rate";
    public const string ConsumerByteRate = "consumer_byte_rate";

    /// <summary>With <see cref="IsAsSet"/>, the name that stands for <c>--entity-default</c>.</summary>
    public const string DefaultName = "<default>";

    /// <summary>
    /// <c>as-set</c>: the quota of exactly this entity, which must exist, even if another one overrides it. An entity without a user
    /// has an empty <see cref="User"/>.
    /// </summary>
    public bool IsAsSet { get; init; }

    internal static CheckForm Form { get; } = new(
        "client-quota",
        LabShapes.Counting(
            Shapes.Key.Optional("client-id", TextShape.Any),
            Shapes.Key.Optional("user", TextShape.Any),
            Shapes.Key.Optional("as-set", TruthShape.Any),
            Shapes.Key.Required("key", new EnumShape(ProducerByteRate, ConsumerByteRate))),
        Read);

    private static ClientQuota Read(YamlNode node)
    {
        bool isAsSet = LabShapes.Truth(node["as-set"]);
        string user = node["user"]?.Text ?? (isAsSet ? "" : Anonymous);
        return new(node["client-id"]?.Text, user, node["key"]!.Text, LabShapes.NumberCondition(node)) { IsAsSet = isAsSet };
    }
}
