package io.millrace.monitoring.clients;

import io.millrace.common.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The Kafka and HTTP clients of this broker. Thread-safe: each event loop has its own table, which is read on that loop. */
public final class ClientRegistry {
    private static final int HEAP_DIVISOR = 64;
    private static final long MAX_DEFAULT_BYTES = 16 << 20;

    private final Map<Executor, ClientTable> tables = new ConcurrentHashMap<>();
    private final long bytesPerLoop;
    private final Function<Object, Optional<String>> topicNames;
    private final Clock clock;

    /**
     * A list of clients.
     *
     * @param truncated whether a limit has left out clients, or some of their topics, groups or errors
     */
    public record Listing(List<ClientSnapshot> clients, boolean truncated) {
        public static Listing merge(List<Listing> parts) {
            return new Listing(
                    ClientSnapshot.merge(parts.stream()
                            .flatMap(part -> part.clients.stream())
                            .toList()),
                    parts.stream().anyMatch(Listing::truncated));
        }
    }

    /**
     * Creates an empty registry.
     *
     * @param bytesPerLoop 0 disables tracking
     * @param topicNames maps a topic of a request to its name; empty for an unknown ID
     */
    public ClientRegistry(long bytesPerLoop, Function<Object, Optional<String>> topicNames, Clock clock) {
        this.bytesPerLoop = bytesPerLoop;
        this.topicNames = topicNames;
        this.clock = clock;
    }

    public static ClientRegistry disabled(Clock clock) {
        return new ClientRegistry(0, topic -> Optional.empty(), clock);
    }

    /** Resolves {@code client.tracking.max.bytes}. */
    public static long maxBytes(long configured, long heapBytes) {
        return configured >= 0 ? configured : Math.min(MAX_DEFAULT_BYTES, heapBytes / HEAP_DIVISOR);
    }

    /** Returns null if tracking is disabled. */
    public @Nullable ClientTable tableOf(Executor eventLoop) {
        return bytesPerLoop == 0 ? null : tables.computeIfAbsent(eventLoop, _ -> new ClientTable(bytesPerLoop, clock));
    }

    /** Completes on the caller's context. */
    public Future<Listing> list(Context caller) {
        if (bytesPerLoop == 0) {
            return Future.succeededFuture(new Listing(List.of(), true));
        }
        List<Future<Listing>> parts = new ArrayList<>();
        tables.forEach((eventLoop, table) -> {
            Promise<Listing> part = Promise.promise();
            parts.add(part.future());
            eventLoop.execute(() -> Future.succeededFuture(topicNames)
                    .map(table::list)
                    .onComplete(result -> caller.runOnContext(_ -> part.handle(result))));
        });
        return Future.all(parts).map(all -> Listing.merge(all.list()));
    }
}
