package io.millrace.feature.tiering.format;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * The manifest of a log's backup: the parts that hold all its batches, from which it is rebuilt if all disks are lost.
 * Immutable; each manifest is written once, under a unique name.
 *
 * <pre>
 *   "MRTB", version 1
 *   count 4, parts: base offset 8, end offset 8, leader epoch 4, random 8, bytes 4
 *   CRC32C of each part 4; absent in older manifests
 * </pre>
 *
 * @param parts the parts in offset order; compaction leaves gaps within and between them
 */
public record LogBackup(List<Part> parts) {
    public static final LogBackup EMPTY = new LogBackup(List.of());

    private static final String MAGIC = "MRTB";
    private static final int VERSION = 1;

    public LogBackup {
        parts = List.copyOf(parts);
    }

    /**
     * Whole batches stored as one object. Immutable.
     *
     * @param endOffset exclusive
     * @param leaderEpoch the epoch of the leader that wrote it
     * @param random makes the object name unique
     */
    public record Part(long baseOffset, long endOffset, int leaderEpoch, long random, int sizeBytes, OptionalInt crc) {
        private Part with(OptionalInt sum) {
            return new Part(baseOffset, endOffset, leaderEpoch, random, sizeBytes, sum);
        }
    }

    /** Returns this manifest with the part appended. */
    public LogBackup with(Part piece) {
        List<Part> all = new ArrayList<>(parts);
        all.add(piece);
        return new LogBackup(all);
    }

    public long sizeBytes() {
        return parts.stream().mapToLong(Part::sizeBytes).sum();
    }

    public byte[] toBytes() {
        return FramedBytes.write(MAGIC, VERSION, out -> {
            out.writeInt(parts.size());
            for (Part piece : parts) {
                out.writeLong(piece.baseOffset());
                out.writeLong(piece.endOffset());
                out.writeInt(piece.leaderEpoch());
                out.writeLong(piece.random());
                out.writeInt(piece.sizeBytes());
            }
            if (parts.stream().allMatch(piece -> piece.crc().isPresent())) {
                for (Part piece : parts) {
                    out.writeInt(piece.crc().getAsInt());
                }
            }
        });
    }

    /** Parses the output of {@link #toBytes} from this or an earlier version. */
    public static LogBackup of(byte[] bytes) throws UnreadableObjectException {
        return FramedBytes.read(MAGIC, VERSION, bytes, in -> {
            int count = in.readInt();
            List<Part> pieces = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                pieces.add(new Part(
                        in.readLong(), in.readLong(), in.readInt(), in.readLong(), in.readInt(), OptionalInt.empty()));
            }
            for (int i = 0; i < count; i++) {
                pieces.set(i, pieces.get(i).with(ObjectChecksums.next(in)));
            }
            return new LogBackup(pieces);
        });
    }
}
