using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Lint;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Errors;

/// <summary>Reads <c>questions/errors.yaml</c>.</summary>
internal static class ErrorCatalogueReader
{
    public const string FileName = "errors.yaml";

    private static readonly OneOrManyShape textsShape = new(TextShape.Any, 8);

    private static readonly MapShape errorShape = new(
        Key.Required("title", LocalizedShape.Any),
        Key.Required("message", textsShape),
        Key.Required("match", textsShape),
        Key.Required("source", textsShape),
        Key.Optional("other-clients", textsShape),
        Key.Required("means", LocalizedShape.Any),
        Key.Required("check", LocalizedShape.Any),
        Key.Required("fix", LocalizedShape.Any),
        Key.Required("section", QuestionShapes.Section),
        Key.Optional("lab", QuestionShapes.Slug));

    /// <summary>The shape of the file.</summary>
    public static MapShape Shape { get; } = new(
        Key.Required("errors", new DictionaryShape(QuestionShapes.SlugPattern, QuestionShapes.Slug.Called, errorShape, 1, 400)));

    /// <summary>The entries in the order of the file, without those that are invalid.</summary>
    public static IReadOnlyList<ExplainedError> Read(
        string text, IReadOnlyCollection<string> sections, IReadOnlyCollection<string> labs, FaultList faults)
    {
        if (YamlFile.Read(text, faults) is not { } root) return [];
        Shape.Check(root, faults);
        if (faults.Errors > 0) return [];

        var errors = new List<ExplainedError>();
        foreach (var (id, node) in root["errors"]!.Entries)
        {
            int errorsBefore = faults.Errors;
            var error = ReadError(id.Text, node, faults);
            CheckPatterns(error, errors, node["match"]!, faults);
            if (!sections.Contains(error.Section))
            {
                faults.Error(
                    node["section"]!, "unknown-section", $"course.yaml에 {error.Section}절이 없습니다.",
                    $"course.yaml has no section {error.Section}.");
            }

            if (error.Lab is { } lab && !labs.Contains(lab))
            {
                faults.Warning(node["lab"]!, "unknown-lab", $"'{lab}' 실습이 없습니다.", $"There is no lab '{lab}'.");
            }

            if (faults.Errors == errorsBefore) errors.Add(error);
        }

        return errors;
    }

    private static ExplainedError ReadError(string id, YamlNode node, FaultList faults) => new()
    {
        Id = id,
        Title = ReadText(node["title"]!, faults),
        Messages = LabShapes.Words(node["message"]),
        Patterns = LabShapes.Words(node["match"]),
        Sources = LabShapes.Words(node["source"]),
        OtherClients = LabShapes.Words(node["other-clients"]),
        Meaning = ReadText(node["means"]!, faults),
        Check = ReadText(node["check"]!, faults),
        Fix = ReadText(node["fix"]!, faults),
        Section = node["section"]!.Text,
        Lab = node["lab"]?.Text,
    };

    /// <summary>Each example must lead to its own entry, or a learner who meets it would get no link or the wrong one.</summary>
    private static void CheckPatterns(ExplainedError error, List<ExplainedError> earlier, YamlNode node, FaultList faults)
    {
        if (error.Matches(""))
        {
            faults.Error(node, "bad-pattern", "모든 줄과 일치하는 패턴이 있습니다.", "One of the patterns matches every line.");
        }

        foreach (string message in error.Messages)
        {
            if (!error.Matches(message))
            {
                faults.Error(node, "bad-pattern", $"이 메시지와 일치하는 패턴이 없습니다: {message}", $"No pattern matches this message: {message}");
            }
            else if (ExplainedError.Find(earlier, message) is { } other)
            {
                faults.Error(
                    node, "bad-pattern", $"앞에 있는 '{other.Id}' 항목이 이 메시지와 먼저 일치합니다: {message}",
                    $"The earlier entry '{other.Id}' also matches this message: {message}",
                    new("더 구체적인 항목을 앞에 두세요.", "Put the more specific entry first."));
            }
        }
    }

    private static LocalizedText ReadText(YamlNode node, FaultList faults)
    {
        var text = ItemReader.Localized(node);
        TextLint.Check(node, text, faults);
        return text;
    }
}
