using System.Globalization;
using AngleSharp.Dom;
using KafkaQuiz.Content.Notes;
using Markdig.Helpers;

namespace KafkaQuiz.Exchange.Notes;

/// <summary>Makes the links within a note work, and points out those that cannot. No id of the author's reaches the page.</summary>
internal sealed class NoteLinks(NoteSource source)
{
    private const string Headings = "h1, h2, h3, h4, h5, h6";

    private readonly Dictionary<string, IElement> _targets = [];

    /// <summary>Links whose address begins with a slash, which only the site can check.</summary>
    public List<NoteSiteLink> ToSite { get; } = [];

    /// <summary>Comes first, while every element that has an id is still there.</summary>
    public void FindTargets(IElement body)
    {
        var wanted = body.QuerySelectorAll("a[href^='#']").Select(link => Uri.UnescapeDataString(link.GetAttribute("href")![1..]))
            .ToHashSet();
        foreach (var element in body.QuerySelectorAll("[id], a[name]"))
        {
            string name = element.GetAttribute("id") ?? element.GetAttribute("name")!;
            element.RemoveAttribute("id");
            if (!wanted.Contains(name)) continue;
            var target = element.Closest(Headings) ?? (element.LocalName is "a" or "li" ? element : null);
            if (target is null) element.Before(target = body.Owner!.CreateElement("a"));
            _targets.TryAdd(name, target);
        }

        // Every tool has its own spelling of a heading in an address, but they agree on its letters and digits.
        var headings = body.QuerySelectorAll(Headings);
        foreach (var spell in (Func<string, string>[])[text => LinkHelper.UrilizeAsGfm(text), ToLetters])
        {
            foreach (var same in headings.GroupBy(heading => spell(heading.TextContent.Trim())))
            {
                foreach (var (index, heading) in same.Index())
                    _targets.TryAdd(index == 0 ? same.Key : spell(FormattableString.Invariant($"{same.Key}-{index}")), heading);
            }
        }
    }

    public void Resolve(IElement body, Dictionary<IElement, int> lines)
    {
        int ids = 0;
        foreach (var link in body.QuerySelectorAll("a[href]"))
        {
            string address = link.GetAttribute("href")!.Trim();
            int line = lines.GetValueOrDefault(link);
            if (address.StartsWith('#') && Find(Uri.UnescapeDataString(address[1..])) is { } target)
            {
                if (!target.HasAttribute("id")) target.Id = string.Create(CultureInfo.InvariantCulture, $"part-0-{++ids}");
                link.SetAttribute("href", "#" + target.Id);
            }
            else if (address.StartsWith('/'))
            {
                if (!address.StartsWith("//", StringComparison.Ordinal)) ToSite.Add(new(line, address));
            }
            else if (address is not ("#" or "#top") && address.Split(':')[0].ToUpperInvariant() is not ("HTTP" or "HTTPS" or "MAILTO"))
            {
                source.Warn(line, address.StartsWith('#') ? NoteMessages.HeadingNotFound : NoteMessages.LinkNotFound);

                // A bare name may be another note of the same bank.
                if (address.Length == 0 || address.AsSpan().ContainsAny("#.:/")) link.RemoveAttribute("href");
            }
        }
    }

    private static string ToLetters(string text) => string.Concat(text.Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant));

    private IElement? Find(string name)
    {
        if (name.Length == 0) return null;

        // Confluence writes the page's title first: PageTitle-Heading.
        bool hasTitle = char.IsUpper(name[0]) || name.StartsWith("id-", StringComparison.Ordinal);
        return _targets.GetValueOrDefault(name) ?? _targets.GetValueOrDefault(ToLetters(name))
            ?? (hasTitle ? _targets.GetValueOrDefault(ToLetters(name.Split('-')[^1])) : null);
    }
}
