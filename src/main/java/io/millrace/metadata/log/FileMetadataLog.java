package io.millrace.metadata.log;

import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.PortableFiles;
import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.common.text.FileErrorMessages;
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
import java.util.List;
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
    static final String FILE_NAME = PrimaryLogDirectory.METADATA_LOG;

    private static final Logger LOG = LoggerFactory.getLogger(FileMetadataLog.class);
    private static final long COMPACTION_MIN_BYTES = 1 << 20;

    /**
     * Space preallocated with zeros after the end of the log; enough for thousands of commits. A broker with a full
     * disk must still commit metadata in order to start, to delete a topic, or to hand over its leaderships.
     */
    private static final int PREALLOCATE_BYTES = 1 << 20;

    private final Path path;
    private final MetadataLogLock lock;
    private final long compactionMinBytes;
    private final int preallocateBytes;
    private final RetainedEntries retained = new RetainedEntries();
    private FileChannel channel;
    /** Volatile because any thread may read where the log ends. */
    private volatile MetadataLogState tail;

    private long votedTerm;
    private String clusterIdOfLogs = "";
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
        this.tail = new MetadataLogState(EntryId.NONE, Set.of(), empty);
    }

    /**
     * Opens or creates the metadata log of a cluster member.
     *
     * @param directory the primary log directory; created if missing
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

    /**
     * Reads the metadata log in a directory, without locking or changing it.
     *
     * @throws IOException with a user-facing message if the file is unreadable or corrupt
     */
    public static MetadataLogState read(Path directory, boolean standalone) throws IOException {
        Path path = directory.resolve(FILE_NAME);
        ClusterState empty = standalone ? ClusterState.empty(0) : MetadataLogState.EMPTY.state();
        return new MetadataLogReplay(path, Files.readAllBytes(path), empty, new RetainedEntries()).tail();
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

    /** Sets {@link #clusterIdOfLogs}. Call it before the quorum starts. */
    public void setClusterIdOfLogs(String clusterId) {
        clusterIdOfLogs = clusterId;
    }

    @Override
    public String clusterIdOfLogs() {
        return clusterIdOfLogs;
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
        MetadataLogState next = MetadataLogReplay.withCommit(tail, changes);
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
        MetadataLogReplay replayed = new MetadataLogReplay(path, file, tail.state(), retained);
        tail = replayed.tail();
        votedTerm = replayed.votedTerm();
        snapshotEnd = replayed.snapshotEnd();
        end = replayed.end();
        allocated = file.length;
        if (end < file.length && (preallocateBytes == 0 || replayed.isTorn())) {
            LOG.warn("{}: truncated an incomplete entry at byte {}; the last entry is {}", path, end, tail.last());
            channel.truncate(end);
            channel.force(true);
            allocated = end;
        }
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
