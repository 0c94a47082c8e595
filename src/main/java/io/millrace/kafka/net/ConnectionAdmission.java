package io.millrace.kafka.net;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConnectionConfig;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Enforces the total and per-address connection limits. Thread-safe because the counters are atomic. Two clients racing
 * for the last slot may both be rejected, but are never both admitted.
 */
final class ConnectionAdmission {
    private final Supplier<BrokerConfig> settings;
    private final AtomicInteger total = new AtomicInteger();
    private final Map<String, Integer> byHost = new ConcurrentHashMap<>();

    /**
     * Starts with no connections.
     *
     * @param settings supplies the current config for each new connection, so a changed limit applies to subsequent
     *     connections
     */
    ConnectionAdmission(Supplier<BrokerConfig> settings) {
        this.settings = settings;
    }

    int count() {
        return total.get();
    }

    /** Counts a new connection, or returns the reason for rejecting it. */
    Optional<String> tryAdmit(String host) {
        ConnectionConfig inForce = settings.get().connections();
        int maxConnections = inForce.maxCount();
        int maxConnectionsPerIp = inForce.maxCountPerIp();
        if (total.incrementAndGet() > maxConnections) {
            total.decrementAndGet();
            return Optional.of("the broker has reached max.connections=" + maxConnections);
        }
        if (byHost.merge(host, 1, Integer::sum) > maxConnectionsPerIp) {
            release(host);
            return Optional.of("the broker has reached max.connections.per.ip=" + maxConnectionsPerIp + " for " + host);
        }
        return Optional.empty();
    }

    /** Releases the slot of an admitted connection. */
    void release(String host) {
        total.decrementAndGet();
        byHost.computeIfPresent(host, (ignored, count) -> count > 1 ? count - 1 : null);
    }
}
