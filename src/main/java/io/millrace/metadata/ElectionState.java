package io.millrace.metadata;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What elections know about a partition besides its ISR. Immutable.
 *
 * @param elr the eligible leader replicas (KIP-966), which are not in the ISR but have every committed record. The high
 *     watermark must not advance while there are any.
 * @param uncleanEpoch the latest leader epoch that may have started without some committed records, or -1
 * @param lostLogs the replicas that have lost all or part of their log since the high watermark could last advance
 * @param logEnds what the replicas have reported since the partition lost its leader
 */
public record ElectionState(List<Integer> elr, int uncleanEpoch, List<Integer> lostLogs, List<LogEnd> logEnds) {
    public static final ElectionState NONE = new ElectionState(List.of(), -1, List.of(), List.of());

    public ElectionState {
        elr = List.copyOf(elr);
        lostLogs = List.copyOf(lostLogs);
        logEnds = List.copyOf(logEnds);
    }

    /**
     * The end of one replica's log.
     *
     * @param lastEpoch the latest leader epoch that starts at or before the end offset, or -1 if the log has no records
     * @param endOffset the log end offset, which is reduced if a segment is missing, or -1 if the log cannot be opened
     */
    public record LogEnd(int nodeId, int lastEpoch, long endOffset) {
        public static LogEnd unreadable(int nodeId) {
            return new LogEnd(nodeId, -1, -1);
        }

        public boolean readable() {
            return endOffset >= 0;
        }
    }

    public Optional<LogEnd> logEndOf(int nodeId) {
        return logEnds.stream().filter(end -> end.nodeId() == nodeId).findFirst();
    }

    /** Drops the entries that do not apply to such a partition. Healthy partitions share one instance. */
    ElectionState restrictedTo(List<Integer> replicas, List<Integer> isr, boolean hasLeader) {
        if (equals(NONE)) {
            return NONE;
        }
        Predicate<Integer> outOfSync = node -> replicas.contains(node) && !isr.contains(node);
        ElectionState restricted = new ElectionState(
                elr.stream().filter(outOfSync).toList(),
                uncleanEpoch,
                lostLogs.stream().filter(outOfSync).toList(),
                logEnds.stream()
                        .filter(end -> !hasLeader && outOfSync.test(end.nodeId()))
                        .toList());
        return restricted.equals(NONE) ? NONE : restricted;
    }
}
