using System.Collections.Concurrent;
using Microsoft.Extensions.Time.Testing;

namespace KafkaQuiz.Web.Tests.Hosting;

/// <summary>
/// The clock of a test site. Where a test moves it by days, what a server does every minute is done once, as on a machine that slept, and not ten thousand times.
/// </summary>
internal sealed class SiteTime() : FakeTimeProvider(System.GetUtcNow())
{
    private readonly ConcurrentDictionary<Repeating, TimeSpan> _firstDelays = new();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        period > TimeSpan.Zero ? new Repeating(this, callback, state, dueTime, period) : base.CreateTimer(callback, state, dueTime, period);

    /// <summary>Sets the clock to the real time, also backwards. Repeating timers begin again; others keep the time that they have left.</summary>
    public void Reset()
    {
        AdjustTime(System.GetUtcNow());
        foreach (var (timer, delay) in _firstDelays) timer.Restart(delay);
    }

    private ITimer Once(TimerCallback callback) => base.CreateTimer(callback, null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

    private sealed class Repeating : ITimer
    {
        private readonly SiteTime _time;
        private readonly ITimer _timer;
        private TimeSpan _period;

        public Repeating(SiteTime time, TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            _time = time;
            _period = period;
            _timer = time.Once(_ =>
            {
                callback(state);
                // From the time that the clock shows now, however far it was moved.
                _timer!.Change(_period, Timeout.InfiniteTimeSpan);
            });
            _timer.Change(dueTime, Timeout.InfiniteTimeSpan);
            time._firstDelays[this] = dueTime;
        }

        public void Restart(TimeSpan delay) => _timer.Change(delay, Timeout.InfiniteTimeSpan);

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            _period = period;
            return _timer.Change(dueTime, Timeout.InfiniteTimeSpan);
        }

        public void Dispose()
        {
            _time._firstDelays.TryRemove(this, out _);
            _timer.Dispose();
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
