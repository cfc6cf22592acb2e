using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Incidents;

/// <summary>An incident's <c>marking</c>. All values are shares from 0 to 1.</summary>
/// <param name="Healthy">Of the two repair tasks, for a repaired service that has not been healthy for long enough.</param>
/// <param name="Remedy">Of the same tasks, for naming the cause and applying a remedy that has not restored the service.</param>
/// <param name="CauseOnly">Of the diagnosis, for the right cause with wrong evidence.</param>
/// <param name="DataLossCap">The most of the lab's points that a learner who lost events can earn.</param>
/// <param name="RepairAfterLoss">The most of the lab's points that such a learner can earn apart from the diagnosis.</param>
internal sealed record IncidentScheme(decimal Healthy, decimal Remedy, decimal CauseOnly, decimal DataLossCap, decimal RepairAfterLoss)
{
    public static Key Key { get; } = Key.Optional("marking", new MapShape(
        Key.Optional("healthy", MarkingForms.Share),
        Key.Optional("remedy", MarkingForms.Share),
        Key.Optional("cause-only", MarkingForms.Share),
        Key.Optional("data-loss-cap", MarkingForms.Share),
        Key.Optional("repair-after-loss", MarkingForms.Share)));

    public static IncidentScheme? Read(YamlNode lab) => lab["marking"] is not { } node ? null : new(
        ItemReader.Number(node["healthy"], 0),
        ItemReader.Number(node["remedy"], 0),
        ItemReader.Number(node["cause-only"], 0),
        ItemReader.Number(node["data-loss-cap"], 1),
        ItemReader.Number(node["repair-after-loss"], 1));
}
