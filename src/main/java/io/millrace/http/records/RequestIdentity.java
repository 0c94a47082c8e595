package io.millrace.http.records;

import static io.millrace.log.record.RequestProducerIds.MIN_FINGERPRINT;

import com.google.common.hash.Hashing;
import io.millrace.http.cluster.RoutedProducers.LastBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RequestProducerIds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Maps an idempotent request to the producer fields of its batches, so that the logs recognize a retry as they do for
 * a Kafka producer. This mapping is a stored format. Immutable.
 *
 * @param keyHash of the principal and the idempotency key; determines the producer IDs
 * @param fingerprint of the records; stored as the last sequence number of each batch
 * @param partitionCount of the topic at the first attempt; stored as the producer epoch, or 0 if it does not fit
 */
public record RequestIdentity(long keyHash, int fingerprint, int partitionCount) {
    /** Returns the identity that a request has unless it was attempted before. */
    public static RequestIdentity of(String principal, String key, List<IncomingRecord> records, int partitionCount) {
        return new RequestIdentity(hashOf(principal, key), fingerprintOf(records), partitionCount);
    }

    /** Returns the identity of the same records under another key. */
    public RequestIdentity withKey(String principal, String key) {
        return new RequestIdentity(hashOf(principal, key), fingerprint, partitionCount);
    }

    private static long hashOf(String principal, String key) {
        return Hashing.sha256()
                .hashString(principal.length() + ":" + principal + key, StandardCharsets.UTF_8)
                .asLong();
    }

    /** Returns the identity of the earlier attempt that left these batches, or empty if they hold other records. */
    public Optional<RequestIdentity> after(List<LastBatch> earlier) {
        return earlier.stream()
                .filter(batch -> batch.lastSequence() == fingerprint)
                .findFirst()
                .map(batch -> batch.producerEpoch() > 0
                        ? new RequestIdentity(keyHash, fingerprint, batch.producerEpoch())
                        : this);
    }

    /**
     * Returns the producer ID of the request's nth batch in each partition. Each batch has its own, because a log keeps
     * the offsets of only five batches per producer.
     */
    public long producerId(int ordinal) {
        return RequestProducerIds.ofHash(keyHash + ordinal);
    }

    int keylessPartition() {
        return Math.floorMod(keyHash, partitionCount);
    }

    /** Sets the producer fields of a batch that has all its records. */
    void applyTo(RecordBatchBuilder batch, int ordinal) {
        short epoch = partitionCount > Short.MAX_VALUE ? 0 : (short) partitionCount;
        batch.producer(producerId(ordinal), epoch, fingerprint - batch.recordCount() + 1);
    }

    private static int fingerprintOf(List<IncomingRecord> records) {
        CRC32C crc = new CRC32C();
        for (IncomingRecord record : records) {
            addNumber(crc, record.partition().orElse(-1));
            addNumber(crc, record.timestampMs());
            addBytes(crc, record.key());
            addBytes(crc, record.value());
            addNumber(crc, record.headers().size());
            for (RecordHeader header : record.headers()) {
                addBytes(crc, StandardCharsets.UTF_8.encode(header.key()));
                addBytes(crc, header.value());
            }
        }
        return MIN_FINGERPRINT + (int) (crc.getValue() % MIN_FINGERPRINT);
    }

    private static void addBytes(CRC32C crc, @Nullable ByteBuffer bytes) {
        addNumber(crc, bytes == null ? -1 : bytes.remaining());
        if (bytes != null) {
            crc.update(bytes.duplicate());
        }
    }

    private static void addNumber(CRC32C crc, long number) {
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            crc.update((int) (number >>> shift));
        }
    }
}
