using System.Net;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Features.Lti.Platform;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Lti.Launching;

[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class LaunchOnTwoNodesTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_launch_begun_on_one_node_goes_on_at_the_other_and_neither_takes_its_token_again()
    {
        await using var nodes = await TwoNodes.StartAsync();
        await using var lms = await LaunchingLms.WithClassAsync(nodes.First, LmsMode.Moodle);
        var link = Assert.Single(await lms.AddLinksAsync("quiz:4"));
        var launch = new LmsLaunch(lms.Course, lms.Enrol("박학생", LmsRoles.Learner)) { Link = link };
        var (first, second) = (OneBrowserAt(nodes.First), OneBrowserAt(nodes.Second));

        (LaunchFault Fault, string Code)[] faults =
        [
            (LaunchFault.WrongSignature, "signature"), (LaunchFault.NoAlgorithm, "algorithm"), (LaunchFault.WrongAudience, "audience"),
            (LaunchFault.WrongDeployment, "unknown-deployment"), (LaunchFault.WrongState, "state"), (LaunchFault.Expired, "time"),
        ];
        foreach (var (fault, code) in faults)
            Assert.Equal(code, await LaunchingLms.PostAsync(second, await lms.AuthorizeAsync(first, launch with { Fault = fault })));

        var form = await lms.AuthorizeAsync(first, launch);
        Assert.Equal("", await LaunchingLms.PostAsync(second, form));
        Assert.Equal("used-nonce", await LaunchingLms.PostAsync(first, form));
        await first.OpenAsync(second.Address);
        await LaunchingLms.SubmitStepAsync(first, "account");
        Assert.Equal(HttpStatusCode.OK, first.Status);
        Assert.Contains($"/assignments/{link.Custom["kq_assignment"]}/members/", first.Address, StringComparison.Ordinal);

        var raced = await lms.AuthorizeAsync(first, launch);
        string[] outcomes = await Task.WhenAll(LaunchingLms.PostAsync(first, raced), LaunchingLms.PostAsync(second, raced));
        Assert.Equal(["", "used-nonce"], outcomes.Order(StringComparer.Ordinal));

        var keys = new Uri("/lti/jwks", UriKind.Relative);
        Assert.Equal(await first.Http.GetStringAsync(keys, Token), await second.Http.GetStringAsync(keys, Token));
    }

    /// <summary>Both send the same launch cookie, as one browser behind a load balancer does.</summary>
    private static TestBrowser OneBrowserAt(TestSite node)
    {
        var browser = node.SecureBrowser();
        browser.Http.DefaultRequestHeaders.Add("Cookie", "__Host-kq.lti=one-browser");
        return browser;
    }
}
