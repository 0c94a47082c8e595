package io.millrace.cli.bench;

import io.millrace.common.Clock;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * One producer that writes until its limit is reached. The first eight bytes of each value hold its scheduled send time
 * on the monotonic clock, from which a consumer in the same process computes the end-to-end latency. Confined to the
 * thread that runs it.
 */
final class ProduceLoad implements Runnable {
    /** The minimum value size, which holds just the send time. */
    static final int MIN_VALUE_BYTES = Long.BYTES;

    private static final int POOL_BYTES = 1 << 20;

    private final Map<String, Object> properties;
    private final String topic;
    private final int valueBytes;
    private final LoadLimit limit;
    private final SendPacer sendPacer;
    private final LoadMeter meter;
    private final CountDownLatch running;
    private final Clock clock;

    /**
     * Creates a producer without starting it.
     *
     * @param running counted down once every record of this producer is acknowledged or has failed
     */
    ProduceLoad(
            Map<String, Object> properties,
            String topic,
            int valueBytes,
            LoadLimit limit,
            SendPacer sendPacer,
            LoadMeter meter,
            CountDownLatch running,
            Clock clock) {
        this.properties = properties;
        this.topic = topic;
        this.valueBytes = valueBytes;
        this.limit = limit;
        this.sendPacer = sendPacer;
        this.meter = meter;
        this.running = running;
        this.clock = clock;
    }

    @Override
    public void run() {
        byte[] pool = pool();
        SplittableRandom random = new SplittableRandom(valueBytes);
        try (var producer = new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer())) {
            while (limit.tryAcquire()) {
                long turnNanos = sendPacer.awaitNextSend();
                byte[] value = new byte[valueBytes];
                System.arraycopy(pool, random.nextInt(POOL_BYTES), value, 0, valueBytes);
                ByteBuffer.wrap(value).putLong(turnNanos);
                send(producer, value, turnNanos);
            }
        } finally {
            running.countDown();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback counts both outcomes.
    private void send(KafkaProducer<byte[], byte[]> producer, byte[] value, long turnNanos) {
        producer.send(new ProducerRecord<>(topic, value), (metadata, failure) -> {
            if (failure == null) {
                meter.recordSuccess(valueBytes, clock.nowNanos() - turnNanos);
            } else {
                meter.recordFailure(failure);
            }
        });
    }

    /** Returns letters that compress about as well as text. Each value is a slice of them. */
    private byte[] pool() {
        SplittableRandom random = new SplittableRandom(1);
        byte[] pool = new byte[POOL_BYTES + valueBytes];
        for (int index = 0; index < pool.length; index++) {
            pool[index] = (byte) ('a' + random.nextInt(16));
        }
        return pool;
    }
}
