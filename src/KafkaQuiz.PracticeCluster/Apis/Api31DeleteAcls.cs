using KafkaQuiz.Practice.Security.Access;
using KafkaQuiz.Practice.Security.Acls;
using KafkaQuiz.Protocol.Acls;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Apis;

/// <summary>
/// DeleteAcls (31), v1-3. Those that each filter fits, which the answer lists. SECURITY_DISABLED where no authorizer is configured. Waits for an
/// active controller. Nothing is left out.
/// </summary>
internal static class Api31DeleteAcls
{
    /// <summary>Filters and ACLs multiply.</summary>
    private const int MaxComparisons = 1_000_000;

    /// <summary>The response repeats an ACL for each filter that fits it. Those repetitions may take so many bytes.</summary>
    private const int MaxRepeatedSize = 8 * 1024 * 1024;

    public static AccessChecks<DeleteAclsRequest, DeleteAclsResponse> Access { get; } = new AccessChecks<DeleteAclsRequest, DeleteAclsResponse>((request, _, code, message) => Fault(request, code, message))
        .Cluster(AclOperation.Alter);

    public static async Task<DeleteAclsResponse?> HandleAsync(RequestContext context, DeleteAclsRequest request)
    {
        var cluster = context.Cluster;
        if (!await cluster.Quorum.WaitUntilActiveAsync(TimeSpan.FromSeconds(30), context.Gone))
            return Fault(request, ErrorCode.RequestTimedOut, "The active controller was not found within the timeout.");
        if (request.Filters.Exists(f => f.ResourceTypeFilter == 0 || f.PatternTypeFilter == 0 || f.Operation == 0 || f.PermissionType == 0))
            throw new MalformedMessageException("A filter holds unknown elements.");
        if (context.Node.Authorizer is null)
            return Fault(request, ErrorCode.SecurityDisabled, "No Authorizer is configured.");
        var filters = request.Filters.ConvertAll(f => AclFilter.Of(
            f.ResourceTypeFilter, f.ResourceNameFilter, f.PatternTypeFilter,
            f.PrincipalFilter, f.HostFilter, f.Operation, f.PermissionType));
        if (Match(cluster.Acls, filters) is not { } found)
            return Fault(request, ErrorCode.PolicyViolation, "Too many filters for the practice cluster's ACLs: send fewer at once.");
        foreach (var acl in found.Where(f => f.Fault is null).SelectMany(f => f.Acls).Distinct())
        {
            cluster.Acls.Remove(acl);
            cluster.Machine.Journal.AclChanged(acl.Principal, "deleted");
            cluster.Quorum.Wrote();
        }
        return new()
        {
            FilterResults = [.. found.Select(f => f.Fault is not null ? new() { ErrorCode = ErrorCode.InvalidRequest, ErrorMessage = f.Fault }
                : new DeleteAclsResponse.DeleteAclsFilterResult { MatchingAcls = [.. f.Acls.Select(Show)] })],
        };
    }

    /// <summary>All filters look at what there was before the first.</summary>
    /// <returns>Null if that would take too much time or memory.</returns>
    private static List<(string? Fault, List<Acl> Acls)>? Match(AclCatalog acls, List<AclFilter> filters)
    {
        if (filters.Count > AclCatalog.Most || filters.Sum(filter => (long)acls.ListCandidates(filter).Count) > MaxComparisons)
            return null;
        var found = filters.ConvertAll(filter => (Fault: FaultOf(filter), Acls: acls.ListCandidates(filter).Where(filter.Fits).ToList()));
        return found.Sum(match => match.Acls.Sum(AclCatalog.SizeOf)) > acls.Size + MaxRepeatedSize ? null : found;
    }

    private static DeleteAclsResponse Fault(DeleteAclsRequest request, ErrorCode code, string? message) =>
        new() { FilterResults = [.. request.Filters.Select(_ => new DeleteAclsResponse.DeleteAclsFilterResult { ErrorCode = code, ErrorMessage = message })] };

    private static string? FaultOf(AclFilter filter) => filter.Type == AclResourceType.Unknown || filter.Pattern == AclPatternType.Unknown ? "Unknown patternFilter."
        : filter.Operation == AclOperation.Unknown || filter.Permission == AclPermissionType.Unknown ? "Unknown entryFilter." : null;

    private static DeleteAclsResponse.DeleteAclsMatchingAcl Show(Acl acl) => new()
    {
        ResourceType = (sbyte)acl.Type,
        ResourceName = acl.Name,
        PatternType = (sbyte)acl.Pattern,
        Principal = acl.Principal,
        Host = acl.Host,
        Operation = (sbyte)acl.Operation,
        PermissionType = (sbyte)acl.Permission,
    };
}
