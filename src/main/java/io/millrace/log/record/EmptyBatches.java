package io.millrace.log.record;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Finds the end of a run of empty batches, which compaction leaves to preserve the sequence numbers of producers. A consumer must not be
 * sent only those if a record follows: some clients repeat such a fetch forever. Stateless.
 */
public final class EmptyBatches {
    private static final int SCAN_BYTES = 256 << 10;

    private EmptyBatches() {}

    /** Reads at least one whole batch from an offset, or returns {@link RecordSlice#EMPTY} if none can be read now. */
    public interface Source {
        RecordSlice read(long offset, int maxBytes) throws IOException;
    }

    /**
     * Returns the offset of the first batch with records from {@code offset} on. If there is none, returns that of the last empty batch,
     * which moves a consumer to the end.
     */
    public static long skip(long offset, Source source) throws IOException {
        long found = offset;
        long from;
        long next = offset;
        do {
            from = next;
            try (RecordSlice slice = source.read(from, SCAN_BYTES);
                    LogCursor cursor = LogCursor.over(slice, 0, from)) {
                while (cursor.nextBatch()) {
                    found = Math.max(found, cursor.batch().baseOffset());
                    if (cursor.batch().recordCount() > 0) {
                        return found;
                    }
                }
                next = cursor.nextOffset();
            } catch (UncheckedIOException unreadable) {
                throw unreadable.getCause();
            } catch (CorruptRecordException corrupt) {
                throw new IOException(corrupt.getMessage(), corrupt);
            }
        } while (next > from);
        return found;
    }
}
