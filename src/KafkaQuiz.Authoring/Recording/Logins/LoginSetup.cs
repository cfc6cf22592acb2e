using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Practice.Security.Sasl;
using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Authoring.Recording.Logins;

/// <summary>The <c>users</c> of a recorded lab, and the steps that give learners the credentials and ACLs of its preparation.</summary>
internal sealed class LoginSetup
{
    private static readonly string[] Mechanisms = [ScramMechanism.Sha256.Name(), ScramMechanism.Sha512.Name()];

    private readonly LabRecording _recording;
    private readonly SecurityState? _start;
    private readonly List<RecordedUser> _declared;

    /// <param name="recording">One with logins.</param>
    /// <param name="keepsTyped">For the author's own cluster. A typed password cannot be declared, so steps create those users.</param>
    public LoginSetup(LabRecording recording, bool keepsTyped)
    {
        (_recording, _start) = (recording, recording.Parts[0].After.Security);
        _declared = keepsTyped || _start is null ? [] : _start.ListDeclarable();
    }

    /// <summary>With the author's passwords, which <see cref="RecordedPasswords"/> replaces. Only the administrator gets a file.</summary>
    public List<DraftUser> ListUsers() =>
    [
        new(LabUser.SuperUser, RecordedPasswords.OfAdmin),
        .. _declared.Select(user => new DraftUser(user.Name, LabNames.Escape(user.Password!), HasClientFile: false)),
    ];

    /// <summary>They come before the rest of the setup.</summary>
    public List<LabStep> ListSteps()
    {
        // A lab with users must have a setup.
        if (_start is null) return [new Advance(TimeSpan.FromSeconds(1))];

        // A declared user has every mechanism. One that the author's user lacks would keep the original password alive.
        List<LabStep> steps = [.. _declared.SelectMany(user => DeleteOtherMechanisms(user.Name))];
        if (!RecordedSetup.CanBeStated(_recording)) return steps;

        steps.AddRange(DeleteOtherMechanisms(LabUser.SuperUser));
        string? ofAdmin = RecordedPasswords.FindOfAdmin(_recording);
        steps.AddRange(
            from user in _start.Users.Except(_declared)
            from credential in user.Passwords
            where credential.Value is not null && (user.Name, credential.Value) != (LabUser.SuperUser, ofAdmin)
            select AlterUser(user.Name, "--add-config " + Quote($"{credential.Key}=[password={credential.Value}]")));
        steps.AddRange(_start.Acls.GroupBy(acl => acl with { Operation = AclOperation.All }).Select(Add));
        return steps;
    }

    private static ConsoleStep AlterUser(string name, string change) =>
        RecordedSteps.Command($"kafka-configs.sh --alter --entity-type users --entity-name {Quote(name)} {change}");

    /// <param name="acls">They differ only in their operation.</param>
    private static ConsoleStep Add(IEnumerable<Acl> acls)
    {
        var first = acls.First();
        string permission = first.Permission == AclPermissionType.Deny ? "deny" : "allow";
        string resource = first.Type switch
        {
            AclResourceType.Topic => $"--topic {Quote(first.Name)}",
            AclResourceType.Group => $"--group {Quote(first.Name)}",
            AclResourceType.TransactionalId => $"--transactional-id {Quote(first.Name)}",
            AclResourceType.DelegationToken => $"--delegation-token {Quote(first.Name)}",
            AclResourceType.User => $"--user-principal {Quote(first.Name)}",
            _ => "--cluster",
        };
        List<string> options = [$"--{permission}-principal {Quote(first.Principal)}"];
        if (first.Host != Acl.Wildcard) options.Add($"--{permission}-host {Quote(first.Host)}");
        options.AddRange(acls.Select(acl => $"--operation {acl.Operation}").Append(resource));
        if (first.Pattern == AclPatternType.Prefixed) options.Add("--resource-pattern-type prefixed");
        return RecordedSteps.Command($"kafka-acls.sh --add {string.Join(' ', options)}");
    }

    private static string Quote(string text) => $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private IEnumerable<ConsoleStep> DeleteOtherMechanisms(string name) =>
        Mechanisms.Except(_start?.User(name)?.Passwords.Keys ?? []).Select(mechanism => AlterUser(name, $"--delete-config {mechanism}"));
}
