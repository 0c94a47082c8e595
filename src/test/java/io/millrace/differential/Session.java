package io.millrace.differential;

import io.millrace.testkit.Await;
import io.millrace.testkit.WireClient;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The client side of one sequence on one broker: its connection, and the IDs that the broker gave it. */
final class Session implements AutoCloseable {
    /** Errors that only mean that the broker is not ready yet. Clients retry them. */
    private static final Set<Errors> TRANSIENT = EnumSet.of(
            Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.COORDINATOR_NOT_AVAILABLE,
            Errors.NOT_COORDINATOR,
            Errors.CONCURRENT_TRANSACTIONS);

    private static final Uuid UNKNOWN_ID = new Uuid(7, 7);

    final boolean isKafka;
    final Map<String, Uuid> topicIds = new HashMap<>();
    final Map<String, Producer> producers = new HashMap<>();
    final Map<String, Member> members = new HashMap<>();
    final Map<String, JoinGroupRequestData> joinsByMemberId = new HashMap<>();
    final Map<String, String> variables = new HashMap<>();
    int fetchSessionId;
    int fetchSessionEpoch;
    int fetchSessionVersion;
    boolean restarted;

    private final int port;
    private final String prefix;
    private final long startMs;
    private final Map<String, String> aliases = new HashMap<>();
    private final Map<String, Integer> creationsByTopic = new HashMap<>();
    private Observation observation = new Observation(this::normalize);
    private @Nullable WireClient connection;
    private int counter;

    Session(boolean isKafka, int port, String prefix, long startMs) {
        this.isKafka = isKafka;
        this.port = port;
        this.prefix = prefix;
        this.startMs = startMs;
    }

    Observation run(Step step) {
        observation = new Observation(this::normalize);
        try {
            Operation.named(step.operation()).action().accept(this, step);
        } catch (UncheckedIOException closed) {
            observe("connection", closed.getCause() instanceof SocketTimeoutException ? "no response" : "closed");
            close();
        } catch (AssertionError | RuntimeException failure) {
            // With the broker's name, this is a difference even if the step fails on both.
            observe("failure", (isKafka ? "Kafka: " : "Millrace: ") + failure);
        }
        return observation;
    }

    void onRestart() {
        restarted = true;
        producers.values().forEach(Producer::onRestart);
    }

    /** The name of a topic, group or transactional ID, which no other sequence uses. */
    String name(String shortName) {
        return prefix + shortName;
    }

    String topic(Step step) {
        return name(
                step.rarely("missing", "no", "no", "yes").equals("yes") ? "missing" : step.any("topic", "a", "a", "b"));
    }

    static int partition(Step step) {
        int odd = step.rareInt("odd-partition", 0, 0, 0, 2, -1);
        return odd != 0 ? odd : step.anyInt("partition", 0, 0, 0, 1);
    }

    Uuid topicId(String topic) {
        return topicIds.getOrDefault(topic, UNKNOWN_ID);
    }

    void learnTopic(String topic, Uuid id) {
        topicIds.put(topic, id);
        byte[] bytes = ByteBuffer.allocate(16)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
        // A fetch session can hold the IDs of a deleted topic and of its successor.
        int creation = creationsByTopic.merge(topic, 1, Integer::sum);
        String alias = creation == 1 ? topic : topic + "~" + creation;
        aliases.put(id.toString(), alias);
        aliases.put(Base64.getEncoder().encodeToString(bytes), alias);
    }

    /** Gives a value that the broker chose a name that is the same on both brokers. */
    void alias(String value, String alias) {
        aliases.putIfAbsent(value, alias);
    }

    /** A number that is new in this sequence, and the same on both brokers. */
    int next() {
        return ++counter;
    }

    /** A timestamp relative to the start of the sequence. */
    long time(Duration offset) {
        return startMs + offset.toMillis();
    }

    void observe(String path, Object value) {
        observation.put(path, value);
    }

    void observe(ApiMessage response, int version) {
        observation.add(response, version);
    }

    /** Sends a request whose response is compared. */
    <R extends ApiMessage> R call(ApiMessage request, int version, Class<R> type) {
        R response = query(request, version, type);
        observe(response, version);
        return response;
    }

    void call(ApiMessage request, int version) {
        call(request, version, ApiMessage.class);
    }

    /** Sends a request whose response is not compared. */
    <R extends ApiMessage> R query(ApiMessage request, int version, Class<R> type) {
        if (connection == null) {
            connection = connect();
        }
        return type.cast(send(connection, request, version));
    }

    WireClient connect() {
        return new WireClient(port);
    }

    static ApiMessage send(WireClient client, ApiMessage request, int version) {
        return poll(
                "the coordinator is ready",
                () -> client.ask(ApiKeys.forId(request.apiKey()), version, request),
                response -> Collections.disjoint(TRANSIENT, Observation.errors(response, version)));
    }

    /** Like {@link Await#until}, but an exception ends the wait, because a closed connection is a result. */
    static <T> T poll(String what, Supplier<T> query, Predicate<T> done) {
        long deadlineNanos = System.nanoTime() + Await.PATIENCE.toNanos();
        for (int pauseMs = 2; ; pauseMs = Math.min(100, pauseMs * 2)) {
            T result = query.get();
            if (done.test(result)) {
                return result;
            }
            if (System.nanoTime() > deadlineNanos) {
                throw new AssertionError("Timed out waiting until " + what + ". Last result: " + result);
            }
            Await.passing(Duration.ofMillis(pauseMs));
        }
    }

    String normalize(String field, String value) {
        String lowerCase = field.toLowerCase(Locale.ROOT);
        if (lowerCase.endsWith("timestamp") || lowerCase.endsWith("timems")) {
            long ms = Long.parseLong(value);
            if (ms >= startMs && ms <= System.currentTimeMillis()) {
                return "now";
            }
            return ms <= 0 ? value : String.format(Locale.ROOT, "start%+d", ms - startMs);
        }
        if (field.equals("producerId")) {
            return aliases.getOrDefault("producer " + value, value);
        }
        if (field.equals("sessionId")) {
            return value.equals("0") ? "none" : "some";
        }
        // How many elections a restart takes is not part of the protocol.
        boolean reelected = field.equals("coordinatorEpoch") || (restarted && field.equals("leaderEpoch"));
        if (reelected && !value.equals("-1")) {
            return "some";
        }
        return aliases.getOrDefault(value, value).replace(prefix, "");
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
