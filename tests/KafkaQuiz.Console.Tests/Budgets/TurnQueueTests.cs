using KafkaQuiz.Console.Budgets;

namespace KafkaQuiz.Console.Tests.Budgets;

public sealed class TurnQueueTests
{
    private static readonly TimeSpan Start = TimeSpan.FromHours(1);

    private readonly TurnQueue<string> _queue = new(
        turn => turn.StartsWith("long", StringComparison.Ordinal) ? DemandMeter.ShortCommand : TimeSpan.Zero);

    [Fact]
    public void Without_a_pause_turns_run_in_the_order_of_arrival()
    {
        Add("long 1", "short 1", "long 2", "short 2");

        Assert.Equal(["long 1", "short 1", "long 2", "short 2"], TakeAll(Start));
    }

    [Fact]
    public void During_a_pause_short_commands_pass_long_ones_which_keep_their_order()
    {
        Add("long 1", "short 1", "long 2", "short 2");

        _queue.IsPaused = true;
        Assert.Equal(["short 1", "short 2"], TakeAll(Start));

        _queue.IsPaused = false;
        Assert.Equal(["long 1", "long 2"], TakeAll(Start));
    }

    [Fact]
    public void Short_commands_wait_out_a_pause_once_they_have_used_the_allowance()
    {
        _queue.IsPaused = true;
        _queue.ChargeAllowance(TurnQueue<string>.Allowance - TimeSpan.FromMilliseconds(1), Start);
        Add("short 1");
        Assert.Equal(["short 1"], TakeAll(Start));

        _queue.ChargeAllowance(TimeSpan.FromMilliseconds(2), Start);
        Add("short 2");
        Assert.Empty(TakeAll(Start));

        _queue.IsPaused = false;
        Assert.Equal(["short 2"], TakeAll(Start));
    }

    [Theory]
    [InlineData(9, 0)]
    [InlineData(11, 1)]
    public void The_allowance_comes_back_at_a_hundredth_of_real_time(int secondsLater, int turns)
    {
        _queue.IsPaused = true;
        _queue.ChargeAllowance(TurnQueue<string>.Allowance + TimeSpan.FromMilliseconds(100), Start);
        Add("short");

        Assert.Equal(turns, TakeAll(Start + TimeSpan.FromSeconds(secondsLater)).Count);
    }

    private void Add(params string[] turns) => Array.ForEach(turns, _queue.Add);

    private List<string> TakeAll(TimeSpan now)
    {
        var taken = new List<string>();
        while (_queue.TryTake(now, out string turn)) taken.Add(turn);
        return taken;
    }
}
