using KafkaQuiz.Assessment.Numbers;

namespace KafkaQuiz.Assessment.Tests.Numbers;

public sealed class UnitSpellingTests
{
    [Theory]
    [InlineData("837,050 won", "원", 837_050)]
    [InlineData("837050 KRW", "원", 837_050)]
    [InlineData("876 MB/s", "MB/s", 876)]
    [InlineData("876 MB", "MB/s", 876)]
    [InlineData("876 megabytes per second", "MB/s", 876)]
    [InlineData("876 메가바이트/초", "MB/s", 876)]
    [InlineData("7 brokers", null, 7)]
    [InlineData("2000 Mbit/s", "Gbps", 2)]
    [InlineData("2048 MiB", "GiB", 2)]
    [InlineData("6기가", "GiB", 6)]
    [InlineData("3000 µs", "ms", 3)]
    [InlineData("20m", "min", 20)]
    [InlineData("500 ops/s", "IOPS", 500)]
    [InlineData("3 records", "개", 3)]
    public void A_natural_spelling_of_the_unit_is_read(string typed, string? unit, int value) =>
        Assert.Equal(value, NumberReader.Read(typed, unit).Value);

    [Theory]
    [InlineData("876 Mb/s", "MB/s")]
    [InlineData("876 MB/min", "MB/s")]
    [InlineData("876 GB/s", "MB/s")]
    [InlineData("876 MB/s", "MB")]
    [InlineData("6 GB", "GiB")]
    [InlineData("2 GB/s", "Gbps")]
    [InlineData("2 Gbps", "GB/s")]
    [InlineData("5m", "ms")]
    [InlineData("5 GB", "g")]
    [InlineData("16k", "B")]
    public void Another_unit_is_refused_and_not_guessed(string typed, string unit) => Assert.NotNull(NumberReader.Read(typed, unit).Problem);
}
