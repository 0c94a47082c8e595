package io.millrace.log.compaction;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.CleanableSegment;
import io.millrace.log.PartitionLog;
import io.millrace.log.producer.LastWrites;
import java.util.List;
import java.util.Optional;

/**
 * The plan for one compaction of a log, based on the owner's view of the log. Immutable.
 *
 * @param segments the sealed segments from the log start, oldest first
 * @param firstDirtyOffset the first offset that has never been compacted
 * @param fullyReplicatedOffset tombstones and markers at or after this offset are retained, because some replica may not have them
 * @param liveRecords selects the records to retain; empty to retain the latest record of each key
 */
public record CleaningPlan(
        PartitionLog log,
        List<CleanableSegment> segments,
        long firstDirtyOffset,
        LastWrites lastWrites,
        long fullyReplicatedOffset,
        TopicConfig config,
        long nowMs,
        Optional<LiveRecords> liveRecords) {
    /** Returns the end of the cleanable range (exclusive). */
    long endOffset() {
        return segments.get(segments.size() - 1).endOffset();
    }
}
