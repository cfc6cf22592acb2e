using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Protocol.Acls;
using static KafkaQuiz.Protocol.Acls.AclOperation;

namespace KafkaQuiz.Labs.Tests.Checks;

/// <summary>The part of <see cref="CheckExamples"/> about users and ACLs.</summary>
internal static class SecurityExamples
{
    private const CheckOutcome Holds = CheckOutcome.Holds;
    private const CheckOutcome Fails = CheckOutcome.Fails;

    private static readonly AuthorizerSeen standard = new(IsEnabled: true, ["User:admin"], IsOpenWithoutAcls: false);
    private static readonly Acl write =
        new(AclResourceType.Topic, "orders", AclPatternType.Literal, "User:shop", "*", Write, AclPermissionType.Allow);
    private static readonly UserSeen[] users = [new("shop", ["SCRAM-SHA-256"], HasLoggedIn: true), new("billing", [], HasLoggedIn: false)];

    public static IEnumerable<CheckExample> List()
    {
        var writes = new Access("shop", AclResourceType.Topic, "orders", [Write, Describe], [Read, Delete]);
        var nothingElse = new Access("shop", AclResourceType.Topic, "*", [], AclRule.ListOperations(AclResourceType.Topic));
        var prefixed = write with { Name = "ord", Pattern = AclPatternType.Prefixed };
        var onCluster = write with { Type = AclResourceType.Cluster, Name = Acl.Cluster, Operation = All };
        var nothingOutside = nothingElse with { IsForEvery = true, ExceptPrefixes = ["orders"] };
        var writesAll = new Access("shop", AclResourceType.Topic, "*", [Write], [])
        {
            IsForEvery = true,
            Prefix = "ord",
            Except = ["order"],
        };
        var deny = write with { Permission = AclPermissionType.Deny, Operation = All };
        var tooMany = Enumerable.Range(0, 201).Select(number => write with { Name = $"orders-{number}" });
        return
        [
            Of(nothingOutside, Holds, standard, write, prefixed with { Name = "orders" }, prefixed with { Name = "orders-" }),
            Of(nothingOutside, Holds, standard, write with { Name = "ord*" }),
            Of(nothingOutside, Holds, standard, prefixed, deny with { Name = "o", Pattern = AclPatternType.Prefixed }),
            Of(nothingOutside, Fails, standard, prefixed, deny with { Name = "ordinals" }, deny with { Name = "ord" }),
            Of(nothingOutside, Fails, standard, write with { Name = "invoices", Host = "192.0.2.7" }),
            Of(nothingOutside, Fails, standard, prefixed with { Principal = Acl.Everybody }),
            Of(nothingOutside, Fails, standard, onCluster),
            Of(nothingOutside, Fails, standard with { IsOpenWithoutAcls = true }),
            Of(nothingOutside, Fails, standard, [.. tooMany]),
            Of(nothingOutside with { User = "*" }, Holds, standard, prefixed),
            Of(nothingOutside with { User = "*" }, Fails, standard, prefixed with { Principal = Acl.Everybody }),
            Of(writesAll, Holds, standard, prefixed, deny with { Name = "order" }),
            Of(writesAll, Holds, standard, write with { Name = "*" }),
            Of(writesAll, Fails, standard, write),
            Of(writesAll, Fails, standard, prefixed, deny with { Name = "order", Pattern = AclPatternType.Prefixed }),
            Of(writes, Holds, standard, write),
            Of(writes, Holds, standard, prefixed),
            Of(writes, Fails, standard),
            Of(writes, Fails, standard, write with { Name = "ord*" }),
            Of(writes, Fails, standard, write with { Operation = All }),
            Of(writes, Fails, standard, write with { Host = "192.0.2.7" }),
            Of(writes, Fails, standard, write, write with { Operation = Read, Host = "192.0.2.7" }),
            Of(writes, Fails, standard, write, prefixed with { Principal = Acl.Everybody, Permission = AclPermissionType.Deny }),
            Of(writes, Fails, standard, write, onCluster),
            Of(writes, Fails, standard with { SuperUsers = ["User:shop"] }, write),
            Of(writes, Fails, standard with { IsEnabled = false }, write),
            Of(nothingElse, Holds, standard, prefixed),
            Of(nothingElse, Fails, standard, write with { Name = "*" }),
            Of(nothingElse, Fails, standard with { IsOpenWithoutAcls = true }, write),
            Of(new LoggedIn("shop"), Holds, standard),
            Of(new LoggedIn("billing"), Fails, standard),
            Of(new LoggedIn("nobody"), Fails, standard),
            Of(new UserPassword("shop", PasswordState.Original), Holds, standard),
            Of(new UserPassword("shop", PasswordState.Changed), Fails, standard),
            Of(new UserPassword("billing", PasswordState.Changed), Holds, standard),
            Of(new UserPassword("nobody", PasswordState.Changed), Fails, standard),
            Of(new UserPassword("nobody", PasswordState.None), Holds, standard),
            Of(new UserPassword("shop", PasswordState.Set), Holds, standard),
            Of(new UserPassword("nobody", PasswordState.Set), Fails, standard),
            Unseen(writes),
            Unseen(new LoggedIn("shop")),
            Unseen(new UserPassword("shop", PasswordState.None)),
        ];
    }

    private static CheckExample Unseen(Check check) => new(check, new Scene(TestEvidence.Empty, null), CheckOutcome.NotGradable);

    /// <summary>The evidence is stored and read again, as for a regrade.</summary>
    private static CheckExample Of(Check check, CheckOutcome outcome, AuthorizerSeen authorizer, params Acl[] acls)
    {
        var evidence = TestEvidence.Empty with { Security = TestEvidence.Read(new SecuritySeen(acls, [authorizer], users)) };
        return new(check, new Scene(EvidenceJson.Read(EvidenceJson.Write(evidence)), null), outcome);
    }
}
