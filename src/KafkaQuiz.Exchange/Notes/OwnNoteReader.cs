using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Figures;
using KafkaQuiz.Content.Notes;
using Markdig.Syntax;

namespace KafkaQuiz.Exchange.Notes;

/// <summary>
/// Reads an instructor's note. It is rendered as a whole, since links and footnotes reach across it. What is more than Markdown is set
/// aside meanwhile, and a marker keeps its place.
/// </summary>
public sealed partial class OwnNoteReader
{
    private readonly NoteSource _source;

    /// <summary>What each marker stands for.</summary>
    private readonly Dictionary<string, List<NotePart>> _setAside = [];

    private int _embeds;

    private OwnNoteReader(NoteSource source) => _source = source;

    /// <summary>Bad input never throws, and a text that is too long has no parts.</summary>
    public static OwnNoteText Read(string markdown)
    {
        if (markdown.Length > OwnNoteText.MaxLength) return new([], NoteSetup.Default, [new(0, NoteMessages.TooLong(markdown.Length))]);
        if (MarkdownTables.FindExcess(markdown) is { } line) return new([], NoteSetup.Default, [new(line, MarkdownTables.TooLarge)]);
        return new OwnNoteReader(new(WikiSyntax.Normalize(markdown))).ReadAll();
    }

    /// <summary>The <c># Title</c> that begins a pasted page, as plain text, or else that of its front matter; null for none.</summary>
    public static string? FindTitle(string markdown)
    {
        // A draft that is too long to be read still needs its title.
        string text = WikiSyntax.Normalize(markdown[..Math.Min(markdown.Length, OwnNoteText.MaxLength)]);
        return Read(text).Parts is [{ Title: { Length: > 0 } title, IsTopHeading: true }, ..]
            ? title
            : HiddenText.FindFrontMatterTitle(text);
    }

    private OwnNoteText ReadAll()
    {
        HiddenText.Remove(_source);
        string visible = _source.Text;
        var (setup, faults) = NoteCommands.ReadOwnSetup(visible);
        var badFigures = FigureText.Split(visible).Where(part => part.Problem is not null)
            .Select(part => new NoteProblem(part.Line, part.Problem!));
        _source.Problems.AddRange(faults.Concat(badFigures).Select(problem => problem with { Line = _source.GetLine(problem.Line - 1) }));

        _source.Replace(Embed(), SetEmbedAside);
        WikiSyntax.Rewrite(_source);
        var links = new NoteLinks(_source);
        List<NotePart> parts;
        try
        {
            var document = WikiMarkdown.Parse(_source.Text);
            SetExamplesAside(document);
            parts = NoteDocument.Cut(NoteHtml.Render(document, _source), _source, links, _setAside);
        }
        catch (ArgumentException)
        {
            _source.Warn(0, NoteMessages.TooComplex);
            parts = [new(NotePartKind.Html, $"<pre>{WebUtility.HtmlEncode(NoteCommands.WithoutSetup(visible))}</pre>", "", 0)];
        }

        List<NoteProblem> problems = [.. _source.Problems.Distinct().OrderBy(problem => problem.Line)];
        return new(parts, setup, problems) { Markdown = visible, SiteLinks = links.ToSite };
    }

    private string SetEmbedAside(Match embed)
    {
        int line = _source.GetLineAt(embed.Index);
        string target = embed.Groups["target"].Value;
        var kind = embed.Groups["kind"].Value switch
        {
            "question" => NotePartKind.Question,
            "lab" => NotePartKind.Lab,
            _ => NotePartKind.Picture,
        };
        LocalizedText? error = null;
        if (target.Length == 0)
            error = NoteMessages.BadEmbed;
        else if (++_embeds > OwnNoteText.MaxEmbeds)
            error = NoteMessages.TooManyEmbeds;
        else if (kind == NotePartKind.Question && _setAside.Values.Any(other => (other[0].Kind, other[0].Target) == (kind, target)))
            error = NoteMessages.QuestionTwice;
        if (error is null) return SetAside([new(kind, embed.Groups["description"].Value, target, line)]);

        _source.Problems.Add(new(line, error));
        return embed.Value;
    }

    /// <summary>Runnable examples, figures and examples in several languages are read as in the course's notes.</summary>
    private void SetExamplesAside(MarkdownDocument document)
    {
        for (int index = 0; index < document.Count; index++)
        {
            if (!IsExample(document[index])) continue;
            var (start, end) = (document[index].Span.Start, 0);
            for (; index < document.Count && IsExample(document[index]); document.RemoveAt(index)) end = document[index].Span.End;

            int line = _source.GetLineAt(start);
            var parts = NoteCommands.Split(NoteCommands.WithoutSetup(_source.Text[start..Math.Min(end + 1, _source.Text.Length)]))
                .Select(part => new NotePart(part.Command is null ? NotePartKind.Markdown : NotePartKind.Example, part.Markdown, "", line)
                {
                    Command = part.Command,
                });
            document.Insert(index, NoteHtml.CreateBlock(SetAside([.. parts])));
        }

        static bool IsExample(Block block) => block is FencedCodeBlock { Column: 0 } code
            && (code.Info == "figure" || ExampleArgument().IsMatch(code.Arguments ?? ""));
    }

    private string SetAside(List<NotePart> parts)
    {
        string name = string.Create(CultureInfo.InvariantCulture, $"part {_setAside.Count}");
        _setAside[name] = parts;
        return $"<!--{name}-->";
    }

    [GeneratedRegex("""
          ^!\[(?<description>[^\]\n]*)\]\(figures/(?<target>[0-9a-f]{64})\)[\ \t]*$
        | ^::(?<kind>question|lab)\ (?<target>[a-z0-9-]{1,64})[\ \t]*$
        | ^[\ \t]*::(question|lab)\b
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.Multiline)]
    private static partial Regex Embed();

    [GeneratedRegex(@"^(run|output|setup|example)\b")]
    private static partial Regex ExampleArgument();
}
