namespace KafkaQuiz.Content.Labs.Checks;

internal enum PasswordState
{
    /// <summary>The password in the lab's <c>users</c> works with at least one mechanism.</summary>
    Original,

    /// <summary>The user has a password, and the original one works with no mechanism.</summary>
    Changed,

    /// <summary>The user has no SCRAM credential.</summary>
    None,

    /// <summary>The user has a credential, with any password.</summary>
    Set,

    /// <summary>The original password still works with both mechanisms.</summary>
    Unchanged,
}

/// <summary><c>user-password: { user, is: changed }</c>: which password lets a user in.</summary>
internal sealed record UserPassword(string User, PasswordState State) : Check
{
    public override bool NeedsJournal => true;

    internal static CheckForm Form { get; } = new(
        "user-password",
        new MapShape(
            Key.Required("user", TextShape.Any), Key.Required("is", new EnumShape("original", "unchanged", "changed", "none", "set"))),
        node => new UserPassword(node["user"]!.Text, Enum.Parse<PasswordState>(node["is"]!.Text, ignoreCase: true)));
}
