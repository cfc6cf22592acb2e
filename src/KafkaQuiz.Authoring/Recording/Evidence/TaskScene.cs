using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Evidence;
using static KafkaQuiz.Authoring.Recording.Evidence.RecordedEvidence;

namespace KafkaQuiz.Authoring.Recording.Evidence;

/// <summary>
/// Hands a recording's evidence to the grader, with the answers that depend on the check: that a name is absent, the default of a config,
/// and counts of records. The lab's start is the baseline, and the beginning of the task is the mark that <c>since</c> counts from.
/// </summary>
internal sealed class TaskScene(StateChange change, EvidenceNeeds needs)
{
    /// <param name="check">A check of the task.</param>
    /// <param name="state">Any state from the task's beginning on. It may be of another cluster, on which the work was repeated.</param>
    /// <param name="change">The task.</param>
    public static Scene For(Check check, RecordedEvidence state, StateChange change) =>
        new TaskScene(change, EvidenceNeeds.Of(check.Everything())).Build(state, check.Everything().SelectMany(part => part.Marks));

    private static Dictionary<string, Reading<T>> Pick<T>(IEnumerable<string> names, IReadOnlyDictionary<string, Reading<T>> readings)
        where T : class => names.ToDictionary(name => name, name => readings.GetValueOrDefault(name) ?? Reading<T>(null));

    private Scene Build(RecordedEvidence state, IEnumerable<string> marks)
    {
        // Numbered anew, because the earlier tasks may have been recorded on another cluster.
        var entries = needs.Journal ? change.EarlierEvents.Concat(state.JournalSince(change.Before)) : [];
        var events = entries.Select((entry, index) => entry with { Number = index, Last = index }).ToList();

        var now = Complete(WithComparableIds(state), new(events.Count - 1, events)) with
        {
            Records = needs.Records.GroupBy(question => question.Topic)
                .ToDictionary(questions => questions.Key, questions => Reading(RecordedDigests.Count(questions, state, change))),
        };
        return new Scene(
            now,
            Complete(change.Start, new(-1, [])),
            marks.Distinct().ToDictionary(task => task, _ => Complete(change.Before, new(change.EarlierEvents.Count - 1, []))));
    }

    /// <summary>Topic ids differ between clusters, so on another one only the journal shows that a topic was replaced.</summary>
    private RecordedEvidence WithComparableIds(RecordedEvidence state)
    {
        if (ReferenceEquals(state, change.Before) || ReferenceEquals(state, change.After)) return state;

        var deleted = state.JournalSince(change.Before).Where(entry => entry is { Kind: JournalKind.Topic, What: "deleted" })
            .Select(entry => entry.Topic).ToHashSet();
        string FindId(string name) => change.Before.Topic(name) is { } old && !deleted.Contains(name) ? old.Id : "created since";
        return state with { Topics = [.. state.Topics.Select(topic => topic.WithId(FindId(topic.Name)))] };
    }

    private ClusterEvidence Complete(RecordedEvidence state, JournalSeen journal)
    {
        var seen = state.Seen;
        var topics = Pick(needs.Topics, seen.Topics);
        foreach (string name in state.Components?.NamedChangelogs ?? []) topics[name] = Reading(new TopicSeen(name, []));

        var brokerConfigs = seen.Cluster.Value!.Brokers.ToDictionary(
            broker => $"{broker.Id}", broker => ReadInForce(seen, needs.BrokerConfigs, $"{broker.Id}", ClusterEvidence.ClusterDefault));
        brokerConfigs[ClusterEvidence.ClusterDefault] = ReadInForce(seen, needs.DefaultConfigs, ClusterEvidence.ClusterDefault);
        return seen with
        {
            Journal = Reading(journal),
            Security = needs.Security && state.Security is { } security ? Reading(security.AsSeenSince(change.Start.Security)) : null,
            Topics = topics,
            Offsets = Pick(needs.Offsets, seen.Offsets),
            Configs = needs.Configs.ToDictionary(keys => keys.Key, keys => Reading(AddDefaults(state.Topic(keys.Key), keys.Value))),
            BrokerConfigs = brokerConfigs,
            Records = new Dictionary<string, Reading<RecordsSeen>>(),
            Groups = Pick(needs.Groups, seen.Groups),
            Commits = Pick(needs.Commits, seen.Commits),
        };
    }

    private static ConfigsSeen? AddDefaults(TopicView? topic, IEnumerable<string> keys) => topic is null ? null : new(keys.ToDictionary(
        key => key,
        key => topic.Configs.Entries.GetValueOrDefault(key)
            ?? new(Practice.Configs.ConfigCatalog.Topic.GetValueOrDefault(key)?.Default, (int)ConfigSource.Default)));

    private static Reading<ConfigsSeen> ReadInForce(ClusterEvidence seen, IEnumerable<string> keys, params string[] levels)
    {
        ConfigSeen Find(string key)
        {
            var found = levels.Select(level => seen.BrokerConfigs.GetValueOrDefault(level)?.Value!.Entries.GetValueOrDefault(key))
                .OfType<ConfigSeen>().Append(new(null, (int)ConfigSource.Default)).ToList();
            return found[0] with { Levels = found.ConvertAll(config => new ConfigLevel(config.Source, config.Value)) };
        }

        return Reading(new ConfigsSeen(keys.ToDictionary(key => key, Find)));
    }
}
