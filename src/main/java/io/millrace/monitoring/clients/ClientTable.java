package io.millrace.monitoring.clients;

import io.millrace.common.Clock;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The clients of one event loop, within a heap limit. Confined to that loop. A disconnected client stays for a day, or until
 * its space is needed. While connected clients fill the table, further ones are not tracked.
 */
public final class ClientTable {
    static final long RETENTION_MS = 86_400_000;

    /** Clients that are left out try again with each request, so the table is complete once that has stopped for a while. */
    private static final long OVERFLOW_MS = 600_000;

    /** One client can take this fraction of the table. */
    private static final int CLIENT_DIVISOR = 4;

    private final long maxBytes;
    private final Clock clock;
    private final Map<ClientKey, ClientActivity> clients = new HashMap<>();

    /** Oldest first. */
    private final Set<ClientActivity> disconnected = new LinkedHashSet<>();

    private long usedBytes;
    private long truncatedUntilMs = Long.MIN_VALUE;

    ClientTable(long maxBytes, Clock clock) {
        this.maxBytes = maxBytes;
        this.clock = clock;
    }

    /** Counts a connection until {@link #disconnect}. Returns null if the table is full. */
    public @Nullable ClientActivity connect(ClientKey key) {
        ClientActivity client = clients.get(key);
        if (client == null) {
            evictExpired();
            if (!reserve(ClientActivity.initialBytes(key), true)) {
                return null;
            }
            client = new ClientActivity(this, key, clock.nowMs());
            clients.put(key, client);
        }
        if (client.addConnections(1) == 1) {
            disconnected.remove(client);
        }
        return client;
    }

    public void disconnect(ClientActivity client) {
        if (client.addConnections(-1) == 0) {
            disconnected.add(client);
        }
    }

    /** A disconnected client can grow by its last requests, and must not evict itself for them. */
    boolean grow(ClientActivity client, long bytes) {
        return client.heapBytes() + bytes <= maxBytes / CLIENT_DIVISOR
                ? reserve(bytes, !disconnected.contains(client))
                : overflow();
    }

    private boolean reserve(long bytes, boolean mayEvict) {
        while (usedBytes + bytes > maxBytes) {
            if (!mayEvict || disconnected.isEmpty()) {
                return overflow();
            }
            evict(disconnected.iterator().next());
        }
        usedBytes += bytes;
        return true;
    }

    private boolean overflow() {
        truncatedUntilMs = clock.monotonicMs() + OVERFLOW_MS;
        return false;
    }

    /** Without this, the table of a broker whose clients are never listed would fill up. */
    private void evictExpired() {
        long oldestMs = clock.nowMs() - RETENTION_MS;
        while (!disconnected.isEmpty() && disconnected.iterator().next().lastSeenMs() < oldestMs) {
            evict(disconnected.iterator().next());
        }
    }

    private void evict(ClientActivity client) {
        disconnected.remove(client);
        clients.remove(client.key());
        usedBytes -= client.heapBytes();
        client.onEvicted();
    }

    long usedBytes() {
        return usedBytes;
    }

    ClientRegistry.Listing list(Function<Object, Optional<String>> topicNames) {
        long oldestMs = clock.nowMs() - RETENTION_MS;
        disconnected.stream()
                .filter(client -> client.lastSeenMs() < oldestMs)
                .toList()
                .forEach(this::evict);
        return new ClientRegistry.Listing(
                clients.values().stream()
                        .map(client -> client.snapshot(topicNames))
                        .toList(),
                clock.monotonicMs() < truncatedUntilMs);
    }
}
