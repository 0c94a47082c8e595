package io.millrace.log.wal;

import io.millrace.common.Clock;
import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.BackgroundBudget;
import io.millrace.common.concurrent.Pacer;
import io.millrace.log.file.FileOpener;
import io.millrace.log.segment.TailMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The write-ahead log of one log directory. A group commit copies the unflushed batches of many partitions into it and fsyncs once. The segments are written and fsynced behind it.
 * If the WAL is absent, full or failing, each log fsyncs
 * its own segment.
 *
 * <p>Invariants: every flushed byte is fsynced in its segment or is in the WAL, and an entry is {@link #revoke revoked} before its bytes
 * are removed from a file that keeps its name.
 *
 * <p>Thread-safe. {@link #maintenanceLock} is taken before the writer's lock.
 */
public final class WriteAheadLog {
    static final int FILES = 16;

    private static final Logger LOG = LoggerFactory.getLogger(WriteAheadLog.class);
    private static final long MIN_BYTES = 1 << 20;
    /** The WAL takes at most this fraction of its disk. */
    private static final int DISK_FRACTION = 50;
    /** The files are created only after this many flushes could have used them. */
    static final int FLUSHES_BEFORE_START = 64;
    /** A WAL that takes longer to wrap around is deleted, so that it keeps no copy of deleted records. */
    private static final long MAX_FILE_AGE_MS = 300_000;

    private static final long RETRY_BACKOFF_MS = 10_000;

    /** See {@link #isLarge}. It admits the five batches that a default Java producer has in flight after a stall. */
    private static final int LARGE_FLUSH_BYTES = 80 << 10;

    private final Path directory;
    private final int fileBytes;
    private final Clock clock;
    private final BackgroundBudget.Disk budget;
    private final WalWriter writer;
    private final WalQueue queue;
    private final WalCheckpointer checkpointer;
    private final TailMemory tails;
    private final ReentrantLock maintenanceLock = new ReentrantLock();
    private final AtomicBoolean maintenanceScheduled = new AtomicBoolean();
    private final AtomicBoolean checkpointRequested = new AtomicBoolean();
    private final AtomicBoolean deletionRequested = new AtomicBoolean();
    private final AtomicInteger missedFlushes = new AtomicInteger();
    private final AtomicBoolean writeScheduled = new AtomicBoolean();
    private volatile long pausedUntilMs;
    private volatile boolean closed;
    /** Whether the last maintenance failed. Guarded by {@link #maintenanceLock}. */
    private boolean failing;

    /** Creates a WAL without files, in a directory that {@link WalRecovery} has left without any. */
    public WriteAheadLog(
            Path directory, long maxBytes, FileOpener opener, Clock clock, BackgroundBudget budget, WalMarker marker) {
        long sizeBytes =
                Math.max(MIN_BYTES, Math.min(maxBytes, directory.toFile().getTotalSpace() / DISK_FRACTION));
        this.directory = directory;
        this.fileBytes = Math.toIntExact(sizeBytes / FILES) & -WalFormat.PAGE_BYTES;
        this.clock = clock;
        this.writer = new WalWriter(fileBytes);
        this.queue = new WalQueue(this::append, clock);
        this.budget = budget.disk(directory);
        this.checkpointer = new WalCheckpointer(directory, fileBytes, opener, clock, marker, writer);
        this.tails = new TailMemory(sizeBytes / 4, clock);
        this.pausedUntilMs = clock.monotonicMs();
    }

    public Path directory() {
        return directory;
    }

    /** Returns the size of the files. */
    public long sizeBytes() {
        return (long) fileBytes * checkpointer.fileCount();
    }

    /** Returns how many bytes of entries will probably fit. Some space is held back for padding and for revoking entries. */
    public long availableBytes() {
        return writer.freeBytes() - fileBytes / 8;
    }

    /** Records that a flush did not use the WAL because there was no space. */
    public void onMissed() {
        if (missedFlushes.get() < FLUSHES_BEFORE_START) {
            missedFlushes.incrementAndGet();
        }
    }

    /** Returns whether a log's flush is large enough to justify an fsync of its segment, so that its bytes are written only once. */
    public boolean isLarge(long flushBytes) {
        return flushBytes > Math.min(LARGE_FLUSH_BYTES, fileBytes / 4 * 3);
    }

    /** See {@link TailMemory#limitTo}. */
    public void limitMemoryTo(long bytes) {
        tails.limitTo(bytes);
    }

    public TailMemory tails() {
        return tails;
    }

    /** Returns the queue through which partition owners append. */
    public WalQueue queue() {
        return queue;
    }

    /** Writes and fsyncs the entries. The caller must fsync the segment of each one that is not durable afterward. Blocks on disk I/O. */
    public void append(List<WalEntry> entries) {
        writer.append(entries);
    }

    /**
     * Makes a partition's segments independent of the WAL, and ensures that its entries are never replayed. Call before a segment is
     * truncated or replaced, and before a directory takes the partition's name. The log's {@link WalTarget} must already be closed.
     * Blocks on disk I/O.
     */
    public void revoke(TopicPartition partition) throws IOException {
        Set<WalTarget> targets = writer.targetsOf(partition);
        if (targets.isEmpty()) {
            return;
        }
        new SegmentSync(writer).fsync(targets);
        if (!writer.revoke(partition)) {
            maintenanceLock.lock();
            try {
                checkpointer.deleteAll();
            } finally {
                maintenanceLock.unlock();
            }
        }
    }

    boolean hasEntries(TopicPartition partition) {
        return writer.hasEntries(partition);
    }

    /** Voids the entries of a deleted log, if the WAL can be written. Otherwise a replay sets them aside, and the metadata decides. */
    void discard(TopicPartition partition) {
        writer.revoke(partition);
    }

    /** Has the next maintenance delete the files. Voided and recycled entries stay readable until then. */
    public void requestDeletion() {
        deletionRequested.set(true);
    }

    /** Returns once a partition's entries are durable in its segments. Blocks on disk I/O. */
    public void fsyncSegments(TopicPartition partition) throws IOException {
        new SegmentSync(writer).fsync(writer.targetsOf(partition));
    }

    void requestCheckpoint() {
        checkpointRequested.set(true);
    }

    /** Starts the background work that is due. Tails have their own task, so that they never wait for the fsyncs of a checkpoint. */
    public void startDueTasks(Executor background) {
        if (!writeScheduled.get() && tails.isWriteDue()) {
            startOnce(writeScheduled, tails::writeBehind, background);
        }
        boolean due = writer.isStopped()
                || needsFiles()
                || needsCheckpoint()
                || checkpointRequested.get()
                || writer.hasPieces();
        if (due && !isPaused()) {
            startOnce(maintenanceScheduled, this::maintainFiles, background);
        }
    }

    private static void startOnce(AtomicBoolean scheduled, Runnable task, Executor background) {
        if (scheduled.compareAndSet(false, true)) {
            background.execute(() -> {
                try {
                    task.run();
                } finally {
                    scheduled.set(false);
                }
            });
        }
    }

    private boolean needsFiles() {
        return missedFlushes.get() >= FLUSHES_BEFORE_START && checkpointer.needsFiles();
    }

    private boolean needsCheckpoint() {
        return writer.usedBytes() >= (long) fileBytes * FILES / 2;
    }

    private boolean isPaused() {
        return closed || clock.monotonicMs() < pausedUntilMs;
    }

    /** Does the work that is due, unless another thread is doing it. Called by a timer. Blocks on disk I/O. */
    public void maintain() {
        tails.writeBehind();
        maintainFiles();
    }

    private void maintainFiles() {
        if (!maintenanceLock.tryLock()) {
            return;
        }
        try {
            if (!isPaused()) {
                runMaintenance();
                failing = false;
            }
        } catch (IOException failed) {
            pause();
            if (!failing) {
                LOG.warn(
                        "Cannot maintain the write-ahead log in {}. Its records are kept, and each partition fsyncs its own"
                                + " log while it has no space. Check the disk. Cause: {}",
                        directory,
                        failed.toString());
            }
            failing = true;
        } finally {
            maintenanceLock.unlock();
        }
    }

    private void runMaintenance() throws IOException {
        boolean active = checkpointer.fileCount() > 0 || needsFiles();
        if (writer.isStopped() || (active && budget.isLowOnSpace())) {
            checkpointer.deleteAll();
            pause();
        } else if (deletionRequested.getAndSet(false) || checkpointer.hasFileOlderThan(MAX_FILE_AGE_MS)) {
            checkpointer.deleteAll(); // After a failure, the writer is stopped, so the next maintenance tries again.

            missedFlushes.set(0);
        }
        if (checkpointRequested.getAndSet(false)) {
            checkpointer.checkpointAll();
        }
        Pacer pacer = budget.pacer();
        // Bounded, so that a revocation that waits for the lock gets its turn under constant load.
        for (int step = 0; step < FILES && !isPaused(); step++) {
            checkpointer.updateManifest();
            checkpointer.fsyncPieces(pacer);
            if (needsFiles()) {
                checkpointer.addFile(pacer);
            } else if (needsCheckpoint()) {
                checkpointer.checkpointOldest(pacer);
            } else {
                return;
            }
        }
    }

    private void pause() {
        pausedUntilMs = clock.monotonicMs() + RETRY_BACKOFF_MS;
    }

    /** Fsyncs the segments and deletes the files. If this fails, the next startup replays them. */
    public void close() throws IOException {
        maintenanceLock.lock();
        try {
            closed = true;
            checkpointer.deleteAll();
        } finally {
            try {
                checkpointer.close();
            } finally {
                maintenanceLock.unlock();
            }
        }
    }
}
