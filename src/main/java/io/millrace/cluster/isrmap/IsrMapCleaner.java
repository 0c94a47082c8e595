package io.millrace.cluster.isrmap;

import io.millrace.metadata.broker.Membership;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Removes entries that are of no use. A wrong removal is harmless, because a running broker restores its entries with
 * its next report. Confined to the task that uses the writer.
 */
public final class IsrMapCleaner {
    /** The number of reports between two calls of {@link #clean}. */
    public static final int INTERVAL_REPORTS = 6;

    private final SharedMap map;
    private final Membership membership;
    private final IsrMapReader reader;
    private final IsrMapWriter writer;
    private final int nodeId;

    public IsrMapCleaner(SharedMap map, Membership membership, IsrMapReader reader, IsrMapWriter writer, int nodeId) {
        this.map = map;
        this.membership = membership;
        this.reader = reader;
        this.writer = writer;
        this.nodeId = nodeId;
    }

    public void clean() {
        writer.removeUnusedShards();
        // A write can miss one copy unnoticed when a member fails. The removal makes the shard's broker repeat it.
        reader.lostKeys().forEach(map::remove);
        Set<Integer> members = membership.members().keySet();
        if (isOldestPublisher(members)) {
            Set<String> current = members.stream().map(EntryKeys::heartbeat).collect(Collectors.toSet());
            map.keys().stream()
                    .filter(key -> !current.contains(EntryKeys.heartbeatOf(key)))
                    .forEach(map::remove);
        }
    }

    private boolean isOldestPublisher(Set<Integer> oldestFirst) {
        return oldestFirst.stream()
                .takeWhile(member -> member != nodeId)
                .allMatch(older -> reader.summary(older).isEmpty());
    }
}
