package io.millrace.log;

import io.millrace.common.EpochEnd;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.CheckpointFile;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.FsyncFailureGuard;
import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader epochs of a log and their start offsets, stored in the {@code leader-epoch-checkpoint} file.
 *
 * <p>Modified by the partition's owner. Any thread may read, because each change publishes a new immutable array.
 * Epochs and start offsets both increase.
 */
@SuppressWarnings("ReferenceEquality") // An unchanged array is returned as it is.
public final class LeaderEpochCache {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderEpochCache.class);

    public static final String FILE_NAME = "leader-epoch-checkpoint";

    private record Entry(int leaderEpoch, long startOffset) {}

    private final Path file;
    private volatile Entry[] entries;
    private volatile boolean synced = true;

    /** Whether the file differs from the entries in epochs that have no records. */
    private boolean writeDeferred;

    /** True from the load of the log until its first append. Later, a failed write counts as a disk failure. */
    private boolean starting;
    /** Whether the segment files still hold records of removed epochs. Recovery needs the old file to validate them. */
    private boolean truncating;

    /** Whether the log is new and has never had this file. */
    private boolean unwritten;

    private final FsyncFailureGuard fsyncGuard = new FsyncFailureGuard();

    private LeaderEpochCache(Path file, Entry[] entries) {
        this.file = file;
        this.entries = entries;
    }

    /** Reads {@code file}, which may be missing. Throws {@code CheckpointFile.Damaged} if it is corrupt. */
    public static LeaderEpochCache load(Path file) throws IOException {
        List<String> lines = CheckpointFile.readLines(file);
        Entry[] entries = new Entry[lines.size()];
        for (int index = 0; index < entries.length; index++) {
            entries[index] = parse(file, lines.get(index));
            if (index > 0
                    && (entries[index].leaderEpoch <= entries[index - 1].leaderEpoch
                            || entries[index].startOffset < entries[index - 1].startOffset)) {
                throw new CheckpointFile.MalformedException(file + ": '" + lines.get(index) + "' is out of order");
            }
        }
        return new LeaderEpochCache(file, entries);
    }

    /** As {@link #load}, for a log that has just been created. */
    public static LeaderEpochCache create(Path file) throws IOException {
        LeaderEpochCache cache = load(file);
        cache.unwritten = Files.notExists(file);
        return cache;
    }

    private static Entry parse(Path file, String line) throws CheckpointFile.MalformedException {
        int space = line.indexOf(' ');
        try {
            Entry entry = new Entry(
                    Integer.parseInt(line, 0, Math.max(space, 0), 10),
                    Long.parseLong(line, space + 1, line.length(), 10));
            if (entry.leaderEpoch >= 0 && entry.startOffset >= 0) {
                return entry;
            }
        } catch (NumberFormatException notNumbers) {
            // Reported below, like invalid numbers.
        }
        throw new CheckpointFile.MalformedException(file + ": '" + line + "' is not a leader epoch and an offset");
    }

    /** Creates an empty cache regardless of the file's content. The file is replaced on the next change. */
    static LeaderEpochCache empty(Path file) {
        return new LeaderEpochCache(file, new Entry[0]);
    }

    /**
     * Records that an epoch starts at {@code startOffset}, removing conflicting entries. Writes the file if the entry
     * is new.
     */
    void assign(int leaderEpoch, long startOffset) throws IOException {
        Entry[] next = with(leaderEpoch, startOffset);
        if (next != entries) {
            replace(next);
        }
    }

    /** As {@link #assign} for records that are already in the log. The file is written once the log is loaded. */
    public void assignRecovered(int leaderEpoch, long startOffset) {
        Entry[] next = with(leaderEpoch, startOffset);
        writeDeferred |= next != entries;
        entries = next;
    }

    /** As {@link #assign} at the log end. Succeeds after a startup on a full disk, so that the leader can serve reads. */
    void begin(int leaderEpoch, long logEndOffset) throws IOException {
        if (starting) {
            replaceOrDefer(with(leaderEpoch, logEndOffset));
        } else {
            assign(leaderEpoch, logEndOffset);
        }
    }

    /** As {@link #begin}, but a log that has been idle since its load writes the file only before its first append. */
    void beginLazily(int leaderEpoch, long logEndOffset) throws IOException {
        if (starting) {
            assignRecovered(leaderEpoch, logEndOffset);
        } else {
            assign(leaderEpoch, logEndOffset);
        }
    }

    /**
     * Removes the epochs that start beyond the end of a log that is being loaded. One that starts at the end stays, because elections
     * compare it. Succeeds on a full disk.
     */
    public void removeEpochsAfter(long logEndOffset) {
        starting = true;
        replaceOrDefer(before(logEndOffset + 1));
    }

    /** Takes over the epochs of the log whose files were copied, including those that it had not yet written. */
    void copyFrom(LeaderEpochCache source) {
        writeDeferred |= !Arrays.equals(entries, source.entries);
        entries = source.entries;
    }

    /** Must succeed before records are appended, because recovery validates their epoch against the file. */
    void beforeAppend() throws IOException {
        if (writeDeferred) {
            replace(entries);
        }
        if (starting && entries.length > 0) {
            synced = false; // The last process may have been killed before it fsynced the file.
        }
        starting = false;
    }

    private void replaceOrDefer(Entry[] next) {
        if (next == entries && !writeDeferred) {
            return;
        }
        try {
            replace(next);
        } catch (IOException failed) {
            LOG.warn("Cannot write {}: {}. Appends fail until it can be written", file, failed.toString());
            entries = next;
            writeDeferred = true;
        }
    }

    private Entry[] with(int leaderEpoch, long startOffset) {
        if (leaderEpoch < 0) {
            return entries; // The records predate leader epochs.
        }
        Entry[] now = entries;
        int kept = now.length;
        // A former leader that wrote nothing in its own epoch may fetch more records of the epoch before.
        while (kept > 0 && now[kept - 1].leaderEpoch > leaderEpoch) {
            kept--;
        }
        if (kept > 0 && now[kept - 1].leaderEpoch == leaderEpoch && now[kept - 1].startOffset <= startOffset) {
            return kept == now.length ? now : Arrays.copyOf(now, kept);
        }
        while (kept > 0 && (now[kept - 1].leaderEpoch >= leaderEpoch || now[kept - 1].startOffset >= startOffset)) {
            kept--;
        }
        Entry[] next = Arrays.copyOf(now, kept + 1);
        next[kept] = new Entry(leaderEpoch, startOffset);
        return next;
    }

    private void replace(Entry[] next) throws IOException {
        List<String> lines = new ArrayList<>(next.length);
        for (Entry entry : next) {
            lines.add(entry.leaderEpoch + " " + entry.startOffset);
        }
        // A broker that becomes leader of thousands of partitions cannot fsync each file here. A flush does so before
        // the entry is relied on.
        // The first version needs none: no older one can come back, and a lost one is rebuilt from the records.
        boolean rebuildable = unwritten && next.length == 1 && next[0].startOffset == 0;
        unwritten = false;
        CheckpointFile.writeLines(file, lines, FileReplacement.Durability.LATER);
        entries = next;
        writeDeferred = false;
        synced = rebuildable; // Set after the write, or a concurrent fsync of the old file would count for this one.
    }

    /** Has the next flush fsync the first version too, because compaction or tiering may remove the records that would rebuild it. */
    void onFirstSegmentSealed() {
        if (Files.exists(file)) {
            synced = false;
        }
    }

    boolean isSynced() {
        return synced;
    }

    /** Fsyncs the file and its directory if the file has changed since the last fsync, and returns whether it did. Any thread. */
    boolean fsync(FileOpener opener) throws IOException {
        if (synced) {
            return false;
        }
        synced = true;
        try {
            fsyncGuard.fsync(opener, file);
            FileReplacement.fsync(FileReplacement.directoryOf(file));
        } catch (IOException notOnDisk) {
            synced = false;
            throw notOnDisk;
        }
        return true;
    }

    /** Fsyncs the file that a killed process has left. If a power failure brought back an older one, recovered records would look corrupt. */
    public void fsyncRecovered(FileOpener opener) throws IOException {
        if (Files.exists(file)) {
            synced = false;
            fsync(opener);
        }
    }

    /** Rewrites the file after a failed fsync. */
    void restore() {
        if (!truncating) {
            fsyncGuard.restore(() -> replace(entries));
        }
    }

    /** Any thread. */
    public OptionalInt latestEpoch() {
        Entry[] now = entries;
        return now.length == 0 ? OptionalInt.empty() : OptionalInt.of(now[now.length - 1].leaderEpoch);
    }

    /** Any thread. */
    public OptionalInt epochOf(long offset) {
        Entry[] now = entries;
        for (int index = now.length - 1; index >= 0; index--) {
            if (now[index].startOffset <= offset) {
                return OptionalInt.of(now[index].leaderEpoch);
            }
        }
        return OptionalInt.empty();
    }

    /**
     * Returns the expected epoch if a batch's epoch contradicts this cache, otherwise empty. A batch without an epoch,
     * as written by older Kafka versions, never contradicts it. Any thread.
     */
    public OptionalInt expectedEpochIfMismatch(RecordBatch batch) {
        OptionalInt due = epochOf(batch.baseOffset());
        boolean agrees = due.isEmpty()
                || batch.leaderEpoch() == RecordBatch.NO_LEADER_EPOCH
                || batch.leaderEpoch() == due.getAsInt();
        return agrees ? OptionalInt.empty() : due;
    }

    /**
     * Returns the end offset of the largest epoch at or below {@code leaderEpoch}. Any thread.
     *
     * @return empty if {@code leaderEpoch} is above all known epochs; if it is below all of them, that epoch with the
     *     start offset of the first known one
     */
    Optional<EpochEnd> endOffsetFor(int leaderEpoch, long logEndOffset) {
        Entry[] now = entries;
        int higher = 0;
        while (higher < now.length && now[higher].leaderEpoch <= leaderEpoch) {
            higher++;
        }
        if (higher == now.length) {
            boolean isLatest = higher > 0 && now[higher - 1].leaderEpoch == leaderEpoch;
            return isLatest ? Optional.of(new EpochEnd(leaderEpoch, logEndOffset)) : Optional.empty();
        }
        int epoch = higher == 0 ? leaderEpoch : now[higher - 1].leaderEpoch;
        return Optional.of(new EpochEnd(epoch, now[higher].startOffset));
    }

    /** Removes the epochs that start at or after {@code offsetExclusive}. */
    void truncateFromEnd(long offsetExclusive) throws IOException {
        Entry[] next = before(offsetExclusive);
        if (next != entries) {
            replace(next);
        }
    }

    /** As {@link #truncateFromEnd}, but leaves the file unchanged until {@link #endTruncation}. */
    void beginTruncation(long offsetExclusive) {
        Entry[] next = before(offsetExclusive);
        writeDeferred |= next != entries;
        entries = next;
        truncating = true;
    }

    /** Writes the file, or leaves that to the next append if the disk rejects it. */
    void endTruncation() {
        truncating = false;
        writeIfDeferred();
    }

    /** Brings the file up to date, if the disk accepts it. */
    void writeIfDeferred() {
        replaceOrDefer(entries);
    }

    private Entry[] before(long offsetExclusive) {
        Entry[] now = entries;
        int kept = now.length;
        while (kept > 0 && now[kept - 1].startOffset >= offsetExclusive) {
            kept--;
        }
        return kept < now.length ? Arrays.copyOf(now, kept) : now;
    }

    /** Removes the epochs that end at or before {@code startOffset}. The epoch that contains it then starts there. */
    public void truncateFromStart(long startOffset) throws IOException {
        Entry[] now = entries;
        int covering = now.length - 1;
        while (covering >= 0 && now[covering].startOffset > startOffset) {
            covering--;
        }
        if (covering < 0 || (covering == 0 && now[0].startOffset == startOffset)) {
            return;
        }
        Entry[] next = Arrays.copyOfRange(now, covering, now.length);
        next[0] = new Entry(next[0].leaderEpoch, startOffset);
        try {
            replace(next);
        } catch (IOException full) { // The file keeps obsolete entries until it is rewritten or truncated at startup.
            LOG.debug("{} still contains the leader epochs of deleted records", file, full);
            entries = next;
        }
    }

    public void clear() {
        if (entries.length > 0) {
            replaceOrDefer(new Entry[0]);
        }
    }
}
