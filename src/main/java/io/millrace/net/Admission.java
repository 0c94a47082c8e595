package io.millrace.net;

import io.millrace.config.BrokerConfig;
import io.millrace.config.ConnectionConfig;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * How many clients are connected, in total and from each address, and who may come in. Thread-safe because the counts
 * are atomic; two that come at the same moment may both be refused the last place, never both given it.
 */
final class Admission {
    private final Supplier<BrokerConfig> settings;
    private final AtomicInteger total = new AtomicInteger();
    private final Map<String, Integer> byHost = new ConcurrentHashMap<>();

    /**
     * Nobody is connected yet.
     *
     * @param settings those in force, asked for each client: a changed limit holds for whoever comes next
     */
    Admission(Supplier<BrokerConfig> settings) {
        this.settings = settings;
    }

    int count() {
        return total.get();
    }

    /** Counts a client in, unless it is refused with the returned reason. */
    Optional<String> enter(String host) {
        ConnectionConfig inForce = settings.get().connections();
        int maxConnections = inForce.maxCount();
        int maxConnectionsPerIp = inForce.maxCountPerIp();
        if (total.incrementAndGet() > maxConnections) {
            total.decrementAndGet();
            return Optional.of("the broker has reached max.connections=" + maxConnections);
        }
        if (byHost.merge(host, 1, Integer::sum) > maxConnectionsPerIp) {
            leave(host);
            return Optional.of("the broker has reached max.connections.per.ip=" + maxConnectionsPerIp + " for " + host);
        }
        return Optional.empty();
    }

    /** Counts a client out that was let in. */
    void leave(String host) {
        total.decrementAndGet();
        byHost.computeIfPresent(host, (ignored, count) -> count > 1 ? count - 1 : null);
    }
}
