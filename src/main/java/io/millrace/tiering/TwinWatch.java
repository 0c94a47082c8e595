package io.millrace.tiering;

import io.millrace.common.Clock;
import io.millrace.store.s3.ObjectStore.Listed;
import io.millrace.tiering.backup.Steps;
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
 * Notices another process that works in the store as the same node of the same cluster: one that was started with a copy of the data
 * directory. Each of the two would delete what only the other still knows of, so that neither deletes anything while both are there.
 *
 * <p>Every process has an object of its own, which it writes anew each minute, a little larger than before. One of the same node that was
 * killed leaves its object behind; it counts until it has not changed for some minutes.
 *
 * <p>Owned by the context that {@link #start} runs on; what others ask is published.
 */
final class TwinWatch {
    private static final Logger log = LoggerFactory.getLogger(TwinWatch.class);

    private static final String SENTENCE =
            "Another process is using the bucket with the same cluster ID and node ID as this broker. It"
                    + " may have been started from a copy of the data directory. No objects are deleted while both"
                    + " are running. Stop one of them, or give it a different remote.store.bucket.";

    private static final long RENEW_MS = 60_000;
    private static final long AGAIN_MS = 2_000;

    /** Until an object that does not change is taken for that of a dead process; and until a look is too old to go by. */
    static final long SILENT_MS = 150_000;

    /** The size by which a renewal is seen: not all stores tell well when an object was written. */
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
    private volatile boolean twin;

    /** An object of another process, as it was found last. */
    private record Seen(long sizeBytes, long sinceMs, boolean changed) {}

    /**
     * Knows nothing yet, and so does not say that this process is alone.
     *
     * @param folder beginning of the keys of all processes of this node
     * @param own name of this process in it, which no other has
     */
    TwinWatch(Vertx vertx, StoreAccess store, Supplier<String> folder, String own, Clock clock) {
        this.vertx = vertx;
        this.store = store;
        this.folder = folder;
        this.own = own;
        this.clock = clock;
    }

    /** Looks now and every minute from now on; called on the context that owns this. */
    void start() {
        if (!stopped) {
            Steps.guarded(this::look)
                    .onComplete(done -> vertx.setTimer(done.succeeded() ? RENEW_MS : AGAIN_MS, ignored -> start()));
        }
    }

    /** Says that this process is there, and looks who else is. */
    Future<Void> look() {
        String key = folder.get() + own;
        Buffer larger = Buffer.buffer(new byte[1 + renewals++ % SIZES]);
        return store.ask(open -> open.put(key, larger).compose(put -> open.list(folder.get(), "")))
                .compose(page -> {
                    found(page.objects(), clock.monotonicMs());
                    return deleteSilent();
                });
    }

    /** What killed processes left behind. One that is alive after all writes its object again with its next look. */
    private Future<Void> deleteSilent() {
        long nowMs = clock.monotonicMs();
        Future<Void> deleted = Future.succeededFuture();
        for (Map.Entry<String, Seen> other : Map.copyOf(others).entrySet()) {
            if (nowMs - other.getValue().sinceMs() >= SILENT_MS) {
                deleted = deleted.compose(before -> store.ask(open -> open.delete(other.getKey())));
            }
        }
        return deleted;
    }

    void found(List<Listed> objects, long nowMs) {
        Map<String, Long> sizes = objects.stream()
                .filter(object -> !object.key().equals(folder.get() + own))
                .collect(Collectors.toMap(Listed::key, Listed::sizeBytes, Math::max));
        others.keySet().retainAll(sizes.keySet());
        sizes.forEach((key, sizeBytes) -> others.merge(
                key,
                new Seen(sizeBytes, nowMs, false),
                (before, now) -> before.sizeBytes() == sizeBytes ? before : new Seen(sizeBytes, nowMs, true)));
        boolean alone = others.values().stream().allMatch(other -> nowMs - other.sinceMs() >= SILENT_MS);
        aloneUntilMs = alone ? nowMs + SILENT_MS : Long.MIN_VALUE;
        boolean found =
                others.values().stream().anyMatch(other -> other.changed() && nowMs - other.sinceMs() < SILENT_MS);
        if (found && !twin) {
            log.error("{}", SENTENCE);
        }
        twin = found;
    }

    /** Whether nobody else can need what this node deletes. Any thread. */
    boolean alone() {
        return clock.monotonicMs() < aloneUntilMs;
    }

    /** What is to be done about a twin; empty where there is none. Any thread. */
    Optional<String> complaint() {
        return twin ? Optional.of(SENTENCE) : Optional.empty();
    }

    /** Leaves nothing behind, so that this node's next process need not wait; called on the context that owns this. */
    Future<Void> stop() {
        stopped = true;
        String key = folder.get() + own;
        return store.ask(open -> open.delete(key));
    }
}
