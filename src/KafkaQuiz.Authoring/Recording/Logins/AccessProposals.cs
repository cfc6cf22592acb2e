using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Protocol.Acls;
using static KafkaQuiz.Authoring.Recording.LabSyntax;

namespace KafkaQuiz.Authoring.Recording.Logins;

/// <summary>
/// What a task's ACLs allow and deny, by the grader's own rule. Where access was gained, the neighbours that did not gain it must stay
/// denied; where it was lost, the neighbours must keep theirs. A wildcard or a shorter prefix then fails, and other ACLs with the
/// same effect pass.
/// </summary>
internal sealed class AccessProposals(StateChange change, SecuritySeen before, SecuritySeen after)
{
    /// <summary>A user whom no ACL names, and who therefore has what <c>User:*</c> has.</summary>
    private const string Stranger = Acl.Wildcard;

    private const string UserPrefix = "User:";
    private const int MaxNeighbours = 3;
    private const int MaxRows = 40;

    private static readonly LocalizedText CameWithOption = new(
        "이 권한이 없어도 레코드를 보낼 수 있고, 글에서도 요구하지 않습니다.", "A producer works without it, and the text does not ask for it.");

    public static IEnumerable<ProposedCheck> For(StateChange change) => change is { Before.Security: { } old, After.Security: { } now }
        ? new AccessProposals(change, old.AsSeenSince(null), now.AsSeenSince(null)).List()
        : [];

    /// <summary>The ACLs that the task added or removed.</summary>
    public static IEnumerable<Acl> ListChanged(StateChange change)
    {
        var (old, now) = (change.Before.Security?.Acls ?? [], change.After.Security?.Acls ?? []);
        return now.Except(old).Concat(old.Except(now));
    }

    /// <summary>Those that the check <c>access</c> knows.</summary>
    private static IEnumerable<AclOperation> ListOperations(AclResourceType type) =>
        type is AclResourceType.DelegationToken or AclResourceType.User
            ? []
            : AclRule.ListOperations(type).Except([AclOperation.TwoPhaseCommit]);

    private static bool Allows(SecuritySeen security, Request request) =>
        security.AlwaysAllows(request.User, request.Operation, request.Type, request.Names);

    private static bool Denies(SecuritySeen security, Request request) =>
        !security.EverAllows(request.User, request.Operation, request.Type, request.Names);

    /// <summary>The options <c>--producer</c> and <c>--consumer</c> add these, and a learner may rightly use them.</summary>
    private static bool IsHarmless(Request request) => request.Operation
        is AclOperation.Describe or AclOperation.DescribeConfigs or AclOperation.IdempotentWrite
        || request is { Type: AclResourceType.Topic, Operation: AclOperation.Create };

    /// <summary>Leaves out the harmless operations on a resource that has others too.</summary>
    private static IEnumerable<Request> ListMain(List<Request> requests) => requests.Where(request =>
        !IsHarmless(request) || !ListOtherOperations(request).Any(other => !IsHarmless(other) && requests.Contains(other)));

    private static IEnumerable<Request> ListOtherOperations(Request request) =>
        ListOperations(request.Type).Select(operation => request with { Operation = operation });

    private static List<string> ListExcepted(List<NameRange> exceptions, bool arePrefixes) =>
        [.. exceptions.Where(exception => exception.IsPrefix == arePrefixes).Select(exception => exception.Name)];

    private static LocalizedText Describe(AclResourceType type, NameRange names, List<NameRange> exceptions)
    {
        if (type == AclResourceType.Cluster) return new("클러스터", "the cluster");

        var (ko, en) = type switch
        {
            AclResourceType.Topic => ("토픽", "topic"),
            AclResourceType.Group => ("그룹", "group"),
            _ => ("트랜잭션 ID", "transactional id"),
        };
        string name = Code(names.Name);
        if (!names.IsPrefix) return new($"{name} {ko}", $"{en} {name}");

        LocalizedText every = names == NameRange.All
            ? new($"모든 {ko}", $"every {en}")
            : new($"접두사가 {name}인 모든 {ko}", $"every {en} with the prefix {name}");
        string except = Codes(exceptions.Select(exception => exception.IsPrefix ? exception.Name + "…" : exception.Name));
        return exceptions.Count == 0 ? every : new($"{every.Ko}({except} 제외)", $"{every.En} except {except}");
    }

    /// <returns>Null if a prefix has more exceptions than a check can list.</returns>
    private ProposedCheck? ToRow(List<Request> requests, bool isAllowed)
    {
        var (user, type, names, _) = requests[0];
        var exceptions = names.IsPrefix ? ListExceptions(requests, isAllowed) : [];
        if (exceptions.Count > Access.MaxExceptions) return null;

        var operations = requests.Select(request => request.Operation).Order().ToList();
        string name = names.IsPrefix ? Acl.Wildcard : names.Name;
        var check = new Access(user, type, name, isAllowed ? operations : [], isAllowed ? [] : operations)
        {
            IsForEvery = names.IsPrefix,
            Prefix = names.IsPrefix ? names.Name : "",
            Except = ListExcepted(exceptions, arePrefixes: false),
            ExceptPrefixes = ListExcepted(exceptions, arePrefixes: true),
        };

        LocalizedText who = user == Stranger ? new("다른 사용자", "Any other user") : new($"{Code(user)} 사용자", Code(user));
        var (what, where) = (string.Join(", ", operations), Describe(type, names, exceptions));
        return new(
            check,
            isAllowed
                ? new($"{who.Ko}에게 {where.Ko}의 {what} 작업이 허용됩니다", $"{who.En} is allowed {what} on {where.En}")
                : new($"{who.Ko}에게 {where.Ko}의 {what} 작업이 거부됩니다", $"{who.En} is denied {what} on {where.En}"));
    }

    /// <summary>
    /// Where the author's own ACLs decide otherwise below a prefix. A literal name is left out as a prefix too, because a learner may
    /// use it as one, unless that would leave out everything.
    /// </summary>
    private List<NameRange> ListExceptions(List<Request> requests, bool isAllowed)
    {
        var (_, type, whole, _) = requests[0];
        var different = whole.Split(after.Acls, type)
            .Where(part => requests.Exists(request => !IsAsRequired(request with { Names = part })))
            .Select(part => part.Name == whole.Name ? part : NameRange.Prefix(part.Name))
            .Distinct()
            .ToList();
        return different.FindAll(part => !different.Exists(wider => wider != part && wider.Contains(part)));

        bool IsAsRequired(Request request) => isAllowed ? Allows(after, request) : Denies(after, request);
    }

    private IEnumerable<ProposedCheck> List()
    {
        var touched = ListChanged(change).SelectMany(ListRequests).Distinct().ToList();
        var gained = touched.FindAll(request => Allows(after, request) && !Allows(before, request));
        var lost = touched.FindAll(request => Denies(after, request) && !Denies(before, request));
        if (gained.Count + lost.Count == 0) return [];

        // An ACL that replaces a wider one changes nothing for its own resource, but must be there.
        var added = after.Acls.Except(before.Acls).Where(acl => acl.Permission == AclPermissionType.Allow);
        var granted = gained.Union(added.SelectMany(ListRequests).Where(request => Allows(after, request))).ToList();
        var excess = granted.SelectMany(ListOtherOperations).Where(request => !IsHarmless(request))
            .Concat(ListMain(granted).SelectMany(ListNeighbours))
            .Where(request => Denies(after, request));
        var kept = lost.SelectMany(ListOtherOperations).Where(request => !IsHarmless(request))
            .Concat(ListMain(lost).SelectMany(request => ListNeighbours(request).Concat(ListPrefixesAround(request))))
            .Where(request => Allows(after, request));

        var rows =
            from one in granted.Union(lost).Union(excess).Union(kept)
            group one by (one.User, one.Type, one.Names, IsAllowed: Allows(after, one), IsOptional: IsIncidental(one)) into alike
            let row = ToRow([.. alike], alike.Key.IsAllowed)
            where row is not null
            select row with { IsRecommended = !alike.Key.IsOptional, Reason = alike.Key.IsOptional ? CameWithOption : null };
        return rows.Take(MaxRows);
    }

    /// <summary>What <c>--producer</c> allows besides writing. A learner who allows only Write has a working producer too.</summary>
    private bool IsIncidental(Request request) => Allows(after, request) && request.Operation switch
    {
        AclOperation.Create => change.Ran("--producer") && !change.Asks("Create")
            && !request.Names.IsPrefix && change.After.Topic(request.Names.Name) is not null,
        AclOperation.IdempotentWrite => !change.Asks("idempotent", "IdempotentWrite", "멱등"),
        _ => false,
    };

    /// <summary>The requests that an ACL speaks of. An operation that it only implies follows from them.</summary>
    private IEnumerable<Request> ListRequests(Acl acl)
    {
        if (!acl.Principal.StartsWith(UserPrefix, StringComparison.Ordinal)) return [];
        var users = acl.Principal == Acl.Everybody ? ListUsers() : [acl.Principal[UserPrefix.Length..]];
        var covered = ListNames(acl.Type).Where(name => acl.Covers(acl.Type, name)).Take(MaxNeighbours);
        var names = acl.Type == AclResourceType.Cluster
            ? [NameRange.Literal(Acl.Cluster)]
            : covered.Select(NameRange.Literal).Append(NameRange.Of(acl)).Distinct();
        return from user in users
               from name in names
               from operation in ListOperations(acl.Type)
               where acl.Operation == AclOperation.All || acl.Operation == operation
               select new Request(user, acl.Type, name, operation);
    }

    /// <summary>The same request on other resources, the most similar names first, and by other users.</summary>
    private IEnumerable<Request> ListNeighbours(Request request)
    {
        var similar = ListNames(request.Type).Select(NameRange.Literal).Where(other => other != request.Names)
            .OrderByDescending(other => other.Name.AsSpan().CommonPrefixLength(request.Names.Name)).Take(MaxNeighbours);
        var names = request.Type == AclResourceType.Cluster ? [] : similar.Prepend(NameRange.All);

        // Whether a stranger gains access shows a principal that is too wide, but only real users can lose theirs.
        var users = Allows(after, request) ? [Stranger] : ListUsers();
        return names.Select(name => request with { Names = name }).Concat(users.Select(user => request with { User = user }));
    }

    /// <summary>The same request on the prefixes of ACLs that cover it, whose future names a deny must not take away.</summary>
    private IEnumerable<Request> ListPrefixesAround(Request request) => after.Acls
        .Where(acl => acl.Type == request.Type && acl is { Pattern: AclPatternType.Prefixed, Type: not AclResourceType.Cluster })
        .Select(NameRange.Of)
        .Where(prefix => prefix.Contains(request.Names))
        .Select(prefix => request with { Names = prefix });

    private List<string> ListUsers()
    {
        var named = after.Acls.Select(acl => acl.Principal)
            .Where(principal => principal != Acl.Everybody && principal.StartsWith(UserPrefix, StringComparison.Ordinal))
            .Select(principal => principal[UserPrefix.Length..]);
        return [.. after.Users.Select(user => user.Name).Union(named).Except([LabUser.SuperUser]).Take(MaxNeighbours), Stranger];
    }

    /// <summary>The resources that learners know of: those that exist, and those that an ACL names.</summary>
    private IEnumerable<string> ListNames(AclResourceType type)
    {
        var existing = type switch
        {
            AclResourceType.Topic => change.After.Topics.Select(topic => topic.Name),
            AclResourceType.Group => change.After.Groups.Where(group => group.IsNamed).Select(group => group.Name),
            _ => [],
        };
        var named = before.Acls.Concat(after.Acls)
            .Where(acl => acl.Type == type && acl is { Pattern: AclPatternType.Literal, Name: not Acl.Wildcard });
        return existing.Where(change.IsKnown).Union(named.Select(acl => acl.Name));
    }

    /// <summary>A request on one resource, or on the names of a prefix that have no narrower ACL.</summary>
    private sealed record Request(string User, AclResourceType Type, NameRange Names, AclOperation Operation);
}
