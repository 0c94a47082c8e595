package io.millrace.feature.schedules.runtime;

import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.feature.schedules.index.ScheduleIndex;
import io.millrace.log.PartitionLog;
import io.millrace.log.RetentionHold;
import io.millrace.log.compaction.LiveRecords;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.retention.PartitionHold;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Keeps retention and DeleteRecords from removing pending records. Thread-safe. */
final class ScheduleHold implements PartitionHold {
    /** The hold of every partition of an ordinary topic. */
    static final PartitionHold NONE = new PartitionHold() {
        @Override
        public String configKey() {
            return ScheduleSettings.TARGET_KEY;
        }

        @Override
        public int deletableCount(
                List<RetentionHold.OffsetRange> expired, Optional<RemoteLogRange> remote, long nowMs) {
            return expired.size();
        }
    };

    private final PartitionLog log;

    /** Until it is set, everything is held. */
    private volatile @Nullable ScheduleIndex index;

    ScheduleHold(PartitionLog log) {
        this.log = log;
    }

    void attach(ScheduleIndex attached) {
        index = attached;
    }

    @Override
    public String configKey() {
        return ScheduleSettings.TARGET_KEY;
    }

    @Override
    public int deletableCount(List<RetentionHold.OffsetRange> expired, Optional<RemoteLogRange> remote, long nowMs) {
        long needed = firstNeededOffset();
        return (int) expired.stream()
                .takeWhile(segment -> segment.endOffset() <= needed)
                .count();
    }

    @Override
    public Optional<String> deletionError(long beforeOffset) {
        long needed = firstNeededOffset();
        return beforeOffset <= needed
                ? Optional.empty()
                : Optional.of(log.topicPartition() + ": cannot delete records before offset " + beforeOffset
                        + ", because scheduled records from offset " + needed + " on may still be pending. Cancel them"
                        + " first, or delete only the records before that offset.");
    }

    @Override
    public Optional<LiveRecords> liveRecords() {
        return Optional.ofNullable(index);
    }

    private long firstNeededOffset() {
        ScheduleIndex current = index;
        return Math.max(log.logStartOffset(), current == null ? 0 : current.firstNeededOffset());
    }
}
