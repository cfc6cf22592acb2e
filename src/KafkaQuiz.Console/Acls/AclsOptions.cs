using KafkaQuiz.Console.Options;
using KafkaQuiz.Console.Shell;
using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Console.Acls;

/// <summary>kafka-acls' options: their checks, and the resources and ACLs that they stand for.</summary>
internal sealed class AclsOptions(ToolContext context, OptionSet set)
{
    /// <summary>Principals, hosts, operations and resources multiply, and each product becomes an entry of a request.</summary>
    private const int MaxEntries = 10_000;

    private static readonly Usage Usage = Usage.Of("kafka-acls");
    private static readonly string[] Actions = ["add", "remove", "list"];
    private static readonly AclPatternType[] Patterns =
        [AclPatternType.Any, AclPatternType.Match, AclPatternType.Literal, AclPatternType.Prefixed];

    private static readonly (string Option, AclResourceType Type)[] NamedResources =
    [
        ("topic", AclResourceType.Topic),
        ("group", AclResourceType.Group),
        ("transactional-id", AclResourceType.TransactionalId),
        ("delegation-token", AclResourceType.DelegationToken),
        ("user-principal", AclResourceType.User),
    ];

    public OptionSet Set => set;

    public AclPatternType Pattern
    {
        get
        {
            string text = set.ValueOf("resource-pattern-type")!;
            var pattern = Array.Find(Patterns, known => text.Equals(known.ToString(), StringComparison.OrdinalIgnoreCase));
            if (pattern != AclPatternType.Unknown)
                return pattern;
            var cause = new JavaException(
                "joptsimple.ValueConversionException", $"Value [{text}] is not one of [ANY|MATCH|LITERAL|PREFIXED]");
            throw OptionSet.CannotParse("resource-pattern-type", text, cause);
        }
    }

    public static AclsOptions Parse(ToolContext context)
    {
        var set = context.ParseOrUsage(Usage);
        context.MaybePrintHelpOrVersion(set);
        var options = new AclsOptions(context, set);
        options.CheckCombinations();
        return options;
    }

    public void Require(bool condition, string message)
    {
        if (!condition)
            throw context.UsageAndExit(Usage, message);
    }

    public List<ResourcePattern> ListResources()
    {
        var pattern = Pattern;
        var resources = NamedResources
            .SelectMany(kind => set.ValuesOf(kind.Option).Select(name => new ResourcePattern(kind.Type, name.Trim(), pattern)))
            .Distinct()
            .ToList();
        if (pattern == AclPatternType.Literal && (set.Has("cluster") || set.Has("idempotent")))
            resources.Add(ResourcePattern.Cluster);
        return resources;
    }

    public List<string> ListPrincipals(string option)
    {
        var principals = set.ValuesOf(option).Select(principal => principal.Trim()).Distinct().ToList();
        return principals.Find(principal => !principal.Contains(':', StringComparison.Ordinal)) is { } invalid
            ? throw JavaException.IllegalArgument($"expected a string in format principalType:principalName but got {invalid}")
            : principals;
    }

    /// <summary>What to add or remove. A resource has no entries if no principal is named.</summary>
    public List<(ResourcePattern Resource, List<AclEntry> Entries)> ListChanges()
    {
        var resources = ListResources();
        Require(
            resources.Count > 0,
            "You must provide at least one resource: --topic <topic> or --cluster or --group <group> or "
            + "--delegation-token <Delegation Token ID>");
        if (set.Has("idempotent") && !resources.Contains(ResourcePattern.Cluster))
            resources.Add(ResourcePattern.Cluster);

        List<(ResourcePattern Resource, List<AclEntry> Entries)> changes = [];
        foreach (var resource in resources)
        {
            var operations = ListOperations(resource.Type);
            if (operations.Count == 0)
                continue;
            List<AclEntry> entries =
                [.. ListEntries("allow", AclPermissionType.Allow, operations), .. ListEntries("deny", AclPermissionType.Deny, operations)];
            var valid = AclRule.ListOperations(resource.Type).Append(AclOperation.All).ToList();
            string names = string.Join(", ", valid.Select(operation => AclText.Of(operation)));
            Require(
                entries.TrueForAll(entry => valid.Contains(entry.Operation)),
                $"ResourceType {AclText.Of(resource.Type)} only supports operations [{names}]");
            changes.Add((resource, entries));
            if (changes.Sum(change => change.Entries.Count) > MaxEntries)
            {
                throw ShellFault.Refused(
                    $"명령 하나로 ACL을 {MaxEntries}개까지 추가하거나 삭제할 수 있습니다. 아무것도 바꾸지 않았습니다.",
                    $"One command can add or remove at most {MaxEntries} ACLs. Nothing was changed.");
            }
        }
        return changes;
    }

    /// <summary>Kafka takes Read and READ, or DescribeConfigs and DESCRIBECONFIGS, but not DESCRIBE_CONFIGS.</summary>
    private static AclOperation ParseOperation(string text) =>
        Array.Find(Enum.GetValues<AclOperation>(), known => text.Trim().Equals(known.ToString(), StringComparison.OrdinalIgnoreCase));

    private List<AclOperation> ListOperations(AclResourceType type)
    {
        if (!set.Has("producer") && !set.Has("consumer"))
            return [.. set.ValuesOf("operation").Select(ParseOperation).Distinct()];

        AclOperation[] ofProducer = type switch
        {
            _ when !set.Has("producer") => [],
            AclResourceType.Topic => [AclOperation.Write, AclOperation.Describe, AclOperation.Create],
            AclResourceType.TransactionalId => [AclOperation.Write, AclOperation.Describe],
            AclResourceType.Cluster when set.Has("idempotent") => [AclOperation.IdempotentWrite],
            _ => [],
        };
        AclOperation[] ofConsumer = type switch
        {
            _ when !set.Has("consumer") => [],
            AclResourceType.Topic => [AclOperation.Read, AclOperation.Describe],
            AclResourceType.Group => [AclOperation.Read],
            _ => [],
        };
        return [.. ofProducer.Union(ofConsumer)];
    }

    private IEnumerable<AclEntry> ListEntries(string prefix, AclPermissionType permission, List<AclOperation> operations) =>
        from principal in ListPrincipals(prefix + "-principal")
        from host in set.ValuesOf(prefix + "-host").Select(text => text.Trim()).Distinct().DefaultIfEmpty(Acl.Wildcard)
        from operation in operations
        select new AclEntry(principal, host, operation, permission);

    private void CheckCombinations()
    {
        const string Addresses = "of --bootstrap-server or --bootstrap-controller must be specified";
        Require(!set.Has("bootstrap-server") || !set.Has("bootstrap-controller"), "Only one " + Addresses);
        Require(set.Has("bootstrap-server") || set.Has("bootstrap-controller"), "One " + Addresses);
        Require(Actions.Count(set.Has) == 1, "Command must include exactly one action: --list, --add, --remove. ");
        context.CheckInvalid(set, "list", "producer", "consumer", "allow-host", "allow-principal", "deny-host", "deny-principal");
        context.CheckInvalid(set, "producer", "operation", "deny-principal", "deny-host");
        context.CheckInvalid(set, "consumer", "operation", "deny-principal", "deny-host");
        Require(!set.Has("principal") || set.Has("list"), "The --principal option is only available if --list is set");
        Require(!set.Has("producer") || set.Has("topic"), "With --producer you must specify a --topic");
        Require(!set.Has("idempotent") || set.Has("producer"), "The --idempotent option is only available if --producer is set");

        bool hasProducerResource = set.Has("cluster") || set.Has("transactional-id");
        Require(
            !set.Has("consumer") || (set.Has("topic") && set.Has("group") && (set.Has("producer") || !hasProducerResource)),
            "With --consumer you must specify a --topic and a --group and no --cluster or --transactional-id option should be specified.");
    }
}
