package io.millrace;

import io.millrace.junit.NodeJson;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A fault for {@link Millrace#inject}. It applies to the requests that match all its selectors, until it reaches
 * a limit or is removed. Immutable.
 *
 * <pre>{@code
 * InjectedFault fault = node.inject(Fault.loseAck().topic("orders").times(1));
 * }</pre>
 */
@NullMarked
public final class Fault {
    private final Map<String, Object> fields;

    private Fault(Map<String, Object> fields) {
        this.fields = fields;
    }

    /** Rejects requests of an API with an error: {@code Produce} with {@code NOT_ENOUGH_REPLICAS}, or {@code HttpProduce} with {@code 503}. */
    public static Fault error(String api, String error) {
        return of("error").api(api).with("error", error);
    }

    /** Delays requests before they are handled. */
    public static Fault delay(Duration delay) {
        return of("delay").with("delay_ms", delay.toMillis());
    }

    /** Closes the connection instead of handling a request. */
    public static Fault disconnect() {
        return of("disconnect");
    }

    /** Handles a request, by default {@code Produce}, and closes the connection instead of responding. */
    public static Fault loseAck() {
        return of("lose_ack");
    }

    /** Makes all members of a group rejoin, once. Each member is a hit. */
    public static Fault rebalance(String group) {
        return of("rebalance").group(group);
    }

    /** Fences a transactional producer and aborts its open transaction, once. */
    public static Fault fenceProducer(String transactionalId) {
        return of("fence_producer").transactionalId(transactionalId);
    }

    /** Expires the acquisition locks of a share group, once. Each record is a hit. */
    public static Fault expireLocks(String group) {
        return of("expire_locks").group(group);
    }

    /**
     * Selects a Kafka API by its name in the protocol guide, such as {@code OffsetCommit}, or requests under {@code /api/v1}:
     * {@code HttpProduce}, {@code HttpReceive}, {@code HttpAcknowledge}, {@code HttpStream}, {@code HttpCommit}, or {@code Http} for all.
     */
    public Fault api(String name) {
        return with("api", name);
    }

    public Fault topic(String name) {
        return with("topic", name);
    }

    public Fault group(String id) {
        return with("group", id);
    }

    public Fault clientId(String id) {
        return with("client_id", id);
    }

    public Fault transactionalId(String id) {
        return with("transactional_id", id);
    }

    /** Ends the fault after this many requests. */
    public Fault times(int requests) {
        return with("times", requests);
    }

    /** Ends the fault after this time. */
    public Fault duration(Duration time) {
        return with("duration_ms", time.toMillis());
    }

    private static Fault of(String action) {
        return new Fault(Map.of("action", action));
    }

    private Fault with(String name, Object value) {
        return new Fault(NodeJson.with(fields, name, value));
    }

    Map<String, Object> fields() {
        return fields;
    }
}
