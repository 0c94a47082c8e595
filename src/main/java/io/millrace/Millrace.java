package io.millrace;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * A node for tests: on free ports of this machine, with a folder of its own, and gone with all that it made when it is closed or
 * when this JVM ends, however it does.
 *
 * <pre>{@code
 * try (Millrace node = Millrace.start()) {
 *     var client = new KafkaProducer<String, String>(Map.of("bootstrap.servers", node.bootstrapServers()));
 * }
 * }</pre>
 *
 * <p>It runs in a process of its own, and this class needs nothing but the JDK: the class path of the tests may hold any version of
 * kafka-clients, Netty or Vert.x. Any thread may use it; whoever started it restarts and closes it.
 */
@NullMarked
public final class Millrace implements AutoCloseable {
    /** What suits tests better than the defaults; each can be set otherwise. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:0",
            "http.port", "0",
            "auto.create.topics.enable", "true",
            "group.initial.rebalance.delay.ms", "0",
            "log.flush.before.ack", "false");

    private final NodeProcess process;

    private Millrace(NodeProcess process) {
        this.process = process;
    }

    /** Starts a node and returns once clients can use it. Topics appear when they are first used. */
    public static Millrace start() {
        return start(Map.of());
    }

    /**
     * Starts a node with settings by their names in {@code millrace.properties}.
     *
     * @throws IllegalStateException when it does not start, with what it logged
     */
    public static Millrace start(Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>(DEFAULTS);
        all.putAll(settings);
        return new Millrace(NodeProcess.start(all));
    }

    /** The {@code bootstrap.servers} of a Kafka client. */
    public String bootstrapServers() {
        return process.address("kafka");
    }

    /** Where the HTTP API and the console are, such as {@code http://127.0.0.1:40123}. */
    public String httpUrl() {
        return "http://" + process.address("http");
    }

    /** Creates a topic with one partition. */
    public void createTopic(String name) {
        createTopic(name, 1);
    }

    /** Creates a topic and returns once clients can use it. */
    public void createTopic(String name, int partitions) {
        if (!name.matches("[a-zA-Z0-9._-]+")) {
            throw new IllegalArgumentException(
                    "Invalid topic name '" + name + "': only letters, digits, '.', '_' and '-' are allowed.");
        }
        post("/admin/topics", "{\"topic_name\":\"" + name + "\",\"partitions_count\":" + partitions + "}");
    }

    private void post(String path, String json) {
        try {
            var request =
                    (HttpURLConnection) URI.create(httpUrl() + path).toURL().openConnection();
            request.setRequestMethod("POST");
            request.setRequestProperty("Content-Type", "application/json");
            request.setDoOutput(true);
            try (OutputStream body = request.getOutputStream()) {
                body.write(json.getBytes(StandardCharsets.UTF_8));
            }
            if (request.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST) {
                try (InputStream problem = request.getErrorStream()) {
                    throw new IllegalStateException("Millrace rejected the request " + json + ": "
                            + new String(problem.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        } catch (IOException lost) {
            throw new UncheckedIOException(
                    "Millrace did not respond at " + httpUrl() + ". Broker log:\n" + log(), lost);
        }
    }

    /** Stops the node cleanly and starts it again at the same addresses, with the topics and records that it had. */
    public void restart() {
        process.restart();
    }

    /** What the node logged so far, its last lines if that is much. */
    public String log() {
        return process.log();
    }

    /** Ends the node and removes its folder. */
    @Override
    public void close() {
        process.close();
    }
}
