package io.millrace.store;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * What a partition's log is made of again when all disks are lost: its batches from the first to the last, in pieces. Immutable; each one
 * is written once, under a name of its own.
 *
 * <pre>
 *   "MRTB", version 1
 *   count 4, pieces: base offset 8, end offset 8, term 4, random 8, bytes 4
 *   CRC32C of each piece 4; early lists end before these
 * </pre>
 *
 * @param pieces in the order of their offsets; where records were compacted away, there are gaps in and between them
 */
public record LogBackup(List<Piece> pieces) {
    public static final LogBackup EMPTY = new LogBackup(List.of());

    private static final String MAGIC = "MRTB";
    private static final int VERSION = 1;

    public LogBackup {
        pieces = List.copyOf(pieces);
    }

    /**
     * Whole batches that are one object. Immutable.
     *
     * @param endOffset exclusive
     * @param term of the leader that wrote it
     * @param random makes the name one that nobody used before
     */
    public record Piece(long baseOffset, long endOffset, int term, long random, int sizeBytes, OptionalInt crc) {
        private Piece with(OptionalInt sum) {
            return new Piece(baseOffset, endOffset, term, random, sizeBytes, sum);
        }
    }

    /** With one more piece behind the others. */
    public LogBackup with(Piece piece) {
        List<Piece> all = new ArrayList<>(pieces);
        all.add(piece);
        return new LogBackup(all);
    }

    public long sizeBytes() {
        return pieces.stream().mapToLong(Piece::sizeBytes).sum();
    }

    public byte[] toBytes() {
        return FramedBytes.write(MAGIC, VERSION, out -> {
            out.writeInt(pieces.size());
            for (Piece piece : pieces) {
                out.writeLong(piece.baseOffset());
                out.writeLong(piece.endOffset());
                out.writeInt(piece.term());
                out.writeLong(piece.random());
                out.writeInt(piece.sizeBytes());
            }
            if (pieces.stream().allMatch(piece -> piece.crc().isPresent())) {
                for (Piece piece : pieces) {
                    out.writeInt(piece.crc().getAsInt());
                }
            }
        });
    }

    /** Reads what {@link #toBytes} wrote in this version or an earlier one. */
    public static LogBackup of(byte[] bytes) throws UnreadableObjectException {
        return FramedBytes.read(MAGIC, VERSION, bytes, in -> {
            int count = in.readInt();
            List<Piece> pieces = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                pieces.add(new Piece(
                        in.readLong(), in.readLong(), in.readInt(), in.readLong(), in.readInt(), OptionalInt.empty()));
            }
            for (int i = 0; i < count; i++) {
                pieces.set(i, pieces.get(i).with(ObjectSums.next(in)));
            }
            return new LogBackup(pieces);
        });
    }
}
