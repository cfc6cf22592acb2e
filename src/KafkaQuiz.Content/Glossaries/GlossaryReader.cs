using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Glossaries;

/// <summary>Reads <c>questions/glossary.yaml</c>.</summary>
internal static class GlossaryReader
{
    private static readonly MapShape words = new(Key.Optional("ko", new OneOrManyShape(TextShape.Any, 12)), Key.Optional("en", new OneOrManyShape(TextShape.Any, 12))) { AtLeastOne = ["ko", "en"] };

    private static readonly MapShape term = new(
        Key.Required("name", LocalizedShape.Any),
        Key.Required("means", LocalizedShape.Any),
        Key.Optional("section", QuestionShapes.Section),
        Key.Optional("avoid", words),
        Key.Optional("both", words));

    /// <summary>The shape of the file.</summary>
    public static MapShape Shape { get; } = new(Key.Required("terms", new DictionaryShape(QuestionShapes.SlugPattern, QuestionShapes.Slug.Called, term, 1, 400)));

    /// <summary>The terms in the order of the file; none where it has an error.</summary>
    public static IReadOnlyList<GlossaryTerm> Read(string text, IReadOnlyCollection<string> sections, FaultList faults)
    {
        if (YamlFile.Read(text, faults) is not { } node)
            return [];
        Shape.Check(node, faults);
        if (faults.Errors > 0)
            return [];
        foreach (var section in node["terms"]!.Entries.Select(entry => entry.Value["section"]).OfType<YamlNode>().Where(section => !sections.Contains(section.Text)))
            faults.Error(section, "unknown-section", $"course.yaml에 {section.Text}절이 없습니다.", $"course.yaml has no section {section.Text}.");
        return
        [
            .. node["terms"]!.Entries.Select(entry => new GlossaryTerm(
                entry.Key.Text, ItemReader.Localized(entry.Value["name"]!), ItemReader.Localized(entry.Value["means"]!), entry.Value["section"]?.Text,
                Words(entry.Value["avoid"]) ?? LanguageWords.None, Words(entry.Value["both"]))),
        ];
    }

    private static LanguageWords? Words(YamlNode? node) => node is null ? null : new(LabShapes.Words(node["ko"]), LabShapes.Words(node["en"]));
}
