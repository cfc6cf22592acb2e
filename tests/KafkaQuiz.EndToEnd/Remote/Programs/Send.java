import java.io.FileReader;
import java.util.ArrayList;
import java.util.Properties;
import java.util.Scanner;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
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
}
