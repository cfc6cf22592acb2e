using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Labs.Components;

/// <summary>The last status of a connector and of each of its tasks.</summary>
internal sealed record ConnectorStatusQuestion(string Topic, string Connector) : RecordQuestion(Topic, null, null)
{
    public override bool AllowsSample => false;

    protected override string Detail => $"status of {Connector}";

    public override RecordTally Begin() => new Tally(this);

    private sealed record Report(ConnectStatus Status, string? Worker, int? Generation, Position Position);

    /// <summary>A connector's statuses are spread over partitions, which are not read in the order of time.</summary>
    private sealed record Position(int Partition, long Offset, long Timestamp)
    {
        public bool IsBefore(Position other) => Partition == other.Partition ? Offset < other.Offset : Timestamp < other.Timestamp;
    }

    private sealed class Tally(ConnectorStatusQuestion question) : RecordTally(question)
    {
        private const int MaxTasks = 128;
        private const int ConnectorItself = -1;

        private readonly SortedDictionary<int, Report> _reports = [];

        /// <summary>The connector's last tombstone. It also removes the tasks, so a new connector of that name has none yet.</summary>
        private Position? _deletion;

        protected override bool IsFull => _reports.Count > MaxTasks;

        public override void Add(RecordSeen record)
        {
            if (IsFull || ConnectRecords.ReadStatusKey(record.Key) is not var (connector, task) || connector != question.Connector) return;
            int slot = task ?? ConnectorItself;
            var position = new Position(record.Partition, record.Offset, record.Timestamp);
            if (record.Value is null) _reports.Remove(slot);
            if (record.Value is null && task is null) _deletion = position;

            var value = JsonFields.ParseValue(record);
            if (JsonFields.FindString(value, "state") is not { Length: < 32 } state) return;
            var report = new Report(
                new(task, state.ToUpperInvariant(), ConnectRecords.ReadExceptions(JsonFields.FindString(value, "trace"))),
                Excerpt.Cut(JsonFields.FindString(value, "worker_id") ?? ""),
                JsonFields.FindInt(value, "generation"),
                position);
            if (!IsStale(report, _reports.GetValueOrDefault(slot))) _reports[slot] = report;
        }

        protected override RecordDigest Fill(RecordDigest digest) =>
            digest with { Statuses = [.. _reports.Values.Where(report => !IsDeleted(report)).Select(report => report.Status)] };

        private bool IsDeleted(Report report) => _deletion is not null && report.Position.IsBefore(_deletion);

        /// <summary>After a rebalance, the previous worker may report that it gave a task up when the next one already runs it.</summary>
        private static bool IsStale(Report report, Report? current) =>
            report.Status.State == "UNASSIGNED" && current is { Status.State: "RUNNING" }
            && current.Worker != report.Worker && current.Generation >= report.Generation;
    }
}
