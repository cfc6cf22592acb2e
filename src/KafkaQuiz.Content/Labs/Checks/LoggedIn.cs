namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>logged-in: { user }</c>: a client has logged in with a SCRAM password that the user still has.</summary>
internal sealed record LoggedIn(string User) : Check
{
    public override bool NeedsJournal => true;

    /// <summary><c>new-password</c>: a login with the password that the lab declares does not count.</summary>
    public bool NeedsNewPassword { get; init; }

    internal static CheckForm Form { get; } = new(
        "logged-in",
        new MapShape(Key.Required("user", TextShape.Any), Key.Optional("new-password", TruthShape.Any)),
        node => new LoggedIn(node["user"]!.Text) { NeedsNewPassword = LabShapes.Truth(node["new-password"]) });
}
