package io.millrace.feature.schedules.runtime;

import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.feature.schedules.index.ScheduledRecord;
import io.millrace.feature.schedules.timing.ScheduleHeaders;
import io.millrace.http.records.RecordPartitioner;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the target partition of the records of one schedule partition. Immutable.
 *
 * @param hash the value of {@code schedule.partitioner}
 * @param source the number of the schedule partition
 */
record TargetPartitioner(String hash, int source, int sourceCount, int targetCount) {
    static final String AUTO = ScheduleSettings.AUTO_PARTITIONER;

    private static final int FNV_OFFSET_BASIS = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    /** Returns the record's partition, which may not exist if the record names it. */
    int partitionOf(ScheduledRecord record) {
        // An earlier version may have stored any value in the header.
        return ScheduleHeaders.partition(record.headers())
                .fold(named -> named, invalid -> OptionalInt.empty())
                .orElseGet(() -> partitionOf(record.key()));
    }

    /** If the target's count divides the source's, the producer's own choice carries over, whichever hash it used. */
    private int partitionOf(@Nullable ByteBuffer key) {
        if (key == null || (hash.equals(AUTO) && sourceCount % targetCount == 0)) {
            return source % targetCount;
        }
        return switch (hash) {
            case "crc32" -> (int) (crc32(key) % targetCount);
            case "fnv1a" -> Math.abs(fnv1a(key) % targetCount);
            default -> RecordPartitioner.ofKey(key, targetCount);
        };
    }

    private static long crc32(ByteBuffer key) {
        CRC32 crc = new CRC32();
        crc.update(key.duplicate());
        return crc.getValue();
    }

    private static int fnv1a(ByteBuffer key) {
        int hash = FNV_OFFSET_BASIS;
        for (int index = key.position(); index < key.limit(); index++) {
            hash = (hash ^ (key.get(index) & 0xff)) * FNV_PRIME;
        }
        return hash;
    }
}
