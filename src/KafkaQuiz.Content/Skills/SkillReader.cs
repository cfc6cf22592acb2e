using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Skills;

/// <summary>Reads <c>questions/skills.yaml</c>.</summary>
internal static class SkillReader
{
    public const string FileName = "skills.yaml";

    private static readonly ListShape labsShape = new(QuestionShapes.Slug, 1, 200);

    private static readonly MapShape skillShape = new(
        Key.Required("id", QuestionShapes.Slug),
        Key.Required("title", LocalizedShape.Any),
        Key.Required("labs", labsShape),
        Key.Optional("sections", new ListShape(QuestionShapes.Section, 1, 200)));

    /// <summary>The shape of the file.</summary>
    public static MapShape Shape { get; } = new(Key.Required("skills", new ListShape(skillShape, 1, 24)));

    /// <summary>A lab or section that the course lacks is left out with a warning, because a site may have removed it.</summary>
    /// <param name="text">The file.</param>
    /// <param name="labs">Ids of the labs that the site offers.</param>
    /// <param name="sections">Ids of its sections.</param>
    /// <param name="isWithdrawn">Whether a lab or section belongs to an optional chapter that the site does not offer.</param>
    /// <param name="faults">Takes what is wrong.</param>
    /// <returns>No skills if the file has an error.</returns>
    public static List<Skill> Read(
        string text, IReadOnlyCollection<string> labs, IReadOnlyCollection<string> sections, Func<string, bool> isWithdrawn, FaultList faults)
    {
        if (YamlFile.Read(text, faults) is not { } root) return [];
        Shape.Check(root, faults);
        if (faults.Errors > 0) return [];

        var nodes = root["skills"]!.Items;
        CheckUnique(nodes.Select(node => node["id"]!), faults);
        var skills = nodes
            .Select(node => new Skill(node["id"]!.Text, ItemReader.Localized(node["title"]!), ReadKnown(node["labs"], labs),
                ReadKnown(node["sections"], sections)))
            .Where(skill => skill.Labs.Count > 0)
            .ToList();
        return faults.Errors > 0 ? [] : skills;

        List<string> ReadKnown(YamlNode? list, IReadOnlyCollection<string> known)
        {
            var named = list?.Items ?? [];
            CheckUnique(named, faults);
            foreach (var id in named.Where(id => !known.Contains(id.Text) && !isWithdrawn(id.Text)))
                faults.Warning(id, "unknown-value", $"코스에 없는 실습이나 절입니다: '{id.Text}'", $"The course has no lab or section '{id.Text}'.");
            return [.. named.Select(id => id.Text).Where(known.Contains)];
        }
    }

    private static void CheckUnique(IEnumerable<YamlNode> nodes, FaultList faults)
    {
        foreach (var repeated in nodes.GroupBy(node => node.Text).SelectMany(same => same.Skip(1)))
            faults.Error(repeated, "duplicate-id", $"같은 값이 두 번 나옵니다: '{repeated.Text}'", $"'{repeated.Text}' appears twice.");
    }
}
