namespace KafkaQuiz.Protocol.Acls;

/// <summary>How StandardAuthorizer decides for a principal that is no super user. The practice cluster and the grader share it.</summary>
public static class AclRule
{
    /// <summary>A matching Deny wins. Without a matching Allow, a resource is closed.</summary>
    /// <param name="ofResource">Every ACL that <see cref="Acl.Covers"/> the resource.</param>
    /// <param name="principal">"User:name".</param>
    /// <param name="host">The client's address.</param>
    /// <param name="operation">What the client wants to do.</param>
    /// <param name="isOpenWithoutAcls"><c>allow.everyone.if.no.acl.found</c>.</param>
    public static bool Allows(IEnumerable<Acl> ofResource, string principal, string host, AclOperation operation, bool isOpenWithoutAcls)
    {
        var (hasAcls, isAllowed) = (false, false);
        foreach (var acl in ofResource)
        {
            hasAcls = true;
            if (!acl.AppliesTo(principal, host, operation))
                continue;
            if (acl.Permission == AclPermissionType.Deny)
                return false;
            isAllowed = true;
        }
        return isAllowed || (!hasAcls && isOpenWithoutAcls);
    }

    /// <summary>The operations that a type of resource has.</summary>
    public static IReadOnlyList<AclOperation> ListOperations(AclResourceType type) => type switch
    {
        AclResourceType.Topic =>
        [
            AclOperation.Read, AclOperation.Write, AclOperation.Create, AclOperation.Delete, AclOperation.Alter, AclOperation.Describe,
            AclOperation.DescribeConfigs, AclOperation.AlterConfigs,
        ],
        AclResourceType.Group =>
            [AclOperation.Read, AclOperation.Delete, AclOperation.Describe, AclOperation.DescribeConfigs, AclOperation.AlterConfigs],
        AclResourceType.Cluster =>
        [
            AclOperation.Create, AclOperation.Alter, AclOperation.Describe, AclOperation.ClusterAction, AclOperation.DescribeConfigs,
            AclOperation.AlterConfigs, AclOperation.IdempotentWrite,
        ],
        AclResourceType.TransactionalId => [AclOperation.Write, AclOperation.Describe, AclOperation.TwoPhaseCommit],
        AclResourceType.DelegationToken => [AclOperation.Describe],
        AclResourceType.User => [AclOperation.CreateTokens, AclOperation.DescribeTokens],
        _ => [],
    };
}
