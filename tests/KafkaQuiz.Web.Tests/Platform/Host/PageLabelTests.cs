using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Platform.Host;

/// <summary>The browser journeys check accessibility only on the pages that they visit. This checks labels on all linked pages.</summary>
public sealed class PageLabelTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private const string Fields = "input:not([type=hidden]):not([type=submit]), select, textarea";

    private static readonly string[] ReferringAttributes = ["for", "aria-labelledby"];

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public async Task Every_field_of_a_linked_page_has_a_label()
    {
        var crawl = new PageCrawl(people, FindViolations);

        await crawl.RunAsync();

        Assert.True(crawl.Violations.Count == 0, string.Join('\n', crawl.Violations));
        Assert.Contains(crawl.Served, route => route.Contains("/members/{", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("<label for=a>A</label><input id=a><label>B <input></label><input aria-label=C><input type=hidden>", 0)]
    [InlineData("<label for=b>A</label><select id=a></select>", 2)]
    [InlineData("<label>A</label><input>", 1)]
    [InlineData("<textarea placeholder=A></textarea>", 1)]
    [InlineData("<p id=a>A</p><input aria-labelledby='a b'>", 1)]
    [InlineData("<label for=a>A</label><input id=a><input id=a>", 1)]
    public void Unlabelled_fields_and_missing_or_ambiguous_ids_are_reported(string html, int count) =>
        Assert.Equal(count, FindViolations(new HtmlParser().ParseDocument(html)).Count());

    private static IEnumerable<string> FindViolations(IDocument page) => FindUnlabelledFields(page).Concat(FindBrokenReferences(page));

    private static IEnumerable<string> FindUnlabelledFields(IDocument page)
    {
        var labelledIds = page.QuerySelectorAll("label[for]").Select(label => label.GetAttribute("for")).ToHashSet();
        return page.QuerySelectorAll(Fields)
            .Where(field => !labelledIds.Contains(field.Id) && !field.Matches("label *, [aria-label], [aria-labelledby], [hidden]"))
            .Select(field => $"the field {field.GetAttribute("name") ?? field.Id} has no label");
    }

    private static IEnumerable<string> FindBrokenReferences(IDocument page)
    {
        var elementsById = page.QuerySelectorAll("[id]").ToLookup(element => element.Id);
        return from attribute in ReferringAttributes
               from element in page.QuerySelectorAll($"[{attribute}]")
               from id in element.GetAttribute(attribute)!.Split(' ', StringSplitOptions.RemoveEmptyEntries)
               let count = elementsById[id].Count()
               where count != 1
               select $"{attribute}=\"{id}\" refers to {count} elements";
    }
}
