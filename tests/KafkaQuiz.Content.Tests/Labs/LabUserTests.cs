using KafkaQuiz.Content.Labs;

namespace KafkaQuiz.Content.Tests.Labs;

/// <summary>The rules of a lab that declares users.</summary>
public sealed class LabUserTests
{
    private static readonly LocalizedText page = new("페이지", "Page");

    private static readonly string sample = File.ReadAllText(Path.Combine(Repository.Root, "labs/ch20/rotate-password/lab.yaml"))
        .Replace("\"20.1\"", "\"4.6\"", StringComparison.Ordinal)
        .Replace("\"20.2\"", "\"4.3\"", StringComparison.Ordinal);

    [Fact]
    public void It_runs_only_on_practice_clusters_and_tells_no_password()
    {
        var definition = Repository.Content.Full.Lab("rotate-password")!;
        var lab = definition.For(1);

        Assert.True(definition.IsPracticeOnly);
        Assert.Equal(["topic"], lab.OpenVars.Keys);
        Assert.Equal("admin, checkout, contractor", string.Join(", ", lab.Users));
        Assert.NotEqual(lab.Users[0].Password, definition.For(2).Users[0].Password);
    }

    [Fact]
    public void An_instructor_can_copy_every_lab_with_users()
    {
        var labs = Repository.Content.Full.Labs.Where(lab => lab.Cluster.HasUsers).ToList();

        Assert.NotEmpty(labs);
        Assert.All(labs, lab => Assert.Empty(OwnLab.Read(OwnLab.Copy(lab, []), "own-0123456789abcdef", Repository.Content).Problems));
    }

    [Theory]
    [InlineData("labpw-{admin_password}", "labpw-fixed", "followed by a secret variable")]
    [InlineData("labpw-{admin_password}", "{admin_password}", "followed by a secret variable")]
    [InlineData("name: contractor", "name: checkout", "There is already a user 'checkout'")]
    [InlineData("user: checkout, is: changed", "user: nobody, is: changed", "`users` has no user 'nobody'")]
    [InlineData("may: write", "may: write, may-not: anything", "in both `may` and `may-not`")]
    [InlineData("may: write", "may: cluster-action", "has no operation ClusterAction")]
    [InlineData("may: write", "may: write, except: other", "need `every`")]
    [InlineData("every: topic,", "every: topic, prefix: payments, except-prefix: pay,", "nothing would be checked")]
    [InlineData("solution:\n", "solution:\n  - create-topic: { topic: other }\n", "an attempt has to log in")]
    public void A_mistake_is_reported(string from, string to, string message)
    {
        Assert.Contains(from, sample, StringComparison.Ordinal);

        var faults = Repository.Lab(sample.Replace(from, to, StringComparison.Ordinal), page).Faults;

        Assert.Contains(faults, fault => fault.In(Language.En).Contains(message, StringComparison.Ordinal));
    }
}
