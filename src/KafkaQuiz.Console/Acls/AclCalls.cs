using KafkaQuiz.Console.Cluster;
using KafkaQuiz.Protocol.Acls;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Console.Acls;

/// <summary>The admin client's three calls about ACLs.</summary>
internal static class AclCalls
{
    /// <summary>The ACLs that a filter selects, or all of them.</summary>
    public static async Task<List<(ResourcePattern Resource, AclEntry Entry)>> DescribeAsync(
        ClusterClient client, ResourcePattern? filter, CancellationToken cancel)
    {
        var request = new DescribeAclsRequest
        {
            ResourceTypeFilter = (sbyte)(filter?.Type ?? AclResourceType.Any),
            ResourceNameFilter = filter?.Name,
            PatternTypeFilter = (sbyte)(filter?.Pattern ?? AclPatternType.Any),
            PrincipalFilter = null,
            HostFilter = null,
            Operation = (sbyte)AclOperation.Any,
            PermissionType = (sbyte)AclPermissionType.Any,
        };
        var response = await client.AskAsync(request, "describeAcls", cancel);
        Require(response.ErrorCode, response.ErrorMessage);
        return
        [
            .. from resource in response.Resources
               from acl in resource.Acls
               select (
                   new ResourcePattern((AclResourceType)resource.ResourceType, resource.ResourceName, (AclPatternType)resource.PatternType),
                   new AclEntry(acl.Principal, acl.Host, (AclOperation)acl.Operation, (AclPermissionType)acl.PermissionType)),
        ];
    }

    public static async Task CreateAsync(ClusterClient client, ResourcePattern resource, List<AclEntry> entries, CancellationToken cancel)
    {
        var creations = entries.ConvertAll(entry => new CreateAclsRequest.AclCreation
        {
            ResourceType = (sbyte)resource.Type,
            ResourceName = resource.Name,
            ResourcePatternType = (sbyte)resource.Pattern,
            Principal = entry.Principal,
            Host = entry.Host,
            Operation = (sbyte)entry.Operation,
            PermissionType = (sbyte)entry.Permission,
        });
        var response = await client.AskAsync(new CreateAclsRequest { Creations = creations }, "createAcls", cancel);
        foreach (var result in response.Results)
            Require(result.ErrorCode, result.ErrorMessage);
    }

    /// <summary>Without entries, it deletes all ACLs that the filter selects.</summary>
    public static async Task DeleteAsync(ClusterClient client, ResourcePattern filter, List<AclEntry> entries, CancellationToken cancel)
    {
        var filters = entries.DefaultIfEmpty().Select(entry => new DeleteAclsRequest.DeleteAclsFilter
        {
            ResourceTypeFilter = (sbyte)filter.Type,
            ResourceNameFilter = filter.Name,
            PatternTypeFilter = (sbyte)filter.Pattern,
            PrincipalFilter = entry?.Principal,
            HostFilter = entry?.Host,
            Operation = (sbyte)(entry?.Operation ?? AclOperation.Any),
            PermissionType = (sbyte)(entry?.Permission ?? AclPermissionType.Any),
        });
        var response = await client.AskAsync(new DeleteAclsRequest { Filters = [.. filters] }, "deleteAcls", cancel);
        foreach (var result in response.FilterResults)
            Require(result.ErrorCode, result.ErrorMessage);
    }

    private static void Require(ErrorCode code, string? message)
    {
        if (code != ErrorCode.None)
            throw JavaException.Execution(KafkaErrors.Exception(code, message));
    }
}
