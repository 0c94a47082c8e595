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
 * because only the watermark is shared, and {@link TableEndOffsetSync} is its only writer.
 */
public final class TablePartitionHold implements PartitionHold {
    private final PartitionLog log;
    private final TableRetentionHold localSegments = new TableRetentionHold();
    private volatile TableWatermark watermark = TableWatermark.UNKNOWN;

    public TablePartitionHold(PartitionLog log) {
        this.log = log;
    }

    static TablePartitionHold of(HostedPartition hosted) {
        return hosted.holds().get(TablePartitionHold.class);
    }

    TableWatermark watermark() {
        return watermark;
    }

    void watermark(TableWatermark latest) {
        watermark = latest;
    }

    @Override
    public String configKey() {
        return TableSettings.ENABLE_KEY;
    }

    /** A local segment is not held if the table can still read its records from remote storage. */
    @Override
    public int deletableCount(List<OffsetRange> expired, Optional<RemoteLogRange> remote, long nowMs) {
        TableWatermark table = watermark;
        long remoteEnd = remote.map(RemoteLogRange::endOffset).orElse(0L);
        long freeBelow = Math.max(log.logStartOffset(), Math.max(remoteEnd, table.endOffset()));
        return localSegments.deletableCount(expired, freeBelow, table.isLowOnSpace() ? 0 : holdMs(), nowMs);
    }

    @Override
    public RetentionHold newRemoteHold() {
        TableRetentionHold remoteSegments = new TableRetentionHold();
        return (expired, nowMs) -> remoteSegments.deletableCount(expired, watermark.endOffset(), holdMs(), nowMs);
    }

    private long holdMs() {
        TableSettings table = log.config().table();
        return table.enabled() ? table.holdRetentionMs() : 0;
    }
}
