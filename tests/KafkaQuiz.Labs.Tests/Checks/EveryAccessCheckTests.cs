using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Labs.Tests.Checks;

/// <summary><c>access</c> with <c>every</c>.</summary>
public sealed class EveryAccessCheckTests
{
    private static readonly AuthorizerSeen standard = new(IsEnabled: true, ["User:admin"], IsOpenWithoutAcls: false);

    private static readonly Access onlyPayments =
        new("shop", AclResourceType.Topic, "*", [], [AclOperation.Write]) { IsForEvery = true, ExceptPrefixes = ["payments"] };

    [Fact]
    public void A_failure_names_each_prefix_and_topic_that_is_too_much_once()
    {
        var verdict = Evaluate(
            onlyPayments,
            Write("pay", AclPatternType.Prefixed),
            Write("payouts"),
            Write("payroll") with { Permission = AclPermissionType.Deny },
            Write("invoices"));

        Assert.Equal(
            "User shop is allowed Write on topic invoices. "
            + "User shop is allowed Write on other topics with the prefix pay (including future ones).",
            verdict.Observed.En);
        Assert.Equal("User shop must be denied Write on every topic (except those with the prefix payments).", verdict.Expected.En);
    }

    [Fact]
    public void A_long_list_of_faults_is_cut_short() => Assert.EndsWith(
        "topic t3. The list goes on with 3 more.",
        Evaluate(onlyPayments, [.. Enumerable.Range(0, 7).Select(number => Write($"t{number}"))]).Observed.En,
        StringComparison.Ordinal);

    [Fact]
    public void A_short_prefix_and_a_wildcard_are_different_results_to_accept() => Assert.NotEqual(
        Evaluate(onlyPayments, Write("pay", AclPatternType.Prefixed)).Measurements,
        Evaluate(onlyPayments, Write("*")).Measurements);

    [Fact]
    public void The_verdict_is_that_of_asking_about_each_name_in_turn()
    {
        // ACLs use two letters, so names of three letters, with a third one, reach every case.
        string[] inAcls = ["a", "b", "aa", "ab", "ba", "bb"];
        string[] letters = ["", "a", "b", "c"];
        var names = (from x in letters from y in letters from z in letters select x + y + z).Except([""]).ToList();
        var random = new Random(112);
        var outcomes = new HashSet<(bool MustAllow, bool Holds)>();
        for (int round = 0; round < 400; round++)
        {
            Acl[] acls = [.. Enumerable.Range(0, random.Next(5)).Select(_ => DrawAcl())];
            bool mustAllow = random.Next(2) == 0;
            var (prefix, except, exceptPrefix) = (Pick("", "a", "ab"), Pick(inAcls), Pick("b", "aa", "ba"));
            var everyTopic = mustAllow ? onlyPayments with { May = [AclOperation.Write], MayNot = [] } : onlyPayments;
            var check = everyTopic with { Prefix = prefix, Except = [except], ExceptPrefixes = [exceptPrefix] };

            var security = new SecuritySeen(acls, [standard], []);
            bool holds = names.Where(name => name.StartsWith(prefix, StringComparison.Ordinal))
                .Where(name => name != except && !name.StartsWith(exceptPrefix, StringComparison.Ordinal))
                .All(name => security.AlwaysAllows("shop", AclOperation.Write, AclResourceType.Topic, name) == mustAllow);

            Assert.Equal((round, holds), (round, Evaluate(check, acls).Outcome == CheckOutcome.Holds));
            outcomes.Add((mustAllow, holds));
        }

        Assert.Equal(4, outcomes.Count);

        T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];

        Acl DrawAcl()
        {
            var acl = random.Next(6) == 0 ? Write("*") : Write(Pick(inAcls), Pick(AclPatternType.Literal, AclPatternType.Prefixed));
            return acl with { Permission = random.Next(3) == 0 ? AclPermissionType.Deny : AclPermissionType.Allow };
        }
    }

    private static Acl Write(string topic, AclPatternType pattern = AclPatternType.Literal) =>
        new(AclResourceType.Topic, topic, pattern, "User:shop", "*", AclOperation.Write, AclPermissionType.Allow);

    private static CheckVerdict Evaluate(Access check, params Acl[] acls)
    {
        var evidence = TestEvidence.Empty with { Security = TestEvidence.Read(new SecuritySeen(acls, [standard], [])) };
        return AccessCheck.Evaluate(check, new Scene(evidence, null));
    }
}
