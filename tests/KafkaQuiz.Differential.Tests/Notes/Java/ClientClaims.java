import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.stream.IntStream;
import kafka.docker.KafkaDockerWrapper$;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.storage.internals.log.OffsetIndex;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.WriterAppender;
import org.apache.logging.log4j.core.layout.PatternLayout;
import scala.collection.immutable.Map$;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Tries what the notes say about the Java client and prints what it sees, as lines of "name=value". ClientClaimTests holds the expected
 * values. Everything that must happen is waited for, so nothing depends on the speed of the machine.
 * Run: java -cp "$KAFKA_HOME/libs/*" ClientClaims.java SERVER SECONDS
 * The server is a single, empty node that does not create topics automatically.
 */
public class ClientClaims {
    private static final int NEVER = 1_000_000;
    private static final Duration MOMENT = Duration.ofMillis(20);
    private static final String KILOBYTE = "x".repeat(1000);

    private static String server;
    private static Admin admin;

    public static void main(String[] arguments) throws Exception {
        // Otherwise log4j configures the class loader of this source file, and not that of Kafka.
        System.setProperty("log4j2.contextSelector", "org.apache.logging.log4j.core.selector.BasicContextSelector");
        server = arguments[0];
        // If something never happens, the output so far shows what.
        CompletableFuture.delayedExecutor(Long.parseLong(arguments[1]), TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(0));
        admin = Admin.create(settings("default.api.timeout.ms", NEVER));
        List<Step> steps = List.of(
            ClientClaims::records, ClientClaims::keys, ClientClaims::noKeys, ClientClaims::ownChoice, ClientClaims::sending,
            ClientClaims::threads, ClientClaims::batches, ClientClaims::failures, ClientClaims::positions, ClientClaims::resets,
            ClientClaims::polling, ClientClaims::autoCommit, ClientClaims::members, ClientClaims::assignors, ClientClaims::rebalances,
            ClientClaims::shareGroup, ClientClaims::variables, ClientClaims::acrossPartitions, ClientClaims::commitRetries,
            ClientClaims::index, ClientClaims::leaderOnly, ClientClaims::codecs, ClientClaims::spread, ClientClaims::sessionChecks);
        for (Step step : steps) {
            try {
                step.run();
            } catch (Exception unexpected) {
                unexpected.printStackTrace(System.out);
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static void records() throws Exception {
        String topic = topic("records", 1);
        long before = System.currentTimeMillis();
        try (var first = producer(); var second = producer()) {
            var record = new ProducerRecord<>(topic, "A-12", "booked");
            record.headers().add("trace", new byte[] {7});
            first.send(record).get();
            second.send(new ProducerRecord<>(topic, null, before - 60_000, null, "earlier")).get();
            first.send(new ProducerRecord<>(topic, null)).get();
        }
        try (var consumer = reader(topic, 0)) {
            var read = take(consumer, 3);
            see("records", read.stream().map(record -> record.offset() + " " + record.key() + " " + record.value()).toList());
            see("header", read.get(0).headers().lastHeader("trace").value()[0]);
            long stamp = read.get(0).timestamp();
            see("timestamp is the time of sending", before <= stamp && stamp <= System.currentTimeMillis());
            see("own timestamp", read.get(1).timestamp() - before);
        }
        see("no topic", thrown(() -> new ProducerRecord<>(null, "value")));
    }

    private static void keys() throws Exception {
        String topic = topic("trucks", 3);
        see("hash of truck-7", Utils.toPositive(Utils.murmur2("truck-7".getBytes(StandardCharsets.UTF_8))));
        try (var producer = producer()) {
            for (String key : List.of("truck-7", "truck-12", "truck-8", "truck-3"))
                see("partitions of " + key, new TreeSet<>(partitions(producer, topic, null, key, 100)));
            see("partitions that the empty key uses", new TreeSet<>(partitions(producer, topic, null, "", 200)).size());
        }

        admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(4))).all().get();
        until(() -> end(topic, 3) == 0);
        try (var producer = producer()) {
            producer.send(new ProducerRecord<>(topic, "truck-12", "new")).get();
        }
        for (int partition : List.of(1, 2)) {
            try (var consumer = reader(topic, partition)) {
                var read = take(consumer, (int) end(topic, partition));
                see("truck-12 in partition " + partition, read.stream().filter(record -> record.key().equals("truck-12")).count());
            }
        }

        String wide = topic("sevens", 5);
        try (var numbers = new KafkaProducer<>(settings(), new IntegerSerializer(), new StringSerializer()); var texts = producer()) {
            int ofNumber = numbers.send(new ProducerRecord<>(wide, 7, "")).get().partition();
            see("7 goes where \"7\" goes", ofNumber == texts.send(new ProducerRecord<>(wide, "7", "")).get().partition());
        }
    }

    private static void noKeys() throws Exception {
        String topic = topic("keyless", 3);
        var all = new ArrayList<Integer>();
        try (var producer = producer()) {
            until(() -> all.addAll(partitions(producer, topic, null, null, 200)) && Set.copyOf(all).size() == 3);
        }
        int shortest = Integer.MAX_VALUE;
        for (int start = 0, at = 1; at < all.size(); at++) {
            if (!all.get(at).equals(all.get(start))) {
                shortest = Math.min(shortest, at - start);
                start = at;
            }
        }
        see("fewest kilobytes before a switch", shortest);
    }

    private static void ownChoice() throws Exception {
        String topic = topic("chosen", 3);
        try (var producer = producer("partitioner.class", RoundRobinPartitioner.class)) {
            see("round robin with a key", partitions(producer, topic, null, "truck-7", 6));
            see("round robin with a partition", partitions(producer, topic, 2, "truck-7", 3));
        }
        try (var producer = producer("partitioner.ignore.keys", true)) {
            until(() -> partitions(producer, topic, null, "truck-7", 100).contains(1));
        }
        try (var consumer = reader(topic, 1)) {
            consumer.seek(new TopicPartition(topic, 1), end(topic, 1) - 1);
            see("ignored key in partition 1", take(consumer, 1).get(0).key());
        }
    }

    private static void sending() throws Exception {
        String topic = topic("sending", 1);
        var producer = lingering();
        var result = producer.send(new ProducerRecord<>(topic, "flushed"));
        see("after send", result.isDone() + " " + end(topic, 0));
        producer.flush();
        see("after flush", result.isDone() + " " + end(topic, 0));
        result = producer.send(new ProducerRecord<>(topic, "closed"));
        producer.close();
        see("after close", result.isDone() + " " + end(topic, 0));
        see("send after close", thrown(() -> producer.send(new ProducerRecord<>(topic, "late"))));

        try (var shared = producer()) {
            IntStream.range(0, 4).mapToObj(number -> CompletableFuture.runAsync(
                () -> shared.send(new ProducerRecord<>(topic, "shared")), work -> new Thread(work).start()))
                .toList().forEach(CompletableFuture::join);
        }
        see("after four threads", end(topic, 0));
    }

    private static void threads() throws Exception {
        String topic = topic("threads", 1);
        Serializer<String> serializer = (name, value) -> {
            see("thread of the serializer", Thread.currentThread().getName());
            return value.getBytes(StandardCharsets.UTF_8);
        };
        var settings = settings("client.id", "p", "buffer.memory", 65_536, "max.block.ms", 200);
        var offsets = new CopyOnWriteArrayList<Long>();
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), serializer)) {
            until(() -> !producer.partitionsFor(topic).isEmpty());
            var entered = new CompletableFuture<String>();
            var release = new CompletableFuture<Void>();
            producer.send(new ProducerRecord<>(topic, "first"), (metadata, error) -> {
                entered.complete(Thread.currentThread().getName());
                release.join();
            });
            see("thread of the callback", entered.get());

            Future<RecordMetadata> last;
            do {
                last = producer.send(new ProducerRecord<>(topic, "x".repeat(10_000)), (metadata, error) -> {
                    if (error == null)
                        offsets.add(metadata.offset());
                });
            } while (!last.isDone());
            see("stored while a callback waits", end(topic, 0));
            see("full buffer", thrown(last::get));
            release.complete(null);
        }
        see("offsets in the order of the callbacks", offsets);
    }

    private static void batches() throws Exception {
        String topic = topic("full-batch", 1);
        try (var producer = lingering()) {
            var results = IntStream.range(0, 20).mapToObj(number -> producer.send(new ProducerRecord<>(topic, KILOBYTE))).toList();
            results.get(0).get();
            see("kilobytes that left a lingering producer", end(topic, 0));
        }

        String three = topic("one-request", 3);
        try (var producer = lingering()) {
            for (int partition = 0; partition < 3; partition++)
                producer.send(new ProducerRecord<>(three, partition, null, "one"));
            producer.flush();
            see("records per request", metric(producer.metrics(), "records-per-request-avg"));
        }

        try (var together = lingering("compression.type", "gzip"); var single = producer("compression.type", "gzip")) {
            topic("together", 1);
            topic("single", 1);
            for (int stop = 0; stop < 10; stop++) {
                together.send(new ProducerRecord<>("together", "the position of bus 7 at stop " + stop));
                single.send(new ProducerRecord<>("single", "the position of bus 7 at stop " + stop)).get();
            }
        }
    }

    /** The records of the figure in note 3.5. Their timestamps are fixed too, since they are part of the batch. */
    private static void codecs() throws Exception {
        for (String codec : List.of("none", "lz4", "gzip", "zstd")) {
            String topic = topic("positions-" + codec, 1, "retention.ms", "-1");
            var random = new Random(1);
            try (var producer = lingering("compression.type", codec)) {
                for (int number = 0; number < 100; number++) {
                    long time = 1_800_000_000L + number;
                    String bus = "bus-" + (1000 + random.nextInt(20));
                    String position = String.format(
                        Locale.ROOT,
                        "{\"busId\":\"%s\",\"route\":\"472\",\"latitude\":37.5%04d,\"longitude\":127.0%04d,\"speed\":%d,"
                            + "\"status\":\"IN_SERVICE\",\"timestamp\":%d}",
                        bus, random.nextInt(10_000), random.nextInt(10_000), random.nextInt(60), time);
                    producer.send(new ProducerRecord<>(topic, null, (long) number, bus, position));
                }
            }
        }
    }

    private static void spread() throws Exception {
        for (int partitions : List.of(1, 10)) {
            String topic = topic("spread-" + partitions, partitions);
            try (var producer = lingering()) {
                for (int key = 0; key < 100; key++)
                    producer.send(new ProducerRecord<>(topic, "bus-" + key, "here"));
            }
        }
    }

    /** The period is no setting, and Kafka does not log it. */
    private static void sessionChecks() throws Exception {
        var period = QuorumController.class.getDeclaredMethod("maybeFenceStaleBrokerPeriodNs", long.class);
        period.setAccessible(true);
        see("milliseconds between checks of 9-second sessions", (long) period.invoke(null, 9_000_000_000L) / 1_000_000);
    }

    private static void failures() throws Exception {
        String topic = topic("failures", 1, "max.message.bytes", "500");
        try (var producer = new KafkaProducer<String, Object>(
                settings("key.serializer", StringSerializer.class, "value.serializer", StringSerializer.class))) {
            see("wrong serializer", thrown(() -> producer.send(new ProducerRecord<>(topic, 7))));
            var called = new CompletableFuture<String>();
            producer.send(new ProducerRecord<>(topic, KILOBYTE), (metadata, error) -> called.complete(metadata.offset() + " " + error));
            see("callback after a failure", called.get());
        }
        try (var producer = producer("max.block.ms", 200)) {
            until(() -> !producer.partitionsFor(topic).isEmpty());
            see("missing topic", thrown(() -> producer.send(new ProducerRecord<>("missing", "value")).get()));
            see("missing partition", thrown(() -> producer.send(new ProducerRecord<>(topic, 5, null, "value")).get()));
        }
        // A socket that is bound and does not listen keeps everybody else from the port.
        try (var closed = new Socket()) {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            try (var producer = producer("bootstrap.servers", "127.0.0.1:" + closed.getLocalPort() + "," + server)) {
                see("offset with one of two addresses down", producer.send(new ProducerRecord<>(topic, "value")).get().offset());
            }
        }
    }

    private static void positions() throws Exception {
        String topic = filled("votes", 8);
        try (var consumer = member("tally", topic, "max.poll.records", 1)) {
            see("first five", offsets(consumer, 5));
            consumer.commitSync();
            see("without a further commit", offsets(consumer, 2));
        }
        try (var consumer = member("tally", topic, "auto.offset.reset", "latest")) {
            see("after a restart", offsets(consumer, 3));
        }
        try (var consumer = member("audit", topic)) {
            see("another group", offsets(consumer, 8));
            consumer.commitSync();
        }
        see("state without members", admin.describeConsumerGroups(List.of("audit")).all().get().get("audit").groupState());
        see("commit of the empty group", committed("audit", topic));
        admin.deleteConsumerGroups(List.of("audit")).all().get();
        see("commit of the deleted group", committed("audit", topic));
    }

    private static void resets() throws Exception {
        String topic = filled("resets", 8);
        var partition = new TopicPartition(topic, 0);
        for (String reset : List.of("earliest", "latest")) {
            try (var consumer = consumer("group.id", "new-" + reset, "auto.offset.reset", reset)) {
                consumer.assign(List.of(partition));
                see("start with " + reset, consumer.position(partition));
            }
        }
        admin.alterConsumerGroupOffsets("overtaken", Map.of(partition, new OffsetAndMetadata(1))).all().get();
        admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(4))).all().get();
        try (var consumer = member("overtaken", topic)) {
            see("start after the committed record was deleted", offsets(consumer, 1).get(0));
        }
    }

    private static void polling() throws Exception {
        String topic = filled("polled", 8);
        var self = new CompletableFuture<KafkaConsumer<String, String>>();
        // A deserializer runs inside poll(), so the other thread is certain to find the consumer in use.
        Deserializer<String> deserializer = (name, bytes) -> {
            see("call from another thread", CompletableFuture.supplyAsync(() -> thrown(() -> self.join().assignment())).join());
            return "";
        };
        var settings = consumerSettings("group.id", "pollers", "max.poll.records", 3);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), deserializer)) {
            self.complete(consumer);
            consumer.subscribe(List.of(topic));
            see("group before the first poll", thrown(() -> admin.describeConsumerGroups(List.of("pollers")).all().get()));
            var sizes = new ArrayList<Integer>();
            until(() -> sizes.add(consumer.poll(MOMENT).count()) && sizes.stream().mapToInt(size -> size).sum() == 8);
            see("most records of a poll", Collections.max(sizes));
            see("records per fetch", metric(consumer.metrics(), "records-per-request-avg"));

            var answered = new CompletableFuture<Void>();
            consumer.commitAsync((offsets, error) -> answered.complete(null));
            see("answered when commitAsync returns", answered.isDone());
            consumer.commitSync();
            see("committed when commitSync returns", committed("pollers", topic));

            CompletableFuture.runAsync(consumer::wakeup).join();
            see("poll after wakeup", thrown(() -> consumer.poll(Duration.ofMillis(NEVER))));
        }
    }

    private static void autoCommit() throws Exception {
        String topic = filled("auto", 8);
        try (var consumer = member("auto", topic, "enable.auto.commit", true, "auto.commit.interval.ms", 1, "max.poll.records", 2)) {
            take(consumer, 2);
            see("committed before the next poll", Math.max(0, committed("auto", topic)));
            consumer.pause(consumer.assignment());
            until(() -> consumer.poll(MOMENT).isEmpty() && committed("auto", topic) > 0);
            see("committed by later polls", committed("auto", topic));
        }
    }

    private static void members() throws Exception {
        String topic = topic("loans", 3);
        var group = new ArrayList<KafkaConsumer<String, String>>();
        for (String name : List.of("A", "B", "C", "D"))
            group.add(member("reminders", topic, "client.id", name));
        settle("reminders", group, 3);
        see("four members", owners(group));
        try (var other = member("statistics", topic)) {
            settle("statistics", List.of(other), 3);
            see("the other group", owners(List.of(other)));
        }
        group.remove(0).close();
        settle("reminders", group, 3);
        see("after one left", owners(group));
        group.forEach(KafkaConsumer::close);
    }

    private static void assignors() throws Exception {
        var topics = List.of(topic("cars", 3), topic("trips", 3));
        for (Class<?> assignor : List.of(RangeAssignor.class, RoundRobinAssignor.class)) {
            String name = assignor.getSimpleName();
            var group = new ArrayList<KafkaConsumer<String, String>>();
            for (String id : List.of("A", "B")) {
                group.add(consumer("group.id", name, "client.id", id, "partition.assignment.strategy", assignor.getName()));
                group.get(group.size() - 1).subscribe(topics);
            }
            settle(name, group, 6);
            see(name, owners(group));
            group.forEach(KafkaConsumer::close);
        }
    }

    private static void rebalances() throws Exception {
        String topic = topic("rides", 4);
        var assignors = List.of(RangeAssignor.class, RoundRobinAssignor.class, StickyAssignor.class, CooperativeStickyAssignor.class);
        for (Class<?> assignor : assignors)
            secondJoins(topic, assignor.getSimpleName(), "partition.assignment.strategy", assignor.getName());
        secondJoins(topic, "the new protocol", "group.protocol", "consumer");

        try (var first = member("static", topic, "group.instance.id", "a")) {
            int generation;
            try (var second = member("static", topic, "group.instance.id", "b")) {
                settle("static", List.of(first, second), 4);
                generation = second.groupMetadata().generationId();
            }
            try (var again = member("static", topic, "group.instance.id", "b")) {
                settle("static", List.of(first, again), 4);
                see("rebalances for a restart with a fixed name", again.groupMetadata().generationId() - generation);
            }
        }
    }

    private static void secondJoins(String topic, String name, String setting, String value) throws Exception {
        String group = name + " joined";
        var revoked = new TreeSet<Integer>();
        try (var first = consumer("group.id", group, setting, value)) {
            first.subscribe(List.of(topic), new ConsumerRebalanceListener() {
                @Override public void onPartitionsAssigned(Collection<TopicPartition> partitions) { }

                @Override public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                    partitions.forEach(partition -> revoked.add(partition.partition()));
                }
            });
            settle(group, List.of(first), 4);
            revoked.clear();
            try (var second = member(group, topic, setting, value)) {
                until(() -> first.poll(MOMENT).isEmpty() && second.poll(MOMENT).isEmpty()
                    && first.assignment().size() == 2 && second.assignment().size() == 2);
                see("given up with " + name, revoked.size());
            }
        }
    }

    private static void shareGroup() throws Exception {
        String topic = topic("jobs", 1);
        var waiting = new ArrayList<KafkaShareConsumer<String, String>>();
        for (int member = 0; member < 2; member++) {
            waiting.add(new KafkaShareConsumer<>(settings("group.id", "workers"), new StringDeserializer(), new StringDeserializer()));
            waiting.get(member).subscribe(List.of(topic));
        }
        var all = List.copyOf(waiting);
        try (var producer = producer()) {
            until(() -> {
                producer.send(new ProducerRecord<>(topic, "job")).get();
                waiting.removeIf(member -> !member.poll(MOMENT).isEmpty());
                return waiting.isEmpty();
            });
        }
        see("members of a share group that read one partition", all.size());
        all.forEach(member -> member.close(Duration.ZERO));
    }

    private static void variables() {
        var variables = Map.of("KAFKA_MESSAGE_MAX_BYTES", "1", "KAFKA_NUM_PARTITIONS", "2", "KAFKA_HEAP_OPTS", "-Xmx1g", "CLUSTER_ID", "c");
        var lines = KafkaDockerWrapper$.MODULE$.getServerConfigsFromEnv(Map$.MODULE$.from(CollectionConverters.asScala(variables)));
        see("settings from variables", new TreeSet<>(CollectionConverters.asJava(lines)));
    }

    private static void acrossPartitions() throws Exception {
        String topic = topic("parcels", 2);
        try (var producer = producer(); var consumer = consumer()) {
            for (int number = 0; number < 4; number++)
                producer.send(new ProducerRecord<>(topic, number % 2, null, "" + number)).get();
            consumer.assign(List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1)));
            var values = take(consumer, 4).stream().map(ConsumerRecord::value).toList();
            see("order of records that alternate between two partitions", String.join("", values));
        }
    }

    /** A commit for a topic that does not exist yet fails with a transient error. */
    private static void commitRetries() throws Exception {
        try (var consumer = consumer("group.id", "retries")) {
            var failure = new CompletableFuture<String>();
            consumer.commitAsync(
                Map.of(new TopicPartition("late", 1), new OffsetAndMetadata(5)),
                (offsets, error) -> failure.complete(error == null ? "nothing" : error.getClass().getSimpleName()));
            consumer.assign(List.of(new TopicPartition(topic("early", 1), 0)));
            until(() -> consumer.poll(MOMENT).isEmpty() && failure.isDone());
            see("commitAsync after a transient error", failure.get());

            double before = (double) metric(consumer.metrics(), "commit-total");
            new Thread(new FutureTask<>(() -> {
                while ((double) metric(consumer.metrics(), "commit-total") == before)
                    Thread.sleep(MOMENT.toMillis());
                return topic("late", 2);
            })).start();
            consumer.commitSync(Map.of(new TopicPartition("late", 0), new OffsetAndMetadata(7)));
        }
        var commits = new HashMap<TopicPartition, Long>();
        admin.listConsumerGroupOffsets("retries").partitionsToOffsetAndMetadata().get()
            .forEach((partition, commit) -> commits.put(partition, commit.offset()));
        see("commits once the error has passed", commits);
    }

    private static void index() throws Exception {
        var folder = Files.createTempDirectory("kafkaquiz-index-").toFile();
        try (var index = new OffsetIndex(folder.toPath().resolve("00000000000000001024.index").toFile(), 1024, 80)) {
            index.append(1055, 16_205);
            index.append(1071, 32_410);
            var positions = IntStream.of(1060, 1070, 1071).mapToObj(offset -> index.lookup(offset).position());
            see("positions for 1060, 1070 and 1071", positions.toList());
        } finally {
            Utils.delete(folder);
        }
    }

    private static void leaderOnly() throws Exception {
        var log = new StringWriter();
        var layout = PatternLayout.newBuilder().withPattern("%p %m%n").build();
        var appender = WriterAppender.createAppender(layout, null, log, "claims", false, true);
        appender.start();
        var logger = (Logger) LogManager.getLogger(ProducerConfig.class);
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
        try (var producer = producer("acks", "1")) {
            producer.send(new ProducerRecord<>(topic("leader-only", 1), "value")).get();
        }
        see("log with acks=1", log.toString().lines().filter(line -> line.contains("Idempotence")).findFirst().orElse("nothing"));
    }

    /** Polls until the group is stable with these members, and they own so many partitions in the same generation. */
    private static void settle(String group, List<KafkaConsumer<String, String>> members, int partitions) throws Exception {
        until(() -> {
            members.forEach(member -> member.poll(MOMENT));
            if (members.stream().mapToInt(member -> member.assignment().size()).sum() != partitions
                || members.stream().map(member -> member.groupMetadata().generationId()).distinct().count() != 1)
                return false;
            var described = admin.describeConsumerGroups(List.of(group)).all().get().get(group);
            return described.groupState() == GroupState.STABLE && described.members().size() == members.size();
        });
    }

    private static List<List<String>> owners(List<KafkaConsumer<String, String>> members) {
        return members.stream().map(member -> member.assignment().stream().map(TopicPartition::toString).sorted().toList()).toList();
    }

    /** Sends records of a kilobyte, and returns their partitions. */
    private static List<Integer> partitions(Producer<String, String> producer, String topic, Integer partition, String key, int count)
            throws Exception {
        var results = IntStream.range(0, count).mapToObj(number -> producer.send(new ProducerRecord<>(topic, partition, key, KILOBYTE)));
        var partitions = new ArrayList<Integer>();
        for (var result : results.toList())
            partitions.add(result.get().partition());
        return partitions;
    }

    private static List<ConsumerRecord<String, String>> take(Consumer<String, String> consumer, int count) {
        var records = new ArrayList<ConsumerRecord<String, String>>();
        while (records.size() < count)
            consumer.poll(MOMENT).forEach(records::add);
        return records;
    }

    private static List<Long> offsets(Consumer<String, String> consumer, int count) {
        return take(consumer, count).stream().map(ConsumerRecord::offset).toList();
    }

    private static long end(String topic, int number) throws Exception {
        var partition = new TopicPartition(topic, number);
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition).get().offset();
    }

    /** Returns -1 for no commit. */
    private static long committed(String group, String topic) throws Exception {
        var offset = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(new TopicPartition(topic, 0));
        return offset == null ? -1 : offset.offset();
    }

    private static Object metric(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.values().stream().filter(metric -> metric.metricName().name().equals(name)).findFirst().orElseThrow().metricValue();
    }

    private static String topic(String name, int partitions, String... config) throws Exception {
        var topic = new NewTopic(name, partitions, (short) 1).configs(config.length == 0 ? Map.of() : Map.of(config[0], config[1]));
        admin.createTopics(List.of(topic)).all().get();
        for (int partition = 0; partition < partitions; partition++) {
            int number = partition;
            until(() -> end(name, number) == 0);
        }
        return name;
    }

    /** A topic with one partition that holds one batch. */
    private static String filled(String name, int records) throws Exception {
        topic(name, 1);
        try (var producer = lingering()) {
            for (int number = 0; number < records; number++)
                producer.send(new ProducerRecord<>(name, "v" + number));
        }
        return name;
    }

    private static KafkaProducer<String, String> producer(Object... own) {
        return new KafkaProducer<>(settings(own), new StringSerializer(), new StringSerializer());
    }

    /** A producer that sends only full batches until it is flushed. */
    private static KafkaProducer<String, String> lingering(Object... own) {
        var settings = settings(own);
        settings.putAll(Map.of("linger.ms", NEVER, "delivery.timeout.ms", 3 * NEVER));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(Object... own) {
        return new KafkaConsumer<>(consumerSettings(own), new StringDeserializer(), new StringDeserializer());
    }

    private static KafkaConsumer<String, String> reader(String topic, int partition) {
        var consumer = consumer();
        consumer.assign(List.of(new TopicPartition(topic, partition)));
        return consumer;
    }

    private static KafkaConsumer<String, String> member(String group, String topic, Object... own) {
        var settings = consumerSettings(own);
        settings.put("group.id", group);
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private static Map<String, Object> consumerSettings(Object... own) {
        var settings = settings(own);
        Map.of("enable.auto.commit", false, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 50).forEach(settings::putIfAbsent);
        if (!settings.containsKey("group.protocol"))
            settings.putAll(Map.of("heartbeat.interval.ms", 100, "session.timeout.ms", NEVER));
        return settings;
    }

    /** Takes names and values in turn. No request times out, and no metric forgets a value. */
    private static Map<String, Object> settings(Object... own) {
        var settings = new HashMap<String, Object>(Map.of(
            "bootstrap.servers", server, "request.timeout.ms", 110_000, "default.api.timeout.ms", NEVER, "max.block.ms", NEVER,
            "metrics.sample.window.ms", NEVER, "enable.metrics.push", false));
        for (int at = 0; at < own.length; at += 2)
            settings.put((String) own[at], own[at + 1]);
        return settings;
    }

    private static void until(Callable<Boolean> holds) throws Exception {
        while (true) {
            try {
                if (holds.call())
                    return;
            } catch (ExecutionException | RetriableException failed) {
                if (!(failed instanceof RetriableException || failed.getCause() instanceof RetriableException))
                    throw failed;
            }
        }
    }

    private static String thrown(Step step) {
        try {
            step.run();
            return "nothing";
        } catch (Exception failed) {
            Throwable cause = failed instanceof ExecutionException ? failed.getCause() : failed;
            return cause.getClass().getSimpleName() + ": " + cause.getMessage();
        }
    }

    private static void see(String name, Object value) {
        System.out.println(name + "=" + value);
    }

    private interface Step {
        void run() throws Exception;
    }
}
