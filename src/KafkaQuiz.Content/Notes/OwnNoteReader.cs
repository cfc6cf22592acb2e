using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Figures;

namespace KafkaQuiz.Content.Notes;

/// <summary>Cuts an own note at the lines that are more than Markdown. Unlike a note of the course, it may have any headings.</summary>
internal sealed partial class OwnNoteReader
{
    private static readonly LocalizedText PictureNotShown = new(
        "이 그림은 설명만 표시됩니다. 그림 파일을 올리고, 추가된 줄을 다른 글 없이 한 줄로 두세요.",
        "Only this picture's description is shown. Upload the file, and keep the line that is added on a line of its own.");

    private static readonly LocalizedText LinkNotFound = new(
        "이 링크는 이 사이트에 없는 페이지를 가리킵니다. `https://`로 시작하는 전체 주소를 쓰세요.",
        "This link leads to a page that this site does not have. Write its whole address, with `https://`.");

    private static readonly LocalizedText BadEmbed = new(
        "`::question 문제id` 또는 `::lab 실습id` 형식으로 한 줄에 하나씩 쓰세요.",
        "Write `::question ID` or `::lab ID` on a line of its own.");

    private readonly List<NotePart> parts = [];
    private readonly List<NoteProblem> problems = [];
    private readonly StringBuilder prose = new();

    /// <summary>The backquotes or tildes that opened the current code block; null outside of one.</summary>
    private string? fence;

    private int headings;
    private int embeds;

    public static OwnNoteText Read(string markdown)
    {
        const int max = OwnNoteText.MaxLength;
        if (markdown.Length <= max && MarkdownTables.FindExcess(markdown) is { } line)
            return new([], NoteSetup.Default, [new(line, MarkdownTables.TooLarge)]);
        if (markdown.Length <= max)
            return new OwnNoteReader().ReadAll(WikiSyntax.WithoutFrontMatter(markdown.ReplaceLineEndings("\n")));

        var tooLong = new LocalizedText(
            $"노트가 {markdown.Length:N0}자입니다. {max:N0}자 이하의 노트 여러 개로 나누세요.",
            $"The note has {markdown.Length:N0} characters. Split it into notes of at most {max:N0}.");
        return new([], NoteSetup.Default, [new(0, tooLong)]);
    }

    private OwnNoteText ReadAll(string text)
    {
        string[] lines = text.Split('\n');
        foreach (var (index, line) in lines.Index())
        {
            if (IsCode(line))
                prose.Append(line).Append('\n');
            else if (!TryAddPart(line.TrimEnd(), index + 1))
                prose.Append(WikiSyntax.ToMarkdown(line)).Append('\n');
        }

        EndProse(lines.Length);
        var faults = new FaultList("note");
        var setup = NoteCommands.ReadSetup(text, faults);
        problems.AddRange(faults.All.Select(fault => new NoteProblem(fault.Place.Line, fault.Message)));
        var badFigures = FigureText.Split(text).Where(part => part.Problem is not null);
        problems.AddRange(badFigures.Select(part => new NoteProblem(part.Line, part.Problem!)));
        return new(parts, setup, problems);
    }

    private bool IsCode(string line)
    {
        var marker = Fence().Match(line);
        if (fence is null)
        {
            fence = marker.Success ? marker.Groups["fence"].Value : null;
            return marker.Success;
        }

        if (marker.Success && line.Trim() == marker.Groups["fence"].Value && line.Contains(fence, StringComparison.Ordinal))
            fence = null;
        return true;
    }

    private bool TryAddPart(string line, int number)
    {
        if (Heading().Match(line) is { Success: true } heading)
        {
            EndProse(number);
            parts.Add(new(NotePartKind.Heading, heading.Groups["title"].Value, $"part-{++headings}", number));
            return true;
        }

        if (Picture().Match(line) is { Success: true } picture)
            return TryEmbed(new(NotePartKind.Picture, picture.Groups["description"].Value, picture.Groups["hash"].Value, number));
        if (Embed().Match(line) is { Success: true } embed)
        {
            var kind = embed.Groups["kind"].Value == "lab" ? NotePartKind.Lab : NotePartKind.Question;
            return TryEmbed(new(kind, "", embed.Groups["id"].Value, number));
        }

        if (EmbedStart().IsMatch(line))
            problems.Add(new(number, BadEmbed));
        else if (AnyPicture().IsMatch(line))
            problems.Add(new(number, PictureNotShown, IsError: false));
        else if (WikiSyntax.HasWikiLink(line))
            problems.Add(new(number, LinkNotFound, IsError: false));
        return false;
    }

    private bool TryEmbed(NotePart part)
    {
        const int max = OwnNoteText.MaxEmbeds;
        LocalizedText? error = null;
        if (++embeds > max)
            error = new($"그림, 문제, 실습은 합쳐서 {max}개까지 넣을 수 있습니다.", $"A note can have up to {max} pictures, questions and labs.");
        else if (part.Kind == NotePartKind.Question && parts.Exists(other => (other.Kind, other.Target) == (part.Kind, part.Target)))
            error = new("이 노트에 이미 있는 문제입니다.", "This question is already in the note.");
        if (error is not null)
        {
            problems.Add(new(part.Line, error));
            return false;
        }

        EndProse(part.Line);
        parts.Add(part);
        return true;
    }

    private void EndProse(int line)
    {
        foreach (var (markdown, command) in NoteCommands.Split(NoteCommands.WithoutSetup(prose.ToString())))
            parts.Add(new(command is null ? NotePartKind.Markdown : NotePartKind.Example, markdown, "", line) { Command = command });
        prose.Clear();
    }

    [GeneratedRegex(@"^\s*(?<fence>(?>`{3,})(?![^`]*`)|~{3,})")]
    private static partial Regex Fence();

    [GeneratedRegex(@"^#{1,2} +(?<title>\S.*)$")]
    private static partial Regex Heading();

    [GeneratedRegex(@"^!\[(?<description>[^\]]*)\]\(figures/(?<hash>[0-9a-f]{64})\)$")]
    private static partial Regex Picture();

    [GeneratedRegex("^::(?<kind>question|lab) (?<id>[a-z0-9-]{1,64})$")]
    private static partial Regex Embed();

    [GeneratedRegex(@"^\s*::(question|lab)\b")]
    private static partial Regex EmbedStart();

    [GeneratedRegex(@"!\[[^\]]{0,300}\]\(|<img\b")]
    private static partial Regex AnyPicture();
}
