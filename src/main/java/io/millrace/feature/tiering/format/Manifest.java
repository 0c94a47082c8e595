package io.millrace.feature.tiering.format;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The list of a partition's remote segments. Immutable; each manifest is written once, under a unique name.
 *
 * <pre>
 *   "MRTM", version 1
 *   count 4, segments: base offset 8, end offset 8, leader epoch 4, random 8, record bytes 8, footer bytes 4,
 *                      largest timestamp 8, first epoch 4, aborted 1
 *   count 4, names of removed objects that may still exist
 * </pre>
 *
 * @param segments in offset order, with gaps only where DeleteRecords removed records
 * @param removed object names relative to the partition's prefix
 */
public record Manifest(List<StoredSegment> segments, List<String> removed) {
    public static final Manifest EMPTY = new Manifest(List.of(), List.of());

    private static final String MAGIC = "MRTM";
    private static final int VERSION = 1;

    public Manifest {
        segments = List.copyOf(segments);
        removed = List.copyOf(removed);
    }

    /** Returns the segment that contains the offset, or the next segment if a deletion left a gap. */
    public Optional<StoredSegment> at(long offset) {
        int low = 0;
        int high = segments.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (segments.get(middle).endOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < segments.size() ? Optional.of(segments.get(low)) : Optional.empty();
    }

    /**
     * Returns the leader epoch of the record at the offset, or empty if its segment spans several epochs and the
     * records must be read.
     *
     * @param lastEpoch the leader epoch of the last remote record
     */
    public OptionalInt epochAt(long offset, int lastEpoch) {
        Optional<StoredSegment> holder = at(offset).filter(segment -> segment.baseOffset() <= offset);
        if (holder.isEmpty()) {
            return OptionalInt.empty();
        }
        StoredSegment segment = holder.get();
        int behind = at(segment.endOffset()).map(StoredSegment::firstEpoch).orElse(lastEpoch);
        return offset == segment.baseOffset() || behind == segment.firstEpoch()
                ? OptionalInt.of(segment.firstEpoch())
                : OptionalInt.empty();
    }

    /** Returns the first segment from {@code fromOffset} that has a timestamp of {@code timestampMs} or later. */
    public Optional<StoredSegment> since(long timestampMs, long fromOffset) {
        return segments.stream()
                .filter(segment -> segment.endOffset() > fromOffset && segment.largestTimestampMs() >= timestampMs)
                .findFirst();
    }

    public long sizeBytes() {
        return segments.stream().mapToLong(StoredSegment::sizeBytes).sum();
    }

    public byte[] toBytes() {
        return FramedBytes.write(MAGIC, VERSION, out -> {
            out.writeInt(segments.size());
            for (StoredSegment segment : segments) {
                write(out, segment);
            }
            out.writeInt(removed.size());
            for (String name : removed) {
                out.writeUTF(name);
            }
        });
    }

    /** Parses the output of {@link #toBytes} from this or an earlier version. */
    public static Manifest of(byte[] bytes) throws UnreadableObjectException {
        return FramedBytes.read(MAGIC, VERSION, bytes, in -> {
            int count = in.readInt();
            List<StoredSegment> segments = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                segments.add(readSegment(in));
            }
            int names = in.readInt();
            List<String> removed = new ArrayList<>();
            for (int i = 0; i < names; i++) {
                removed.add(in.readUTF());
            }
            return new Manifest(segments, removed);
        });
    }

    private static void write(DataOutputStream out, StoredSegment segment) throws IOException {
        out.writeLong(segment.baseOffset());
        out.writeLong(segment.endOffset());
        out.writeInt(segment.leaderEpoch());
        out.writeLong(segment.random());
        out.writeLong(segment.recordBytes());
        out.writeInt(segment.footerBytes());
        out.writeLong(segment.largestTimestampMs());
        out.writeInt(segment.firstEpoch());
        out.writeBoolean(segment.aborted());
    }

    private static StoredSegment readSegment(DataInputStream in) throws IOException {
        return new StoredSegment(
                in.readLong(),
                in.readLong(),
                in.readInt(),
                in.readLong(),
                in.readLong(),
                in.readInt(),
                in.readLong(),
                in.readInt(),
                in.readBoolean());
    }
}
