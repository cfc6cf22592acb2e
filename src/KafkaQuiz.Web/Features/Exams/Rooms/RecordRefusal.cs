using KafkaQuiz.Data.Writing;
using Microsoft.Extensions.Caching.Memory;

namespace KafkaQuiz.Web.Features.Exams.Rooms;

/// <summary>Records that an exam turned a learner away, so that the live view on any node can tell the proctor.</summary>
internal sealed class RecordRefusal(IDurableWriter writer, TimeProvider time) : IDisposable
{
    /// <summary>A page that keeps retrying its answers must not cause a write each time.</summary>
    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(10);

    private readonly MemoryCache _recordedAt = new(new MemoryCacheOptions());

    public async Task HandleAsync(Guid exam, Guid user, RefusalCause cause, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var key = (exam, user, cause);
        if (_recordedAt.TryGetValue(key, out DateTimeOffset last) && now - last < MinInterval) return;
        _recordedAt.Set(key, now, MinInterval);
        await writer.WriteReadCommittedAsync(database => ExamRefusal.RecordAsync(database, exam, user, cause, now), cancellationToken);
    }

    public void Dispose() => _recordedAt.Dispose();
}
