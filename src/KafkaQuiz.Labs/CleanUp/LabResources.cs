using System.Runtime.CompilerServices;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Labs.CleanUp;

/// <summary>What belongs to one attempt at a lab on a learner's own cluster.</summary>
/// <param name="Topics">Only names that were generated for the attempt. A fixed name may be one of the learner's own.</param>
/// <param name="Groups">Likewise.</param>
/// <param name="Settings">The keys of the dynamic broker settings that the lab is about.</param>
public sealed record LabResources(IReadOnlyList<string> Topics, IReadOnlyList<string> Groups, IReadOnlyList<string> Settings)
{
    private static readonly ConditionalWeakTable<LabDefinition, HashSet<string>> FixedNames = [];

    public static LabResources From(Lab lab)
    {
        var fixedNames = FixedNames.GetValue(lab.Definition, FindFixedNames);
        return new LabResources(
            [.. ListTopics(lab).Except(fixedNames)], [.. ListGroups(lab).Except(fixedNames)], [.. EvidenceNeeds.Of(lab).DefaultConfigs]);
    }

    /// <summary>The names that are the same for different seeds.</summary>
    private static HashSet<string> FindFixedNames(LabDefinition definition)
    {
        var (first, second) = (definition.For(1), definition.For(2));
        return [.. ListTopics(first).Intersect(ListTopics(second)), .. ListGroups(first).Intersect(ListGroups(second))];
    }

    private static IEnumerable<string> ListTopics(Lab lab) =>
        EvidenceNeeds.Of(lab).Topics.Concat(lab.Setup.OfType<CreateTopic>().Select(step => step.Topic));

    private static IEnumerable<string> ListGroups(Lab lab)
    {
        var needs = EvidenceNeeds.Of(lab);
        var prepared = lab.Setup.OfType<CommitOffset>().Select(step => step.Group);
        return needs.Groups.Concat(needs.Commits).Concat(needs.Coordinators).Concat(prepared);
    }
}
