using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace KafkaQuiz.Web.Platform.Markdown;

/// <summary>
/// People write an announcement like a mail, and it is also sent as one. So every line break counts, and a web address ends before the
/// Korean particle that follows it.
/// </summary>
internal static class PostedText
{
    public static void Adapt(MarkdownDocument document)
    {
        foreach (var lineBreak in document.Descendants<LineBreakInline>()) lineBreak.IsHard = true;
        foreach (var link in document.Descendants<LinkInline>().Where(link => link.IsAutoLink).ToList())
        {
            if (link.FirstChild is LiteralInline typed) link.ReplaceBy(new LiteralInline(typed.Content.ToString()), copyChildren: false);
        }

        foreach (var text in document.Descendants<LiteralInline>().Where(text => !text.ContainsParentOfType<LinkInline>()).ToList())
            LinkAddresses(text);
    }

    private static void LinkAddresses(LiteralInline text)
    {
        foreach (var (part, isAddress) in WebAddresses.Split(text.Content.ToString()))
        {
            var shown = new LiteralInline(part);
            text.InsertBefore(isAddress ? new LinkInline(part, "").AppendChild(shown) : shown);
        }

        text.Remove();
    }
}
