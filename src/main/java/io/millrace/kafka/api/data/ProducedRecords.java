package io.millrace.kafka.api.data;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The Produce API's own validation of a partition's records, before the log's: exactly one whole batch with magic 2,
 * and a compression type that the request version supports.
 *
 * <p>Pure. Reads only the batch header, unless the batch length looks wrong.
 */
final class ProducedRecords {
    private static final int LENGTH_POSITION = 8;
    private static final int LOG_OVERHEAD_BYTES = 12;
    private static final int MAGIC_POSITION = 16;
    private static final int CRC_POSITION = 17;
    private static final int ATTRIBUTES_POSITION = 21;
    private static final int HEADER_BYTES = 61;
    private static final byte MAGIC = 2;
    private static final int COMPRESSION_MASK = 0x07;
    private static final int TRANSACTIONAL_FLAG = 0x10;
    private static final int ZSTD = 4;
    private static final short ZSTD_SINCE_VERSION = 7;

    private ProducedRecords() {}

    /** Returns the reason for rejecting the records; empty if they may be appended. */
    static Optional<OperationError> validationError(ByteBuffer records, short version) {
        int start = records.position();
        if (records.remaining() < HEADER_BYTES) {
            return reject(
                    Reason.INVALID_RECORD,
                    "a produce request must contain one record batch per partition, but this partition has only "
                            + records.remaining() + " bytes");
        }
        byte magic = records.get(start + MAGIC_POSITION);
        long batchBytes = (long) records.getInt(start + LENGTH_POSITION) + LOG_OVERHEAD_BYTES;
        if (magic < 0 || magic > MAGIC || batchBytes < HEADER_BYTES) {
            return reject(
                    Reason.CORRUPT_MESSAGE,
                    "the record batch is corrupt: its header has magic " + magic + " and a size of " + batchBytes
                            + " bytes");
        }
        if (magic != MAGIC) {
            return reject(
                    Reason.INVALID_RECORD,
                    "record batches must have magic 2, but this batch has magic " + magic
                            + "; use a client of version 0.11 or later");
        }
        if (batchBytes != records.remaining()) {
            return reject(
                    // A retry helps if the length was corrupted, but not if the client sent several batches.
                    batchBytes < records.remaining() && !crcIsValid(records, (int) batchBytes)
                            ? Reason.CORRUPT_MESSAGE
                            : Reason.INVALID_RECORD,
                    "a produce request must contain exactly one complete record batch per partition, but the"
                            + " first batch has " + batchBytes + " bytes and the partition data has "
                            + records.remaining());
        }
        return attributesError(records.getShort(start + ATTRIBUTES_POSITION), version);
    }

    private static boolean crcIsValid(ByteBuffer records, int batchBytes) {
        CRC32C crc = new CRC32C();
        crc.update(records.slice(records.position() + ATTRIBUTES_POSITION, batchBytes - ATTRIBUTES_POSITION));
        return (int) crc.getValue() == records.getInt(records.position() + CRC_POSITION);
    }

    private static Optional<OperationError> attributesError(short attributes, short version) {
        if ((attributes & COMPRESSION_MASK) == ZSTD && version < ZSTD_SINCE_VERSION) {
            return reject(
                    Reason.UNSUPPORTED_COMPRESSION_TYPE,
                    "zstd compression requires produce request version " + ZSTD_SINCE_VERSION
                            + " or later, but the request has version " + version);
        }
        return Optional.empty();
    }

    static boolean isTransactional(ByteBuffer records) {
        return records.remaining() >= HEADER_BYTES
                && (records.getShort(records.position() + ATTRIBUTES_POSITION) & TRANSACTIONAL_FLAG) != 0;
    }

    private static Optional<OperationError> reject(Reason reason, String message) {
        return Optional.of(new OperationError(reason, message));
    }
}
