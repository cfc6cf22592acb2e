using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Authoring.Recording.Logins;

/// <summary>The users and ACLs of a recording with logins, at one moment.</summary>
internal sealed partial record SecurityState(
    IReadOnlyList<Acl> Acls, IReadOnlyList<AuthorizerSeen> Authorizers, IReadOnlyList<RecordedUser> Users)
{
    public RecordedUser? User(string name) => Users.FirstOrDefault(user => user.Name == name);

    /// <summary>Of the state after the preparation: the users that fit a lab's <c>users</c>. Its setup creates any others.</summary>
    public List<RecordedUser> ListDeclarable() =>
    [
        .. Users.Where(user => user is { Name: not LabUser.SuperUser, Password: not null } && UserName().IsMatch(user.Name))
            .Take(LabUser.MaxCount - 1),
    ];

    /// <summary>What the grader would see of it in a lab that began in another state.</summary>
    public SecuritySeen AsSeenSince(SecurityState? start) => new(Acls, Authorizers, [.. Users.Select(user =>
    {
        string? original = start?.User(user.Name)?.Password;
        var unchanged = user.Passwords.Where(entry => original is not null && entry.Value == original).Select(entry => entry.Key);
        return new UserSeen(user.Name, [.. unchanged], user.HasLoggedIn);
    })]);

    [GeneratedRegex(LabUser.NamePattern)]
    private static partial Regex UserName();
}

/// <param name="Name">Without <c>User:</c>.</param>
/// <param name="Passwords">By mechanism. Null is a password that no command spells out.</param>
/// <param name="HasLoggedIn">Whether a client has logged in with a password that the user still has.</param>
internal sealed record RecordedUser(string Name, IReadOnlyDictionary<string, string?> Passwords, bool HasLoggedIn)
{
    /// <summary>Null unless it is known, and the same for all of the user's mechanisms.</summary>
    [JsonIgnore]
    public string? Password => Passwords.Values.Distinct().ToList() is [var only] ? only : null;

    /// <summary>Never shows a password.</summary>
    public override string ToString() => Name;
}
