package io.millrace.restore;

import io.millrace.store.BackupIndex;
import io.millrace.store.LogBackup;
import java.util.List;

/** Where the bucket has the records of a compacted partition. Immutable. */
public sealed interface Backup {
    int leaderEpoch();

    /** Exclusive; 0 without records. */
    long endOffset();

    long sizeBytes();

    /** In the bundles of a node. */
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

    /** In objects of its own, as versions without bundles write it. */
    record Pieces(int leaderEpoch, String folder, List<LogBackup.Piece> pieces) implements Backup {
        @Override
        public long endOffset() {
            return pieces.isEmpty() ? 0 : pieces.get(pieces.size() - 1).endOffset();
        }

        @Override
        public long sizeBytes() {
            return pieces.stream().mapToLong(LogBackup.Piece::sizeBytes).sum();
        }
    }
}
