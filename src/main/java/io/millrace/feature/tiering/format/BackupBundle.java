package io.millrace.feature.tiering.format;

import io.millrace.common.PartitionId;
import java.util.ArrayList;
import java.util.List;

/**
 * Record batches of many partitions in one object, so that the request count scales with bytes rather than partitions.
 * Effectively immutable.
 *
 * <pre>
 *   "MRTU", version 1
 *   sequence 8, count 4, slices: topic id 16, partition 4, base offset 8, end offset 8, size 4, batches
 * </pre>
 *
 * @param sequence increases with each object that a broker writes
 */
public record BackupBundle(long sequence, List<Slice> slices) {
    private static final String MAGIC = "MRTU";
    private static final int VERSION = 1;

    public BackupBundle {
        slices = List.copyOf(slices);
    }

    /**
     * Whole, consecutive batches of one partition.
     *
     * @param endOffset exclusive
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared, and too large to copy.
    public record Slice(PartitionId partition, long baseOffset, long endOffset, byte[] batches) {}

    public byte[] toBytes() {
        return FramedBytes.write(MAGIC, VERSION, out -> {
            out.writeLong(sequence);
            out.writeInt(slices.size());
            for (Slice slice : slices) {
                BackupIndex.writeKey(out, slice.partition());
                out.writeLong(slice.baseOffset());
                out.writeLong(slice.endOffset());
                out.writeInt(slice.batches().length);
                out.write(slice.batches());
            }
        });
    }

    /** Parses the output of {@link #toBytes}. */
    public static BackupBundle of(byte[] bytes) throws UnreadableObjectException {
        return FramedBytes.read(MAGIC, VERSION, bytes, in -> {
            long sequence = in.readLong();
            List<Slice> slices = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                slices.add(
                        new Slice(BackupIndex.readKey(in), in.readLong(), in.readLong(), in.readNBytes(in.readInt())));
            }
            return new BackupBundle(sequence, slices);
        });
    }
}
