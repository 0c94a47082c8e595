package io.millrace.cluster.isrmap;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Follows the entries of one broker process, and keeps its latest complete report. Polled by one task at a time; the
 * results can be read on any thread.
 *
 * <p>The age of a report is measured on the local clock, from the last poll that did not find it. The first heartbeat
 * that a tracker finds could be of any age, so only its successors count.
 */
final class ReportTracker {
    /** The number of heartbeats for which a shard may be missing before its broker is made to write it again. */
    private static final int MAX_INCOMPLETE_HEARTBEATS = 3;

    private final SharedMap map;
    private final int nodeId;
    private final UUID incarnation;

    /** The sequence number of the latest heartbeat; 0 before the first. */
    private long sequence;

    private long lastPollMs;

    /** The latest heartbeat, while some of its shards have not arrived. */
    private @Nullable Arrival pending;

    private int incompleteHeartbeats;
    private volatile Optional<Complete> complete = Optional.empty();
    private volatile List<String> lostKeys = List.of();

    /** A heartbeat and the earliest time at which it can have arrived. */
    record Arrival(Heartbeat heartbeat, long timeMs) {}

    /** A heartbeat with exactly the shards that it names. They stay encoded, and are shared with the map. */
    record Complete(Arrival arrival, List<byte[]> shards) {}

    ReportTracker(SharedMap map, int nodeId, UUID incarnation) {
        this.map = map;
        this.nodeId = nodeId;
        this.incarnation = incarnation;
    }

    UUID incarnation() {
        return incarnation;
    }

    Optional<Complete> complete() {
        return complete;
    }

    /** Returns the keys of the shards that have failed to arrive for several heartbeats. */
    List<String> lostKeys() {
        return lostKeys;
    }

    void poll(long nowMs) {
        map.get(EntryKeys.heartbeat(nodeId)).map(EntryInput::new).ifPresent(this::onHeartbeat);
        lastPollMs = nowMs;
        if (pending != null) {
            collectShards(pending);
        }
    }

    private void onHeartbeat(EntryInput in) {
        EntryVersion.read(in)
                .filter(version -> version.incarnation().equals(incarnation) && version.sequence() > sequence)
                .ifPresent(version -> {
                    if (sequence > 0) {
                        incompleteHeartbeats = pending == null ? 0 : incompleteHeartbeats + 1;
                        pending = new Arrival(Heartbeat.decode(version, in), lastPollMs);
                    }
                    sequence = version.sequence();
                });
    }

    private void collectShards(Arrival arrival) {
        Heartbeat heartbeat = arrival.heartbeat();
        List<byte[]> shards = new ArrayList<>();
        List<String> lost = new ArrayList<>();
        for (int index = 0; index < heartbeat.shardSequences().size(); index++) {
            EntryVersion version = heartbeat.shardVersion(index);
            Optional<byte[]> shard = shard(index, version);
            shard.ifPresent(shards::add);
            // A shard that changes often is repaired by its next write.
            if (shard.isEmpty()
                    && incompleteHeartbeats >= MAX_INCOMPLETE_HEARTBEATS
                    && sequence - version.sequence() >= MAX_INCOMPLETE_HEARTBEATS) {
                lost.add(EntryKeys.shard(nodeId, index));
            }
        }
        lostKeys = List.copyOf(lost);
        if (shards.size() == heartbeat.shardSequences().size()) {
            complete = Optional.of(new Complete(arrival, List.copyOf(shards)));
            pending = null;
        }
    }

    private Optional<byte[]> shard(int index, EntryVersion version) {
        return complete.map(Complete::shards)
                .filter(known -> index < known.size())
                .map(known -> known.get(index))
                .filter(version::isHeaderOf)
                .or(() -> map.get(EntryKeys.shard(nodeId, index)).filter(version::isHeaderOf));
    }
}
