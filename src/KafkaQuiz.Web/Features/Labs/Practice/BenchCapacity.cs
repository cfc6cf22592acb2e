using KafkaQuiz.Practice;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>Decides whether this node has room for another practice cluster. Clusters that are still starting count too.</summary>
internal sealed class BenchCapacity(Settings settings, OpenFileReserve files)
{
    private readonly Lock _lock = new();

    /// <summary>The learner of each session that has a slot.</summary>
    private readonly Dictionary<Guid, Guid> _slots = [];

    private long _loadingBytes;

    /// <summary>Its last fifth is kept for small clusters, so that a few performance tests cannot stop everybody's producers.</summary>
    public PracticeMemory Memory { get; } = new(settings.PracticeMemory) { Reserve = settings.PracticeMemory / 5 };

    /// <summary>Idle clusters should be suspended.</summary>
    public bool IsMemoryLow => Memory.Used >= Memory.Limit / 10 * 7;

    /// <summary>New clusters are refused.</summary>
    public bool IsMemoryFull => Memory.Used >= Memory.Limit / 10 * 9 || IsHeapNearlyFull();

    public bool IsFull => IsShortOfResources() || !HasFreeSlot();

    public bool HasAllSlots(Guid learner)
    {
        lock (_lock) return _slots.Values.Count(owner => owner == learner) >= PracticeBenches.MostOfALearner;
    }

    public bool TryTakeSlot(Guid session, Guid learner)
    {
        if (IsShortOfResources()) return false;
        lock (_lock)
        {
            if (!HasFreeSlot() || HasAllSlots(learner)) return false;
            _slots[session] = learner;
            return true;
        }
    }

    public void ReleaseSlot(Guid session)
    {
        lock (_lock) _slots.Remove(session);
    }

    /// <summary>Reserves memory for a saved cluster until <see cref="EndLoading"/>. With nothing else in memory, any cluster fits.</summary>
    public bool TryBeginLoading(long bytes)
    {
        lock (_lock)
        {
            long taken = Memory.Used + _loadingBytes;
            if (taken > 0 && taken + bytes > Memory.Limit) return false;
            _loadingBytes += bytes;
            return true;
        }
    }

    public void EndLoading(long bytes)
    {
        lock (_lock) _loadingBytes -= bytes;
    }

    private bool IsShortOfResources() => !files.HasRoomForLab() || IsMemoryFull;

    private bool HasFreeSlot()
    {
        lock (_lock) return _slots.Count < settings.PracticeClusters;
    }

    /// <summary>For what no budget counts, such as files and transcripts, and for limits that were set too high.</summary>
    private static bool IsHeapNearlyFull()
    {
        var (blocking, background) = (GC.GetGCMemoryInfo(GCKind.FullBlocking), GC.GetGCMemoryInfo(GCKind.Background));
        long alive = (blocking.Index > background.Index ? blocking : background).PromotedBytes;
        return alive > ProcessLimits.Current.Memory / 100 * 85;
    }
}
