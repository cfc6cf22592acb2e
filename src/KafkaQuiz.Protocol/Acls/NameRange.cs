namespace KafkaQuiz.Protocol.Acls;

/// <summary>One name of a resource, or all names with a prefix, whether or not such resources exist yet.</summary>
/// <param name="Name">The name or the prefix.</param>
/// <param name="IsPrefix">Whether longer names belong to it too.</param>
internal readonly record struct NameRange(string Name, bool IsPrefix)
{
    /// <summary>Judging every range from every host takes time that grows with the cube of the number of ACLs.</summary>
    public const int MaxAcls = 200;

    public static NameRange All { get; } = Prefix("");

    public static NameRange Literal(string name) => new(name, IsPrefix: false);

    public static NameRange Prefix(string prefix) => new(prefix, IsPrefix: true);

    /// <summary>The names that an ACL covers.</summary>
    public static NameRange Of(Acl acl) =>
        acl.Pattern == AclPatternType.Prefixed ? Prefix(acl.Name) : acl.Name == Acl.Wildcard ? All : Literal(acl.Name);

    /// <summary>
    /// Divides this range into parts in which the ACLs treat all names alike, so that a finite list speaks for every possible name. In
    /// the result, a prefix stands for those of its names that no narrower part has. The ACLs of a part are those that contain it.
    /// </summary>
    public List<NameRange> Split(IEnumerable<Acl> acls, AclResourceType type)
    {
        var whole = this;
        var named = acls.Where(acl => acl.Type == type).Select(Of).Where(range => whole.Contains(range) && range.CanExist(type));
        return [.. named.Prepend(whole).Distinct().OrderBy(range => range.Name, StringComparer.Ordinal).ThenBy(range => !range.IsPrefix)];
    }

    public bool Contains(NameRange other) => IsPrefix ? other.Name.StartsWith(Name, StringComparison.Ordinal) : this == other;

    /// <summary>Kafka accepts an ACL for a topic such as <c>pay*</c>, but it grants nothing, because no topic can have that name.</summary>
    private bool CanExist(AclResourceType type) =>
        type != AclResourceType.Topic || Name.All(character => char.IsAsciiLetterOrDigit(character) || character is '.' or '_' or '-');
}
