import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.config.Configurator;

/** A Kafka node that logs at level INFO. Run: java -cp "$KAFKA_HOME/libs/*" Node.java SETTINGS_FILE */
public class Node {
    public static void main(String[] arguments) {
        // Otherwise log4j configures the class loader of this source file, and not that of Kafka.
        System.setProperty("log4j2.contextSelector", "org.apache.logging.log4j.core.selector.BasicContextSelector");
        Configurator.setRootLevel(Level.INFO);
        kafka.Kafka.main(arguments);
    }
}
