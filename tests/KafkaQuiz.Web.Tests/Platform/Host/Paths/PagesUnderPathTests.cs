using AngleSharp.Dom;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Platform.Host.Paths;

/// <summary>The people of a class on a site under <c>/quiz</c>, behind a proxy that strips the path.</summary>
public sealed class ClassPeopleUnderPath : ClassPeople
{
    public override ValueTask InitializeAsync()
    {
        Site.With("KAFKAQUIZ_PUBLIC_URL", "http://localhost/quiz").ProxyStripsPath = true;
        return base.InitializeAsync();
    }
}

/// <summary>No page leads out of the site's path. Pages are found by their routes and links, so new ones are covered too.</summary>
public sealed class PagesUnderPathTests(ClassPeopleUnderPath people) : IClassFixture<ClassPeopleUnderPath>
{
    private const string Prefix = "/quiz";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public async Task No_address_on_any_page_leaves_the_path()
    {
        var crawl = new PageCrawl(people, FindAddressesOutsidePath);

        await crawl.RunAsync();

        Assert.True(crawl.Violations.Count == 0, string.Join('\n', crawl.Violations));
        Assert.Contains("/help/{language}/images/{file}", crawl.Served);
        Assert.Contains("/admin/users", crawl.Served);
        int classPages = crawl.Served.Count(route => route.StartsWith("/classes/{", StringComparison.Ordinal));
        Assert.True(classPages >= 15, $"Only these were reached: {string.Join(' ', crawl.Served)}");
    }

    [Fact]
    public async Task An_announcement_keeps_its_text_and_its_mail_links_under_the_path()
    {
        const string Typed = """<a href="/labs">실습</a> src="/x" action='/y'""";
        var made = await people.ClassAsync();
        var instructor = people[Who.Instructor];
        string classPage = $"/classes/{made.Class.Id}";
        await people.Site.DatabaseAsync(database =>
            database.Users.ExecuteUpdateAsync(set => set.SetProperty(user => user.EmailConfirmed, true), Token));

        await instructor.OpenAsync(classPage + "/announcements/new");
        await instructor.SubmitAsync(classPage + "/announcements", ("title", "/labs"), ("text", Typed), ("mail", "1"));

        Assert.Contains(Typed, instructor.Text, StringComparison.Ordinal);
        await Patience.UntilAsync(() => people.Site.Letters.Any(letter => letter.UnsubscribeUrl is not null), "the announcement is mailed");
        var mail = people.Site.Letters.First(letter => letter.UnsubscribeUrl is not null);
        Assert.Contains($"http://localhost/quiz{classPage}", mail.Text, StringComparison.Ordinal);
        Assert.Contains("http://localhost/quiz/account#mail", mail.Text, StringComparison.Ordinal);
        Assert.StartsWith("http://localhost/quiz/unsubscribe?", mail.UnsubscribeUrl, StringComparison.Ordinal);
    }

    private static IEnumerable<string> FindAddressesOutsidePath(IDocument page) => PageCrawl.FindAddresses(page)
        .Where(address => !PathProxy.IsUnder(Prefix, address.Target))
        .Select(address => $"{address.Attribute.Name}=\"{address.Attribute.Value}\"");
}
