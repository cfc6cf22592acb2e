using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Incidents;

/// <summary>Reads a <c>lab.yaml</c> with <c>kind: incident</c>.</summary>
internal static class IncidentReader
{
    private const int TrialSeeds = 4;

    private static readonly string[] commonKeys = ["id", "section", "title", "minutes", "difficulty", "needs", "proves", "vars"];

    public static MapShape Shape { get; } = new(
    [
        .. LabReader.Shape.Keys.Where(key => commonKeys.Contains(key.Name)),
        Key.Required("kind", new EnumShape("incident")),
        Key.Required("cluster", new MapShape(Key.Required("brokers", NumberShape.Whole(1, 5)))),
        .. IncidentForms.Keys,
    ]);

    /// <summary>The same once the variables are filled in.</summary>
    private static MapShape Filled { get; } = new([.. Shape.Keys.Where(key => key.Name != "vars")]);

    public static bool IsIncident(YamlNode node) => node is YamlMap && node["kind"] is YamlScalar { Text: "incident" };

    /// <summary>Reports what the shape cannot. The caller has checked the section, the page and the placeholders.</summary>
    public static void Check(AuthoredIncident lab, YamlNode node, FaultList faults)
    {
        CheckNames(node, faults);
        CheckPage(lab, node, faults);
        CheckGuide(node, faults);
        foreach (var owner in node["causes"]!.Items.Append(node["shared"])) ScoreRange.Check(owner?["wrong"], faults);
        for (ulong seed = 0; seed < TrialSeeds && faults.Errors == 0; seed++)
        {
            try
            {
                Filled.Check(lab.Fill(seed), faults);
            }
            catch (Expressions.ExpressionException error)
            {
                faults.Add(FaultSeverity.Error, node.Line, node.Column, "draw-fails", error.Problem);
            }
        }
    }

    private static void CheckNames(YamlNode node, FaultList faults)
    {
        var applications = node["service"]!["applications"]!;
        if (applications.Items.Count(application => application["role"]!.Text == "consumer") != 1)
            faults.Error(applications, "one-consumer", "컨슈머 애플리케이션은 정확히 하나여야 합니다.", "There must be exactly one consumer application.");

        var causes = node["causes"]!.Items;
        CheckUnique(applications.Items.Select(application => application["name"]!), faults);
        CheckUnique(causes.Select(cause => cause["cause"]!), faults);

        var producers = applications.Items.Where(application => application["role"]!.Text == "producer")
            .Select(found => found["name"]!.Text);
        var named = causes.SelectMany(cause => cause["timeline"]!.Items)
            .SelectMany(timed => new[] { timed["poison"], timed["traffic"]?["application"] })
            .OfType<YamlNode>();
        foreach (var name in named.Where(name => !producers.Contains(name.Text)))
            faults.Error(name, "unknown-application", $"'{name.Text}' 프로듀서가 없습니다.", $"There is no producer '{name.Text}'.");
    }

    private static void CheckGuide(YamlNode node, FaultList faults)
    {
        if (Incidents.IncidentGuide.Read(node["guide"]) is not { } guide) return;
        foreach (var cause in node["causes"]!.Items.Select(item => item["cause"]!).Where(cause => !guide.Causes.Contains(cause.Text)))
            faults.Error(cause, "missing-key", $"`guide.causes`에 '{cause.Text}' 원인을 추가하세요.", $"Add '{cause.Text}' to `guide.causes`.");
        if (guide.Steps.Any(step => Expressions.Template.Marks(step.Ko + step.En).Any()))
            faults.Error(node["guide"]!, "secret-shown", "`guide`에는 변수를 쓸 수 없습니다.", "The guide cannot use variables.");
    }

    private static void CheckUnique(IEnumerable<YamlNode> names, FaultList faults)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var name in names.Where(name => !seen.Add(name.Text)))
            faults.Error(name, "duplicate-id", $"'{name.Text}' 이름이 이미 있습니다.", $"'{name.Text}' is already defined.");
    }

    /// <summary>Every variable of an incident is a secret, so the ticket is the same for everybody.</summary>
    private static void CheckPage(AuthoredIncident lab, YamlNode node, FaultList faults)
    {
        if (Expressions.Template.Marks(lab.PageTemplate.Ko + lab.PageTemplate.En).Any())
            faults.Error(node, "secret-shown", "장애 대응 실습의 페이지에는 변수를 쓸 수 없습니다.", "The page of an incident cannot use variables.");
    }
}
