package io.millrace.fault.churn;

import io.millrace.fault.Pace;
import io.millrace.fault.churn.ChurnTotals.Event;
import io.millrace.fault.churn.SentRecord.Writer;
import io.millrace.testkit.Clients;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** A producer that enters each record and its acknowledgment in the partition's ledger. Used by one thread at a time. */
final class ChurnWriter implements AutoCloseable {
    static final String ID_HEADER = "id";
    static final Map<String, Object> TRANSACTIONAL =
            Map.of("transactional.id", "churn", "transaction.timeout.ms", 60_000);

    private final Writer kind;
    private final ChurnTarget target;
    private final ChurnHistory history;
    private final ChurnTotals totals;
    private final KafkaProducer<byte[], byte[]> producer;

    ChurnWriter(Writer kind, ChurnTarget target, ChurnHistory history, ChurnTotals totals) {
        this.kind = kind;
        this.target = target;
        this.history = history;
        this.totals = totals;
        Map<String, Object> config = new HashMap<>(Map.of(
                "linger.ms", 0,
                "batch.size", 2_048,
                "request.timeout.ms", 10_000,
                "delivery.timeout.ms", Pace.CLIENT_PATIENCE_MS,
                "reconnect.backoff.max.ms", 500,
                "socket.connection.setup.timeout.ms", 2_000));
        config.putAll(
                switch (kind) {
                    case IDEMPOTENT -> Map.of();
                    case TRANSACTIONAL -> TRANSACTIONAL;
                    case LEADER_ONLY -> Map.of("acks", "1", "enable.idempotence", false, "retries", 0);
                });
        this.producer = Clients.bytesProducer(target.bootstrap(), config);
    }

    KafkaProducer<byte[], byte[]> producer() {
        return producer;
    }

    /** @param valueBytes the size of the value, or {@link SentRecord#TOMBSTONE} */
    void send(PartitionLedger ledger, String key, int valueBytes, @Nullable Attempt commit) {
        SentRecord sent =
                new SentRecord(history.nextRecordId(), kind, key, valueBytes, Attempt.begunAt(target.time()), commit);
        ledger.add(sent);
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                ledger.partition().topic(),
                ledger.partition().partition(),
                key.getBytes(StandardCharsets.UTF_8),
                value(valueBytes));
        record.headers()
                .add(ID_HEADER, ByteBuffer.allocate(Long.BYTES).putLong(sent.id).array());
        var _ = producer.send(record, (metadata, failure) -> {
            if (failure == null && metadata.hasOffset()) {
                sent.acknowledge(metadata.offset(), target.time());
                totals.count(Event.ACKNOWLEDGED_RECORDS);
            } else {
                totals.count(Event.FAILED_SENDS);
            }
        });
    }

    /** Not zeros, which a lost block would reproduce. */
    private static byte @Nullable [] value(int sizeBytes) {
        if (sizeBytes == SentRecord.TOMBSTONE) {
            return null;
        }
        byte[] value = new byte[sizeBytes];
        Arrays.fill(value, (byte) 'x');
        return value;
    }

    /** Gives up on what is in flight, whose outcome stays unknown. */
    void abandon() {
        producer.close(Duration.ZERO);
    }

    /** Returns when every record has been acknowledged or has failed. */
    @Override
    public void close() {
        producer.close();
    }
}
