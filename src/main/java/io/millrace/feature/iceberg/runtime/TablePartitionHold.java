package io.millrace.feature.iceberg.runtime;

import io.millrace.common.config.topic.TableSettings;
import io.millrace.log.PartitionLog;
import io.millrace.log.RetentionHold;
import io.millrace.log.RetentionHold.OffsetRange;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.retention.PartitionHold;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a partition's expired segments, local and remote, until the topic's table has their records. Thread-safe
 * because only the table's end offset is shared, and {@link TableEndOffsetSync} is its only writer.
 */
public final class TablePartitionHold implements PartitionHold {
    private final PartitionLog log;
    private final TableRetentionHold localSegments = new TableRetentionHold();
    private volatile long tableEndOffset;

    public TablePartitionHold(PartitionLog log) {
        this.log = log;
    }

    static TablePartitionHold of(HostedPartition hosted) {
        return hosted.holds().get(TablePartitionHold.class);
    }

    /** Sets the offset before which the table has all records. */
    void setTableEndOffset(long offset) {
        tableEndOffset = offset;
    }

    @Override
    public String configKey() {
        return TableSettings.ENABLE_KEY;
    }

    /** A local segment is not held if the table can still read its records from remote storage. */
    @Override
    public int deletableCount(List<OffsetRange> expired, Optional<RemoteLogRange> remote, long nowMs) {
        long remoteEnd = remote.map(RemoteLogRange::endOffset).orElse(0L);
        long freeBelow = Math.max(log.logStartOffset(), Math.max(remoteEnd, tableEndOffset));
        return localSegments.deletableCount(expired, freeBelow, holdMs(), nowMs);
    }

    @Override
    public boolean yieldsToDiskSpace() {
        return true;
    }

    @Override
    public RetentionHold newRemoteHold() {
        TableRetentionHold remoteSegments = new TableRetentionHold();
        return (expired, nowMs) -> remoteSegments.deletableCount(expired, tableEndOffset, holdMs(), nowMs);
    }

    private long holdMs() {
        TableSettings table = log.config().table();
        return table.enabled() ? table.holdRetentionMs() : 0;
    }
}
