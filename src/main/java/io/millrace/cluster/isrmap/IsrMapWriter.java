package io.millrace.cluster.isrmap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Publishes one broker's reports. A report is a heartbeat and the shards that changed, so an idle broker writes only
 * the heartbeat. Confined to one task at a time.
 *
 * <p>Each report also rewrites the shards whose entries are missing or outdated. This repairs failed writes, removals
 * by other brokers, and the older values that a merge after a network partition restores.
 */
public final class IsrMapWriter {
    private final SharedMap map;
    private final int nodeId;
    private final UUID incarnation;
    private final List<Shard> shards = new ArrayList<>();

    /** The sequence number of the next report. */
    private long sequence = 1;

    @SuppressWarnings("ArrayRecordComponent") // Never compared or modified.
    private record Shard(EntryVersion version, byte[] entry) {}

    public IsrMapWriter(SharedMap map, int nodeId, UUID incarnation) {
        this.map = map;
        this.nodeId = nodeId;
        this.incarnation = incarnation;
    }

    /**
     * Sets the replicas of a shard for the next report. Equal contents are not published again.
     *
     * @param index an existing shard, or the one after the last
     */
    public void stage(int index, List<ReplicaReport> replicas) {
        if (index < shards.size()) {
            Shard current = shards.get(index);
            if (Arrays.equals(current.entry(), ShardCodec.encode(current.version(), replicas))) {
                return;
            }
        }
        EntryVersion version = new EntryVersion(incarnation, sequence);
        Shard changed = new Shard(version, ShardCodec.encode(version, replicas));
        if (index == shards.size()) {
            shards.add(changed);
        } else {
            shards.set(index, changed);
        }
    }

    /** Writes the shards that the map lacks, and then the heartbeat. */
    public void publish(BrokerStatus status) {
        // Advanced first: after a failed write, other contents must not be published under the same version.
        EntryVersion version = new EntryVersion(incarnation, sequence++);
        List<Long> shardSequences = new ArrayList<>();
        for (int index = 0; index < shards.size(); index++) {
            Shard shard = shards.get(index);
            String key = EntryKeys.shard(nodeId, index);
            if (map.get(key).filter(shard.version()::isHeaderOf).isEmpty()) {
                map.put(key, shard.entry());
            }
            shardSequences.add(shard.version().sequence());
        }
        map.put(EntryKeys.heartbeat(nodeId), new Heartbeat(version, shardSequences, status).encode());
    }

    /** Removes the shards that an earlier process of this broker had in addition to the current ones. */
    void removeUnusedShards() {
        String heartbeat = EntryKeys.heartbeat(nodeId);
        Set<String> used = new HashSet<>(Set.of(heartbeat));
        for (int index = 0; index < shards.size(); index++) {
            used.add(EntryKeys.shard(nodeId, index));
        }
        map.keys().stream()
                .filter(key -> EntryKeys.heartbeatOf(key).equals(heartbeat) && !used.contains(key))
                .forEach(map::remove);
    }
}
