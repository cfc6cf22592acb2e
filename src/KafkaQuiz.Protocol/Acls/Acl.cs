namespace KafkaQuiz.Protocol.Acls;

/// <summary>An access control entry (StandardAcl.java).</summary>
/// <param name="Name">Of the resource, or how its name begins.</param>
/// <param name="Pattern">Literal or Prefixed.</param>
/// <param name="Principal">"User:name"; "User:*" is everybody.</param>
/// <param name="Host">A client's address as text; * is any.</param>
/// <param name="Operation">Of which <see cref="AclOperation.All"/> is every one.</param>
/// <param name="Permission">Deny or Allow.</param>
public sealed record Acl(
    AclResourceType Type, string Name, AclPatternType Pattern, string Principal, string Host,
    AclOperation Operation, AclPermissionType Permission)
{
    /// <summary>Every name, or host.</summary>
    public const string Wildcard = "*";

    public const string Everybody = "User:*";

    /// <summary>Name of the only resource of type Cluster.</summary>
    public const string Cluster = "kafka-cluster";

    /// <summary>Whether it is an ACL of this resource: by its name, by how its name begins, or by the wildcard.</summary>
    public bool Covers(AclResourceType type, string name) =>
        Type == type
            && (Pattern == AclPatternType.Prefixed ? name.StartsWith(Name, StringComparison.Ordinal) : Name == name || Name == Wildcard);

    /// <summary>Whether it speaks of this client and operation; its resource is known to fit (StandardAuthorizerData.findResult).</summary>
    public bool AppliesTo(string principal, string host, AclOperation operation) =>
        (Principal == principal || Principal == Everybody) && (Host == Wildcard || Host == host) && (Operation is AclOperation.All || Operation == operation || Implies(operation));

    /// <summary>Whoever may do something to a resource may see it; whoever may not can still be allowed to see it.</summary>
    private bool Implies(AclOperation operation) => Permission == AclPermissionType.Allow && operation switch
    {
        AclOperation.Describe => Operation is AclOperation.Read or AclOperation.Write or AclOperation.Delete or AclOperation.Alter,
        AclOperation.DescribeConfigs => Operation is AclOperation.AlterConfigs,
        _ => false,
    };
}
