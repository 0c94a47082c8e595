package io.millrace.tiering;

import io.millrace.cluster.TierKey;
import io.millrace.cluster.TierMark;
import io.millrace.cluster.controller.TierDecisions;
import io.millrace.common.Outcome;
import io.millrace.partition.HostedPartition;
import io.millrace.store.ObjectNames;
import io.millrace.store.TierLedger;
import io.millrace.store.s3.StoreFailure;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a leader deletes of one partition in the object store: objects that its list has let go, those that never came into a list, and at
 * last the list. Owned by the {@link LeaderCopies} of that partition.
 */
final class LeaderDeletions {
    private static final Logger log = LoggerFactory.getLogger(LeaderDeletions.class);

    /** Of the time between two searches for orphans, the first is after one such part or two: not all partitions at once. */
    private static final int FIRST_HUNT_PART = 24;

    private final HostedPartition hosted;
    private final TierKey key;
    private final TierTools tools;

    /** When names were first seen among what is removed; after a delay nobody reads them any more. */
    private final Map<String, Long> removedMs = new HashMap<>();

    /** Names of objects that the store does not delete, so that each is said once. */
    private final Set<String> locked = new HashSet<>();

    /** When to look next for what was left behind. */
    private long huntMs;

    LeaderDeletions(HostedPartition hosted, TierTools tools) {
        this.hosted = hosted;
        this.key = TieredReads.keyOf(hosted);
        this.tools = tools;
        long part = tools.orphanAgeMs() / FIRST_HUNT_PART;
        this.huntMs = tools.clock().monotonicMs() + part + tools.random().nextLong(part);
    }

    /**
     * Deletes what is due.
     *
     * @param ends whether the partition is to have nothing in the store any more
     */
    Future<Void> round(TierLedger book, boolean ends) {
        return delete(book, ends).compose(deleted -> ends ? end(book) : hunt(book));
    }

    /** Whether an object is over for so long that nobody reads it any more. */
    boolean isAnyDue(TierLedger book) {
        long nowMs = noteRemoved(book);
        return book.manifest().removed().stream().anyMatch(name -> isDue(name, nowMs));
    }

    /** Starts the delay of each name that is new among what is removed, and returns the time. */
    private long noteRemoved(TierLedger book) {
        List<String> removed = book.manifest().removed();
        long nowMs = tools.clock().monotonicMs();
        removedMs.keySet().retainAll(new HashSet<>(removed));
        locked.retainAll(new HashSet<>(removed));
        removed.forEach(name -> removedMs.putIfAbsent(name, nowMs));
        return nowMs;
    }

    private boolean isDue(String name, long nowMs) {
        return nowMs - removedMs.getOrDefault(name, nowMs) >= tools.deleteDelayMs();
    }

    /** @param atOnce for a topic that has nothing in the store any more */
    private Future<Void> delete(TierLedger book, boolean atOnce) {
        long nowMs = noteRemoved(book);
        Future<Void> done = Future.succeededFuture();
        for (String name : book.deletable()) {
            if ((atOnce || isDue(name, nowMs)) && tools.mayDelete().getAsBoolean()) {
                done = done.compose(before -> delete(book, name));
            }
        }
        return done;
    }

    /** An object that the store alone does not give up keeps nothing else from being deleted or copied. */
    private Future<Void> delete(TierLedger book, String name) {
        String object = tools.store().folder(key) + name;
        return tools.traffic()
                .deletions()
                .count(0, tools.store().ask(store -> store.delete(object)))
                .onSuccess(gone -> {
                    book.deleted(name);
                    locked.remove(name);
                })
                .recover(failed -> {
                    if (!StoreFailure.ofObject(failed)) {
                        return Future.failedFuture(failed);
                    }
                    if (locked.add(name)) {
                        log.warn(
                                "{}: failed to delete an expired object: {}",
                                hosted.topicPartition(),
                                failed.getMessage());
                    }
                    return Future.succeededFuture();
                });
    }

    /**
     * Forgets that the partition had something in the store, once everything is deleted: what is on the disks is all there is of it then, and
     * is copied from its beginning should somebody turn this on again.
     */
    private Future<Void> end(TierLedger book) {
        Optional<TierMark> last = book.mark();
        if (last.isEmpty() || !book.isOver()) {
            return Future.succeededFuture();
        }
        String folder = tools.store().folder(key);
        return new OrphanHunt(tools.store(), folder, book, 0)
                .from("", 0)
                .compose(swept -> tools.metadata()
                        .submit(state -> TierDecisions.end(state, key, tools.nodeId(), book.leaderEpoch(), last.get())))
                .compose(outcome -> outcome instanceof Outcome.Done<Boolean> done && done.value()
                        ? tools.store().ask(store -> store.delete(folder + ObjectNames.manifest(last.get())))
                        : Future.succeededFuture());
    }

    /** From time to time, what is left of uploads that never came into a list. */
    private Future<Void> hunt(TierLedger book) {
        long nowMs = tools.clock().monotonicMs();
        if (nowMs < huntMs || hosted.tier().isEmpty() || !tools.mayDelete().getAsBoolean()) {
            return Future.succeededFuture();
        }
        huntMs = nowMs + tools.orphanAgeMs();
        return new OrphanHunt(tools.store(), tools.store().folder(key), book, tools.orphanAgeMs())
                .from("", 0)
                .onSuccess(count -> {
                    if (count > 0) {
                        log.info("{}: deleted {} orphaned objects", hosted.topicPartition(), count);
                    }
                })
                .mapEmpty();
    }
}
