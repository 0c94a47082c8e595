package io.millrace.cli.records.consume;

import io.millrace.cli.client.ClientMetrics;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.OutageMessages;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;

/**
 * Times out when a broker stops returning records that it reported to have. A quota and a response that is still arriving count
 * as progress, and are reported. Not thread-safe.
 */
final class EmptyPollTimeout {
    private static final long SAMPLE_INTERVAL_MS = 500;
    private static final long SLOW_RESPONSE_MS = 5_000;

    private final Clock clock;
    private final ClientOptions client;
    private long lastRecordMs;
    private long lastProgressMs;
    private long sampledMs;
    private Map<String, Traffic> sampled = Map.of();

    /** What has arrived from one broker. */
    private record Traffic(long bytes, long responses) {
        Traffic plus(Traffic other) {
            return new Traffic(bytes + other.bytes, responses + other.responses);
        }
    }

    EmptyPollTimeout(Clock clock, ClientOptions client) {
        this.clock = clock;
        this.client = client;
        this.lastRecordMs = clock.monotonicMs();
        this.lastProgressMs = lastRecordMs;
        this.sampledMs = lastRecordMs;
    }

    /**
     * Records whether the last poll was empty, and throws if there has been no progress for too long.
     *
     * @param continuation ends the error message
     */
    void check(Consumer<?, ?> consumer, boolean nothingCame, Supplier<String> continuation) {
        long nowMs = clock.monotonicMs();
        if (!nothingCame) {
            lastRecordMs = nowMs;
            lastProgressMs = nowMs;
        } else if (nowMs - sampledMs >= SAMPLE_INTERVAL_MS) {
            sampledMs = nowMs;
            if (warnIfThrottled(consumer, client)) {
                lastProgressMs = nowMs;
            } else if (isReceiving(consumer)) {
                lastProgressMs = nowMs;
                if (nowMs - lastRecordMs >= SLOW_RESPONSE_MS) {
                    client.outages().warn("Records are arriving slowly. The network may be slow.");
                }
            }
        }
        if (nowMs - lastProgressMs > client.timeoutMs()) {
            throw CommandFailure.failed("No records were received from " + client.bootstrap() + " for "
                    + client.timeoutMs() / 1000
                    + " s, although the end offset has not been reached. Check that the broker is running, or try a"
                    + " longer --timeout. If the records are in tiered storage, check the cluster's alerts for"
                    + " remote read failures." + continuation.get());
        }
    }

    /** Returns whether a quota has delayed a fetch in about the last minute. */
    static boolean warnIfThrottled(Consumer<?, ?> consumer, ClientOptions client) {
        boolean isThrottled = ClientMetrics.max(consumer.metrics(), "fetch-throttle-time-max") > 0;
        if (isThrottled) {
            client.outages().warn(OutageMessages.THROTTLED);
        }
        return isThrottled;
    }

    /** Returns whether bytes have arrived since the last sample without completing a response. Empty responses are no progress. */
    private boolean isReceiving(Consumer<?, ?> consumer) {
        Map<String, Traffic> before = sampled;
        Map<String, Traffic> now = new HashMap<>();
        consumer.metrics().forEach((name, metric) -> {
            String broker = name.tags().get("node-id");
            if (broker != null && name.name().equals("incoming-byte-total")) {
                now.merge(broker, new Traffic(ClientMetrics.value(metric), 0), Traffic::plus);
            } else if (broker != null && name.name().equals("response-total")) {
                now.merge(broker, new Traffic(0, ClientMetrics.value(metric)), Traffic::plus);
            }
        });
        sampled = now;
        return now.entrySet().stream().anyMatch(broker -> {
            Traffic earlier = before.getOrDefault(broker.getKey(), broker.getValue());
            return broker.getValue().bytes() > earlier.bytes()
                    && broker.getValue().responses() == earlier.responses();
        });
    }
}
