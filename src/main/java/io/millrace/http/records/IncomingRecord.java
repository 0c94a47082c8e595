package io.millrace.http.records;

import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A record sent by a client. Its buffers are slices of the request if the format allows it.
 *
 * @param partition the partition, if the client specified one
 * @param timestampMs {@link #NOW} if the client specified none
 */
public record IncomingRecord(
        Optional<Integer> partition,
        long timestampMs,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        List<RecordHeader> headers) {
    /** Selects the time at which the broker accepts the record. */
    public static final long NOW = -1;

    /** Returns the combined size of the key and value. */
    int sizeBytes() {
        return (key == null ? 0 : key.remaining()) + (value == null ? 0 : value.remaining());
    }
}
