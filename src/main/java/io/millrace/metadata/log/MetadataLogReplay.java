package io.millrace.metadata.log;

import io.millrace.common.text.EmbeddedMessage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.MetadataLogState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the bytes of a {@link FileMetadataLog} hold. Does not change after its construction. */
final class MetadataLogReplay {
    private static final String STANDALONE_ADVICE =
            "Restore it from a backup. Otherwise, move it out of the directory and run 'millrace log-dir reset-metadata'."
                    + " Topics are then imported from the log directories, but their configs, users and ACLs are lost.";
    private static final String CLUSTER_ADVICE =
            "Move it out of the directory and restart the broker, which then replicates the metadata from"
                    + " the other voters. Do not restore an older backup: the cluster could lose the entries that"
                    + " the backup lacks.";

    private final Path path;
    private final String advice;
    private MetadataLogState tail;
    private long votedTerm;
    private long snapshotEnd;
    private long end;
    private boolean torn;

    /**
     * Replays a file.
     *
     * @param empty the state before the first frame
     * @param retained receives the replicated entries
     * @throws IOException with a user-facing message if the file is corrupt before its last frame
     */
    MetadataLogReplay(Path path, byte[] file, ClusterState empty, RetainedEntries retained) throws IOException {
        this.path = path;
        this.advice =
                empty.image().controllerId() == MetadataLogState.NO_CONTROLLER ? CLUSTER_ADVICE : STANDALONE_ADVICE;
        this.tail = new MetadataLogState(EntryId.NONE, Set.of(), empty);
        replay(file, retained);
    }

    MetadataLogState tail() {
        return tail;
    }

    long votedTerm() {
        return votedTerm;
    }

    long snapshotEnd() {
        return snapshotEnd;
    }

    /** Returns the position after the last valid frame. */
    long end() {
        return end;
    }

    /** Returns whether anything but preallocated space follows {@link #end}. */
    boolean isTorn() {
        return torn;
    }

    private void replay(byte[] file, RetainedEntries retained) throws IOException {
        snapshotEnd =
                MetadataLogSnapshot.endOf(file).orElseThrow(() -> unusable("does not begin with a valid snapshot"));
        int position = MetadataLogSnapshot.HEADER_BYTES;
        Optional<MetadataLogFrame.Located> located = decode(file, position);
        while (located.isPresent()) {
            try {
                applyFrame(located.get().frame(), position);
            } catch (RuntimeException invalid) {
                throw new IOException(
                        unusable("has an entry at byte " + position + " that cannot be applied (" + invalid + ")")
                                .getMessage(),
                        invalid);
            }
            if (located.get().frame() instanceof MetadataLogFrame.Replicated replicated) {
                retained.add(
                        replicated.entry(),
                        Arrays.copyOfRange(file, position, located.get().nextPosition()));
            }
            position = located.get().nextPosition();
            located = decode(file, position);
        }
        end = position;
        if (position < snapshotEnd) {
            throw unusable("is corrupt at byte " + position + ", inside its snapshot");
        }
        torn = !isPreallocated(file, position);
        for (int later = position + 1; torn && later < file.length; later++) {
            if (MetadataLogFrame.decode(file, later).isPresent()) {
                throw unusable("is corrupt at byte " + position + ", before a valid entry at byte " + later);
            }
        }
    }

    private static boolean isPreallocated(byte[] file, int position) {
        for (int next = position; next < file.length; next++) {
            if (file[next] != 0) {
                return false;
            }
        }
        return true;
    }

    private Optional<MetadataLogFrame.Located> decode(byte[] file, int position) throws IOException {
        try {
            return MetadataLogFrame.decode(file, position);
        } catch (IOException unknown) {
            throw new IOException(
                    path + " at byte " + position + ": " + EmbeddedMessage.asSentence(unknown.getMessage()), unknown);
        }
    }

    private void applyFrame(MetadataLogFrame frame, int position) throws IOException {
        switch (frame) {
            case MetadataLogFrame.Snapshot part -> {
                ClusterState state = tail.state().apply(part.changes()).withVersion(part.version());
                tail = standalone(state);
            }
            case MetadataLogFrame.Summary summary -> {
                tail = new MetadataLogState(
                        summary.last(),
                        summary.voters(),
                        tail.state().withVersion(summary.last().version()));
                votedTerm = summary.votedTerm();
            }
            case MetadataLogFrame.Vote vote -> votedTerm = vote.term();
            case MetadataLogFrame.Commit commit -> {
                if (commit.version() != tail.last().version() + 1) {
                    throw unusable("has version %s out of order after entry %s at byte %s"
                            .formatted(commit.version(), tail.last(), position));
                }
                tail = withCommit(tail, commit.changes());
            }
            case MetadataLogFrame.Replicated replicated -> {
                if (!replicated.entry().base().equals(tail.last())) {
                    throw unusable("has entry %s out of order after entry %s at byte %s"
                            .formatted(replicated.entry().id(), tail.last(), position));
                }
                tail = tail.with(replicated.entry());
            }
        }
    }

    static MetadataLogState withCommit(MetadataLogState before, List<MetadataChange> changes) {
        return standalone(before.state().apply(changes));
    }

    /**
     * A standalone broker's commits are in term 0, and its registered brokers become the voters if it forms a cluster.
     */
    private static MetadataLogState standalone(ClusterState state) {
        EntryId last = new EntryId(0, state.image().version(), 0, 0);
        return new MetadataLogState(last, state.image().brokers().keySet(), state);
    }

    private IOException unusable(String what) {
        return new IOException("The metadata log " + path + " " + what + ". " + advice);
    }
}
