package io.millrace.feature.tiering.runtime;

import io.millrace.common.Clock;
import io.millrace.feature.tiering.backup.Steps;
import io.millrace.feature.tiering.s3.ObjectStore.ListedObject;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects another process that uses the bucket with the same cluster ID and node ID, such as one started from a copy of
 * the data directory. Each would delete objects that the other still references, so neither deletes anything while both
 * are running.
 *
 * <p>Every process rewrites its own heartbeat object once a minute, slightly larger each time. A killed process leaves
 * its object behind, and counts as alive until the object has been unchanged for a few minutes.
 *
 * <p>Confined to the context on which {@link #start} runs. The results are published to other threads.
 */
final class DuplicateBrokerDetector {
    private static final Logger log = LoggerFactory.getLogger(DuplicateBrokerDetector.class);

    private static final String ALERT_MESSAGE =
            "Another process is using the bucket with the same cluster ID and node ID as this broker. It"
                    + " may have been started from a copy of the data directory. No objects are deleted while both"
                    + " are running. Stop one of them, or give it a different remote.store.bucket.";

    private static final long RENEW_MS = 60_000;
    private static final long AGAIN_MS = 2_000;

    /**
     * How long a heartbeat object may stay unchanged before its process counts as dead. Also how long the result of a
     * check is valid.
     */
    static final long HEARTBEAT_TIMEOUT_MS = 150_000;

    /**
     * Heartbeats cycle through this many object sizes, because not all object stores report reliable modification
     * times.
     */
    private static final int SIZES = 1_000;

    private final Vertx vertx;
    private final StoreAccess store;
    private final Supplier<String> folder;
    private final String own;
    private final Clock clock;
    private final Map<String, Seen> others = new HashMap<>();
    private int renewals;
    private boolean stopped;
    private volatile long aloneUntilMs = Long.MIN_VALUE;
    private volatile boolean duplicateDetected;

    /** The last observed heartbeat object of another process. */
    private record Seen(long sizeBytes, long sinceMs, boolean changed) {}

    /**
     * Creates a detector. {@link #isSoleProcess} is false until a check has succeeded.
     *
     * @param folder the key prefix shared by all processes with this node ID
     * @param own the unique name of this process under that prefix
     */
    DuplicateBrokerDetector(Vertx vertx, StoreAccess store, Supplier<String> folder, String own, Clock clock) {
        this.vertx = vertx;
        this.store = store;
        this.folder = folder;
        this.own = own;
        this.clock = clock;
    }

    /** Checks now and then once a minute. Must be called on the owning context. */
    void start() {
        if (!stopped) {
            Steps.guarded(this::check)
                    .onComplete(done -> vertx.setTimer(done.succeeded() ? RENEW_MS : AGAIN_MS, ignored -> start()));
        }
    }

    /** Writes this process's heartbeat and lists those of other processes. */
    Future<Void> check() {
        String key = folder.get() + own;
        Buffer larger = Buffer.buffer(new byte[1 + renewals++ % SIZES]);
        return store.execute(open -> open.put(key, larger).compose(put -> open.list(folder.get(), "")))
                .compose(page -> {
                    found(page.objects(), clock.monotonicMs());
                    return deleteSilent();
                });
    }

    /**
     * Deletes the heartbeat objects of killed processes. A process that is still alive recreates its object with its
     * next heartbeat.
     */
    private Future<Void> deleteSilent() {
        long nowMs = clock.monotonicMs();
        Future<Void> deleted = Future.succeededFuture();
        for (Map.Entry<String, Seen> other : Map.copyOf(others).entrySet()) {
            if (nowMs - other.getValue().sinceMs() >= HEARTBEAT_TIMEOUT_MS) {
                deleted = deleted.compose(before -> store.execute(open -> open.delete(other.getKey())));
            }
        }
        return deleted;
    }

    void found(List<ListedObject> objects, long nowMs) {
        Map<String, Long> sizes = objects.stream()
                .filter(object -> !object.key().equals(folder.get() + own))
                .collect(Collectors.toMap(ListedObject::key, ListedObject::sizeBytes, Math::max));
        others.keySet().retainAll(sizes.keySet());
        sizes.forEach((key, sizeBytes) -> others.merge(
                key,
                new Seen(sizeBytes, nowMs, false),
                (before, now) -> before.sizeBytes() == sizeBytes ? before : new Seen(sizeBytes, nowMs, true)));
        boolean alone = others.values().stream().allMatch(other -> nowMs - other.sinceMs() >= HEARTBEAT_TIMEOUT_MS);
        aloneUntilMs = alone ? nowMs + HEARTBEAT_TIMEOUT_MS : Long.MIN_VALUE;
        boolean found = others.values().stream()
                .anyMatch(other -> other.changed() && nowMs - other.sinceMs() < HEARTBEAT_TIMEOUT_MS);
        if (found && !duplicateDetected) {
            log.error("{}", ALERT_MESSAGE);
        }
        duplicateDetected = found;
    }

    /** Returns whether deletion is safe because no other process has this node ID. May be called from any thread. */
    boolean isSoleProcess() {
        return clock.monotonicMs() < aloneUntilMs;
    }

    /** Returns an alert message if a duplicate process was detected. May be called from any thread. */
    Optional<String> alertMessage() {
        return duplicateDetected ? Optional.of(ALERT_MESSAGE) : Optional.empty();
    }

    /**
     * Deletes the heartbeat object so that the broker's next process does not have to wait. Must be called on the
     * owning context.
     */
    Future<Void> stop() {
        stopped = true;
        String key = folder.get() + own;
        return store.execute(open -> open.delete(key));
    }
}
