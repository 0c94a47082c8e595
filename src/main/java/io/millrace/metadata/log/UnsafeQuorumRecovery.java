package io.millrace.metadata.log;

import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.MetadataLogState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Unsafe quorum recovery: rewrites the metadata log of a stopped broker whose cluster has permanently lost a majority
 * of its voters. Only an operator can know that, so only a CLI command uses this class. Confined to one thread.
 */
public final class UnsafeQuorumRecovery implements AutoCloseable {
    /** Large enough to exceed any term that the lost brokers may have voted in. */
    private static final long TERM_GAP = 1_000_000;

    private final FileMetadataLog metadataLog;
    private final Instant lastWritten;

    private UnsafeQuorumRecovery(FileMetadataLog metadataLog, Instant lastWritten) {
        this.metadataLog = metadataLog;
        this.lastWritten = lastWritten;
    }

    /**
     * Opens the metadata log in a broker's primary log directory.
     *
     * @throws IOException with a user-facing message, including when the broker is still running
     */
    public static UnsafeQuorumRecovery open(Path directory) throws IOException {
        if (Files.exists(directory.resolve(PrimaryLogDirectory.BACKUP_STATE))
                && Files.exists(directory.resolve(MetadataLogOrigin.RESTORED_FILE))) {
            throw new IOException(
                    directory.toAbsolutePath()
                            + " is a backup, which only 'millrace backup' may change. Restore it with 'millrace restore --from'.");
        }
        if (!StandaloneClusterStore.exists(directory)) {
            throw new IOException(directory.toAbsolutePath()
                    + " contains no metadata log. Specify the directory of the broker's log.dirs that contains "
                    + FileMetadataLog.FILE_NAME + ".");
        }
        Instant lastWritten = FileMetadataLog.lastWritten(directory);
        return new UnsafeQuorumRecovery(FileMetadataLog.open(directory), lastWritten);
    }

    /** Returns the contents of the metadata log. */
    public MetadataLogState state() {
        return metadataLog.tail();
    }

    /** Returns when the broker last received a metadata change. */
    public Instant lastWritten() {
        return lastWritten;
    }

    /** Makes the surviving brokers the only voters, and commits the changes in a new term. */
    public void removeLostVoters(Set<Integer> lost, List<MetadataChange> changes) throws IOException {
        MetadataLogState before = metadataLog.tail();
        Set<Integer> left = new HashSet<>(before.voters());
        left.removeAll(lost);
        long term = Math.max(metadataLog.votedTerm(), before.last().term()) + TERM_GAP;
        metadataLog.recordVote(term);
        var state = before.state().apply(changes);
        metadataLog.installSnapshot(
                new MetadataLogState(new EntryId(term, state.image().version(), 0, 0), left, state));
    }

    @Override
    public void close() throws IOException {
        metadataLog.close();
    }
}
