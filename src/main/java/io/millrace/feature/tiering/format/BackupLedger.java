package io.millrace.feature.tiering.format;

import io.millrace.common.PartitionId;
import io.millrace.feature.tiering.format.BackupIndex.Bundle;
import io.millrace.feature.tiering.format.BackupIndex.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks what one broker has backed up and the offset at which each partition continues. Performs no I/O; confined to
 * one context.
 *
 * <p>A backup starts as a full copy of the log and is then extended. It replaces the partition's entry only once it has
 * reached the log end offset at which it started. An entry outlives this broker's leadership until it is {@link #drop
 * dropped}. A bundle is retained while an entry or an unfinished copy covers it.
 */
public final class BackupLedger {
    private final Map<PartitionId, Entry> entries;
    private final NavigableMap<Long, Bundle> bundles = new TreeMap<>();
    private final Map<PartitionId, Copy> copies = new HashMap<>();

    /** A backup that this process is writing. */
    private static final class Copy {
        private final long fullEndOffset;
        private Entry entry;
        private long nextOffset;
        private long caughtUpMs;

        private Copy(int leaderEpoch, long startOffset, long fullEndOffset, long nowMs) {
            this.entry = Entry.empty(leaderEpoch);
            this.nextOffset = startOffset;
            this.fullEndOffset = fullEndOffset;
            this.caughtUpMs = nowMs;
        }
    }

    /** Continues from the broker's newest index, whose entries stay until new full copies replace them. */
    public BackupLedger(BackupIndex stored) {
        this.entries = new HashMap<>(stored.entries());
        stored.bundles().forEach(bundle -> bundles.put(bundle.sequence(), bundle));
    }

    /**
     * Continues the backup of a partition, or starts a full copy: in a new leader epoch, after retention has passed the backup's end, and when
     * compaction may have removed a tombstone that the backup lacks.
     */
    public void prepare(
            PartitionId key, int leaderEpoch, long startOffset, long endOffset, long deleteRetentionMs, long nowMs) {
        Copy copy = copies.get(key);
        if (copy == null
                || copy.entry.leaderEpoch() != leaderEpoch
                || copy.nextOffset < startOffset
                || (copy.nextOffset < endOffset && nowMs - copy.caughtUpMs > deleteRetentionMs)) {
            copy = new Copy(leaderEpoch, startOffset, endOffset, nowMs);
            copies.put(key, copy);
        }
        advance(key, copy.nextOffset, endOffset, nowMs);
    }

    /** Stops the backups of all other partitions. Their entries are kept. */
    public void continueOnly(Set<PartitionId> wanted) {
        copies.keySet().retainAll(wanted);
    }

    /** The first offset that the backup of a prepared partition lacks. */
    public long nextOffset(PartitionId key) {
        return copy(key).nextOffset;
    }

    /** Records a bundle that is in the bucket. */
    public void add(Bundle bundle, List<BackupBundle.Slice> slices) {
        bundles.put(bundle.sequence(), bundle);
        for (BackupBundle.Slice slice : slices) {
            Copy copy = copy(slice.partition());
            copy.entry = copy.entry.with(bundle.sequence(), slice);
        }
    }

    /** Records that the backup has everything before {@code offset}, of a log that ended at {@code endOffset} at {@code asOfMs}. */
    public void advance(PartitionId key, long offset, long endOffset, long asOfMs) {
        Copy copy = copy(key);
        copy.nextOffset = offset;
        if (offset >= endOffset) {
            copy.caughtUpMs = asOfMs;
        }
        if (offset >= copy.fullEndOffset) {
            entries.put(key, copy.entry);
        }
    }

    /** The entries of partitions that this broker does not back up now. */
    public Map<PartitionId, Entry> retired() {
        Map<PartitionId, Entry> retired = new HashMap<>(entries);
        retired.keySet().removeAll(copies.keySet());
        return retired;
    }

    public void drop(PartitionId key) {
        entries.remove(key);
    }

    /** The bundles that must stay in the bucket. */
    public List<Bundle> liveBundles() {
        List<Entry> all = new ArrayList<>(entries.values());
        copies.values().forEach(copy -> all.add(copy.entry));
        all.sort(Comparator.comparingLong(Entry::firstBundle));
        Iterator<Bundle> stored = bundles.values().iterator();
        int next = 0;
        long coveredThrough = -1;
        while (stored.hasNext()) {
            long sequence = stored.next().sequence();
            while (next < all.size() && all.get(next).firstBundle() <= sequence) {
                coveredThrough = Math.max(coveredThrough, all.get(next++).lastBundle());
            }
            if (sequence > coveredThrough) {
                stored.remove();
            }
        }
        return List.copyOf(bundles.values());
    }

    public BackupIndex toIndex() {
        return new BackupIndex(liveBundles(), entries);
    }

    private Copy copy(PartitionId key) {
        return Objects.requireNonNull(copies.get(key), "not prepared");
    }
}
