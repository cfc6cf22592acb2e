using System.Globalization;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Courses;

/// <summary>Reads <c>questions/course.yaml</c> and the maps of optional chapters.</summary>
internal static class CourseReader
{
    private static readonly NumberShape share = new(0, 1);

    private static readonly MapShape section = new(
        Key.Required("id", QuestionShapes.Section),
        Key.Required("title", LocalizedShape.Any),
        Key.Required("anchor", TextShape.Any),
        Key.Optional("central", new ListShape(QuestionShapes.Slug, 1, 12)));

    private static readonly MapShape optionalSection = new(
        Key.Required("id", QuestionShapes.Section),
        Key.Required("title", LocalizedShape.Any),
        Key.Optional("anchor", TextShape.Any));

    private static readonly MapShape chapter = new(
        Key.Required("number", NumberShape.Whole(1, 99)),
        Key.Required("title", LocalizedShape.Any),
        Key.Required("page", TextShape.Any),
        Key.Optional("beyond-book", LocalizedShape.Any),
        Key.Required("sections", new ListShape(section, 1, 40)));

    private static readonly MapShape completion = new(
        Key.Optional("section-mastery", share),
        Key.Optional("chapter-pass", share),
        Key.Optional("chapter-quiz", NumberShape.Whole(5, 100)),
        Key.Optional("course-pass", share),
        Key.Optional("labs", new ListShape(QuestionShapes.Slug, 1, 100)));

    /// <summary>The shape of the file.</summary>
    public static MapShape Shape { get; } = new(
        Key.Required("title", LocalizedShape.Any),
        Key.Optional("first-lab", QuestionShapes.Slug),
        Key.Optional("completion", completion),
        Key.Optional("goals", GoalReader.Shape),
        Key.Required("chapters", new ListShape(chapter, 1, 40)));

    /// <summary>The shape of an optional chapter's <c>chapter.yaml</c>.</summary>
    public static MapShape OptionalChapterShape { get; } = new(
        Key.Required("number", NumberShape.Whole(1, 99)),
        Key.Required("title", LocalizedShape.Any),
        Key.Required("summary", LocalizedShape.Any),
        Key.Optional("track", LocalizedShape.Any),
        Key.Optional("page", TextShape.Any),
        Key.Optional("beyond-book", LocalizedShape.Any),
        Key.Optional("labs", new ListShape(QuestionShapes.Slug, 1, 40)),
        Key.Required("sections", new ListShape(optionalSection, 1, 40)));

    /// <summary>The optional chapter whose folder has this number, or null if the file has an error.</summary>
    public static Chapter? ReadOptionalChapter(string text, int number, FaultList faults)
    {
        if (YamlFile.Read(text, faults) is not { } node)
            return null;
        OptionalChapterShape.Check(node, faults);
        if (faults.Errors == 0)
            CheckNumbers(node, number, faults);
        return faults.Errors > 0 ? null : ReadChapter(node) with
        {
            IsOptional = true,
            Summary = Text(node["summary"]!),
            Track = node["track"] is { } track ? Text(track) : null,
            Labs = [.. (node["labs"]?.Items ?? []).Select(lab => lab.Text).Distinct(StringComparer.Ordinal)],
        };
    }

    /// <summary>The course, or null where the file has an error.</summary>
    public static Course? Read(string text, FaultList faults)
    {
        if (YamlFile.Read(text, faults) is not { } node)
            return null;
        Shape.Check(node, faults);
        if (faults.Errors > 0)
            return null;
        foreach (var (index, item) in node["chapters"]!.Items.Index())
            CheckNumbers(item, index + 1, faults);
        int chapterCount = node["chapters"]!.Items.Count;
        GoalReader.Check(node["goals"], chapterCount, faults);
        if (faults.Errors > 0)
            return null;
        var rule = node["completion"];
        return new(
            Text(node["title"]!),
            new(
                ItemReader.Number(rule?["section-mastery"], 0.7m),
                ItemReader.Number(rule?["chapter-pass"], 0.7m),
                (int)ItemReader.Number(rule?["chapter-quiz"], 20),
                ItemReader.Number(rule?["course-pass"], 1),
                [.. (rule?["labs"]?.Items ?? []).Select(lab => lab.Text).Distinct(StringComparer.Ordinal)]),
            [.. node["chapters"]!.Items.Select(ReadChapter)])
        {
            FirstLab = node["first-lab"]?.Text,
            Goals = [.. (node["goals"]?.Items ?? []).Select(goal => GoalReader.Read(goal, chapterCount))],
        };
    }

    private static Chapter ReadChapter(YamlNode item) => new(
        (int)ItemReader.Number(item["number"], 0),
        Text(item["title"]!),
        item["page"]?.Text ?? "",
        [.. item["sections"]!.Items.Select(part => new Section(part["id"]!.Text, Text(part["title"]!), part["anchor"]?.Text ?? ""))])
    {
        BeyondBook = item["beyond-book"] is { } topics ? Text(topics) : null,
        CentralObjectives =
        [
            .. from part in item["sections"]!.Items
               from objective in part["central"]?.Items ?? []
               select (part["id"]!.Text, objective.Text),
        ],
    };

    internal static LocalizedText Text(YamlNode node) =>
        node is YamlScalar ? LocalizedText.Same(node.Text) : new(node["ko"]!.Text, node["en"]!.Text);

    private static void CheckNumbers(YamlNode item, int number, FaultList faults)
    {
        if (ItemReader.Number(item["number"], 0) != number)
            faults.Error(item["number"]!, "wrong-order", $"{number}장이 올 자리입니다.", $"Expected chapter {number} here.");
        int place = 0;
        foreach (var part in item["sections"]!.Items)
        {
            string expected = string.Create(CultureInfo.InvariantCulture, $"{number}.{++place}");
            if (part["id"]!.Text != expected)
                faults.Error(part["id"]!, "wrong-order", $"{expected}절이 올 자리입니다.", $"Expected section {expected} here.");
        }
    }
}
