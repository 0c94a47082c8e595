package io.millrace.kafka.net;

import io.millrace.common.IpAddress;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConnectionConfig;
import io.millrace.common.text.HostLimits;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the total and per-address connection limits. Thread-safe because the counters are atomic. Two clients racing
 * for the last slot may both be rejected, but are never both admitted.
 */
final class ConnectionAdmission {
    private static final Logger log = LoggerFactory.getLogger(ConnectionAdmission.class);

    private final Supplier<BrokerConfig> settings;
    private final AtomicInteger total = new AtomicInteger();
    private final Map<String, Integer> byHost = new ConcurrentHashMap<>();
    private final AtomicReference<Overrides> overrides;

    /** The limits of one value of {@code max.connections.per.ip.overrides}. Host names are added as they resolve. */
    private record Overrides(String text, Map<String, Long> byAddress, Map<String, Long> byName) {
        static Overrides of(String text) {
            Overrides parsed = new Overrides(text, new ConcurrentHashMap<>(), new LinkedHashMap<>());
            HostLimits.parse(text)
                    .orElseThrow()
                    .forEach((host, limit) -> IpAddress.of(host)
                            .ifPresentOrElse(
                                    address -> parsed.byAddress.put(address.getHostAddress(), limit),
                                    () -> parsed.byName.put(host, limit)));
            return parsed;
        }

        void resolveNames() {
            byName.forEach((name, limit) -> {
                try {
                    for (InetAddress address : InetAddress.getAllByName(name)) {
                        byAddress.putIfAbsent(address.getHostAddress(), limit);
                    }
                } catch (UnknownHostException unknown) {
                    log.warn("Ignoring {} in max.connections.per.ip.overrides: the name does not resolve", name);
                }
            });
        }
    }

    /**
     * Starts with no connections. Blocks to resolve the host names that have their own limit.
     *
     * @param settings supplies the current config for each new connection, so a changed limit applies to subsequent
     *     connections
     */
    ConnectionAdmission(Supplier<BrokerConfig> settings) {
        this.settings = settings;
        Overrides initial = Overrides.of(settings.get().connections().maxCountOverrides());
        initial.resolveNames();
        this.overrides = new AtomicReference<>(initial);
    }

    int count() {
        return total.get();
    }

    /** Counts a new connection, or returns the reason for rejecting it. */
    Optional<String> tryAdmit(String host) {
        ConnectionConfig limits = settings.get().connections();
        int maxConnections = limits.maxCount();
        Long override = overrides(limits.maxCountOverrides()).byAddress().get(host);
        long maxConnectionsPerIp = override == null ? limits.maxCountPerIp() : override;
        if (total.incrementAndGet() > maxConnections) {
            total.decrementAndGet();
            return Optional.of("the broker has reached max.connections=" + maxConnections);
        }
        if (byHost.merge(host, 1, Integer::sum) > maxConnectionsPerIp) {
            release(host);
            return Optional.of("the broker has reached max.connections.per.ip"
                    + (override == null ? "=" : ".overrides=") + maxConnectionsPerIp + " for " + host);
        }
        return Optional.empty();
    }

    private Overrides overrides(String text) {
        Overrides current = Objects.requireNonNull(overrides.get());
        if (current.text().equals(text)) {
            return current;
        }
        Overrides changed = Overrides.of(text);
        if (overrides.compareAndSet(current, changed) && !changed.byName().isEmpty()) {
            // This is an event loop, which must not wait for DNS.
            Thread lookup = new Thread(changed::resolveNames, "millrace-host-lookup");
            lookup.setDaemon(true);
            lookup.start();
        }
        return changed;
    }

    /** Releases the slot of an admitted connection. */
    void release(String host) {
        total.decrementAndGet();
        byHost.computeIfPresent(host, (ignored, count) -> count > 1 ? count - 1 : null);
    }
}
