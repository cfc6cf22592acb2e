namespace KafkaQuiz.Differential.Tests.Banks;

/// <summary>Where the banks say what a setting is when nobody sets it.</summary>
internal static class StatedDefaults
{
    /// <summary>
    /// The question; whose setting it is; the setting; its default as Kafka prints it; the words of the question, or <c>[[blank]]</c> where the right
    /// answer of a blank is the default.
    /// </summary>
    public static readonly (string Question, string Scope, string Setting, string Value, string Words)[] All =
    [
        ("3.1/record-too-large", "producer", "max.request.size", "1048576", "Its default is 1,048,576 bytes."),
        ("3.1/record-too-large", "broker", "message.max.bytes", "1048588", "The broker's default is 1,048,588 bytes"),
        ("3.2/bus-map-is-empty", "broker", "auto.create.topics.enable", "true", "By default (`auto.create.topics.enable=true`)"),
        ("3.5/what-ok-means", "producer", "acks", "all", "This has been the default since Kafka 3.0."),
        ("3.5/one-replica-short", "producer", "delivery.timeout.ms", "120000", "`delivery.timeout.ms` (2 minutes)"),
        ("3.5/answer-within-ten-seconds", "producer", "request.timeout.ms", "30000", "`request.timeout.ms` is 30 seconds by default"),
        ("3.5/five-at-once", "producer", "max.in.flight.requests.per.connection", "5", "With default settings a producer sends up to 5 requests"),
        ("3.5/seconds-of-buffer", "producer", "max.block.ms", "60000", "`max.block.ms` (60 seconds)"),
        ("3.5/failed-to-allocate", "producer", "buffer.memory", "33554432", "33,554,432 bytes is the default of `buffer.memory`"),
        ("3.5/what-you-get-for-free", "producer", "acks", "all", "[[acks]]"),
        ("3.5/what-you-get-for-free", "producer", "enable.idempotence", "true", "[[idem]]"),
        ("3.5/what-you-get-for-free", "producer", "linger.ms", "5", "[[linger]]"),
        ("3.5/what-you-get-for-free", "producer", "compression.type", "none", "[[comp]]"),
        ("4.1/required-settings", "consumer", "auto.offset.reset", "latest", "It defaults to `latest`"),
        ("4.1/required-settings", "consumer", "max.poll.records", "500", "It defaults to 500"),
        ("4.2/fetch-settings", "consumer", "fetch.min.bytes", "1", "The default is 1 byte"),
        ("4.2/fetch-settings", "consumer", "fetch.max.wait.ms", "500", "The default is 500 ms."),
        ("4.2/fetch-settings", "consumer", "max.poll.records", "500", "The default is 500."),
        ("4.3/offsets-of-an-empty-group", "broker", "offsets.retention.minutes", "10080", "`offsets.retention.minutes` is 10080 (7 days)."),
        ("4.4/kicked-out-while-working", "consumer", "max.poll.interval.ms", "300000", "`max.poll.interval.ms` (300 s)"),
        ("4.4/failure-to-takeover", "consumer", "session.timeout.ms", "45000", "It takes 45 seconds"),
        ("4.4/turn-on-kip-848", "consumer", "group.protocol", "classic", "The default is still `classic`"),
        ("4.4/three-timers", "consumer", "heartbeat.interval.ms", "3000", "[[heartbeat]]"),
        ("4.4/three-timers", "consumer", "session.timeout.ms", "45000", "(45000 ms)"),
        ("4.4/three-timers", "consumer", "max.poll.interval.ms", "300000", "(300000 ms)"),
        ("4.6/default-is-auto", "consumer", "enable.auto.commit", "true", "[[auto]]"),
        ("4.6/default-is-auto", "consumer", "auto.commit.interval.ms", "5000", "[[interval]]"),
        ("5.3/when-a-file-begins", "broker", "log.segment.bytes", "1073741824", "That is 1 GB by default."),
        ("5.3/when-a-file-begins", "broker", "log.roll.hours", "168", "That is 7 days by default"),
        ("5.4/back-in-the-isr", "broker", "replica.lag.time.max.ms", "30000", "After 30 seconds (`replica.lag.time.max.ms`)"),
        ("5.4/create-replicated-topic", "broker", "default.replication.factor", "1", "`default.replication.factor` (1)"),
        ("5.4/create-replicated-topic", "broker", "min.insync.replicas", "1", "the default is 1."),
        ("5.4/unclean-election", "broker", "unclean.leader.election.enable", "false", "`unclean.leader.election.enable` is `false` by default"),
        ("5.5/minutes-after-a-restart", "broker", "auto.leader.rebalance.enable", "true", "`auto.leader.rebalance.enable` is on by default"),
        ("5.5/minutes-after-a-restart", "broker", "leader.imbalance.check.interval.seconds", "300", "every 5 minutes the controller looks"),
        ("5.6/one-broker-for-development", "broker", "offsets.topic.replication.factor", "3", "3 is the default."),
        ("6.2/single-node-settings", "broker", "offsets.topic.replication.factor", "3", "With the default of 3 `__consumer_offsets`"),
        ("6.4/tidy-order", "producer", "delivery.timeout.ms", "120000", "It takes 2 minutes."),
        ("7.1/quotes-in-properties", "broker", "log.retention.hours", "168", "168 is the default, 7 days."),
        ("7.1/same-key-twice", "broker", "num.io.threads", "8", "[[io]]"),
        ("7.6/keep-for-ever", "broker", "log.retention.bytes", "-1", "which is unlimited by default"),
        ("7.7/typo-became-a-topic", "broker", "auto.create.topics.enable", "true", "`auto.create.topics.enable` is true by default."),
        ("7.7/what-auto-topics-get", "broker", "num.partitions", "1", "`num.partitions` is 1 by default."),
        ("7.7/what-auto-topics-get", "broker", "default.replication.factor", "1", "`default.replication.factor` is 1 by default as well."),
        ("7.8/photo-too-large", "broker", "log.segment.bytes", "1073741824", "At 1 GB by default"),
        ("7.8/groups-on-one-broker", "broker", "offsets.topic.replication.factor", "3", "requires 3 replicas by default"),
        ("7.8/unclean-for-transfers", "broker", "unclean.leader.election.enable", "false", "keep the default, false."),
        ("7.8/slow-first-poll", "broker", "group.initial.rebalance.delay.ms", "3000", "waits about 3 seconds"),
        ("9.3/compression-on-disk", "topic", "compression.type", "producer", "The topic's default is `producer`"),
        ("9.5/slow-start-after-crash", "broker", "num.recovery.threads.per.data.dir", "2", "The default is 2."),
        ("9.5/twelve-disks-eight-threads", "broker", "num.io.threads", "8", "the default `num.io.threads`, 8"),
        ("9.5/clean-up-check", "broker", "log.retention.check.interval.ms", "300000", "log.retention.check.interval.ms = 300000"),
        ("9.5/clean-up-check", "broker", "log.segment.delete.delay.ms", "60000", "log.segment.delete.delay.ms = 60000"),
        ("9.5/flush-setting-left", "broker", "log.flush.interval.messages", "9223372036854775807", "By default a broker does not flush as records come in"),
    ];
}
