package io.millrace.tiering;

import io.millrace.cluster.TierMark;
import io.millrace.partition.HostedPartition;
import io.millrace.tiering.Holes.Hole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the extent of unreadable offset ranges and detects when they recover. Logs each event once. Confined to
 * the context of {@link ChunkLoads}.
 */
final class HoleWatch {
    private static final Logger log = LoggerFactory.getLogger(HoleWatch.class);

    private static final int MOST_AT_ONCE = 50;

    private final ChunkLoads loads;
    private final Holes holes;

    HoleWatch(ChunkLoads loads, Holes holes) {
        this.loads = loads;
        this.holes = holes;
    }

    /** Records a failed read. Readers are notified once the next readable offset is known. */
    void found(HostedPartition hosted, UnreadableRecords what) {
        boolean wanted =
                what.from() < what.to(); // The range is empty if all records of a missing manifest were deleted.
        if (wanted && holes.add(hosted, what)) {
            lookBehind(hosted, what.to(), new ArrayList<>(List.of(what.from())));
        }
    }

    /** Probes the following objects, which are often missing too. */
    private void lookBehind(HostedPartition hosted, long next, List<Long> found) {
        Optional<TierMark> mark = hosted.tier().filter(known -> known.has(next));
        if (mark.isEmpty()
                || next >= hosted.log().logStartOffset()
                || holes.at(hosted, next).isPresent()) {
            tell(hosted, found);
            return;
        }
        loads.look(TieredReads.keyOf(hosted), mark.get(), next).onComplete(looked -> {
            if (looked.cause() instanceof UnreadableRecords what && what.lasting() && what.to() > next) {
                if (holes.add(hosted, what)) {
                    found.add(what.from());
                }
                lookBehind(hosted, what.to(), found);
            } else {
                tell(hosted, found);
            }
        });
    }

    private void tell(HostedPartition hosted, List<Long> found) {
        found.forEach(from -> holes.at(hosted, from).ifPresent(hole -> log.warn("{}", holes.describeAlone(hole))));
        hosted.arrived();
    }

    /** Records that the offset was read successfully. */
    void well(HostedPartition hosted, long offset) {
        holes.well(hosted, offset)
                .filter(Hole::lasting)
                .ifPresent(hole -> log.info(
                        "{}: offsets {} to {} are readable from remote storage again",
                        hosted.topicPartition(),
                        hole.from(),
                        hole.to() - 1));
    }

    /** Checks whether unreadable ranges have recovered. Call periodically. */
    void look() {
        for (Hole hole : holes.due(MOST_AT_ONCE)) {
            HostedPartition hosted = hole.hosted();
            Optional<TierMark> mark = hosted.tier();
            if (hole.isOver() || mark.isEmpty()) {
                holes.remove(hole);
                continue;
            }
            long first = Math.max(hole.from(), mark.get().startOffset());
            loads.load(TieredReads.keyOf(hosted), mark.get(), first).onComplete(read -> {
                if (read.succeeded()) {
                    well(hosted, first);
                    hosted.arrived();
                } else if (read.cause() instanceof UnreadableRecords what) {
                    found(hosted, what);
                }
            });
        }
    }
}
