package io.millrace.cli.records.consume;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * A consumer whose polls are limited in bytes. Kafka's client limits only their number of records, whatever their size
 * after decompression. Confined to its command.
 */
public final class BoundedConsumer extends KafkaConsumer<byte[], byte[]> {
    private static final int MAX_POLL_BYTES = 4 << 20;

    /** Without a group, closing only ends the fetch sessions, for which a frozen broker would delay it by 30 s. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final Values values;
    private final boolean hasGroup;

    public BoundedConsumer(Map<String, Object> properties) {
        this(properties, new Values());
    }

    private BoundedConsumer(Map<String, Object> properties, Values values) {
        super(properties, new ByteArrayDeserializer(), values);
        this.values = values;
        this.hasGroup = properties.containsKey(ConsumerConfig.GROUP_ID_CONFIG);
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        values.polledBytes = 0;
        return super.poll(timeout);
    }

    /** Ends later polls once their values have this size. */
    public void limitPolls(long bytes) {
        values.maxPollBytes = bytes;
    }

    /** Returns whether the consumer has received metadata since the last call. */
    boolean takeNewMetadata() {
        return values.hasNewMetadata.getAndSet(false);
    }

    @Override
    public void close() {
        if (hasGroup) {
            super.close();
        } else {
            close(CloseOptions.timeout(CLOSE_TIMEOUT));
        }
    }

    /** If a deserializer fails, the poll returns the earlier records, and the next poll starts with the failed one. */
    private static final class Values implements Deserializer<byte[]>, ClusterResourceListener {
        private final AtomicBoolean hasNewMetadata = new AtomicBoolean();
        private long maxPollBytes = MAX_POLL_BYTES;
        private long polledBytes;

        /** The consumer's background thread also calls this. */
        @Override
        public void onUpdate(ClusterResource cluster) {
            hasNewMetadata.set(true);
        }

        @Override
        public byte @Nullable [] deserialize(String topic, byte @Nullable [] value) {
            if (polledBytes >= maxPollBytes) {
                throw new SerializationException("The poll is full.");
            }
            polledBytes += value == null ? 0 : value.length;
            return value;
        }
    }
}
