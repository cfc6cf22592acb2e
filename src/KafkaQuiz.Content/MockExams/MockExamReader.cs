using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.MockExams;

/// <summary>Reads <c>questions/mock-exams.yaml</c>.</summary>
internal static class MockExamReader
{
    public const string FileName = "mock-exams.yaml";

    /// <summary>The id is stored as the scope of an attempt, which holds no more.</summary>
    private const int MaxIdLength = 16;

    private static readonly MapShape areaShape = new(
        Key.Required("id", QuestionShapes.Slug),
        Key.Required("title", LocalizedShape.Any),
        Key.Required("weight", NumberShape.Whole(1, 100)),
        Key.Required("sections", new ListShape(QuestionShapes.Section, 1, 200)));

    private static readonly MapShape examShape = new(
        Key.Required("id", QuestionShapes.Slug),
        Key.Required("title", LocalizedShape.Any),
        Key.Required("areas", new ListShape(areaShape, 1, 20)));

    /// <summary>The shape of the file.</summary>
    public static MapShape Shape { get; } = new(Key.Required("exams", new ListShape(examShape, 1, 10)));

    /// <returns>No exams if the file has an error.</returns>
    public static List<MockExam> Read(string text, IReadOnlyCollection<string> sections, FaultList faults)
    {
        if (YamlFile.Read(text, faults) is not { } root) return [];
        Shape.Check(root, faults);
        if (faults.Errors > 0) return [];

        var exams = root["exams"]!.Items;
        CheckUnique(exams.Select(exam => exam["id"]!), faults);
        foreach (var exam in exams) Check(exam, sections, faults);
        return faults.Errors > 0 ? [] : [.. exams.Select(ReadExam)];
    }

    private static void Check(YamlNode exam, IReadOnlyCollection<string> sections, FaultList faults)
    {
        if (exam["id"]!.Text.Length > MaxIdLength)
            faults.Error(exam["id"]!, "out-of-range", $"id는 {MaxIdLength}자 이하여야 합니다.", $"An id has at most {MaxIdLength} characters.");

        var areas = exam["areas"]!.Items;
        var named = areas.SelectMany(area => area["sections"]!.Items).ToList();
        CheckUnique(areas.Select(area => area["id"]!), faults);
        CheckUnique(named, faults);

        // Only a warning: a site may have removed an optional chapter, and the other areas then make up for it.
        foreach (var section in named.Where(section => !sections.Contains(section.Text)))
            faults.Warning(section, "unknown-value", $"코스에 {section.Text}절이 없습니다.", $"The course has no section {section.Text}.");
    }

    private static void CheckUnique(IEnumerable<YamlNode> nodes, FaultList faults)
    {
        foreach (var repeated in nodes.GroupBy(node => node.Text).SelectMany(same => same.Skip(1)))
            faults.Error(repeated, "duplicate-id", $"같은 값이 두 번 나옵니다: '{repeated.Text}'", $"'{repeated.Text}' appears twice.");
    }

    private static MockExam ReadExam(YamlNode node) =>
        new(node["id"]!.Text, ItemReader.Localized(node["title"]!), [.. node["areas"]!.Items.Select(ReadArea)]);

    private static MockExamArea ReadArea(YamlNode node) => new(
        node["id"]!.Text,
        ItemReader.Localized(node["title"]!),
        (int)ItemReader.Number(node["weight"], 0),
        [.. node["sections"]!.Items.Select(section => section.Text)]);
}
