package io.millrace;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A broker for tests. It listens on free local ports and has its own temporary directory. The broker and its data are
 * removed when it is closed or when this JVM exits for any reason.
 *
 * <pre>{@code
 * try (Millrace node = Millrace.start()) {
 *     var client = new KafkaProducer<String, String>(Map.of("bootstrap.servers", node.bootstrapServers()));
 * }
 * }</pre>
 *
 * <p>The broker runs in a separate process and this class depends only on the JDK, so the test class path may contain
 * any version of kafka-clients, Netty or Vert.x. Any thread may use an instance, but only its creator should restart or
 * close it.
 */
@NullMarked
public final class Millrace implements AutoCloseable {
    /** Defaults that suit tests. Each can be overridden. */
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

    /** Starts a broker and returns when it is ready for clients. Topics are created automatically on first use. */
    public static Millrace start() {
        return start(Map.of());
    }

    /**
     * Starts a broker with the given configs, named as in {@code millrace.properties}.
     *
     * @throws IllegalStateException if the broker fails to start; the message includes its log
     */
    public static Millrace start(Map<String, String> settings) {
        return new Millrace(NodeProcess.start(DEFAULTS, Optional.empty(), settings));
    }

    /** Starts a broker as {@code millrace start --config configFile} does. The given configs override the file. */
    public static Millrace start(Path configFile, Map<String, String> settings) {
        return new Millrace(NodeProcess.start(DEFAULTS, Optional.of(configFile.toAbsolutePath()), settings));
    }

    /** Starts an empty broker in place of this closed one, with the same configs and, if they are still free, ports. */
    Millrace successor() {
        return new Millrace(process.successor(DEFAULTS));
    }

    /** Returns the {@code bootstrap.servers} value for Kafka clients. */
    public String bootstrapServers() {
        return process.address("kafka");
    }

    /** Returns the base URL of the HTTP API and the console, such as {@code http://127.0.0.1:40123}. */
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

    /** Shuts the broker down cleanly and restarts it on the same addresses, keeping its topics and records. */
    public void restart() {
        process.restart();
    }

    /** Returns the broker's log so far, or only its tail if it is long. */
    public String log() {
        return process.log();
    }

    /** Stops the broker and deletes its directory. */
    @Override
    public void close() {
        process.close();
    }
}
