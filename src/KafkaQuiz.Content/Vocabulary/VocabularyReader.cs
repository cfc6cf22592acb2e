using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Vocabulary;

/// <summary>Reads <c>questions/search.yaml</c>.</summary>
internal static class VocabularyReader
{
    public const string FileName = "search.yaml";

    private static readonly LocalizedText pageCalled = new(
        "장(ch3), 절(3.3), 노트의 문단(3.3#how-many) 또는 실습 id",
        "a chapter (ch3), a section (3.3), a paragraph of a note (3.3#how-many) or the id of a lab");

    /// <summary>The shape of the file.</summary>
    public static MapShape Shape { get; } = new(
        Key.Optional("synonyms", new ListShape(new ListShape(TextShape.Any, 2, 60), 1, 2000)),
        Key.Optional("keywords", new DictionaryShape("^[a-z0-9.#-]+$", pageCalled, new ListShape(TextShape.Any, 1, 60), 1, 2000)),
        Key.Optional("ignore", new ListShape(TextShape.Any, 1, 2000)));

    /// <returns>The empty vocabulary if the file has an error.</returns>
    public static SearchVocabulary Read(string text, IEnumerable<SectionNote> notes, IEnumerable<LabDefinition> labs, FaultList faults)
    {
        if (YamlFile.Read(text, faults) is not { } root) return SearchVocabulary.Empty;
        Shape.Check(root, faults);
        if (faults.Errors > 0) return SearchVocabulary.Empty;

        var pages = ListPages(notes, labs);
        var keywords = root["keywords"]?.Entries ?? [];
        foreach (var page in keywords.Select(entry => entry.Key).Where(page => !pages.Contains(page.Text)))
        {
            faults.Warning(
                page, "unknown-value", $"이런 노트, 문단, 실습이 없습니다: '{page.Text}'", $"There is no note, paragraph or lab '{page.Text}'.",
                new("장애 대응 실습에는 원인이 드러나므로 키워드를 붙일 수 없습니다.", "Incidents cannot have keywords, which would reveal their cause."));
        }

        return new(
            [.. (root["synonyms"]?.Items ?? []).Select(group => LabShapes.Words(group))],
            keywords.Where(entry => pages.Contains(entry.Key.Text))
                .ToDictionary(entry => entry.Key.Text, IReadOnlyList<string> (entry) => LabShapes.Words(entry.Value)),
            LabShapes.Words(root["ignore"]));
    }

    private static HashSet<string> ListPages(IEnumerable<SectionNote> notes, IEnumerable<LabDefinition> labs) =>
    [
        .. notes.SelectMany(note => note.Ko.Paragraphs.Select(paragraph => $"{note.Section}#{paragraph.Anchor}").Append(note.Section)),
        .. notes.Select(note => "ch" + note.Section.Split('.')[0]),
        .. labs.Where(lab => lab.Kind != LabKind.Incident).Select(lab => lab.Id),
    ];
}
