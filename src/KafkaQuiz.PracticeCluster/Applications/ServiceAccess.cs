using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Practice.Applications;

/// <summary>Tells whether the ACLs of a simulation's cluster grant more than its producers need. Only on the loop.</summary>
internal static class ServiceAccess
{
    private static readonly AclResourceType[] types =
        [AclResourceType.Topic, AclResourceType.Group, AclResourceType.TransactionalId, AclResourceType.Cluster];

    /// <summary>
    /// Whether each producer's user can only write to its own topic, and <c>User:*</c> can only describe, from any host. False
    /// for a cluster without an authorizer.
    /// </summary>
    public static bool IsRestricted(Simulation simulation)
    {
        var acls = simulation.Cluster.Acls.All;
        var authorizers = simulation.Cluster.Nodes.Values.Select(node => node.Authorizer).ToList();
        var topicsByUser = simulation.Producers.Select(producer => producer.Settings).OfType<ProducerSettings>()
            .ToLookup(settings => settings.Principal, settings => settings.Topic);
        var principals = topicsByUser.Select(user => user.Key).Append(Acl.Everybody).ToList();
        if (acls.Count > NameRange.MaxAcls
            || authorizers.Exists(one => one is null || one.IsOpenWithoutAcls || one.SuperUsers.Intersect(principals).Any()))
        {
            return false;
        }

        var excess =
            from type in types
            from names in type == AclResourceType.Cluster ? [NameRange.Literal(Acl.Cluster)] : NameRange.All.Split(acls, type)
            let deciding = acls.Where(acl => acl.Type == type && NameRange.Of(acl).Contains(names)).ToList()
            from host in deciding.Select(acl => acl.Host).Distinct()
            from principal in principals
            from operation in AclRule.ListOperations(type)
            where !IsTolerated(operation, type, names, topicsByUser[principal])
            where AclRule.Allows(deciding, principal, host, operation, isOpenWithoutAcls: false)
            select operation;
        return !excess.Any();
    }

    /// <summary>Looking changes nothing. The option <c>--producer</c> adds Create, and the topic's name may serve as a prefix.</summary>
    private static bool IsTolerated(AclOperation operation, AclResourceType type, NameRange names, IEnumerable<string> ownTopics) =>
        operation switch
        {
            AclOperation.Describe or AclOperation.DescribeConfigs or AclOperation.IdempotentWrite => true,
            AclOperation.Write or AclOperation.Create =>
                type == AclResourceType.Topic && ownTopics.Any(topic => NameRange.Prefix(topic).Contains(names)),
            _ => false,
        };
}
