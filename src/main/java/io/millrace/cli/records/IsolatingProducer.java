package io.millrace.cli.records;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a record that may be too large for its topic in a batch of its own, and waits for the result. If a small record
 * joined that batch, the client would split and retry it until the delivery timeout. Thread-safe.
 */
final class IsolatingProducer extends KafkaProducer<byte[], byte[]> {
    private static final int DEFAULT_LIMIT_BYTES = 1 << 20;

    /** Covers the framing of a batch with one record. */
    private static final int BATCH_OVERHEAD_BYTES = 96;

    private static final int HEADER_OVERHEAD_BYTES = 10;

    private final int limitBytes;

    /** @param batchLimit the topic's {@code max.message.bytes}, if it is known */
    IsolatingProducer(Map<String, Object> properties, Optional<Integer> batchLimit) {
        super(properties, new ByteArraySerializer(), new ByteArraySerializer());
        this.limitBytes = batchLimit.orElse(DEFAULT_LIMIT_BYTES);
    }

    @Override
    public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
        long sizeBytes = BATCH_OVERHEAD_BYTES + length(record.key()) + length(record.value());
        for (Header header : record.headers()) {
            sizeBytes += HEADER_OVERHEAD_BYTES + header.key().length() + length(header.value());
        }
        if (sizeBytes <= limitBytes) {
            return super.send(record, callback);
        }
        flush();
        Future<RecordMetadata> result = super.send(record, callback);
        flush();
        return result;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
