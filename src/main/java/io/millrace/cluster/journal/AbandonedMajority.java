package io.millrace.cluster.journal;

import io.millrace.cluster.MetadataChange;
import io.millrace.cluster.quorum.JournalState;
import io.millrace.cluster.quorum.Stamp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Unsafe quorum recovery: rewrites the metadata log of a stopped broker whose cluster has permanently lost a majority
 * of its voters. Only an operator can know that, so only a CLI command uses this class. Confined to one thread.
 */
public final class AbandonedMajority implements AutoCloseable {
    /** Large enough to exceed any term that the lost brokers may have voted in. */
    private static final long TERMS_BETWEEN = 1_000_000;

    private final MetadataJournal journal;
    private final Instant lastWritten;

    private AbandonedMajority(MetadataJournal journal, Instant lastWritten) {
        this.journal = journal;
        this.lastWritten = lastWritten;
    }

    /**
     * Opens the metadata log in a broker's first log directory.
     *
     * @throws IOException with a user-facing message, including when the broker is still running
     */
    public static AbandonedMajority open(Path directory) throws IOException {
        if (!JournalClusterStore.exists(directory)) {
            throw new IOException(directory.toAbsolutePath()
                    + " contains no metadata log. Specify the first directory in the broker's log.dirs.");
        }
        Instant lastWritten = MetadataJournal.lastWritten(directory);
        return new AbandonedMajority(MetadataJournal.open(directory), lastWritten);
    }

    /** Returns the contents of the metadata log. */
    public JournalState state() {
        return journal.tail();
    }

    /** Returns when the broker last received a metadata change. */
    public Instant lastWritten() {
        return lastWritten;
    }

    /** Makes the surviving brokers the only voters, and commits the changes in a new term. */
    public void goOnWithout(Set<Integer> lost, List<MetadataChange> changes) throws IOException {
        JournalState before = journal.tail();
        Set<Integer> left = new HashSet<>(before.voters());
        left.removeAll(lost);
        long term = Math.max(journal.promisedTerm(), before.last().term()) + TERMS_BETWEEN;
        journal.promise(term);
        var state = before.state().apply(changes);
        journal.install(new JournalState(new Stamp(term, state.image().version(), 0, 0), left, state));
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}
