using System.Text.Json.Serialization;
using KafkaQuiz.Authoring.Recording.Components;
using KafkaQuiz.Authoring.Recording.Logins;
using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Authoring.Recording.Evidence;

/// <summary>
/// The grader's evidence of a whole practice cluster at one moment, without Kafka's internal topics. The first four properties are the
/// data. All others look something up in <see cref="Seen"/>, or replace it there.
/// </summary>
[JsonConverter(typeof(StoredEvidence))]
internal sealed record RecordedEvidence
{
    private static readonly Source source = new("Recording", "", default);

    private static readonly ClusterEvidence nothing = new()
    {
        TakenAt = default,
        Cluster = Reading(new ClusterSeen("", [])),
        Quorum = Reading(new QuorumSeen(null, -1, -1, [], [])),
        Quotas = Reading(new QuotasSeen([])),
    };

    private List<TopicView>? _topics;
    private List<GroupView>? _groups;

    /// <summary>Of the configs it has only those that were set.</summary>
    public ClusterEvidence Seen
    {
        get;
        init => (field, _topics, _groups) = (value, null, null);
    } = nothing;

    /// <summary>All client quotas, also those that no check can read, as texts to compare.</summary>
    public IReadOnlyList<string> Quotas { get; init; } = [];

    /// <summary>The typed passwords that work, by user and mechanism. Null unless the recording has logins.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string?>>? Passwords { get; init; }

    /// <summary>Null unless the recording is made with a real program.</summary>
    public ComponentState? Components { get; init; }

    public ClusterSeen Cluster
    {
        get => Seen.Cluster.Value!;
        init => Seen = Seen with { Cluster = Reading(value) };
    }

    public IReadOnlyList<int> LiveBrokers => [.. Cluster.Brokers.Select(broker => broker.Id)];

    /// <summary>The active controller, or -1.</summary>
    public int Controller
    {
        get => Seen.Quorum?.Value?.Leader ?? -1;
        init => Seen = Seen with { Quorum = Reading(new QuorumSeen(value < 0 ? null : value, -1, -1, [], [])) };
    }

    /// <summary>The brokers' dynamic settings.</summary>
    public IReadOnlyList<BrokerSetting> Settings
    {
        get => [.. Seen.BrokerConfigs.SelectMany(level => BrokerSetting.List(level.Key, level.Value.Value!))];
        init => Seen = Seen with
        {
            BrokerConfigs = value.GroupBy(setting => setting.Level).ToDictionary(
                level => level.Key,
                level => Reading(new ConfigsSeen(level.ToDictionary(setting => setting.Key, setting => setting.ToConfig())))),
        };
    }

    /// <summary>The quotas that checks can read.</summary>
    public IReadOnlyList<QuotaSeen> ByteRates
    {
        get => Seen.Quotas?.Value?.Quotas ?? [];
        init => Seen = Seen with { Quotas = Reading(new QuotasSeen(value)) };
    }

    public IReadOnlyList<TopicView> Topics
    {
        get => _topics ??= [.. Seen.Topics.Keys.Select(name => new TopicView(
            name, Seen.Topics[name].Value!, Seen.Offsets[name].Value!, Seen.Configs[name].Value!, Seen.Records[name].Value!))];
        init => Seen = Seen with
        {
            Topics = value.ToDictionary(topic => topic.Name, topic => Reading(topic.Seen)),
            Offsets = value.ToDictionary(topic => topic.Name, topic => Reading(topic.Offsets)),
            Configs = value.ToDictionary(topic => topic.Name, topic => Reading(topic.Configs)),
            Records = value.ToDictionary(topic => topic.Name, topic => Reading(topic.Sample)),
        };
    }

    public IReadOnlyList<GroupView> Groups
    {
        get => _groups ??= [.. Seen.Groups.Keys.Select(name =>
            new GroupView(name, Seen.Groups[name].Value!, Seen.Coordinators[name].Value!.Broker, Seen.Commits[name].Value!.Offsets))];
        init => Seen = Seen with
        {
            Groups = value.ToDictionary(group => group.Name, group => Reading(group.Seen)),
            Coordinators = value.ToDictionary(group => group.Name, group => Reading(new CoordinatorSeen(group.Coordinator))),
            Commits = value.ToDictionary(group => group.Name, group => Reading(new CommitsSeen(group.Offsets))),
        };
    }

    /// <summary>The work log's reads, offset resets, refusals, elections and broker events, which leave no other trace.</summary>
    public IReadOnlyList<JournalEvent> Journal
    {
        get => Seen.Journal?.Value?.Events ?? [];
        init => Seen = Seen with { Journal = Reading(new JournalSeen(JournalPosition, [.. value.Select(entry => entry.Normalize())])) };
    }

    public long JournalPosition
    {
        get => Seen.Journal?.Value?.Position ?? 0;
        init => Seen = Seen with { Journal = Reading(new JournalSeen(value, Journal)) };
    }

    /// <summary>Null unless the recording has logins.</summary>
    public SecurityState? Security
    {
        get => Seen.Security?.Value is { } seen ? new(seen.Acls, seen.Authorizers, [.. seen.Users.Select(WithPasswords)]) : null;
        init
        {
            Seen = Seen with { Security = value is null ? null : Reading(value.AsSeenSince(null)) };
            Passwords = value?.Users.ToDictionary(user => user.Name, user => user.Passwords);
        }
    }

    public static Reading<T> Reading<T>(T? value)
        where T : class => new(source, value);

    public TopicView? Topic(string? name) => Topics.FirstOrDefault(topic => topic.Name == name);

    public GroupView? Group(string? name) => Groups.FirstOrDefault(group => group.Name == name);

    public IEnumerable<JournalEvent> JournalSince(RecordedEvidence earlier) => Journal.Where(entry => entry.Last > earlier.JournalPosition);

    /// <summary>The records that a group has not committed; null if the group or the topic does not exist.</summary>
    public long? Lag(string group, string topic) => Group(group) is { } found
        ? Topic(topic)?.Partitions.Sum(log => Math.Max(0, log.End - (found.Offset(topic, log.Index) ?? log.Start)))
        : null;

    private RecordedUser WithPasswords(UserSeen user) => new(user.Name, Passwords![user.Name], user.HasLoggedIn);
}

/// <summary>A dynamic setting of one broker or, without one, the default of all.</summary>
internal sealed record BrokerSetting(int? Broker, string Key, string Value)
{
    /// <summary>Its key in <see cref="ClusterEvidence.BrokerConfigs"/>.</summary>
    public string Level => Broker is null ? ClusterEvidence.ClusterDefault : $"{Broker}";

    public static IEnumerable<BrokerSetting> List(string level, ConfigsSeen configs) =>
        configs.Entries.Select(entry => new BrokerSetting(int.TryParse(level, out int id) ? id : null, entry.Key, entry.Value.Value!));

    public ConfigSeen ToConfig() => new(Value, (int)(Broker is null ? ConfigSource.DynamicDefault : ConfigSource.DynamicBroker));
}
