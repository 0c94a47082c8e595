package io.millrace.http.records;

import io.millrace.common.text.ByteScan;
import io.millrace.http.HttpMemory;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reserves the heap for decompressing large records and writing them as JSON. Records are converted one at a time, so it holds what the
 * largest one needs. Confined to one read.
 */
public final class RecordBudget {
    /** Smaller records are converted without a reservation. */
    private static final int LARGE_BYTES = 64 << 10;

    /** The string, the JSON writer's segments and the response exist at the same time. */
    private static final int JSON_COPIES = 3;

    /** The JSON around a header, and a share of its objects. */
    private static final int HEADER_BYTES = 64;

    private final HttpMemory.Reservation memory;
    private final boolean escapesNul;
    private long reservedBytes;

    /** @param escapesNul whether text with NUL characters is written as a string, instead of base64 */
    public RecordBudget(HttpMemory.Reservation memory, boolean escapesNul) {
        this.memory = memory;
        this.escapesNul = escapesNul;
    }

    /** Reserves the heap for decompressing and copying a record. Returns false if it is not available. */
    public boolean tryDecompress(int sizeBytes) {
        return sizeBytes <= LARGE_BYTES || tryReserve(2L * sizeBytes);
    }

    /**
     * Reserves the heap for writing a record. Returns false if it is not available now.
     *
     * @throws RequestRejectedException if it never will be
     */
    public boolean tryWrite(OutgoingRecord record) {
        long sizeBytes = record.sizeBytes();
        long heapBytes = sizeBytes <= LARGE_BYTES ? 0 : sizeBytes + heapToWrite(record, escapesNul);
        if (heapBytes > reservedBytes && !memory.canEverGrow(heapBytes - reservedBytes)) {
            throw new RequestRejectedException(tooLargeError(record.partition(), record.offset()));
        }
        return tryReserve(heapBytes);
    }

    /** Returns the error for a record that {@link #tryDecompress} has declined. */
    Problem notDecompressedError(int sizeBytes, int partition, long offset) {
        return memory.canEverGrow(2L * sizeBytes - reservedBytes)
                ? HttpMemory.exhaustedError()
                : tooLargeError(partition, offset);
    }

    private boolean tryReserve(long bytes) {
        if (bytes > reservedBytes && !memory.tryGrow(bytes - reservedBytes)) {
            return false;
        }
        reservedBytes = Math.max(reservedBytes, bytes);
        return true;
    }

    public static Problem tooLargeError(int partition, long offset) {
        return new Problem(
                ProblemCode.REPLY_TOO_LARGE,
                "The record at offset " + offset + " of partition " + partition
                        + " is too large to send over HTTP with this broker's heap. Increase MILLRACE_HEAP, use a Kafka client, or continue after it.");
    }

    /** Estimates the peak heap for holding a record, converting it, and writing its response. */
    public static long heapToWrite(OutgoingRecord record, boolean escapesNul) {
        long sizeBytes = record.sizeBytes();
        if (sizeBytes <= LARGE_BYTES) {
            return (1 + JSON_COPIES) * sizeBytes; // Not worth a scan.
        }
        long jsonBytes = jsonBytes(record.key(), escapesNul) + jsonBytes(record.value(), escapesNul);
        for (RecordHeader header : record.headers()) {
            jsonBytes += HEADER_BYTES + header.key().length() + jsonBytes(header.value(), false);
        }
        return sizeBytes + JSON_COPIES * jsonBytes;
    }

    /** Returns the larger of the payload's sizes as base64 and as an escaped string. */
    private static long jsonBytes(@Nullable ByteBuffer payload, boolean escapesNul) {
        if (payload == null) {
            return 0;
        }
        long escaped = 0;
        boolean ascii = true;
        if (escapesNul ? ByteScan.matches(payload, ByteScan::isUtf8) : isText(payload)) {
            for (int index = payload.position(); index < payload.limit(); index++) {
                byte each = payload.get(index);
                escaped += each == '"' || each == '\\' || each == '\n' ? 2 : each >= 0 && each < ' ' ? 6 : 1;
                ascii &= each >= 0;
            }
        }
        return Math.max(payload.remaining() * 4L / 3, ascii ? escaped : 2 * escaped);
    }

    /** Returns whether the bytes are UTF-8 without NUL, which marks binary numbers and schema IDs. */
    public static boolean isText(ByteBuffer bytes) {
        return ByteScan.matches(bytes, (array, from, to) -> ByteScan.skipText(array, from, to, 1) == to);
    }
}
