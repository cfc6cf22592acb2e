using System.Text.Json;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Operations.Regrades;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>Whether a snapshot is stored, and how.</summary>
internal enum EvidenceWrite
{
    None,

    /// <summary>Only the evidence has changed, so the next such snapshot may replace it.</summary>
    Interim,

    Permanent,
}

/// <summary>
/// What was last stored of a session that is graded without being asked, and so which snapshots are worth a write. A change of states or
/// points always is. A change of the evidence alone is limited by a token bucket: commands that a person types are stored at once, and a
/// producer that keeps running causes one write per <see cref="Interval"/>. Not thread-safe.
/// </summary>
internal sealed class StoredEvidence
{
    public const int Burst = 5;

    /// <summary>Larger evidence takes a token for each such part, which limits the bytes as well as the writes.</summary>
    public const int BytesPerToken = 64 * 1024;

    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private string _states = "";
    private EvidenceFingerprint? _fingerprint;

    /// <summary>When the bucket has all its tokens again.</summary>
    private DateTimeOffset _fullAt = DateTimeOffset.UnixEpoch;

    /// <summary>When to take another snapshot, because the last one may have changes that were not stored; otherwise null.</summary>
    public DateTimeOffset? RetryAt { get; private set; }

    /// <summary>From the JSON of a stored evaluation. Evidence that cannot be read differs from every snapshot.</summary>
    public static StoredEvidence Parse(string verdict, string evidence)
    {
        string states = DescribeStates(VerdictJson.ReadVerdict(verdict));
        try
        {
            return new() { _states = states, _fingerprint = EvidenceFingerprint.From(EvidenceJson.Read(evidence)) };
        }
        catch (JsonException)
        {
            return new() { _states = states };
        }
    }

    /// <param name="verdict">Of the snapshot.</param>
    /// <param name="evidence">The snapshot.</param>
    /// <param name="examEndsAt">Null outside an exam. A snapshot that is put off until after the end would not count.</param>
    public EvidenceWrite Decide(LabVerdict verdict, ClusterEvidence evidence, DateTimeOffset? examEndsAt = null)
    {
        RetryAt = null;
        if (DescribeStates(verdict) != _states) return EvidenceWrite.Permanent;

        // A program's history is judged, and stored, when its run ends.
        if (!verdict.IsGraded || evidence.Program?.Value?.State == RunState.Running) return EvidenceWrite.None;

        // The simulation goes on after an incident is solved, without any work of the learner's.
        if (verdict.IsComplete && evidence.Incident is not null) return EvidenceWrite.None;

        var nextToken = _fullAt - ((Burst - 1) * Interval);
        if (evidence.TakenAt < examEndsAt && examEndsAt - Interval < nextToken) nextToken = examEndsAt.Value - Interval;
        if (evidence.TakenAt < nextToken)
        {
            RetryAt = nextToken;
            return EvidenceWrite.None;
        }

        return EvidenceFingerprint.From(evidence) == _fingerprint ? EvidenceWrite.None : EvidenceWrite.Interim;
    }

    /// <summary>Call it once the write has succeeded, so that a failed one is tried again.</summary>
    public void Record(EvidenceWrite write, LabVerdict verdict, ClusterEvidence evidence)
    {
        if (write == EvidenceWrite.None) return;
        (_states, _fingerprint) = (DescribeStates(verdict), EvidenceFingerprint.From(evidence));
        if (write != EvidenceWrite.Interim) return;

        int tokens = 1 + (_fingerprint.Bytes / BytesPerToken);
        _fullAt = (_fullAt > evidence.TakenAt ? _fullAt : evidence.TakenAt) + (tokens * Interval);
    }

    private static string DescribeStates(LabVerdict verdict) => verdict.Fault is { } fault
        ? fault.Cause.ToString()
        : $"{StoredLossCap.From(verdict)};" + string.Join(',', verdict.Tasks.Select(task =>
            (task.State == TaskState.Holding ? TaskState.Open : task.State, Hundredths: (int)(task.Points * 100))));
}
