using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Incidents;

/// <summary>The help of a first incident, which is the same for every cause. With it, a wrong diagnosis can be corrected.</summary>
/// <param name="Causes">The ids of the few causes from which the learner chooses.</param>
/// <param name="Steps">How to investigate, in order. Each is one paragraph of Markdown.</param>
public sealed record IncidentGuide(IReadOnlyList<string> Causes, IReadOnlyList<LocalizedText> Steps)
{
    internal static MapShape Shape { get; } = new(
        Key.Required("causes", new ListShape(new EnumShape([.. IncidentCauses.All.Select(choice => choice.Value)]), 3, 6)),
        Key.Required("steps", new ListShape(LocalizedShape.Any, 2, 8)));

    /// <summary>The lab as an exam has it: no steps, all causes, and one diagnosis. A lab without a guide is returned as it is.</summary>
    public static Lab RemoveFrom(Lab lab)
    {
        if (lab.Incident is not { Guide: not null } guided) return lab;
        var incident = guided with { Guide = null };
        return lab with { Incident = incident, Tasks = IncidentTasks.Create(incident), Answers = IncidentTasks.Answers };
    }

    internal static IncidentGuide? Read(YamlNode? node) =>
        node is null ? null : new(LabShapes.Words(node["causes"]), [.. node["steps"]!.Items.Select(LabReader.Text)]);

    internal IReadOnlyList<LabAnswer> NarrowAnswers() =>
    [
        .. IncidentTasks.Answers.Select(
            answer => answer with { Choices = [.. answer.Choices.Where(choice => Causes.Contains(choice.Value))] }),
    ];
}
