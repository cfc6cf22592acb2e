using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>A user that a lab declares. It can log in with SCRAM-SHA-256 and SCRAM-SHA-512 from the start.</summary>
/// <param name="Name">Its principal is <c>User:NAME</c>.</param>
/// <param name="Password">Its original password.</param>
/// <param name="HasFile">Whether the terminal has its client configuration, as <c>NAME.properties</c>.</param>
public sealed record LabUser(string Name, string Password, bool HasFile)
{
    /// <summary>The user of this name is a super user.</summary>
    public const string SuperUser = "admin";

    /// <summary>Every password starts with it, so that it can be masked wherever a learner types it.</summary>
    public const string PasswordPrefix = "labpw-";

    /// <summary>What a declared user's name must match.</summary>
    public const string NamePattern = "^[a-z][a-z0-9-]{0,39}$";

    /// <summary>The users that one lab may declare.</summary>
    public const int MaxCount = 8;

    private static Shape NameShape { get; } = new WordShape(NamePattern, new("사용자 이름(billing)", "a user name (billing)"));

    internal static Shape Shape { get; } = new ListShape(
        new MapShape(Key.Required("name", NameShape), Key.Required("password", TextShape.Any), Key.Optional("client-file", TruthShape.Any)),
        1,
        MaxCount);

    /// <summary>Never shows the password.</summary>
    public override string ToString() => Name;

    internal static IReadOnlyList<LabUser> ReadAll(YamlNode? users) =>
    [
        .. (users?.Items ?? []).Select(user =>
            new LabUser(user["name"]!.Text, user["password"]!.Text, LabShapes.OptionalTruth(user["client-file"]) ?? true)),
    ];
}
