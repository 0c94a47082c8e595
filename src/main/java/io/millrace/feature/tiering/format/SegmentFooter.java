package io.millrace.feature.tiering.format;

import io.millrace.common.AbortedTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The footer that follows the records of a segment object: the chunk index and the aborted transactions. Immutable.
 *
 * <pre>
 *   "MRTS", version 1
 *   count 4, chunks: base offset 8, position 8, size 4, largest timestamp 8
 *   count 4, aborted transactions: producer id 8, first offset 8, last offset 8, last stable offset 8
 *   random number from the object name 8, CRC32C of each chunk 4; absent in older objects
 * </pre>
 *
 * @param chunks contiguous and in order, each made of whole batches
 * @param aborted all aborted transactions that have records in the object
 * @param random detects that the object was replaced with another one
 */
public record SegmentFooter(List<Chunk> chunks, List<AbortedTransaction> aborted, OptionalLong random) {
    private static final String MAGIC = "MRTS";
    private static final int VERSION = 1;

    public SegmentFooter {
        chunks = List.copyOf(chunks);
        aborted = List.copyOf(aborted);
    }

    /** A run of batches that is downloaded as a unit. Immutable. */
    public record Chunk(long baseOffset, long position, int sizeBytes, long largestTimestampMs, OptionalInt crc) {
        private Chunk with(OptionalInt sum) {
            return new Chunk(baseOffset, position, sizeBytes, largestTimestampMs, sum);
        }
    }

    /** Returns the chunk that contains the offset. */
    public Chunk at(long offset) {
        int low = 0;
        int high = chunks.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (chunks.get(middle).baseOffset() <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return chunks.get(low);
    }

    /** Returns the chunk after the one that contains the offset, or empty if that one is the last. */
    public Optional<Chunk> chunkAfter(long offset) {
        int next = chunks.indexOf(at(offset)) + 1;
        return next < chunks.size() ? Optional.of(chunks.get(next)) : Optional.empty();
    }

    /**
     * Returns the first chunk that extends past {@code fromOffset} and has a timestamp of {@code timestampMs} or later.
     */
    public Optional<Chunk> since(long timestampMs, long fromOffset) {
        Chunk first = at(fromOffset);
        return chunks.stream()
                .filter(chunk -> chunk.baseOffset() >= first.baseOffset() && chunk.largestTimestampMs() >= timestampMs)
                .findFirst();
    }

    public byte[] toBytes() {
        return FramedBytes.write(MAGIC, VERSION, out -> {
            out.writeInt(chunks.size());
            for (Chunk chunk : chunks) {
                out.writeLong(chunk.baseOffset());
                out.writeLong(chunk.position());
                out.writeInt(chunk.sizeBytes());
                out.writeLong(chunk.largestTimestampMs());
            }
            out.writeInt(aborted.size());
            for (AbortedTransaction transaction : aborted) {
                out.writeLong(transaction.producerId());
                out.writeLong(transaction.firstOffset());
                out.writeLong(transaction.lastOffset());
                out.writeLong(transaction.lastStableOffset());
            }
            if (random.isPresent()) {
                out.writeLong(random.getAsLong());
                for (Chunk chunk : chunks) {
                    out.writeInt(chunk.crc().orElseThrow());
                }
            }
        });
    }

    /** Parses the footer of the object that a manifest entry refers to. */
    public static SegmentFooter of(StoredSegment segment, byte[] bytes) throws UnreadableObjectException {
        SegmentFooter tail = of(bytes);
        if (tail.random().orElse(segment.random()) != segment.random()) {
            throw new UnreadableObjectException("it was replaced by a different object");
        }
        return tail;
    }

    /** Parses the output of {@link #toBytes} from this or an earlier version. */
    static SegmentFooter of(byte[] bytes) throws UnreadableObjectException {
        return FramedBytes.read(MAGIC, VERSION, bytes, in -> {
            int count = in.readInt();
            List<Chunk> chunks = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                chunks.add(new Chunk(in.readLong(), in.readLong(), in.readInt(), in.readLong(), OptionalInt.empty()));
            }
            int transactions = in.readInt();
            List<AbortedTransaction> aborted = new ArrayList<>();
            for (int i = 0; i < transactions; i++) {
                aborted.add(new AbortedTransaction(in.readLong(), in.readLong(), in.readLong(), in.readLong()));
            }
            OptionalLong random = in.available() > 0 ? OptionalLong.of(in.readLong()) : OptionalLong.empty();
            for (int i = 0; i < count; i++) {
                chunks.set(i, chunks.get(i).with(ObjectChecksums.next(in)));
            }
            return new SegmentFooter(chunks, aborted, random);
        });
    }
}
