using static KafkaQuiz.Exchange.Tests.Imports;

namespace KafkaQuiz.Exchange.Tests;

public sealed class TypedKeyTests
{
    [Theory]
    [InlineData("12개", "12|12개|열두 개입니다", "120")]
    [InlineData("총 3대", "3|3대|3개", "4대")]
    [InlineData("500 ms", "500|0.5초", "500초")]
    [InlineData("3 brokers", "3|three brokers", "2")]
    [InlineData("2PC", "2pc", "2")]
    [InlineData("컨슈머 그룹", "컨슈머그룹", "그룹")]
    [InlineData("ISR(In-Sync Replicas)", "ISR|in-sync replicas|ISR (In-Sync Replicas)", "Replicas")]
    [InlineData("Log End Offset (LEO)", "leo|log end offset", "offset")]
    [InlineData("오프셋(Offset)", "오프셋|offset|offset(오프셋)", "오프셋(lag)")]
    [InlineData("리더 또는 대표(leader, primary)", "리더|대표|primary", "또는")]
    [InlineData("all (-1도 정답)", "all|-1", "1")]
    [InlineData("파티션입니다.", "파티션", "토픽")]
    [InlineData("poll(timeout)", "poll(timeout)", "poll|timeout")]
    [InlineData("O(n log n)", "O(n log n)", "O")]
    [InlineData("TCP/IP", "tcp/ip", "TCP")]
    public void A_key_becomes_the_answers_that_it_means(string key, string right, string wrong)
    {
        foreach (string source in new[] { $"1. 알맞은 답을 쓰시오.\n정답: {key}", $"문제,정답\n알맞은 답을 쓰시오.,\"{key}\"" })
        {
            var item = Assert.Single(Read(source).Items);
            Assert.Empty(item.Doubts);
            Assert.All(right.Split('|'), typed => Assert.Equal(1, Grade(item.Question!, typed)));
            Assert.All(wrong.Split('|'), typed => Assert.Equal(0, Grade(item.Question!, typed)));
        }
    }

    [Theory]
    [InlineData("delete(기본값)")]
    [InlineData("리더(팔로워는 복제만 함)")]
    [InlineData("12개(4×3)")]
    [InlineData("all or nothing")]
    [InlineData("gzip, lz4")]
    [InlineData("리더/팔로워")]
    [InlineData("키와 값 및 헤더")]
    [InlineData("3~5개")]
    [InlineData("다음에 읽을 레코드의 위치")]
    public void A_key_that_may_mean_several_things_is_doubtful(string key) =>
        Assert.True(Assert.Single(Read($"1. 알맞은 답을 쓰시오.\n정답: {key}").Items).NeedsConfirmation);

    [Theory]
    [InlineData("b) 또는 d)")]
    [InlineData("b or d")]
    [InlineData("(b) 혹은 (d)")]
    [InlineData("b) 나 d)")]
    [InlineData("b) (d도 인정)")]
    [InlineData("b) acks=all 또는 d) acks=-1")]
    public void A_key_that_allows_either_choice_is_never_published_silently(string key)
    {
        var item = Assert.Single(Read($"1. ISR 전체를 기다리는 설정은?\na) acks=0\nb) acks=all\nc) acks=1\nd) acks=-1\n정답: {key}").Items);
        Assert.True(item.NeedsConfirmation || item.SkipReason is not null, Summarize(item));
    }
}
