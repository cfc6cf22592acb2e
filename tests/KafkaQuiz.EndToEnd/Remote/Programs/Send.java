import java.io.FileReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Scanner;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** As send.js, with the Java client. */
public class Send {
    public static void main(String[] args) throws Exception {
        var config = new Properties();
        config.load(new FileReader("client.properties"));
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        for (var input = new Scanner(System.in); input.hasNextLine(); ) {
            var line = input.nextLine();
            var words = line.split(" ");
            if (words[0].equals("read")) {
                new Thread(() -> read((Properties) config.clone(), words[1], words[2])).start();
                continue;
            }
            var sends = new ArrayList<Future<RecordMetadata>>();
            for (var at = 1; at < words.length; at++) {
                sends.add(producer.send(new ProducerRecord<>(words[0], Integer.valueOf(words[at]), null, line)));
            }
            for (var send : sends) {
                send.get();
            }
            System.out.println("sent " + line);
        }
    }

    private static void read(Properties config, String topic, String group) {
        config.put("group.id", group);
        config.put("auto.offset.reset", "earliest");
        config.put("session.timeout.ms", "300000");
        try {
            var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of(topic));
            while (true) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    System.out.println("read " + topic + " " + record.offset() + " " + record.value());
                }
            }
        } catch (RuntimeException error) {
            error.printStackTrace();
            System.exit(1);
        }
    }
}
