package io.millrace.partition.replication;

import io.millrace.partition.waiting.PartitionSnapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * The fetches of one session whose follower may not know the latest high watermark or log start offset. A partition whose follower
 * is up to date is not among them, so it adds nothing to the cost of a response.
 *
 * <p>Owned by the session's context. Invariant: a fetch is watched unless {@link ParkedReplicaFetch#isSettled} held after the last
 * event that concerned it.
 */
final class OffsetUpdates {
    private final List<ParkedReplicaFetch> watched = new ArrayList<>();

    /** Watches a fetch that the follower has updated or the partition has woken. */
    void watch(ParkedReplicaFetch fetch) {
        if (!fetch.watched()) {
            fetch.watched(true);
            watched.add(fetch);
        }
    }

    /** Adds the pending updates to a response, and stops watching the fetches that are settled. */
    void addTo(ReplicaResponseBuilder reply) {
        watched.removeIf(fetch -> {
            PartitionSnapshot snapshot = fetch.hosted().snapshot();
            if (fetch.hasOffsetUpdate(snapshot)) {
                reply.addOffsetUpdate(fetch.hosted(), fetch.fetch(), snapshot);
                fetch.markSent(snapshot);
            }
            fetch.watched(!fetch.isSettled(snapshot));
            return !fetch.watched();
        });
    }

    int size() {
        return watched.size();
    }
}
