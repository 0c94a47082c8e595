package io.millrace.feature.tiering.runtime;

import io.millrace.feature.tiering.runtime.UnreadableRanges.Hole;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.HostedPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the extent of unreadable offset ranges and detects when they recover. Logs each event once. Confined to
 * the context of {@link ChunkLoader}.
 */
final class UnreadableRangeMonitor {
    private static final Logger log = LoggerFactory.getLogger(UnreadableRangeMonitor.class);

    private static final int MAX_AT_ONCE = 50;

    private final ChunkLoader loads;
    private final UnreadableRanges unreadableRanges;

    UnreadableRangeMonitor(ChunkLoader loads, UnreadableRanges unreadableRanges) {
        this.loads = loads;
        this.unreadableRanges = unreadableRanges;
    }

    /** Records a failed read. Readers are notified once the next readable offset is known. */
    void recordFailure(HostedPartition hosted, UnreadableRecordsException what) {
        boolean wanted =
                what.from() < what.to(); // The range is empty if all records of a missing manifest were deleted.
        if (wanted && unreadableRanges.add(hosted, what)) {
            probeFollowing(hosted, what.to(), new ArrayList<>(List.of(what.from())));
        }
    }

    /** Probes the following objects, which are often missing too. */
    private void probeFollowing(HostedPartition hosted, long next, List<Long> recordFailure) {
        Optional<RemoteLogRange> mark = hosted.remoteRange().filter(known -> known.contains(next));
        if (mark.isEmpty()
                || next >= hosted.log().logStartOffset()
                || unreadableRanges.at(hosted, next).isPresent()) {
            report(hosted, recordFailure);
            return;
        }
        loads.verifyExists(TieredReads.keyOf(hosted), mark.get(), next).onComplete(looked -> {
            if (looked.cause() instanceof UnreadableRecordsException what && what.permanent() && what.to() > next) {
                if (unreadableRanges.add(hosted, what)) {
                    recordFailure.add(what.from());
                }
                probeFollowing(hosted, what.to(), recordFailure);
            } else {
                report(hosted, recordFailure);
            }
        });
    }

    private void report(HostedPartition hosted, List<Long> recordFailure) {
        recordFailure.forEach(from -> unreadableRanges
                .at(hosted, from)
                .ifPresent(hole -> log.warn("{}", unreadableRanges.describeAlone(hole))));
        hosted.onRemoteRead();
    }

    /** Records that the offset was read successfully. */
    void recordSuccess(HostedPartition hosted, long offset) {
        unreadableRanges
                .recordSuccess(hosted, offset)
                .filter(Hole::persistent)
                .ifPresent(hole -> log.info(
                        "{}: offsets {} to {} are readable from remote storage again",
                        hosted.topicPartition(),
                        hole.from(),
                        hole.to() - 1));
    }

    /** Checks whether unreadable ranges have recovered. Call periodically. */
    void checkRecovery() {
        for (Hole hole : unreadableRanges.due(MAX_AT_ONCE)) {
            HostedPartition hosted = hole.hosted();
            Optional<RemoteLogRange> mark = hosted.remoteRange();
            if (hole.isObsolete() || mark.isEmpty()) {
                unreadableRanges.remove(hole);
                continue;
            }
            long first = Math.max(hole.from(), mark.get().startOffset());
            loads.load(TieredReads.keyOf(hosted), mark.get(), first).onComplete(read -> {
                if (read.succeeded()) {
                    recordSuccess(hosted, first);
                    hosted.onRemoteRead();
                } else if (read.cause() instanceof UnreadableRecordsException what) {
                    recordFailure(hosted, what);
                }
            });
        }
    }
}
