package io.millrace.metadata.log;

import io.millrace.common.EmbeddedMessage;
import io.millrace.common.FileErrorMessages;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.PortableFiles;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.MetadataLog;
import io.millrace.metadata.quorum.MetadataLogState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata log file of this broker: a {@link MetadataLogSnapshot} followed by one frame per commit or vote. Owned by
 * one worker.
 *
 * <p>Commits of a standalone broker carry only a version; in a cluster they carry a full log position. A standalone
 * broker's log can become the log of a cluster's first member, but not the reverse.
 *
 * <p>A commit is durable when {@link #append} returns. When the commits outgrow the snapshot, the log is compacted into
 * a new file that atomically replaces this one. A torn or corrupt frame at the end of the file was never acknowledged
 * and is truncated. Corruption before a valid commit is an error, since truncating there would lose metadata.
 */
public final class FileMetadataLog implements MetadataLog, AutoCloseable {
    static final String FILE_NAME = "millrace-metadata.journal";

    private static final Logger LOG = LoggerFactory.getLogger(FileMetadataLog.class);
    private static final long COMPACTION_MIN_BYTES = 1 << 20;

    /**
     * Space preallocated with zeros after the end of the log; enough for thousands of commits. A broker with a full
     * disk must still commit metadata in order to start, to delete a topic, or to hand over its leaderships.
     */
    private static final int PREALLOCATE_BYTES = 1 << 20;

    private static final String STANDALONE_ADVICE =
            "Restore it from a backup, or move it out of the directory to start with empty metadata. In"
                    + " that case, topics are imported from the log directories, but their configs are lost.";
    private static final String CLUSTER_ADVICE =
            "Move it out of the directory and restart the broker, which then replicates the metadata from"
                    + " the other voters. Do not restore an older backup: the cluster could lose the entries that"
                    + " the backup lacks.";

    private final Path path;
    /** Recovery advice for the error message if the log is unusable. */
    private final String advice;

    private final MetadataLogLock lock;
    private final long compactionMinBytes;
    private final int preallocateBytes;
    private final RetainedEntries retained = new RetainedEntries();
    private FileChannel channel;
    private MetadataLogState tail;
    private long votedTerm;
    private long snapshotEnd;
    private long end;
    /** The file size, including preallocated space. */
    private long allocated;
    /** Set after a failed write: the bytes after {@link #end} must never be replayed. */
    private boolean tailUnknown;
    /** Set while the rename of this file has not been fsynced, so that a crash could bring back the previous file. */
    private boolean renameUnsynced;

    /** Windows cannot replace an open file. If the replacement fails, {@link #repair} reopens the old one. */
    private boolean closedForRewrite;

    private FileMetadataLog(
            Path path,
            MetadataLogLock lock,
            long compactionMinBytes,
            int preallocateBytes,
            FileChannel channel,
            ClusterState empty) {
        this.path = path;
        this.preallocateBytes = preallocateBytes;
        this.lock = lock;
        this.compactionMinBytes = compactionMinBytes;
        this.channel = channel;
        this.advice =
                empty.image().controllerId() == MetadataLogState.NO_CONTROLLER ? CLUSTER_ADVICE : STANDALONE_ADVICE;
        this.tail = new MetadataLogState(EntryId.NONE, Set.of(), empty);
    }

    /**
     * Opens or creates the metadata log of a cluster member.
     *
     * @param directory the first log directory; created if missing
     * @throws IOException with a user-facing message if the file is unreadable, corrupt or in use
     */
    public static FileMetadataLog open(Path directory) throws IOException {
        return open(directory, MetadataLogState.EMPTY.state(), COMPACTION_MIN_BYTES, PREALLOCATE_BYTES);
    }

    /** Like {@link #open(Path)}, with the initial state for an empty log. */
    static FileMetadataLog open(Path directory, ClusterState empty) throws IOException {
        return open(directory, empty, COMPACTION_MIN_BYTES, PREALLOCATE_BYTES);
    }

    /**
     * Like {@link #open(Path, ClusterState)}, without preallocation, and with compaction allowed once the commits reach
     * {@code compactionMinBytes}.
     */
    static FileMetadataLog open(Path directory, ClusterState empty, long compactionMinBytes) throws IOException {
        return open(directory, empty, compactionMinBytes, 0);
    }

    private static FileMetadataLog open(
            Path directory, ClusterState empty, long compactionMinBytes, int preallocateBytes) throws IOException {
        MetadataLogLock lock = lock(directory);
        try {
            return open(directory.resolve(FILE_NAME), lock, empty, compactionMinBytes, preallocateBytes);
        } catch (IOException failed) {
            lock.close();
            throw failed;
        }
    }

    /** Returns when the metadata log was last written. */
    static Instant lastWritten(Path directory) throws IOException {
        return Files.getLastModifiedTime(directory.resolve(FILE_NAME)).toInstant();
    }

    /** Creates the directory if it is missing, and locks it against other processes. */
    private static MetadataLogLock lock(Path directory) throws IOException {
        try {
            Files.createDirectories(directory);
            return MetadataLogLock.acquire(directory);
        } catch (FileSystemException unusable) {
            throw new IOException(
                    "Cannot use the data directory " + directory.toAbsolutePath() + ": "
                            + FileErrorMessages.describe(unusable)
                            + ". It must be a directory that is writable by this user. Set log.dirs to use a different one.",
                    unusable);
        }
    }

    private static FileMetadataLog open(
            Path path, MetadataLogLock lock, ClusterState empty, long compactionMinBytes, int preallocateBytes)
            throws IOException {
        if (!Files.exists(path)) {
            MetadataLogSnapshot.write(path, new MetadataLogState(EntryId.NONE, Set.of(), empty), 0)
                    .close();
            syncDirectoryOf(path);
        }
        OwnerOnlyPermissions.restrict(path);
        FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        FileMetadataLog metadataLog =
                new FileMetadataLog(path, lock, compactionMinBytes, preallocateBytes, channel, empty);
        try {
            metadataLog.replay(Files.readAllBytes(path));
            metadataLog.preallocate();
        } catch (IOException failed) {
            channel.close();
            throw failed;
        }
        return metadataLog;
    }

    /** Returns the state after the last commit. */
    ClusterState state() {
        return tail.state();
    }

    @Override
    public MetadataLogState tail() {
        return tail;
    }

    @Override
    public long votedTerm() {
        return votedTerm;
    }

    /**
     * Appends a standalone broker's commit durably, with one write and one fdatasync.
     *
     * @return the resulting state
     */
    ClusterState append(List<MetadataChange> changes) throws IOException {
        MetadataLogState next = withCommit(tail, changes);
        write(new MetadataLogFrame.Commit(next.last().version(), changes).encode());
        tail = next;
        compactWhenLarge();
        return next.state();
    }

    @Override
    public void append(Entry entry) throws IOException {
        MetadataLogState next = tail.with(entry);
        byte[] frame = new MetadataLogFrame.Replicated(entry).toBytes();
        write(ByteBuffer.wrap(frame));
        tail = next;
        retained.add(entry, frame);
        compactWhenLarge();
    }

    /** Rewrites the file, because a power failure could leave any subset of frames that share one fsync. */
    @Override
    public void appendAtomically(List<Entry> entries) throws IOException {
        MetadataLogState next = tail.withAll(entries);
        repair();
        rewrite(next);
        for (Entry entry : entries) {
            retained.add(entry, new MetadataLogFrame.Replicated(entry).toBytes());
        }
        repair();
    }

    @Override
    public List<Entry> entriesAfter(EntryId position) throws IOException {
        return retained.after(position);
    }

    @Override
    public int encodedBytes(MetadataChange change) {
        return EntryFields.encodedBytes(change);
    }

    @Override
    public void recordVote(long term) throws IOException {
        write(new MetadataLogFrame.Vote(term).encode());
        votedTerm = term;
        compactWhenLarge();
    }

    @Override
    public void installSnapshot(MetadataLogState logState) throws IOException {
        repair();
        retained.clear();
        rewrite(logState);
        repair();
        LOG.info("{}: installed a snapshot of {} bytes that ends at entry {}", path, end, logState.last());
    }

    private void write(ByteBuffer bytes) throws IOException {
        int frameBytes = bytes.remaining();
        repair();
        tailUnknown = true;
        MetadataLogSnapshot.writeFully(channel, bytes, end);
        channel.force(false);
        tailUnknown = false;
        end += frameBytes;
        preallocate();
    }

    /** Returns whether the last write failed. */
    public boolean isFailing() {
        return tailUnknown || renameUnsynced;
    }

    /** Extends the preallocated space. A full disk here does not fail the preceding commit. */
    private void preallocate() {
        allocated = Math.max(allocated, end);
        if (allocated - end >= preallocateBytes / 2) {
            return;
        }
        try {
            ByteBuffer zeros = ByteBuffer.allocate((int) (end + preallocateBytes - allocated));
            while (zeros.hasRemaining()) {
                allocated += channel.write(zeros, allocated);
            }
        } catch (IOException full) {
            LOG.debug("{} has {} bytes of preallocated space left", path, allocated - end, full);
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            channel.close();
        }
    }

    /** Cleans up after an I/O failure, before anything else is acknowledged. */
    private void repair() throws IOException {
        if (closedForRewrite) {
            channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
            closedForRewrite = false;
        }
        if (renameUnsynced) {
            syncDirectoryOf(path);
            renameUnsynced = false;
        }
        if (tailUnknown) {
            channel.truncate(end);
            channel.force(true);
            allocated = end;
            tailUnknown = false;
        }
    }

    private void replay(byte[] file) throws IOException {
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
        allocated = file.length;
        if (position < file.length && !(preallocateBytes > 0 && isPreallocated(file, position))) {
            truncateTail(file, position);
            allocated = position;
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
        if (frame instanceof MetadataLogFrame.Snapshot part) {
            ClusterState state = tail.state().apply(part.changes()).withVersion(part.version());
            tail = standalone(state);
        } else if (frame instanceof MetadataLogFrame.Summary summary) {
            tail = new MetadataLogState(
                    summary.last(),
                    summary.voters(),
                    tail.state().withVersion(summary.last().version()));
            votedTerm = summary.votedTerm();
        } else if (frame instanceof MetadataLogFrame.Vote vote) {
            votedTerm = vote.term();
        } else if (frame instanceof MetadataLogFrame.Commit commit) {
            if (commit.version() != tail.last().version() + 1) {
                throw unusable("has version %d out of order after entry %s at byte %d"
                        .formatted(commit.version(), tail.last(), position));
            }
            tail = withCommit(tail, commit.changes());
        } else if (frame instanceof MetadataLogFrame.Replicated replicated) {
            if (!replicated.entry().base().equals(tail.last())) {
                throw unusable("has entry %s out of order after entry %s at byte %d"
                        .formatted(replicated.entry().id(), tail.last(), position));
            }
            tail = tail.with(replicated.entry());
        }
    }

    private static MetadataLogState withCommit(MetadataLogState before, List<MetadataChange> changes) {
        return standalone(before.state().apply(changes));
    }

    /**
     * A standalone broker's commits are in term 0, and its registered brokers become the voters if it forms a cluster.
     */
    private static MetadataLogState standalone(ClusterState state) {
        EntryId last = new EntryId(0, state.image().version(), 0, 0);
        return new MetadataLogState(last, state.image().brokers().keySet(), state);
    }

    private void truncateTail(byte[] file, int position) throws IOException {
        for (int later = position + 1; later < file.length; later++) {
            if (MetadataLogFrame.decode(file, later).isPresent()) {
                throw unusable("is corrupt at byte " + position + ", before a valid entry at byte " + later);
            }
        }
        LOG.warn("{}: truncated an incomplete entry at byte {}; the last entry is {}", path, position, tail.last());
        channel.truncate(position);
        channel.force(true);
    }

    private IOException unusable(String what) {
        return new IOException("The metadata log " + path + " " + what + ". " + advice);
    }

    private void compactWhenLarge() {
        if (end - snapshotEnd < Math.max(compactionMinBytes, snapshotEnd)) {
            return;
        }
        try {
            long before = end;
            rewrite(tail);
            LOG.info("{}: compacted from {} to {} bytes", path, before, end);
            repair();
            preallocate();
        } catch (IOException failed) {
            LOG.warn("{}: compaction failed, will retry: {}", path, failed.getMessage());
        }
        snapshotEnd = end; // also after a failure: retry when the file has doubled
    }

    /** Replaces the file with a snapshot of the given state. {@link #repair} makes the replacement durable. */
    private void rewrite(MetadataLogState logState) throws IOException {
        FileChannel replaced = channel;
        if (PortableFiles.isWindows(path)) {
            closedForRewrite = true;
            replaced.close();
        }
        channel = MetadataLogSnapshot.write(path, logState, votedTerm);
        closedForRewrite = false;
        tail = logState;
        renameUnsynced = true;
        tailUnknown = false;
        end = channel.size();
        allocated = end;
        snapshotEnd = end;
        replaced.close();
    }

    private static void syncDirectoryOf(Path file) throws IOException {
        FileReplacement.fsync(FileReplacement.directoryOf(file));
    }
}
