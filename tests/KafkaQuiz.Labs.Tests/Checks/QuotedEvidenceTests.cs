using System.Globalization;
using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Labs.Tests.Checks;

/// <summary>The evidence of a diagnosis, as people write it.</summary>
public sealed class QuotedEvidenceTests
{
    [Theory]
    [InlineData("shrunken-isr", "partitions 3 4 8 9 (min.insync.replicas=2)", "3 4 8 9")]
    [InlineData("shrunken-isr", "partitions 3 and 4, because broker 2 is down since 03:15", "3 4")]
    [InlineData("shrunken-isr", "transfers-3, transfers-8: ISR 1 < min.insync.replicas 2", "3 8")]
    [InlineData("shrunken-isr", "4 of 10 partitions (3, 5, 8, 9)", "3 5 8 9")]
    [InlineData("shrunken-isr", "0-2, 5 (only 1 in sync)", "0 1 2 5")]
    [InlineData("shrunken-isr", "under min ISR: 3, 4", "3 4")]
    [InlineData("shrunken-isr", "Topic: t Partition: 3 Leader: 1 Replicas: 1,2 Isr: 1 Elr: 2", "3")]
    [InlineData("shrunken-isr", "2번 브로커가 죽어서 0, 3, 4번 파티션의 ISR이 1", "0 3 4")]
    [InlineData("shrunken-isr", "브로커 2 다운, 파티션 0, 3 (총 2개)", "0 3")]
    [InlineData("lost-quorum", "nodes 1, 2 and 4 were down, so 3 of 5 voters", "1 2 4")]
    [InlineData("lost-quorum", "5대 중 3대: 1, 2, 4번 노드", "1 2 4")]
    [InlineData("piled-leaders", "broker 2 (9 partitions), capped at 100/min", "2 9")]
    [InlineData("partitions-added", "3 → 8 partitions at 11:42 (32 minutes before the ticket)", "3 8")]
    [InlineData("poison-record", "[2026-12-28 11:42:05,120] ERROR the record of orders-2 at offset 1,204", "2 1204")]
    [InlineData("poison-record", "2,204", "2 204")]
    [InlineData("rebalance-loop", "max.poll.interval.ms=45000 with max.poll.records=150", "45000")]
    [InlineData("poison-record", "2 204", "2 204")]
    [InlineData("poison-record", "2 1 204", "2 1204")]
    [InlineData("poison-record", "2 120,204", "2 120204")]
    [InlineData("oversized-records", "1 048 588 bytes", "1048588")]
    [InlineData("oversized-records", "max.message.bytes=262\u00A0144", "262144")]
    [InlineData("oversized-records", "262\u202F144바이트", "262144")]
    [InlineData("oversized-records", "1'048'588, with batch.size=16 384", "1048588")]
    [InlineData("short-retention", "250_000", "250000")]
    [InlineData("rebalance-loop", "45 000 ms", "45000")]
    [InlineData("rebalance-loop", "45초", "45000")]
    [InlineData("short-retention", "4 min 10 s", "250000")]
    [InlineData("too-few-consumers", "1,085 ms per record, 1 instance for 6 partitions", "1085")]
    [InlineData("hot-key", "c-4711 (68% of the traffic, partition 3)", "4711")]
    public void Numbers_about_something_else_are_not_taken_for_evidence(string cause, string typed, string values)
    {
        Assert.Equal(values, string.Join(' ', IncidentDiagnosis.ReadNumbers(cause, typed)!));
        Assert.True(QuotedEvidence.Matches(cause, typed, values.Split(' ')));
    }

    [Theory]
    [InlineData("piled-leaders", "broker {0} led {1} partitions", "2 9")]
    [InlineData("piled-leaders", "{1} partitions on node {0}", "2 9")]
    [InlineData("piled-leaders", "broker {0}, {1}", "2 9")]
    [InlineData("piled-leaders", "broker {0} partitions {1}", "2 9")]
    [InlineData("piled-leaders", "{1} Leader: {0}", "2 9")]
    [InlineData("piled-leaders", "id={0}, count={1}", "2 9")]
    [InlineData("piled-leaders", "{0}번 브로커가 파티션 {1}개의 리더", "2 9")]
    [InlineData("piled-leaders", "브로커 {0}, 리더 {1}개", "3 12")]
    [InlineData("poison-record", "orders-{0} at offset {1}", "2 1204")]
    [InlineData("poison-record", "offset {1} of partition {0}", "2 204")]
    [InlineData("poison-record", "{0}번 파티션 {1}번 오프셋", "2 204")]
    [InlineData("partitions-added", "from {0} to {1}", "3 8")]
    [InlineData("partitions-added", "{0}개에서 {1}개로", "3 8")]
    public void Two_values_may_not_change_places(string cause, string format, string values)
    {
        string[] expected = values.Split(' ');
        bool Matches(string first, string second) =>
            QuotedEvidence.Matches(cause, string.Format(CultureInfo.InvariantCulture, format, first, second), expected);

        Assert.True(Matches(expected[0], expected[1]));
        Assert.False(Matches(expected[1], expected[0]));
    }

    [Theory]
    [InlineData("piled-leaders", "9 2", "2 9")]
    [InlineData("piled-leaders", "broker 3 led 3 partitions", "3 3")]
    [InlineData("partitions-added", "8 partitions, up from 3", "3 8")]
    public void Values_whose_words_do_not_contradict_them_may_come_in_any_order(string cause, string typed, string values) =>
        Assert.True(QuotedEvidence.Matches(cause, typed, values.Split(' ')));

    [Theory]
    [InlineData("wrong-listener", "kafka-x7.internal:9094 (id: 2 rack: null) in server-2.properties", "kafka-x7.internal kafka-x7")]
    [InlineData("typo-topic", "page-vists instead of page-visits (auto-created, 1 partition)", "page-vists")]
    [InlineData("key-missing", "order-api 2.14.3 (was 2.8.1)", "2.14.3")]
    [InlineData("idle-consumers", "rewards-b, rewards-c, rewards-d have 0 partitions", "rewards-b rewards-c rewards-d")]
    public void A_name_is_found_in_a_sentence(string cause, string typed, string values) =>
        Assert.True(QuotedEvidence.Matches(cause, typed, values.Split(' ')));

    [Theory]
    [InlineData("shrunken-isr", "partitions 0-9", "3 4 8 9")]
    [InlineData("shrunken-isr", "partitions 2 3 4 8 9", "3 4 8 9")]
    [InlineData("shrunken-isr", "partitions 3 4 8 (min.insync.replicas=2)", "3 4 8 9")]
    [InlineData("lost-quorum", "nodes 1 2 3 (or 1 2 4, or 1 2 5)", "1 2 4")]
    [InlineData("oversized-records", "262 143 262 144 262 145", "262144")]
    [InlineData("rebalance-loop", "44 s, 45 s or 46 s", "45000")]
    [InlineData("key-missing", "2.14.1 2.14.2 2.14.3", "2.14.3")]
    [InlineData("idle-consumers", "rewards-b rewards-x rewards-z", "rewards-b rewards-c")]
    public void Wrong_values_and_lists_of_guesses_are_refused(string cause, string typed, string values) =>
        Assert.False(QuotedEvidence.Matches(cause, typed, values.Split(' ')));
}
