package io.millrace.feature.tiering.backup;

import io.millrace.common.PartitionId;
import io.millrace.feature.tiering.format.BackupBundle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The data read from the logs for one bundle. Effectively immutable.
 *
 * @param reached the offset up to which each log was read
 * @param failures the logs that could not be read; they do not block the others
 */
record BundleContent(
        List<BackupBundle.Slice> slices, Map<BackupSource, Long> reached, Map<PartitionId, Exception> failures) {
    /** A bundle is full at this size; its last batch may exceed it. */
    static final int FULL_BYTES = 4 << 20;

    /** A log and the first offset that its backup lacks. */
    record Pending(BackupSource log, long fromOffset) {}

    /** Reads the logs in order until the bundle is full. Blocks on the disk. */
    static BundleContent read(List<Pending> pending) {
        BundleContent content = new BundleContent(new ArrayList<>(), new HashMap<>(), new HashMap<>());
        int freeBytes = FULL_BYTES;
        for (Iterator<Pending> logs = pending.iterator(); logs.hasNext() && freeBytes > 0; ) {
            freeBytes = content.add(logs.next(), freeBytes);
        }
        return content;
    }

    private int add(Pending pending, int freeBytes) {
        BackupSource log = pending.log();
        long offset = pending.fromOffset();
        int leftBytes = freeBytes;
        try {
            while (offset < log.endOffset() && leftBytes > 0) {
                Optional<BackupBundle.Slice> slice = log.read(offset, leftBytes);
                slice.ifPresent(slices::add);
                leftBytes -= slice.map(read -> read.batches().length).orElse(0);
                offset = slice.map(BackupBundle.Slice::endOffset).orElse(log.endOffset());
            }
        } catch (IOException | RuntimeException unreadable) {
            failures.put(log.key(), unreadable);
        }
        reached.put(log, offset);
        return leftBytes;
    }
}
