using KafkaQuiz.Console.Budgets;

namespace KafkaQuiz.Console.Tests.Budgets;

public sealed class PacingTests
{
    private static readonly TimeSpan Max = TimeSpan.FromSeconds(30);

    [Theory]
    [InlineData(50, true, false)]
    [InlineData(51, true, true)]
    [InlineData(300, false, false)]
    [InlineData(301, false, true)]
    public void An_ordinary_command_is_never_paced_a_burst_only_on_a_busy_server_and_a_long_one_always(int used, bool isBusy, bool isPaced)
    {
        var demand = new DemandMeter().Add(new TurnCost(Ms(used), IsServerBusy: isBusy), idle: TimeSpan.Zero, Max);

        Assert.Equal(isPaced, DemandMeter.IsPaced(demand, isBusy));
    }

    [Theory]
    [InlineData(false, 2)]
    [InlineData(true, 5)]
    public void Allocations_count_only_on_a_busy_server(bool isBusy, int total) =>
        Assert.Equal(Ms(total), new TurnCost(Ms(2), AllocatedBytes: 3_000_000, isBusy).Total);

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public void A_producer_that_mostly_waits_for_its_broker_is_a_long_computation_only_on_a_busy_server(bool isBusy, bool isSustained)
    {
        var batch = new TurnCost(Ms(1), AllocatedBytes: 1_000_000, isBusy);

        Assert.Equal(isSustained ? CpuDemand.Sustained : CpuDemand.Low, Repeat(batch, idle: Ms(50)));
    }

    [Fact]
    public void Idle_consumers_and_typed_commands_stay_ordinary_on_a_busy_server()
    {
        Assert.Equal(CpuDemand.Low, Repeat(new TurnCost(Ms(0.2), AllocatedBytes: 10_000, IsServerBusy: true), idle: Ms(200)));
        Assert.Equal(CpuDemand.Low, Repeat(new TurnCost(Ms(10), AllocatedBytes: 2_000_000, IsServerBusy: true), idle: Ms(2000)));
    }

    [Fact]
    public void Those_who_share_cores_pause_one_behind_the_other_for_at_most_two_seconds()
    {
        var share = new CpuShare();
        double Book(int used, int now) => share.Book(Ms(used), cores: 0.25, Ms(now)).TotalMilliseconds;

        Assert.Equal([15, 35, 45, 2000, 15], [Book(5, now: 0), Book(5, now: 0), Book(5, now: 10), Book(900, now: 10), Book(5, now: 3000)]);
    }

    [Fact]
    public void One_long_wait_for_a_thread_does_not_make_the_server_busy() =>
        Assert.Equal(ServerLoad.Idle, new LoadMeter().Add(Ms(1000), hasBacklog: false, now: Ms(1000)));

    [Theory]
    [InlineData(4, false)]
    [InlineData(8, true)]
    public void The_server_is_busy_while_turns_wait_more_than_five_milliseconds_and_not_after_a_rest(int wait, bool isBusy)
    {
        var meter = AfterWaitsOf(Ms(wait));

        Assert.Equal(isBusy ? ServerLoad.Busy : ServerLoad.Idle, meter.Add(TimeSpan.Zero, hasBacklog: false, now: Ms(200)));
        Assert.Equal(ServerLoad.Idle, meter.Add(TimeSpan.Zero, hasBacklog: false, now: Ms(2000)));
    }

    [Fact]
    public void A_backlog_without_long_waits_counts_only_while_it_lasts()
    {
        var meter = AfterWaitsOf(TimeSpan.Zero);

        Assert.Equal(ServerLoad.Busy, meter.Add(TimeSpan.Zero, hasBacklog: true, now: Ms(200)));
        Assert.Equal(ServerLoad.Idle, meter.Add(TimeSpan.Zero, hasBacklog: false, now: Ms(201)));
    }

    [Fact]
    public void A_backlog_with_long_waits_makes_the_server_crowded_for_twenty_seconds()
    {
        var meter = AfterWaitsOf(Ms(8));

        Assert.Equal(ServerLoad.Crowded, meter.Add(Ms(8), hasBacklog: true, now: Ms(200)));
        Assert.Equal(ServerLoad.Crowded, meter.Add(TimeSpan.Zero, hasBacklog: false, now: Ms(20_199)));
        Assert.Equal(ServerLoad.Idle, meter.Add(TimeSpan.Zero, hasBacklog: false, now: Ms(20_200)));
    }

    private static LoadMeter AfterWaitsOf(TimeSpan wait)
    {
        var meter = new LoadMeter();
        for (int turn = 0; turn < 200; turn++) meter.Add(wait, hasBacklog: false, now: Ms(turn));
        return meter;
    }

    private static TimeSpan Ms(double milliseconds) => TimeSpan.FromMilliseconds(milliseconds);

    private static CpuDemand Repeat(TurnCost turn, TimeSpan idle)
    {
        var meter = new DemandMeter();
        for (int round = 0; round < 1000; round++) meter.Add(turn, idle, Max);
        return meter.Add(turn, idle, Max);
    }
}
