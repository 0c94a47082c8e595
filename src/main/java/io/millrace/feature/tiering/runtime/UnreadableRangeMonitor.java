package io.millrace.feature.tiering.runtime;

import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.HostedPartition;
import io.millrace.feature.tiering.runtime.UnreadableRanges.Hole;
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

    private static final int MOST_AT_ONCE = 50;

    private final ChunkLoader loads;
    private final UnreadableRanges unreadableRanges;

    UnreadableRangeMonitor(ChunkLoader loads, UnreadableRanges unreadableRanges) {
        this.loads = loads;
        this.unreadableRanges = unreadableRanges;
    }

    /** Records a failed read. Readers are notified once the next readable offset is known. */
    void found(HostedPartition hosted, UnreadableRecordsException what) {
        boolean wanted =
                what.from() < what.to(); // The range is empty if all records of a missing manifest were deleted.
        if (wanted && unreadableRanges.add(hosted, what)) {
            lookBehind(hosted, what.to(), new ArrayList<>(List.of(what.from())));
        }
    }

    /** Probes the following objects, which are often missing too. */
    private void lookBehind(HostedPartition hosted, long next, List<Long> found) {
        Optional<RemoteLogRange> mark = hosted.tier().filter(known -> known.has(next));
        if (mark.isEmpty()
                || next >= hosted.log().logStartOffset()
                || unreadableRanges.at(hosted, next).isPresent()) {
            tell(hosted, found);
            return;
        }
        loads.look(TieredReads.keyOf(hosted), mark.get(), next).onComplete(looked -> {
            if (looked.cause() instanceof UnreadableRecordsException what && what.lasting() && what.to() > next) {
                if (unreadableRanges.add(hosted, what)) {
                    found.add(what.from());
                }
                lookBehind(hosted, what.to(), found);
            } else {
                tell(hosted, found);
            }
        });
    }

    private void tell(HostedPartition hosted, List<Long> found) {
        found.forEach(from -> unreadableRanges
                .at(hosted, from)
                .ifPresent(hole -> log.warn("{}", unreadableRanges.describeAlone(hole))));
        hosted.arrived();
    }

    /** Records that the offset was read successfully. */
    void well(HostedPartition hosted, long offset) {
        unreadableRanges
                .well(hosted, offset)
                .filter(Hole::lasting)
                .ifPresent(hole -> log.info(
                        "{}: offsets {} to {} are readable from remote storage again",
                        hosted.topicPartition(),
                        hole.from(),
                        hole.to() - 1));
    }

    /** Checks whether unreadable ranges have recovered. Call periodically. */
    void look() {
        for (Hole hole : unreadableRanges.due(MOST_AT_ONCE)) {
            HostedPartition hosted = hole.hosted();
            Optional<RemoteLogRange> mark = hosted.tier();
            if (hole.isOver() || mark.isEmpty()) {
                unreadableRanges.remove(hole);
                continue;
            }
            long first = Math.max(hole.from(), mark.get().startOffset());
            loads.load(TieredReads.keyOf(hosted), mark.get(), first).onComplete(read -> {
                if (read.succeeded()) {
                    well(hosted, first);
                    hosted.arrived();
                } else if (read.cause() instanceof UnreadableRecordsException what) {
                    found(hosted, what);
                }
            });
        }
    }
}
