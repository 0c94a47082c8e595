package io.millrace.log.compaction;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.concurrent.Pacer;
import io.millrace.log.CleanableSegment;
import io.millrace.log.CleanedSegment;
import io.millrace.log.PartitionLog;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Compacts a log: maps each key in the dirty part to its latest offset, then copies the retained records into new
 * segments.
 *
 * <p>Only the owner may modify a log, so there are three steps: {@link CleaningPolicy#plan} on the owner, {@link
 * Pass#next} on any worker, and {@link #install} on the owner again. The last two repeat for each group of segments, so
 * compaction needs free disk space for one segment. Holds one offset map and one batch in memory. Confined to one
 * worker at a time.
 */
public final class LogCleaner {
    private final long mapBytes;
    private final BooleanSupplier stopping;

    /**
     * Creates a cleaner that compacts one log at a time.
     *
     * @param mapBytes the maximum size of the offset map ({@code log.cleaner.dedupe.buffer.size}); if a log has more
     *     keys, the round ends early and the next one resumes there
     * @param stopping polled before each batch; once it is true, the work ends with {@link AbortedException}
     */
    public LogCleaner(long mapBytes, BooleanSupplier stopping) {
        this.mapBytes = mapBytes;
        this.stopping = stopping;
    }

    /** The compaction was aborted. The files of its current group are deleted. */
    public static final class AbortedException extends IOException {
        private static final long serialVersionUID = 1L;

        AbortedException() {
            super("compaction was aborted because the broker is shutting down");
        }
    }

    private static Pacer pacerOf(PartitionLog log) {
        return log.components().state().diskBudget().pacer();
    }

    private void failIfStopping() throws AbortedException {
        if (stopping.getAsBoolean()) {
            throw new AbortedException();
        }
    }

    /**
     * Cleaned segments that are ready to replace their sources. Confined to one thread at a time.
     *
     * @param firstDirtyOffset where the next round starts once the whole pass is installed
     * @param tombstoneWatermark the offset after the last expired tombstone or marker that the pass has removed, or 0
     * @param endsPass whether these are the last segments of their pass
     */
    public record Cleaned(
            List<CleanedSegment> segments, long firstDirtyOffset, long tombstoneWatermark, boolean endsPass) {}

    /** Starts to execute a plan by building its offset map. */
    public Pass begin(CleaningPlan plan) throws IOException, CorruptRecordException {
        if (plan.liveRecords().isPresent()) {
            return new Pass(plan, new KeyOffsetMap(KeyOffsetMap.bytesFor(1)), plan.endOffset());
        }
        long dirtyCount = plan.endOffset() - plan.firstDirtyOffset();
        KeyOffsetMap map = new KeyOffsetMap(Math.min(mapBytes, KeyOffsetMap.bytesFor(dirtyCount)));
        buildOffsetMap(plan, map);
        return new Pass(plan, map, map.latestOffset() + 1);
    }

    private void buildOffsetMap(CleaningPlan plan, KeyOffsetMap map) throws IOException, CorruptRecordException {
        TransactionTracker transactions =
                new TransactionTracker(plan.log().abortedTransactions(plan.firstDirtyOffset(), plan.endOffset()));
        Pacer pacer = pacerOf(plan.log());
        for (CleanableSegment segment : plan.segments()) {
            if (segment.endOffset() <= plan.firstDirtyOffset()) {
                continue;
            }
            boolean[] full = {false};
            segment.forEach(batch -> {
                pacer.pause();
                failIfStopping();
                if (batch.lastOffset() < plan.firstDirtyOffset()) {
                    return true;
                }
                full[0] = !buildOffsetMap(batch, plan.firstDirtyOffset(), transactions, map);
                if (!full[0]) {
                    map.latestOffset(batch.lastOffset());
                }
                return !full[0];
            });
            if (full[0]) {
                return;
            }
            map.latestOffset(segment.endOffset() - 1);
        }
    }

    /** Returns false if the map is full, in which case the round ends before the record that does not fit. */
    private static boolean buildOffsetMap(
            RecordBatch batch, long firstDirtyOffset, TransactionTracker transactions, KeyOffsetMap map)
            throws CorruptRecordException {
        if (batch.isControl()) {
            transactions.isObsoleteMarker(batch);
            return true;
        }
        if (transactions.isAborted(batch)) {
            return true;
        }
        try (RecordReader reader = RecordReader.open(batch)) {
            while (reader.next()) {
                ByteBuffer key = reader.key();
                // The log may start inside this batch, and the map has no room for the records before that.
                if (key != null && reader.offset() >= firstDirtyOffset && !map.put(key, reader.offset())) {
                    map.latestOffset(reader.offset() - 1);
                    return false;
                }
            }
        }
        return true;
    }

    /**
     * The groups of segments that remain to be cleaned, oldest first. A pass must end when a group is not installed,
     * because later groups may drop the tombstones and markers that its records need.
     */
    public final class Pass {
        private final PartitionLog log;
        private final long endOffset;
        private final Iterator<List<CleanableSegment>> groups;
        private final TransactionTracker transactions;
        private final BatchFilter filter;

        private Pass(CleaningPlan plan, KeyOffsetMap map, long endOffset) throws IOException {
            this.log = plan.log();
            this.endOffset = endOffset;
            this.groups = groupSegmentsBySize(plan, endOffset).iterator();
            this.transactions = new TransactionTracker(
                    plan.log().abortedTransactions(plan.segments().get(0).baseOffset(), plan.endOffset()));
            this.filter = new BatchFilter(
                    map,
                    plan.liveRecords().orElse(null),
                    new BatchFilter.Round(
                            plan.lastWrites(),
                            endOffset,
                            plan.fullyReplicatedOffset(),
                            plan.config().deleteRetentionMs(),
                            plan.nowMs()));
        }

        public boolean hasNext() {
            return groups.hasNext();
        }

        /** Cleans the next group. Reads and writes files, but changes nothing that readers see. */
        public Cleaned next() throws IOException, CorruptRecordException {
            List<CleanableSegment> group = groups.next();
            CleanedSegment output = log.swap().begin(group);
            Pacer pacer = pacerOf(log);
            boolean finished = false;
            try {
                for (CleanableSegment source : group) {
                    source.forEach(batch -> {
                        output.writeBack(pacer);
                        pacer.pause();
                        return copy(batch, filter, transactions, output);
                    });
                }
                output.finish();
                finished = true;
                return new Cleaned(List.of(output), endOffset, filter.tombstoneWatermark(), !hasNext());
            } finally {
                if (!finished) {
                    output.discard();
                }
            }
        }
    }

    private boolean copy(RecordBatch batch, BatchFilter filter, TransactionTracker transactions, CleanedSegment output)
            throws IOException, CorruptRecordException {
        failIfStopping();
        ByteBuffer kept = filter.filter(batch, transactions);
        if (kept != null) {
            output.append(kept);
        }
        AbortedTransaction endedAbort = transactions.endedAbort();
        if (endedAbort != null) {
            output.append(endedAbort);
        }
        return true;
    }

    /** Groups the segments up to {@code endOffset} so that each group fits in one segment. */
    private static List<List<CleanableSegment>> groupSegmentsBySize(CleaningPlan plan, long endOffset) {
        List<List<CleanableSegment>> groups = new ArrayList<>();
        List<CleanableSegment> group = new ArrayList<>();
        long groupBytes = 0;
        for (CleanableSegment segment : plan.segments()) {
            if (segment.baseOffset() >= endOffset) {
                break;
            }
            boolean fits = group.isEmpty()
                    || (groupBytes + segment.sizeBytes() <= plan.config().segmentBytes()
                            && segment.endOffset() - group.get(0).baseOffset() <= Integer.MAX_VALUE);
            if (!fits) {
                groups.add(group);
                group = new ArrayList<>();
                groupBytes = 0;
            }
            group.add(segment);
            groupBytes += segment.sizeBytes();
        }
        if (!group.isEmpty()) {
            groups.add(group);
        }
        return groups;
    }

    /** Deletes cleaned segments that will not be installed. */
    public static void discard(List<CleanedSegment> outputs) throws IOException {
        for (CleanedSegment output : outputs) {
            output.discard();
        }
    }

    /**
     * Swaps in the cleaned segments. Called by the log's owner.
     *
     * @return false if a source was deleted in the meantime; the log is intact, and the next round starts where this
     *     one did
     */
    public static boolean install(PartitionLog log, Cleaned cleaned) throws IOException {
        boolean all = true;
        for (CleanedSegment segment : cleaned.segments()) {
            all &= log.swap().replace(segment, cleaned.tombstoneWatermark());
        }
        if (all && cleaned.endsPass()) {
            log.swap().setFirstDirtyOffset(cleaned.firstDirtyOffset());
        }
        return all;
    }
}
