using System.Threading.Channels;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>The open pages of a watched session, and the verdict that they show. Not thread-safe: its watch holds a lock.</summary>
internal sealed class WatchPages(TimeProvider time)
{
    private readonly List<Channel<LabVerdict>> _readers = [];
    private DateTimeOffset? _heardAt;

    /// <summary>Null while no page is open, because a page that opens gets a new verdict.</summary>
    private LabVerdict? _verdict;

    private string? _shown;

    /// <summary>Whether a page reads the verdicts, or a hidden one has lately said that it is open.</summary>
    public bool IsOpen => HasReaders || _heardAt + LabWatch.Outlasts >= time.GetUtcNow();

    public bool HasReaders => _readers.Count > 0;

    public void Keep()
    {
        if (!IsOpen) (_verdict, _shown) = (null, null);
        _heardAt = time.GetUtcNow();
    }

    public void Add(Channel<LabVerdict> reader)
    {
        Keep();
        _readers.Add(reader);
        if (_verdict is { } present) reader.Writer.TryWrite(present);
    }

    public void Remove(Channel<LabVerdict> reader)
    {
        _readers.Remove(reader);
        _heardAt = time.GetUtcNow();
    }

    /// <summary>Sends a verdict to the readers, unless it would look the same to them as the last one.</summary>
    public void Show(LabVerdict verdict)
    {
        if (!IsOpen || ReferenceEquals(verdict, _verdict)) return;
        _verdict = verdict;
        string shown = VerdictJson.Write(WithoutTimes(verdict));
        if (shown == _shown) return;

        _shown = shown;
        foreach (var reader in _readers) reader.Writer.TryWrite(verdict);
    }

    public void Close()
    {
        foreach (var reader in _readers) reader.Writer.TryComplete();
    }

    /// <summary>The times of a verdict's readings differ in every snapshot.</summary>
    private static LabVerdict WithoutTimes(LabVerdict verdict) =>
        verdict with { TakenAt = default, Tasks = [.. verdict.Tasks.Select(WithoutTimes)] };

    private static TaskVerdict WithoutTimes(TaskVerdict task)
    {
        var parts = task.Check.Parts.Select(part => part with { Source = null, Parts = [] });
        return task with { HoldLeft = null, Check = task.Check with { Source = null, Parts = [.. parts] } };
    }
}
