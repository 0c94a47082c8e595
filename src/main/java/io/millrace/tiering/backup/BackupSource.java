package io.millrace.tiering.backup;

import io.millrace.cluster.TierKey;
import io.millrace.store.BackupBundle;
import java.io.IOException;
import java.util.Optional;

/** The committed part of a log that this node leads, as it was at the start of a backup round. */
public interface BackupSource {
    TierKey key();

    int leaderEpoch();

    long startOffset();

    /** Exclusive. */
    long endOffset();

    long sizeBytes();

    long deleteRetentionMs();

    /** Whole batches from an offset on, at least one; empty if compaction has removed all that were left. Blocks on the disk. */
    Optional<BackupBundle.Slice> read(long fromOffset, int maxBytes) throws IOException;
}
