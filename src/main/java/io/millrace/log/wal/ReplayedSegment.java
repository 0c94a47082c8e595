package io.millrace.log.wal;

import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A segment file to which WAL entries may belong. An entry names its file, but the file of that name may since have been compacted,
 * truncated or replaced, so its content decides. Confined to one replay.
 */
final class ReplayedSegment {
    private final SegmentFile file;
    private final ByteBuffer window;

    /** Whether the file is known to be complete. A log with offset gaps fsyncs a segment before it creates the next. */
    private final boolean complete;

    /** The size with the accepted entries, whether or not they were written. */
    private int sizeBytes;

    /** The end of the last accepted entry, or 0. */
    private int acceptedEnd;

    /** @param window scratch space for scans */
    ReplayedSegment(SegmentFile file, boolean complete, ByteBuffer window) {
        this.file = file;
        this.complete = complete;
        this.window = window;
        this.sizeBytes = file.sizeBytes();
    }

    SegmentFile file() {
        return file;
    }

    /**
     * Returns whether an entry was written for this file. Call it for the entries in their order, until one is rejected.
     *
     * @param trusted whether the broker would have revoked the entry before it changed this file
     */
    boolean accept(WalReader.Append entry, boolean trusted) throws IOException {
        if (entry.position() > sizeBytes || (complete && entry.endPosition() > sizeBytes)) {
            return false;
        }
        ByteBuffer present =
                ByteBuffer.allocate(Math.max(0, Math.min(entry.endPosition(), file.sizeBytes()) - entry.position()));
        file.readFully(present, entry.position());
        present.flip();
        boolean known = trusted || acceptedEnd > 0 || present.equals(entry.batches());
        int conflict = firstConflict(present, entry.batches());
        if ((!known || conflict >= 0) && !continuesValidBatches(entry, conflict)) {
            return false;
        }
        acceptedEnd = entry.endPosition();
        sizeBytes = Math.max(sizeBytes, acceptedEnd);
        return true;
    }

    void write(WalReader.Append entry) throws IOException {
        file.rewrite(entry.batches().duplicate(), entry.position());
        file.commitWrite(sizeBytes - file.sizeBytes());
    }

    /** Returns the index of the first byte that differs and is not a zero, which a lost write leaves; -1 if there is none. */
    private static int firstConflict(ByteBuffer present, ByteBuffer batches) {
        for (int at = Math.max(0, present.mismatch(batches)); at < present.limit(); at++) {
            if (present.get(at) != 0 && present.get(at) != batches.get(at)) {
                return at;
            }
        }
        return -1;
    }

    /** Returns whether valid batches lead up to the entry, and the conflict is corruption rather than part of another batch. */
    private boolean continuesValidBatches(WalReader.Append entry, int conflict) throws IOException {
        BatchCursor cursor = new BatchCursor(file, acceptedEnd, file.sizeBytes(), window);
        int validEnd = acceptedEnd;
        boolean continues = validEnd == entry.position();
        while (validEnd <= entry.position() + conflict && cursor.next()) {
            boolean precedes = cursor.nextPosition() == entry.position()
                    && cursor.batch().nextOffset() <= entry.firstOffset()
                    && cursor.batch().leaderEpoch() <= entry.leaderEpoch();
            if (!cursor.crcIsValid()) {
                break;
            }
            continues |= precedes;
            validEnd = cursor.nextPosition();
        }
        return continues && (conflict < 0 || validEnd <= entry.position() + conflict);
    }
}
