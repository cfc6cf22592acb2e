using System.Globalization;
using KafkaQuiz.Content.Courses;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Plans;

/// <summary>Reads a file of <c>questions/plans</c>.</summary>
internal static class PlanReader
{
    private static readonly NumberShape chapterShape = NumberShape.Whole(1, 99);

    private static readonly MapShape categoryShape = new(
        Key.Required("title", LocalizedShape.Any),
        Key.Required("weight", NumberShape.Whole(0, 100)),
        Key.Optional("drop-lowest", NumberShape.Whole(0, 10)));

    private static readonly MapShape examShape = new(
        Key.Required("title", LocalizedShape.Any),
        Key.Required("chapters", new ListShape(chapterShape, 1, 40)),
        Key.Required("questions-per-chapter", NumberShape.Whole(1, 100)),
        Key.Required("minutes", NumberShape.Whole(1, 1440)));

    private static readonly MapShape assignmentShape = new(
        Key.Optional("period", NumberShape.Whole(1, 366)),
        Key.Required("category", QuestionShapes.Slug),
        Key.Optional("quiz", chapterShape),
        Key.Optional("lab", QuestionShapes.Slug),
        Key.Optional("exam", examShape),
        Key.Optional("attempts", NumberShape.Whole(1, 100)),
        Key.Optional("notes", new ListShape(QuestionShapes.Section, 1, 20)),
        Key.Optional("optional", TruthShape.Any))
    {
        ExactlyOne = ["quiz", "lab", "exam"],
    };

    private static readonly MapShape completionShape = new(
        Key.Optional("total", NumberShape.Whole(1, 100)),
        Key.Optional("each", NumberShape.Whole(1, 100)))
    {
        AtLeastOne = ["total", "each"],
    };

    /// <summary>The shape of the file.</summary>
    public static MapShape Shape { get; } = new(
        Key.Required("id", QuestionShapes.Slug),
        Key.Required("title", LocalizedShape.Any),
        Key.Required("description", LocalizedShape.Any),
        Key.Optional("role", TruthShape.Any),
        Key.Optional("period", new EnumShape("week", "day")),
        Key.Required("categories", new DictionaryShape(QuestionShapes.SlugPattern, QuestionShapes.Slug.Called, categoryShape, 1, 10)),
        Key.Required("completion", completionShape),
        Key.Required("assignments", new ListShape(assignmentShape, 1, 150)));

    /// <summary>The paths of the plans below the content's root, in ordinal order.</summary>
    public static IReadOnlyList<string> Files(string root)
    {
        string folder = Path.Combine(root, "questions", "plans");
        return Directory.Exists(folder) ? [.. Directory.EnumerateFiles(folder, "*.yaml").Order(StringComparer.Ordinal)] : [];
    }

    /// <returns>Null if the file has an error.</returns>
    public static TermPlan? Read(string text, Course course, IReadOnlyCollection<string> labs, FaultList faults)
    {
        if (YamlFile.Read(text, faults) is not { } node) return null;
        Shape.Check(node, faults);
        if (faults.Errors > 0) return null;

        var categories = node["categories"]!.Entries.ToDictionary(entry => entry.Key.Text, entry => ReadCategory(entry.Value));
        if (categories.Values.Sum(category => category.Weight) != 100)
        {
            faults.Error(node["categories"]!, "out-of-range", "반영 비율의 합은 100이어야 합니다.", "The weights must add up to 100.");
        }

        var chapters = course.Chapters.Select(chapter => chapter.Number.ToString(CultureInfo.InvariantCulture)).ToList();
        var sections = course.Sections.Select(section => section.Id).ToList();
        bool isForRole = IsTrue(node["role"]);
        var items = node["assignments"]!.Items;
        foreach (var item in items)
        {
            CheckReference(item["category"], categories.Keys, "unknown-value", faults);
            CheckReference(item["lab"], labs, "unknown-lab", faults);
            CheckReference(item["quiz"], chapters, "unknown-value", faults);
            foreach (var chapter in item["exam"]?["chapters"]?.Items ?? []) CheckReference(chapter, chapters, "unknown-value", faults);
            foreach (var section in item["notes"]?.Items ?? []) CheckReference(section, sections, "unknown-value", faults);
            if (isForRole && item["period"] is { } dated)
            {
                faults.Error(
                    dated,
                    "out-of-range",
                    "직무별 계획에는 날짜가 없어 기간을 넣을 수 없습니다.",
                    "A plan for a role has no dates, and so no periods.");
            }
        }

        if (faults.Errors > 0) return null;
        return new TermPlan(
            node["id"]!.Text,
            ItemReader.Localized(node["title"]!),
            ItemReader.Localized(node["description"]!),
            node["period"]?.Text == "day" ? 1 : 7,
            [.. categories.Values],
            [.. items.Select(item => ReadAssignment(item, categories[item["category"]!.Text]))])
        {
            IsForRole = isForRole,
            MinTotal = Whole(node["completion"]!["total"]),
            MinResult = Whole(node["completion"]!["each"]),
        };
    }

    private static void CheckReference(YamlNode? node, IReadOnlyCollection<string> known, string code, FaultList faults)
    {
        if (node is null || known.Contains(node.Text)) return;
        faults.Error(node, code, $"찾을 수 없습니다: '{node.Text}'", $"'{node.Text}' does not exist.", DidYouMean.Fix(node.Text, known));
    }

    private static PlanCategory ReadCategory(YamlNode node) =>
        new(ItemReader.Localized(node["title"]!), ItemReader.Number(node["weight"], 0), Whole(node["drop-lowest"]) ?? 0);

    private static PlanAssignment ReadAssignment(YamlNode node, PlanCategory category) => new(Whole(node["period"]), category)
    {
        Quiz = node["quiz"]?.Text,
        Lab = node["lab"]?.Text,
        Exam = node["exam"] is { } exam ? ReadExam(exam) : null,
        Attempts = Whole(node["attempts"]) ?? (node["exam"] is null ? 0 : 1),
        Notes = [.. (node["notes"]?.Items ?? []).Select(section => section.Text)],
        IsOptional = IsTrue(node["optional"]),
    };

    private static PlanExam ReadExam(YamlNode node) => new(
        ItemReader.Localized(node["title"]!),
        [.. node["chapters"]!.Items.Select(chapter => chapter.Text).Distinct()],
        Whole(node["questions-per-chapter"])!.Value,
        Whole(node["minutes"])!.Value);

    private static bool IsTrue(YamlNode? node) => string.Equals(node?.Text, "true", StringComparison.OrdinalIgnoreCase);

    private static int? Whole(YamlNode? node) => node is null ? null : (int)ItemReader.Number(node, 0);
}
