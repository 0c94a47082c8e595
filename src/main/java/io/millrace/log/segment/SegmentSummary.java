package io.millrace.log.segment;

import io.millrace.common.AbortedTransaction;
import io.millrace.log.file.FileOpener;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * What the files of one segment must hold. An entry of the {@link SegmentManifestFile}. Immutable.
 *
 * @param firstCrc the checksum in the header of the first batch, which covers its records, timestamps and producer
 * @param lastCrc that of the batch at {@code lastPosition}
 */
public record SegmentSummary(
        long baseOffset, Kind kind, int sizeBytes, int firstCrc, int lastPosition, int lastCrc, Aborts aborts) {
    /** How much is known about the log file. */
    public enum Kind {
        /** It exists, and may have grown. */
        ACTIVE,
        /** It has exactly this size, and these first and last batches. */
        SEALED,
        /** It exists, but is incomplete. An operator may replace it with the original. */
        DAMAGED
    }

    /**
     * The aborted transactions of a segment.
     *
     * @param indexBytes the size of the transaction index
     * @param indexCrc the checksum of its last entries
     * @param markers the batches that abort transactions with records in earlier segments
     */
    public record Aborts(int indexBytes, int indexCrc, ByteBuffer markers) {
        public static final Aborts NONE = new Aborts(0, 0, ByteBuffer.allocate(0));

        /** The transaction index is being rebuilt. */
        public static final Aborts UNKNOWN = new Aborts(-1, 0, ByteBuffer.allocate(0));

        private static final int CHECKED_BYTES = 4096;

        /** Fsyncs the transaction index, so that a power failure cannot contradict the result. Owner only. */
        public static Aborts of(LogSegment segment) throws IOException {
            TransactionIndex index = segment.indexes().transactions();
            ByteArrayOutputStream markers = new ByteArrayOutputStream();
            long base = segment.baseOffset();
            for (AbortedTransaction aborted : index.search(base, base).transactions()) {
                long place =
                        segment.find(aborted.lastOffset(), segment.records().sizeBytes());
                if (place != RecentBatches.UNKNOWN) {
                    BatchCursor marker = segment.cursor(
                            RecentBatches.position(place), segment.records().sizeBytes());
                    if (marker.next() && marker.batch().isControl() && marker.crcIsValid()) {
                        ByteBuffer bytes = ByteBuffer.allocate(marker.sizeBytes());
                        segment.records().readFully(bytes, marker.position());
                        markers.writeBytes(bytes.array());
                    }
                }
            }
            index.restore();
            index.fsync(segment.records().opener());
            int indexBytes = sizeOf(index.file());
            return new Aborts(indexBytes, checksum(index.file(), indexBytes), ByteBuffer.wrap(markers.toByteArray()));
        }

        /** Returns 0 for an index that does not exist. */
        public static int sizeOf(Path index) {
            return (int) Math.min(Integer.MAX_VALUE, index.toFile().length());
        }

        private static int checksum(Path index, int sizeBytes) throws IOException {
            ByteBuffer end = ByteBuffer.allocate(Math.min(CHECKED_BYTES, sizeBytes));
            if (sizeBytes > 0) {
                try (FileChannel channel = FileChannel.open(index)) {
                    int count = 0;
                    while (end.hasRemaining() && count >= 0) {
                        count = channel.read(end, sizeBytes - end.remaining());
                    }
                }
            }
            CRC32C crc = new CRC32C();
            crc.update(end.flip());
            return (int) crc.getValue();
        }
    }

    public static SegmentSummary active(long baseOffset) {
        return new SegmentSummary(baseOffset, Kind.ACTIVE, 0, 0, 0, 0, Aborts.NONE);
    }

    /** Reads the first and the last batch header of a sealed segment, and leaves no file open. */
    public static SegmentSummary sealed(LogSegment segment) throws IOException {
        FileOpener opener = segment.records().opener();
        Path file = segment.records().path();
        int sizeBytes = segment.records().sizeBytes();
        ByteBuffer window = ByteBuffer.allocate(BatchCursor.LOOKUP_WINDOW_BYTES);
        SegmentEnd end = SegmentEnd.read(opener, file, sizeBytes, window);
        SegmentFile records = new SegmentFile(opener, file, sizeBytes);
        try {
            BatchCursor first = new BatchCursor(records, 0, sizeBytes, window);
            int firstCrc = first.next() ? first.batch().crc() : 0;
            Kind kind = end.intact() && first.corruption() == null ? Kind.SEALED : Kind.DAMAGED;
            return new SegmentSummary(
                    segment.baseOffset(), kind, sizeBytes, firstCrc, end.lastPosition(), end.lastCrc(), Aborts.NONE);
        } finally {
            records.release();
        }
    }

    public SegmentSummary with(Aborts other) {
        return new SegmentSummary(baseOffset, kind, sizeBytes, firstCrc, lastPosition, lastCrc, other);
    }

    public SegmentSummary damaged() {
        return new SegmentSummary(baseOffset, Kind.DAMAGED, 0, 0, 0, 0, aborts);
    }

    /** Returns whether a transaction index has the recorded entries. A replay of the log can add more, even to a sealed segment. */
    public boolean matchesIndex(Path index) throws IOException {
        int expected = aborts.indexBytes();
        return expected <= 0
                || (Aborts.sizeOf(index) >= expected && Aborts.checksum(index, expected) == aborts.indexCrc());
    }

    /** Returns whether a file has the first and the last batch of this sealed segment, and ends there. */
    public boolean matches(SegmentFile records, ByteBuffer window) throws IOException {
        return records.sizeBytes() == sizeBytes
                && (sizeBytes == 0
                        || (startsLike(records, window) && hasBatch(records, lastPosition, lastCrc, window)));
    }

    /** Returns whether a file has the first batch of this sealed segment. */
    public boolean startsLike(SegmentFile records, ByteBuffer window) throws IOException {
        return hasBatch(records, 0, firstCrc, window);
    }

    private static boolean hasBatch(SegmentFile records, int position, int crc, ByteBuffer window) throws IOException {
        BatchCursor cursor = new BatchCursor(records, position, records.sizeBytes(), window);
        return cursor.next() && cursor.batch().crc() == crc;
    }

    /** Returns whether another valid batch is in place of the first or the last one. Corruption cannot cause that. */
    public boolean hasForeignBatch(SegmentFile records) throws IOException {
        return kind == Kind.SEALED && (isForeign(records, 0, firstCrc) || isForeign(records, lastPosition, lastCrc));
    }

    private static boolean isForeign(SegmentFile records, int position, int crc) throws IOException {
        BatchCursor cursor = new BatchCursor(
                records, position, records.sizeBytes(), ByteBuffer.allocate(BatchCursor.LOOKUP_WINDOW_BYTES));
        return cursor.next() && cursor.batch().crc() != crc && cursor.crcIsValid();
    }
}
