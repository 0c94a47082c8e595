package io.millrace.coordinator.group.monitor;

import io.millrace.common.text.Amounts;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.coordinator.group.monitor.Hysteresis.Level;

/**
 * Detects a group that has members and lag, but whose committed offsets do not move. Committing the same offsets again, as a hung
 * consumer's background thread can, is not progress. Time is measured between checks, because record timestamps can be old. Owned by
 * the monitor.
 */
final class StallDetector {

    private static final long NEVER = Long.MAX_VALUE;

    private final long stalledMs;
    private long offsetsHash;
    private long stalledSinceMs = NEVER;

    StallDetector(long stalledMs) {
        this.stalledMs = stalledMs;
    }

    /** A group without members is not stalled: it raises {@link Kind#NO_OWNER}. */
    GroupFinding evaluate(GroupLag look, long nowMs) {
        long hash = 0;
        boolean unknown = false;
        for (PartitionLag partition : look.partitions()) {
            hash = 1_000_003 * hash + partition.committed().orElse(-1L);
            unknown |= partition.committed().isPresent() && partition.lag().isEmpty();
        }
        boolean hasCommitted = look.sinceCommitMs().isPresent();
        long lag = hasCommitted ? look.lag() : assignedRecords(look);
        if (hash != offsetsHash || look.view().members().isEmpty() || (lag == 0 && !unknown)) {
            stalledSinceMs = NEVER;
        }
        offsetsHash = hash;
        if (lag > 0 && !look.view().members().isEmpty()) {
            stalledSinceMs = Math.min(stalledSinceMs, nowMs);
        }
        if (stalledSinceMs == NEVER || nowMs - stalledSinceMs < stalledMs) {
            return new GroupFinding(Kind.STANDSTILL, Level.GOOD, "Group " + look.groupId() + " is not stalled.");
        }
        String cause = hasCommitted
                ? "its lag is " + Amounts.count(lag, "record") + " and its committed offsets have not advanced for "
                : "its partitions hold " + Amounts.count(lag, "record") + " and it has committed no offset for ";
        return new GroupFinding(
                Kind.STANDSTILL,
                lag > 0 ? Level.BAD : Level.BETWEEN,
                "Group " + look.groupId() + " is stalled: " + cause + Amounts.duration(nowMs - stalledSinceMs)
                        + " (group.alert.stalled.ms). Check the logs of its consumers, and restart them if they are hung.");
    }

    /** A group that has never committed has no lag to measure, so the records of its assigned partitions count instead. */
    private static long assignedRecords(GroupLag look) {
        return look.partitions().stream()
                .filter(partition -> look.hasLag() && partition.ownerId().isPresent())
                .flatMap(partition -> partition.log().stream())
                .mapToLong(log -> log.lastStableOffset() - log.logStartOffset())
                .sum();
    }
}
