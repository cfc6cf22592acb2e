namespace KafkaQuiz.Data.Tests;

public sealed class StoredTimeTests
{
    private static readonly DateTimeOffset Latest = new(2027, 3, 2, 9, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(-TimeSpan.TicksPerDay)]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(TimeSpan.TicksPerMicrosecond - 1)]
    public void A_clock_that_is_not_a_whole_microsecond_ahead_gives_the_next_microsecond(long ticksAhead) =>
        Assert.Equal(Latest.AddMicroseconds(1), StoredTime.After(Latest, Latest.AddTicks(ticksAhead)));

    [Fact]
    public void A_clock_that_is_ahead_is_taken_as_it_is() =>
        Assert.Equal(Latest.AddSeconds(1), StoredTime.After(Latest, Latest.AddSeconds(1)));

    [Fact]
    public void The_first_row_gets_the_clock_s_time() => Assert.Equal(Latest, StoredTime.After(null, Latest));
}
