import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Configurator;

/** A Kafka node that logs at level INFO, and each flush. Run: java -cp "$KAFKA_HOME/libs/*" Node.java SETTINGS_FILE */
public class Node {
    public static void main(String[] arguments) {
        // Otherwise log4j configures the class loader of this source file, and not that of Kafka.
        System.setProperty("log4j2.contextSelector", "org.apache.logging.log4j.core.selector.BasicContextSelector");
        Configurator.setRootLevel(Level.INFO);
        Configurator.setLevel("org.apache.kafka.storage.internals.log.UnifiedLog", Level.DEBUG);
        // Kafka's layout leaves out the thread, so the threads that load the logs at startup or flush one print their names.
        var threads = new AbstractAppender("threads", null, null, true, null) {
            @Override public void append(LogEvent event) {
                if (event.getThreadName().startsWith("log-recovery-"))
                    System.err.println(event.getThreadName());
                String message = event.getMessage().getFormattedMessage();
                if (message.contains("Flushing log up to offset"))
                    System.err.println("flush by " + event.getThreadName() + " " + message);
            }
        };
        threads.start();
        ((Logger) LogManager.getRootLogger()).addAppender(threads);
        kafka.Kafka.main(arguments);
    }
}
