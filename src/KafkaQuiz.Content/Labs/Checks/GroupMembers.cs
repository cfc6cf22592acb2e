namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>group-members: { group, idle, client-id, instance-id, host, since, equals }</c>: number of members that all conditions fit; with
/// <c>idle: true</c> only those without a partition, with <c>idle: false</c> only those with one.
/// </summary>
/// <param name="Idle">Whether they own nothing, or null for either.</param>
/// <param name="ClientId"><c>client.id</c>, or null for any.</param>
/// <param name="InstanceId"><c>group.instance.id</c>, or null for any; a member without one has none that fits.</param>
/// <param name="Host">Address that the coordinator sees, or null for any.</param>
/// <param name="Count">How many.</param>
public sealed record GroupMembers(
    string Group, bool? Idle, NumberCondition Count, TextCondition? ClientId = null, TextCondition? InstanceId = null, TextCondition? Host = null) : Check
{
    /// <summary>
    /// Only members that were there at the start, or in the last look that found the check of that task to hold; null for any. A consumer that is started again is another member.
    /// </summary>
    public Since? Since { get; init; }

    /// <summary><c>topic</c>: only members that are assigned a partition of this topic; null for any.</summary>
    public string? Topic { get; init; }

    /// <summary><c>was-idle</c>: only members that had no partition at the time of <see cref="Since"/>.</summary>
    internal bool WasIdle { get; init; }

    public override IReadOnlyList<string> Marks => Labs.Since.Marks(Since);

    internal static CheckForm Form { get; } = new(
        "group-members",
        LabShapes.Counting(
        [
            LabShapes.Group,
            Key.Optional("topic", TextShape.Any),
            Key.Optional("idle", TruthShape.Any),
            Key.Optional("was-idle", TruthShape.Any),
            Key.Optional("client-id", LabShapes.Text),
            Key.Optional("instance-id", LabShapes.Text),
            Key.Optional("host", LabShapes.Text),
            .. LabShapes.Since,
        ]),
        node => new GroupMembers(
            node["group"]!.Text,
            LabShapes.OptionalTruth(node["idle"]),
            LabShapes.NumberCondition(node),
            LabShapes.TextCondition(node["client-id"]),
            LabShapes.TextCondition(node["instance-id"]),
            LabShapes.TextCondition(node["host"]))
        {
            Since = LabShapes.ReadSince(node),
            Topic = node["topic"]?.Text,
            WasIdle = LabShapes.Truth(node["was-idle"]),
        });
}
