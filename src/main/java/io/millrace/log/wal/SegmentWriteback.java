package io.millrace.log.wal;

import io.millrace.common.concurrent.Pacer;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Fsyncs the segments that have entries in a WAL, one at a time and while each has few dirty bytes. A write to the WAL then never queues
 * behind more than one small writeback. Used by one thread at a time.
 */
final class SegmentWriteback {
    /** How many segments are fsynced between two checks of whether the writeback has caught up. */
    private static final int CATCH_UP_SEGMENTS = 256;

    private final WalWriter writer;
    private final BooleanSupplier behind;

    /** @param behind whether the WAL is about to fill up, which would cost more than an unpaced writeback */
    SegmentWriteback(WalWriter writer, BooleanSupplier behind) {
        this.writer = writer;
        this.behind = behind;
    }

    /** Fsyncs the segments that have collected a step's worth of dirty bytes. */
    void fsyncLarge(Pacer pacer) throws IOException {
        fsync(writer.takeLargeTargets(), pacer, false);
    }

    /** Fsyncs segments of any size. That can take seconds, so the segments that become large in the meantime go first. */
    void fsyncAll(List<WalTarget> targets, Pacer pacer) throws IOException {
        fsync(targets, pacer, true);
    }

    private void fsync(List<WalTarget> all, Pacer pacer, boolean yieldToLarge) throws IOException {
        int next = 0;
        while (next < all.size()) {
            if (behind.getAsBoolean()) {
                int end = Math.min(all.size(), next + CATCH_UP_SEGMENTS);
                ParallelFsync.forEach(all.subList(next, end), this::fsync);
                pacer.charge();
                next = end;
            } else {
                fsyncPaced(all.get(next++), pacer);
                if (yieldToLarge) {
                    fsyncLarge(pacer);
                }
            }
        }
    }

    private void fsyncPaced(WalTarget target, Pacer pacer) throws IOException {
        boolean overdue = target.isOverdue();
        fsync(target);
        if (overdue) {
            pacer.charge(); // A pause would only make the next writebacks larger.
        } else {
            pacer.pause();
        }
    }

    private void fsync(WalTarget target) throws IOException {
        target.writeBack(writer.generation());
    }
}
