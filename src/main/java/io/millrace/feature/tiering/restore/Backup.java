package io.millrace.feature.tiering.restore;

import io.millrace.feature.tiering.format.BackupIndex;
import io.millrace.feature.tiering.format.LogBackup;
import java.util.List;

/** The location of a compacted partition's backup in the bucket. Immutable. */
public sealed interface Backup {
    int leaderEpoch();

    /** Returns the end offset, exclusive, or 0 if there are no records. */
    long endOffset();

    long sizeBytes();

    /** A backup in a broker's bundles. */
    record Bundled(int nodeId, BackupIndex.Entry entry) implements Backup {
        @Override
        public int leaderEpoch() {
            return entry.leaderEpoch();
        }

        @Override
        public long endOffset() {
            return entry.endOffset();
        }

        @Override
        public long sizeBytes() {
            return entry.sizeBytes();
        }
    }

    /** A backup in per-partition objects, as written by versions without bundle support. */
    record PerPartition(int leaderEpoch, String folder, List<LogBackup.Part> parts) implements Backup {
        @Override
        public long endOffset() {
            return parts.isEmpty() ? 0 : parts.get(parts.size() - 1).endOffset();
        }

        @Override
        public long sizeBytes() {
            return parts.stream().mapToLong(LogBackup.Part::sizeBytes).sum();
        }
    }
}
