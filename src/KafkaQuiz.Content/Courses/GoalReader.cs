using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Courses;

/// <summary>Reads <c>goals</c> of <c>questions/course.yaml</c>.</summary>
internal static class GoalReader
{
    private static readonly NumberShape chapter = NumberShape.Whole(1, 99);

    private static readonly MapShape closingLab = new(Key.Required("chapter", chapter), Key.Required("lab", QuestionShapes.Slug));

    private static readonly MapShape goal = new(
        Key.Required("id", QuestionShapes.Slug),
        Key.Required("title", LocalizedShape.Any),
        Key.Required("summary", LocalizedShape.Any),
        Key.Optional("first", new ListShape(chapter, 1, 40)),
        Key.Optional("ends-with", new ListShape(closingLab, 1, 40)));

    public static ListShape Shape { get; } = new(goal, 1, 8);

    public static void Check(YamlNode? goals, int chapterCount, FaultList faults)
    {
        var items = goals?.Items ?? [];
        CheckUnique(items.Select(item => item["id"]!), id => id.Text, faults);
        foreach (var item in items)
        {
            CheckChapters(item["first"]?.Items ?? [], chapterCount, faults);
            CheckChapters([.. (item["ends-with"]?.Items ?? []).Select(end => end["chapter"]!)], chapterCount, faults);
        }
    }

    /// <summary>The chapters that <c>first</c> leaves out follow in the order of the course.</summary>
    public static LearningGoal Read(YamlNode item, int chapterCount) => new(
        item["id"]!.Text,
        CourseReader.Text(item["title"]!),
        CourseReader.Text(item["summary"]!),
        [.. (item["first"]?.Items ?? []).Select(Number).Union(Enumerable.Range(1, chapterCount))],
        (item["ends-with"]?.Items ?? []).ToDictionary(end => Number(end["chapter"]!), end => end["lab"]!.Text));

    private static int Number(YamlNode node) => (int)ItemReader.Number(node, 0);

    private static void CheckChapters(IReadOnlyList<YamlNode> numbers, int chapterCount, FaultList faults)
    {
        CheckUnique(numbers, Number, faults);
        foreach (var number in numbers.Where(number => Number(number) > chapterCount))
            faults.Error(number, "out-of-range", $"코스에 {number.Text}장이 없습니다.", $"The course has no chapter {number.Text}.");
    }

    private static void CheckUnique<TKey>(IEnumerable<YamlNode> nodes, Func<YamlNode, TKey> key, FaultList faults)
    {
        foreach (var repeated in nodes.GroupBy(key).SelectMany(same => same.Skip(1)))
            faults.Error(repeated, "duplicate-id", $"같은 값이 두 번 나옵니다: '{repeated.Text}'", $"'{repeated.Text}' appears twice.");
    }
}
