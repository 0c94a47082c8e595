package io.millrace.feature.tiering.backup;

import io.millrace.common.PartitionId;
import io.millrace.feature.tiering.format.BackupBundle;
import java.io.IOException;
import java.util.Optional;

/** The committed part of a log that this broker leads, as of the start of a backup round. */
public interface BackupSource {
    PartitionId key();

    int leaderEpoch();

    long startOffset();

    /** Returns the end offset, exclusive. */
    long endOffset();

    long sizeBytes();

    long deleteRetentionMs();

    /**
     * Reads at least one whole batch starting at the offset, or returns empty if compaction has removed all remaining
     * batches. Blocks on disk I/O.
     */
    Optional<BackupBundle.Slice> read(long fromOffset, int maxBytes) throws IOException;
}
