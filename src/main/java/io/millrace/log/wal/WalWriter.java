package io.millrace.log.wal;

import static io.millrace.log.wal.WalFormat.FRAME_HEADER_BYTES;
import static io.millrace.log.wal.WalFormat.MAX_FRAME_BYTES;

import io.millrace.common.TopicPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes frames to the files of a WAL. Each frame is durable before the next is written, so only the last one can be torn.
 *
 * <p>Thread-safe because of its lock. The lock is fair, because a busy {@link WalQueue} would otherwise starve checkpoints.
 */
final class WalWriter {
    private static final Logger LOG = LoggerFactory.getLogger(WalWriter.class);

    private final int fileBytes;
    private final ReentrantLock lock = new ReentrantLock(true);
    /** The pieces that are due for a writeback, oldest first. Bounded by the size of the WAL. */
    private final Queue<Piece> pieces = new ConcurrentLinkedQueue<>();
    /** The files that have frames, oldest first. Frames are added to the last one. */
    private final Deque<WalFile> used = new ConcurrentLinkedDeque<>();
    /** The recycled files, in the order of their generations. */
    private final ArrayDeque<WalFile> spare = new ArrayDeque<>();
    /** The entries in {@link #frame}. */
    private final List<WalEntry> framed = new ArrayList<>();

    private @Nullable ByteBuffer frame;
    private long sequence;
    /** Set by a failed write or by {@link #stop}. Nothing is written until all files have been removed. */
    private volatile boolean stopped;

    private volatile long freeBytes;
    private volatile long usedBytes;
    private volatile long generation;

    WalWriter(int fileBytes) {
        this.fileBytes = fileBytes;
    }

    /** The bytes of a segment up to the end of an entry in the WAL file of this generation. */
    record Piece(WalTarget target, int endPosition, long generation) {}

    /** Work that must not overlap with writes. */
    interface Exclusive {
        void run() throws IOException;
    }

    long freeBytes() {
        return freeBytes;
    }

    long usedBytes() {
        return usedBytes;
    }

    /** Returns the generation of the file that frames are added to. Earlier generations get no more entries. */
    long generation() {
        return generation;
    }

    boolean hasPieces() {
        return !pieces.isEmpty();
    }

    List<Piece> takePieces() {
        List<Piece> taken = new ArrayList<>();
        for (Piece piece = pieces.poll(); piece != null; piece = pieces.poll()) {
            taken.add(piece);
        }
        return taken;
    }

    boolean isStopped() {
        return stopped;
    }

    /** Writes as many of the entries as possible and marks them durable. */
    void append(List<WalEntry> entries) {
        lock.lock();
        try {
            entries.forEach(this::add);
            writeEntries();
        } finally {
            framed.clear();
            unlock();
        }
    }

    private void add(WalEntry entry) {
        if (!framed.isEmpty() && frame().remaining() < entry.sizeBytes()) {
            writeEntries();
        }
        if ((!framed.isEmpty() || beginFrame(entry.sizeBytes())) && entry.encode(frame())) {
            used.getLast().addTarget(entry.target()); // Before the write, which may reach the disk even if it fails.
            framed.add(entry);
            if (entry.completesPiece()) {
                pieces.add(new Piece(entry.target(), entry.endPosition(), generation));
            }
        }
    }

    private void writeEntries() {
        if (!framed.isEmpty() && writeFrame()) {
            framed.forEach(WalEntry::markDurable);
        }
        framed.clear();
    }

    /** Starts a frame in a file that has room for its first entry. Returns false if there is none. */
    private boolean beginFrame(int entryBytes) {
        if (stopped) {
            return false;
        }
        if (used.isEmpty() || used.getLast().remainingBytes() < FRAME_HEADER_BYTES + entryBytes) {
            if (spare.isEmpty()) {
                return false;
            }
            used.addLast(spare.removeFirst());
            generation = used.getLast().generation();
        }
        frame().clear()
                .limit(Math.min(MAX_FRAME_BYTES, used.getLast().remainingBytes()))
                .position(FRAME_HEADER_BYTES);
        return true;
    }

    private boolean writeFrame() {
        WalFile file = used.getLast();
        boolean written = false;
        try {
            file.write(frame(), sequence++);
            written = true;
        } catch (IOException failed) {
            LOG.warn(
                    "Cannot write to {}, so each partition will fsync its own log for a while: {}",
                    file.path(),
                    failed.toString());
        } finally {
            stopped = !written; // A frame after a missing one would look like corruption.
        }
        return written;
    }

    private ByteBuffer frame() {
        if (frame == null) {
            frame = WalFormat.allocate(MAX_FRAME_BYTES);
        }
        return frame;
    }

    /** Durably marks all entries of a partition as void. Returns false if the mark could not be written. */
    boolean revoke(TopicPartition partition) {
        byte[] entry = WalFormat.revoke(partition);
        lock.lock();
        try {
            if (!beginFrame(entry.length)) {
                return false;
            }
            frame().put(entry);
            if (!writeFrame()) {
                return false;
            }
            used.forEach(file -> file.targets().remove(partition));
            return true;
        } finally {
            unlock();
        }
    }

    /** Returns whether a partition has entries, without waiting for a write in progress. */
    boolean hasEntries(TopicPartition partition) {
        return used.stream().anyMatch(file -> file.targets().containsKey(partition));
    }

    /** Returns the segments of a partition that have entries. Waits for a write in progress. */
    Set<WalTarget> targetsOf(TopicPartition partition) {
        lock.lock();
        try {
            Set<WalTarget> targets = new LinkedHashSet<>();
            used.forEach(file -> targets.addAll(file.targets().getOrDefault(partition, List.of())));
            return targets;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the segments that have entries in the given files. */
    Set<WalTarget> targetsIn(Collection<WalFile> files) {
        lock.lock();
        try {
            Set<WalTarget> targets = new LinkedHashSet<>();
            files.forEach(file -> file.targets().values().forEach(targets::addAll));
            return targets;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the files that have frames, oldest first. */
    List<WalFile> usedFiles() {
        lock.lock();
        try {
            return List.copyOf(used);
        } finally {
            lock.unlock();
        }
    }

    void runExclusively(Exclusive work) throws IOException {
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    /** Takes the oldest file out of use, once its frames have been durably invalidated. */
    void removeOldest() {
        lock.lock();
        try {
            Objects.requireNonNull(used.pollFirst()).targets().clear();
        } finally {
            unlock();
        }
    }

    void addSpare(WalFile file) {
        lock.lock();
        try {
            spare.addLast(file);
        } finally {
            unlock();
        }
    }

    /** Stops writing, and gives up the spare files. */
    void stop() {
        lock.lock();
        try {
            stopped = true;
            spare.clear();
        } finally {
            unlock();
        }
    }

    /** Allows writing again, after all files have been deleted. */
    void restart() {
        stopped = false;
    }

    private void unlock() {
        long remainingBytes = used.isEmpty() ? 0 : used.getLast().remainingBytes();
        freeBytes = stopped ? 0 : remainingBytes + (long) spare.size() * fileBytes;
        usedBytes = (long) used.size() * fileBytes - remainingBytes;
        lock.unlock();
    }
}
