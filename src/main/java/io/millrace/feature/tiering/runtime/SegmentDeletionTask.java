package io.millrace.feature.tiering.runtime;

import io.millrace.common.PartitionId;

import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.controller.TierDecisions;
import io.millrace.common.Outcome;
import io.millrace.partition.HostedPartition;
import io.millrace.feature.tiering.format.ManifestTracker;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.feature.tiering.s3.StoreFailure;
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
 * Deletes a partition's objects from remote storage on behalf of its leader: objects removed from the manifest, orphans
 * that never entered one, and finally the manifest itself. Owned by the partition's {@link SegmentUploadTask}.
 */
final class SegmentDeletionTask {
    private static final Logger log = LoggerFactory.getLogger(SegmentDeletionTask.class);

    /**
     * The first orphan scan runs after a random one to two such fractions of the scan interval, to spread out the
     * partitions.
     */
    private static final int FIRST_HUNT_PART = 24;

    private final HostedPartition hosted;
    private final PartitionId key;
    private final TieringContext tools;

    /** When each object was first seen as removed. Deletion is delayed so that in-flight reads can finish. */
    private final Map<String, Long> removedMs = new HashMap<>();

    /** Objects that could not be deleted, so that each is logged only once. */
    private final Set<String> locked = new HashSet<>();

    /** The time of the next orphan scan. */
    private long huntMs;

    SegmentDeletionTask(HostedPartition hosted, TieringContext tools) {
        this.hosted = hosted;
        this.key = TieredReads.keyOf(hosted);
        this.tools = tools;
        long part = tools.orphanAgeMs() / FIRST_HUNT_PART;
        this.huntMs = tools.clock().monotonicMs() + part + tools.random().nextLong(part);
    }

    /**
     * Deletes the objects that are due.
     *
     * @param ends whether all remote data of the partition is being deleted
     */
    Future<Void> round(ManifestTracker book, boolean ends) {
        return delete(book, ends).compose(deleted -> ends ? end(book) : hunt(book));
    }

    /** Returns whether the deletion delay of any removed object has passed. */
    boolean isAnyDue(ManifestTracker book) {
        long nowMs = noteRemoved(book);
        return book.manifest().removed().stream().anyMatch(name -> isDue(name, nowMs));
    }

    /** Starts the deletion delay for each newly removed object, and returns the current time. */
    private long noteRemoved(ManifestTracker book) {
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

    /** @param atOnce whether to skip the deletion delay, because all remote data is being deleted */
    private Future<Void> delete(ManifestTracker book, boolean atOnce) {
        long nowMs = noteRemoved(book);
        Future<Void> done = Future.succeededFuture();
        for (String name : book.deletable()) {
            if ((atOnce || isDue(name, nowMs)) && tools.mayDelete().getAsBoolean()) {
                done = done.compose(before -> delete(book, name));
            }
        }
        return done;
    }

    /** A failure specific to one object does not block other deletions or uploads. */
    private Future<Void> delete(ManifestTracker book, String name) {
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
     * Removes the partition's remote log metadata once all its objects are deleted. Only the local log remains, and it
     * is uploaded from its start if tiering is enabled again.
     */
    private Future<Void> end(ManifestTracker book) {
        Optional<RemoteLogRange> last = book.mark();
        if (last.isEmpty() || !book.isOver()) {
            return Future.succeededFuture();
        }
        String folder = tools.store().folder(key);
        return new OrphanObjectCleaner(tools.store(), folder, book, 0)
                .from("", 0)
                .compose(swept -> tools.metadata()
                        .submit(state -> TierDecisions.end(state, key, tools.nodeId(), book.leaderEpoch(), last.get())))
                .compose(outcome -> outcome instanceof Outcome.Done<Boolean> done && done.value()
                        ? tools.store().ask(store -> store.delete(folder + ObjectNames.manifest(last.get())))
                        : Future.succeededFuture());
    }

    /** Periodically deletes orphans: uploads that never entered a committed manifest. */
    private Future<Void> hunt(ManifestTracker book) {
        long nowMs = tools.clock().monotonicMs();
        if (nowMs < huntMs || hosted.tier().isEmpty() || !tools.mayDelete().getAsBoolean()) {
            return Future.succeededFuture();
        }
        huntMs = nowMs + tools.orphanAgeMs();
        return new OrphanObjectCleaner(tools.store(), tools.store().folder(key), book, tools.orphanAgeMs())
                .from("", 0)
                .onSuccess(count -> {
                    if (count > 0) {
                        log.info("{}: deleted {} orphaned objects", hosted.topicPartition(), count);
                    }
                })
                .mapEmpty();
    }
}
