using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Labs.Components;

/// <summary>The current values of some settings of a connector. Its other settings never reach the evidence.</summary>
internal sealed record ConnectorSettingsQuestion(string Topic, string Connector, IReadOnlyList<string> Patterns)
    : RecordQuestion(Topic, null, null)
{
    public override bool AllowsSample => false;

    protected override string Detail => $"settings of {Connector}: {string.Join(' ', Patterns)}";

    /// <summary>In a pattern, <c>*</c> stands for one segment of the name.</summary>
    public static bool Matches(string pattern, string name)
    {
        var (wanted, given) = (pattern.Split('.'), name.Split('.'));
        return wanted.Length == given.Length && wanted.Zip(given).All(pair => pair.First == "*" || pair.First == pair.Second);
    }

    public override RecordTally Begin() => new Tally(this);

    private sealed class Tally(ConnectorSettingsQuestion question) : RecordTally(question)
    {
        private SortedDictionary<string, string>? _settings;

        public override void Add(RecordSeen record)
        {
            if (ConnectRecords.ReadConfigKey(record.Key) == question.Connector)
                _settings = ConnectRecords.ReadSettings(record, name => question.Patterns.Any(pattern => Matches(pattern, name)));
        }

        protected override RecordDigest Fill(RecordDigest digest) => digest with { Settings = _settings };
    }
}
