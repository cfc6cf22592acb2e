import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * How many records a consumer with auto-commit would process again if it were killed just before its next commit: those that lie between two
 * commits. One consumer for each RATE:INTERVAL:MOST (records a second, auto.commit.interval.ms, records that a poll returns) processes at an even
 * pace in the thread that polls. Time runs twice as fast as the numbers say. Prints "RATE:INTERVAL:MOST RECORDS", twice for each.
 *
 * A commit that comes late, because the machine stood still around it, says nothing of the consumer: what lies before and after it is not counted.
 * Run: java -cp "$KAFKA_HOME/libs/*" AutoCommit.java BOOTSTRAP_SERVERS SECONDS_OF_PATIENCE RATE:INTERVAL:MOST…
 */
public class AutoCommit {
    private static final int SPEED = 2;
    private static final int COUNTED = 2;
    private static final String TOPIC = "auto-commit";

    private record Commit(long offset, boolean isLate) { }

    /** Hears of every commit, also of those that the consumer makes by itself. */
    public static final class Commits implements ConsumerInterceptor<String, String> {
        private Queue<Long> offsets;

        @SuppressWarnings("unchecked")
        @Override public void configure(Map<String, ?> settings) { offsets = (Queue<Long>) settings.get("commits"); }

        @Override public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> records) { return records; }

        @Override public void onCommit(Map<TopicPartition, OffsetAndMetadata> committed) { committed.values().forEach(offset -> offsets.add(offset.offset())); }

        @Override public void close() { }
    }

    public static void main(String[] arguments) throws Exception {
        String servers = arguments[0];
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[1]));
        try (var admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
        }
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 100_000; i++)
                producer.send(new ProducerRecord<>(TOPIC, "record"));
        }
        List<Thread> consumers = new ArrayList<>();
        for (String draw : List.of(arguments).subList(2, arguments.length))
            consumers.add(new Thread(() -> consume(servers, draw, end)));
        consumers.forEach(Thread::start);
        for (Thread consumer : consumers)
            consumer.join();
        Runtime.getRuntime().halt(0);
    }

    private static void consume(String servers, String draw, long end) {
        int[] numbers = Arrays.stream(draw.split(":")).mapToInt(Integer::parseInt).toArray();
        int rate = numbers[0], interval = numbers[1], most = numbers[2];
        Queue<Long> commits = new ConcurrentLinkedQueue<>();
        // How far the consumer was behind its pace when it polled at an offset. After a stall, it takes many polls to catch up.
        Map<Long, Long> delays = new HashMap<>();
        long allowed = TimeUnit.MILLISECONDS.toNanos(interval / SPEED) / 50;
        try (var consumer = new KafkaConsumer<>(Map.<String, Object>of(
            "bootstrap.servers", servers, "group.id", draw, "auto.offset.reset", "earliest", "auto.commit.interval.ms", interval / SPEED,
            "max.poll.records", most, "interceptor.classes", List.of(Commits.class), "commits", commits), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(TOPIC, 0)));
            long processed = 0, begin = 0;
            // The first interval began before there was anything to process.
            Commit last = new Commit(0, true);
            for (int counted = 0; counted < COUNTED && System.nanoTime() < end; ) {
                var records = consumer.poll(Duration.ofMillis(100));
                if (begin != 0)
                    delays.put(processed, System.nanoTime() - begin - TimeUnit.SECONDS.toNanos(processed) / rate / SPEED);
                for (Long offset; (offset = commits.poll()) != null; ) {
                    var commit = new Commit(offset, delays.getOrDefault(offset, Long.MAX_VALUE) > allowed);
                    if (!commit.isLate && !last.isLate) {
                        System.out.println(draw + " " + (offset - last.offset));
                        counted++;
                    }
                    last = commit;
                }
                if (begin == 0 && !records.isEmpty())
                    begin = System.nanoTime();
                for (var record : records)
                    LockSupport.parkNanos(begin + TimeUnit.SECONDS.toNanos(++processed) / rate / SPEED - System.nanoTime());
            }
        }
    }
}
