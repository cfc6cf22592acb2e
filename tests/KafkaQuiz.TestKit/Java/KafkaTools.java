import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Exit;
import org.apache.kafka.tools.TopicCommand;

/**
 * Runs Kafka's command line tools one after the other in one JVM, where a process for each would take a second and more of a core. Reads a request
 * a line and answers each with a line, both JSON:
 *
 *   {"run": ["kafka-topics.sh", "--list", …], "input": "…"}   runs it to its end
 *   {"run": […], "until": "…"}                                ends it as Ctrl+C does once it has printed that
 *   {"start": "name", "run": […], "until": "…"}               lets it go on beside the next ones, at once or when it has printed that
 *   {"end": "name"}                                           Ctrl+C for that one
 *
 * Answer: {"code": 0, "output": "…", "errors": "…"}. The code is null as long as it has not ended, and 130 after Ctrl+C.
 * Run: java -Dlog4j2.configurationFile=$KAFKA_HOME/config/tools-log4j2.yaml -cp "$KAFKA_HOME/libs/*" KafkaTools.java KAFKA_HOME SECONDS_OF_PATIENCE
 */
public class KafkaTools {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final InheritableThreadLocal<Job> JOB = new InheritableThreadLocal<>();
    private static final Pattern MAIN = Pattern.compile("kafka-run-class\\.sh\"?\\s+(?:\\S*\\s+)*?((?:org\\.apache\\.)?kafka\\.[\\w.]+)");

    private static Path home;
    private static long patience;

    public static void main(String[] arguments) throws Exception {
        home = Path.of(arguments[0]);
        patience = TimeUnit.SECONDS.toMillis(Long.parseLong(arguments[1]));
        var requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        var answers = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        // What a tool prints, reads and ends with is its own, also on the threads that it makes.
        System.setOut(new PrintStream(new Own(job -> job.output), true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(new Own(job -> job.errors), true, StandardCharsets.UTF_8));
        System.setIn(new InputStream() {
            @Override public int read() { return JOB.get().input.read(); }
            @Override public int read(byte[] into, int from, int length) { return JOB.get().input.read(into, from, length); }
            @Override public int available() { return JOB.get().input.available(); }
        });
        Exit.setExitProcedure((code, message) -> JOB.get().exit(code, message));
        Exit.setHaltProcedure((code, message) -> JOB.get().exit(code, message));
        Exit.setShutdownHookAdder((name, hook) -> JOB.get().hooks.add(hook));

        Map<String, Job> started = new HashMap<>();
        for (String line; (line = requests.readLine()) != null; ) {
            JsonNode request = JSON.readTree(line);
            if (request.has("end")) {
                Job job = started.remove(request.get("end").textValue());
                job.interrupt();
                answers.println(job.answer());
                continue;
            }
            var job = new Job(request);
            String until = request.path("until").textValue();
            job.thread.start();
            if (request.has("start")) {
                started.put(request.get("start").textValue(), job);
                if (until != null)
                    job.await(until);
            } else if (job.await(until) && until != null) {
                job.interrupt();
            }
            answers.println(job.answer());
        }
        Runtime.getRuntime().halt(0);
    }

    /** One run of a tool. */
    private static final class Job {
        final ByteArrayOutputStream output = new ByteArrayOutputStream();
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        final ByteArrayInputStream input;
        final List<Runnable> hooks = new CopyOnWriteArrayList<>();
        final Thread thread;
        private final AtomicBoolean isEnding = new AtomicBoolean();
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile Integer code;

        Job(JsonNode request) {
            List<String> words = new ArrayList<>();
            request.get("run").forEach(word -> words.add(word.textValue()));
            input = new ByteArrayInputStream(request.path("input").asText("").getBytes(StandardCharsets.UTF_8));
            thread = own(() -> run(words));
        }

        private void run(List<String> words) {
            try (var loader = new Anew()) {
                Thread.currentThread().setContextClassLoader(loader);
                try {
                    loader.loadClass(mainClass(words.get(0))).getMethod("main", String[].class).invoke(null, (Object) words.subList(1, words.size()).toArray(String[]::new));
                    end(0);
                } catch (InvocationTargetException thrown) {
                    if (!(thrown.getCause() instanceof Ended))
                        thrown.getCause().printStackTrace();
                    end(1);
                }
            } catch (IOException | ReflectiveOperationException noTool) {
                noTool.printStackTrace();
                end(1);
            }
        }

        void exit(int with, String message) {
            if (message != null)
                System.err.println(message);
            end(with);
            throw new Ended();
        }

        /** As a JVM ends: the first code counts, the hooks run, and after them nothing is printed any more. */
        private void end(int with) {
            if (isEnding.getAndSet(true))
                return;
            List<Thread> ending = hooks.stream().map(this::own).toList();
            ending.forEach(Thread::start);
            for (Thread hook : ending) {
                try {
                    hook.join(patience);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            code = with;
            ended.countDown();
        }

        private Thread own(Runnable work) {
            var thread = new Thread(() -> { JOB.set(this); work.run(); });
            thread.setDaemon(true);
            return thread;
        }

        void write(OutputStream stream, byte[] bytes, int from, int length) throws IOException {
            if (code == null)
                stream.write(bytes, from, length);
        }

        /** Waits for its end, or until it has printed a text; false where neither comes. */
        boolean await(String until) throws InterruptedException {
            long limit = System.currentTimeMillis() + patience;
            while (System.currentTimeMillis() < limit) {
                if (ended.await(20, TimeUnit.MILLISECONDS) || until != null && (output.toString(StandardCharsets.UTF_8) + errors.toString(StandardCharsets.UTF_8)).contains(until))
                    return true;
            }
            return false;
        }

        /** Ctrl+C. */
        void interrupt() throws InterruptedException {
            own(() -> end(130)).start();
            ended.await(patience, TimeUnit.MILLISECONDS);
        }

        String answer() throws IOException {
            Map<String, Object> answer = new HashMap<>();
            answer.put("code", code);
            answer.put("output", output.toString(StandardCharsets.UTF_8));
            answer.put("errors", errors.toString(StandardCharsets.UTF_8));
            return JSON.writeValueAsString(answer);
        }
    }

    /** The class that bin/NAME.sh starts. */
    private static String mainClass(String tool) throws IOException {
        var found = MAIN.matcher(Files.readString(home.resolve("bin").resolve(tool.endsWith(".sh") ? tool : tool + ".sh")));
        String last = null;
        while (found.find())
            last = found.group(1);
        return last;
    }

    /** What ends a tool in place of the JVM. */
    private static final class Ended extends Error {
        Ended() { super(null, null, false, false); }
    }

    /** Loads the tools' classes for one run: some count in static fields, as a program may that is started anew each time. */
    private static final class Anew extends URLClassLoader {
        Anew() { super(new URL[] {TopicCommand.class.getProtectionDomain().getCodeSource().getLocation()}, KafkaTools.class.getClassLoader()); }

        @Override protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.apache.kafka.tools.") || name.startsWith("org.apache.kafka.tools.api."))
                return super.loadClass(name, resolve);
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        }
    }

    /** Hands what is written to the tool that writes it. */
    private static final class Own extends OutputStream {
        private final Function<Job, OutputStream> stream;

        Own(Function<Job, OutputStream> stream) { this.stream = stream; }

        @Override public void write(int b) throws IOException { write(new byte[] {(byte) b}, 0, 1); }

        @Override public void write(byte[] bytes, int from, int length) throws IOException {
            Job job = JOB.get();
            if (job != null)
                job.write(stream.apply(job), bytes, from, length);
        }
    }
}
