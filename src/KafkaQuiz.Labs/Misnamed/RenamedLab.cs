using System.Runtime.CompilerServices;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Misnamed;

/// <summary>A learner's lab as if it had asked for the names of topics and groups that the learner used.</summary>
internal sealed class RenamedLab
{
    /// <summary>The latest one of each lab, because every snapshot asks for it again.</summary>
    private static readonly ConditionalWeakTable<Lab, RenamedLab> latest = [];

    private readonly IReadOnlyDictionary<string, string> _names;

    private RenamedLab(Lab lab, AuthoredLab definition, IReadOnlyDictionary<string, string> names)
    {
        _names = names;

        // Nobody waits for a task of this lab to hold, so a timer would never run out.
        var tasks = definition.ReadTasksWithNames(lab, names).Select(task => task with { Hold = TimeSpan.Zero });
        Lab = lab with { Tasks = [.. tasks], AcceptedFindings = [] };
    }

    public Lab Lab { get; }

    /// <summary>A program's run and an incident are graded from their own records, not from topics that the learner names.</summary>
    public static bool IsPossible(Lab lab) => lab.Definition is AuthoredLab { Kind: LabKind.Standard };

    /// <param name="lab">One for which <see cref="IsPossible"/> holds.</param>
    /// <param name="names">The name that the learner used, by the name in the lab.</param>
    public static RenamedLab For(Lab lab, IReadOnlyDictionary<string, string> names)
    {
        if (latest.TryGetValue(lab, out var known) && known._names.Count == names.Count && !known._names.Except(names).Any()) return known;
        var renamed = new RenamedLab(lab, (AuthoredLab)lab.Definition, names);
        latest.AddOrUpdate(lab, renamed);
        return renamed;
    }

    /// <summary>The memory to grade it with. It starts as a copy of the real lab's, in which earlier tasks may be done.</summary>
    public LabMemory FindMemory(LabMemory real)
    {
        var memory = real.Misnamed ?? real;
        return memory with
        {
            Marks = memory.Marks.ToDictionary(mark => mark.Key, mark => Adapt(mark.Value), StringComparer.Ordinal),
            Tasks = memory.Tasks.ToDictionary(task => task.Key, task => AdaptStandIn(task.Value), StringComparer.Ordinal),
        };

        TaskMemory AdaptStandIn(TaskMemory task) =>
            task.Work is { Mark: { } mark } work ? task with { Work = work with { Mark = Adapt(mark) } } : task;
    }

    /// <summary>A baseline or a mark in which the learner's topics and groups are missing just as the lab's were.</summary>
    public ClusterEvidence Adapt(ClusterEvidence earlier) => earlier with
    {
        Topics = AddNames(earlier.Topics),
        Configs = AddNames(earlier.Configs),
        Offsets = AddNames(earlier.Offsets),
        Groups = AddNames(earlier.Groups),
        Commits = AddNames(earlier.Commits),
        Records = AddNames(earlier.Records),
        Producers = AddNames(earlier.Producers),
    };

    private Dictionary<string, Reading<T>> AddNames<T>(IReadOnlyDictionary<string, Reading<T>> readings)
        where T : class
    {
        var all = new Dictionary<string, Reading<T>>(readings, StringComparer.Ordinal);
        foreach (var (wanted, actual) in _names)
        {
            if (readings.TryGetValue(wanted, out var reading)) all.TryAdd(actual, reading);
        }

        return all;
    }
}
