package io.millrace.feature.mirror.source;

import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.feature.mirror.compare.RecordChecksum;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;
import org.jspecify.annotations.Nullable;

/** Reads ranges of records from a source cluster as a consumer, and keeps only their checksums. Stateless; blocks. */
final class SourceChecksums {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final long TIMEOUT_MS = 10_000;
    private static final int PARTITION_FETCH_BYTES = 64 << 10;
    private static final int FETCH_BYTES = 4 << 20;
    private static final int FETCH_WAIT_MS = 50;

    private SourceChecksums() {}

    /** Includes the records of aborted and open transactions. A partition that was not read to the end of its range in time is missing. */
    static Map<io.millrace.common.TopicPartition, List<RecordChecksum>> read(
            Map<String, Object> client, Map<io.millrace.common.TopicPartition, OffsetRange> wanted) {
        return read(client, wanted, IsolationLevel.READ_UNCOMMITTED, Integer.MAX_VALUE);
    }

    /** The offset of the first committed record in each range that has one. Fails if a range could not be read in time. */
    static Map<io.millrace.common.TopicPartition, Long> firstCommitted(
            Map<String, Object> client, Map<io.millrace.common.TopicPartition, OffsetRange> wanted) {
        var read = read(client, wanted, IsolationLevel.READ_COMMITTED, 1);
        if (read.size() < wanted.size()) {
            throw new TimeoutException("timed out reading committed records");
        }
        Map<io.millrace.common.TopicPartition, Long> first = new HashMap<>();
        read.forEach((partition, records) ->
                records.stream().findFirst().ifPresent(record -> first.put(partition, record.offset())));
        return first;
    }

    /**
     * Reads the ranges and returns the checksums of their records.
     *
     * @param enough the number of records after which a partition is not read further
     */
    private static Map<io.millrace.common.TopicPartition, List<RecordChecksum>> read(
            Map<String, Object> client,
            Map<io.millrace.common.TopicPartition, OffsetRange> wanted,
            IsolationLevel isolation,
            int enough) {
        Map<TopicPartition, OffsetRange> ranges = new HashMap<>();
        wanted.forEach((partition, range) -> ranges.put(SourceAdmin.toKafka(partition), range));
        Map<io.millrace.common.TopicPartition, List<RecordChecksum>> read = new HashMap<>();
        consume(client, ranges, isolation, enough)
                .forEach((partition, records) -> read.put(SourceAdmin.fromKafka(partition), records));
        return read;
    }

    private static Map<TopicPartition, List<RecordChecksum>> consume(
            Map<String, Object> client, Map<TopicPartition, OffsetRange> ranges, IsolationLevel isolation, int enough) {
        Map<TopicPartition, List<RecordChecksum>> complete = new HashMap<>();
        Map<TopicPartition, List<RecordChecksum>> reading = new HashMap<>();
        ranges.forEach((partition, range) -> (range.isEmpty() ? complete : reading).put(partition, new ArrayList<>()));
        if (reading.isEmpty()) {
            return complete;
        }
        KafkaConsumer<byte[], byte[]> consumer = consumer(client, isolation);
        try {
            consumer.assign(List.copyOf(reading.keySet()));
            reading.keySet()
                    .forEach(partition -> consumer.seek(
                            partition,
                            Objects.requireNonNull(ranges.get(partition)).start()));
            Timer timer = Time.SYSTEM.timer(TIMEOUT_MS);
            for (; !reading.isEmpty() && timer.notExpired(); timer.update()) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                records.nextOffsets().forEach((partition, next) -> {
                    OffsetRange range = Objects.requireNonNull(ranges.get(partition));
                    List<RecordChecksum> checksums = Objects.requireNonNull(reading.get(partition));
                    records.records(partition).stream()
                            .filter(record -> range.contains(record.offset()))
                            .forEach(record -> checksums.add(of(record)));
                    if (next.offset() >= range.endExclusive() || checksums.size() >= enough) {
                        consumer.pause(List.of(partition));
                        reading.remove(partition);
                        complete.put(partition, checksums);
                    }
                });
            }
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
        return complete;
    }

    private static KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> client, IsolationLevel isolation) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.keySet().removeIf(name -> name.startsWith("group."));
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation.toString());
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        settings.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, PARTITION_FETCH_BYTES);
        settings.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES);
        settings.put(
                ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
                RecordChecksum.TAIL_OFFSETS); // Bounds what is decompressed at once.
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_WAIT_MS);
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static RecordChecksum of(ConsumerRecord<byte[], byte[]> record) {
        List<@Nullable ByteBuffer> fields = new ArrayList<>();
        fields.add(wrap(record.key()));
        fields.add(wrap(record.value()));
        for (Header header : record.headers()) {
            fields.add(StandardCharsets.UTF_8.encode(header.key()));
            fields.add(wrap(header.value()));
        }
        return RecordChecksum.of(record.offset(), record.timestamp(), fields);
    }

    private static @Nullable ByteBuffer wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
