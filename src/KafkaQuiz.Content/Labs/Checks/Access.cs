using KafkaQuiz.Content.Yaml;
using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>access: { user, topic, may, may-not }</c>: what the authorizer decides for a user, whichever ACLs lead to it.</summary>
/// <param name="User">Without <c>User:</c>. <c>*</c> stands for one whom no ACL names.</param>
/// <param name="Name">Of the resource. <c>*</c> stands for one that no ACL names.</param>
/// <param name="May">The operations that must be allowed.</param>
/// <param name="MayNot">The operations that must be denied.</param>
internal sealed record Access(
    string User, AclResourceType Type, string Name, IReadOnlyList<AclOperation> May, IReadOnlyList<AclOperation> MayNot) : Check
{
    /// <summary>How many names <c>except</c> and <c>except-prefix</c> can each list.</summary>
    public const int MaxExceptions = 16;

    private const string Anything = "anything";

    private static readonly string[] operations =
    [
        "read", "write", "create", "delete", "alter", "describe", "describe-configs", "alter-configs", "cluster-action", "idempotent-write",
    ];

    /// <summary>Whether it is about every resource of the type, present or future, and not about <see cref="Name"/>.</summary>
    public bool IsForEvery { get; init; }

    /// <summary>Limits <see cref="IsForEvery"/> to the names that start with it.</summary>
    public string Prefix { get; init; } = "";

    /// <summary>The names that <see cref="IsForEvery"/> leaves out.</summary>
    public IReadOnlyList<string> Except { get; init; } = [];

    /// <summary>The prefixes whose names <see cref="IsForEvery"/> leaves out.</summary>
    public IReadOnlyList<string> ExceptPrefixes { get; init; } = [];

    public override bool NeedsJournal => true;

    internal static CheckForm Form { get; } = new(
        "access",
        new MapShape(
            Key.Required("user", TextShape.Any),
            LabShapes.OptionalTopic,
            Key.Optional("group", TextShape.Any),
            Key.Optional("transactional-id", TextShape.Any),
            Key.Optional("cluster", new EnumShape(Acl.Cluster)),
            Key.Optional("every", new EnumShape("topic", "group", "transactional-id")),
            Key.Optional("prefix", TextShape.Any),
            Key.Optional("except", new OneOrManyShape(TextShape.Any, MaxExceptions)),
            Key.Optional("except-prefix", new OneOrManyShape(TextShape.Any, MaxExceptions)),
            Key.Optional("may", new OneOrManyShape(new EnumShape(operations), operations.Length)),
            Key.Optional("may-not", new OneOrManyShape(new EnumShape([.. operations, Anything]), operations.Length)))
        {
            ExactlyOne = ["topic", "group", "transactional-id", "cluster", "every"],
            AtLeastOne = ["may", "may-not"],
        },
        Read);

    /// <summary>An operation that the resource does not have, or that is both required and forbidden.</summary>
    public AclOperation? FindContradiction() =>
        May.Concat(MayNot).Except(AclRule.ListOperations(Type)).Concat(May.Intersect(MayNot)).Cast<AclOperation?>().FirstOrDefault();

    private static Access Read(YamlNode node)
    {
        var (type, name) = node["topic"] is { } topic ? (AclResourceType.Topic, topic.Text)
            : node["group"] is { } group ? (AclResourceType.Group, group.Text)
            : node["transactional-id"] is { } id ? (AclResourceType.TransactionalId, id.Text)
            : node["every"] is { } every ? (Parse<AclResourceType>(every.Text), Acl.Wildcard)
            : (AclResourceType.Cluster, Acl.Cluster);
        var forbidden = LabShapes.Words(node["may-not"]);
        return new(
            node["user"]!.Text,
            type,
            name,
            Parse(LabShapes.Words(node["may"])),
            forbidden.Contains(Anything) ? AclRule.ListOperations(type) : Parse(forbidden))
        {
            IsForEvery = node["every"] is not null,
            Prefix = node["prefix"]?.Text ?? "",
            Except = [.. LabShapes.Words(node["except"])],
            ExceptPrefixes = [.. LabShapes.Words(node["except-prefix"])],
        };
    }

    private static List<AclOperation> Parse(IEnumerable<string> words) => [.. words.Distinct().Select(Parse<AclOperation>)];

    private static T Parse<T>(string word)
        where T : struct, Enum => Enum.Parse<T>(word.Replace("-", "", StringComparison.Ordinal), ignoreCase: true);
}
