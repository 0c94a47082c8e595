package io.millrace.feature.mirror.compare;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The compared attributes of a record, independent of batching and compression. Immutable.
 *
 * @param crc CRC32C of the key, the value and the headers
 */
public record RecordChecksum(long offset, long timestampMs, int crc) {
    /** This many offsets at the end of each partition are compared. */
    public static final int TAIL_OFFSETS = 32;

    /** The checksum of a record whose fields are its key, its value, and then the key and the value of each header. */
    public static RecordChecksum of(long offset, long timestampMs, List<@Nullable ByteBuffer> fields) {
        CRC32C crc = new CRC32C();
        for (ByteBuffer field : fields) {
            crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, field == null ? -1 : field.remaining()));
            if (field != null) {
                crc.update(field.duplicate());
            }
        }
        return new RecordChecksum(offset, timestampMs, (int) crc.getValue());
    }

    /**
     * The first offset at which two logs differ within one range of offsets.
     *
     * @param compacted whether either log may lack records, because each cluster compacts on its own schedule
     */
    public static Optional<Long> firstMismatch(
            List<RecordChecksum> here, List<RecordChecksum> there, boolean compacted) {
        Map<Long, RecordChecksum> unmatched = new HashMap<>();
        there.forEach(record -> unmatched.put(record.offset(), record));
        List<Long> mismatches = new ArrayList<>();
        for (RecordChecksum record : here) {
            RecordChecksum other = unmatched.remove(record.offset());
            if (other == null ? !compacted : !other.equals(record)) {
                mismatches.add(record.offset());
            }
        }
        if (!compacted) {
            mismatches.addAll(unmatched.keySet());
        }
        return mismatches.stream().min(Comparator.naturalOrder());
    }
}
