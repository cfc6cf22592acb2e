using AngleSharp.Html.Parser;
using KafkaQuiz.Content.Labs.Incidents.Own;
using KafkaQuiz.Web.Platform.Markdown;

namespace KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;

public sealed class TicketTests
{
    [Theory]
    [InlineData("# of failed payments: 12")]
    [InlineData(@"See \\files\logs\_old\*.log and C:\kafka\")]
    [InlineData("__consumer_offsets__ is at 2*3*4, ~~5~~ `ms` <b>&amp;</b> [a](b) ![c](d)")]
    [InlineData("Alert\n=====\n- a\n+ b\n3. c\n4) d\n> e\n---\n[f]: g")]
    [InlineData("| a | b |\n|---|---|\n```figure\n    at Main.run(Main.java:3)\nTOPIC    LAG")]
    [InlineData("(https://example.org/d/a_b?x=1&y=2) www.example.org/a_b ftp://example.org/a_b")]
    public void A_ticket_is_shown_as_it_was_pasted(string ticket)
    {
        using var markdown = new MarkdownHtml();

        var page = new HtmlParser().ParseDocument(markdown.Block(TicketText.Quote(ticket)).Value);

        var shown = Assert.Single(page.QuerySelectorAll("body > blockquote > *"));
        Assert.Equal(ticket, shown.TextContent.Replace('\u00A0', ' '));
        Assert.Equal(ticket.Count(letter => letter == '\n'), shown.QuerySelectorAll("br").Length);
    }
}
