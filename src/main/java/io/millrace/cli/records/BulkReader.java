package io.millrace.cli.records;

import io.millrace.cli.client.ReadPlan;
import io.millrace.cli.records.BulkFetcher.Chunk;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * Reads the committed records that partitions already have, in about half the time that Kafka's consumer takes. It handles no
 * error: it stops at the first one, and the consumer continues from there, to retry or report it. Confined to its command.
 */
final class BulkReader {
    private final Map<String, Object> settings;
    private final Consumer<?, ?> consumer;
    private final ReadPlan plan;
    private final Map<String, Uuid> topicIds;

    /** Takes the records in offset order within each partition. */
    @FunctionalInterface
    interface Sink {
        /** Returns whether it takes another record. One response can decompress to millions. */
        boolean accept(ConsumerRecord<byte[], byte[]> record) throws IOException;
    }

    /**
     * @param consumer is assigned the partitions of the plan, and has not read any
     * @param topicIds the topics to read, so that later ones with their names are left to the consumer
     */
    BulkReader(Map<String, Object> settings, Consumer<?, ?> consumer, ReadPlan plan, Map<String, Uuid> topicIds) {
        this.settings = settings;
        this.consumer = consumer;
        this.plan = plan;
        this.topicIds = topicIds;
    }

    /** Returns whether a consumer with these settings reads the same records from the same brokers. */
    static boolean supports(Map<String, Object> settings) {
        return IsolationLevel.READ_COMMITTED.toString().equals(settings.get(ConsumerConfig.ISOLATION_LEVEL_CONFIG))
                && !settings.containsKey(ConsumerConfig.CLIENT_RACK_CONFIG)
                && !settings.containsKey(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG);
    }

    /** Reads while more is wanted, and moves the consumer past the records that the sink has taken. */
    void read(BooleanSupplier wantsMore, Sink sink) throws IOException, InterruptedException {
        List<PartitionInfo> leaders = plan.starts().keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .filter(topicIds::containsKey)
                .flatMap(topic -> consumer.partitionsFor(topic).stream())
                .toList();
        try (BulkFetcher fetcher = new BulkFetcher(settings, plan, leaders, topicIds)) {
            ExecutorService thread = Executors.newSingleThreadExecutor();
            try {
                Future<List<Chunk>> next = thread.submit(fetcher::next);
                while (wantsMore.getAsBoolean() && !next.get().isEmpty()) {
                    List<Chunk> chunks = next.get();
                    next = thread.submit(fetcher::next);
                    for (Chunk chunk : chunks) {
                        if (!read(chunk, sink)) {
                            return;
                        }
                    }
                }
            } catch (ExecutionException failed) {
                throw new KafkaException("Failed to fetch records: " + failed.getMessage(), failed.getCause());
            } finally {
                thread.shutdownNow();
                thread.awaitTermination(1, TimeUnit.MINUTES);
            }
        }
    }

    /** Returns whether all records of the chunk were intact, and the sink takes more. */
    private boolean read(Chunk chunk, Sink sink) throws IOException {
        LogCursor cursor = LogCursor.over(chunk.batches(), chunk.start())
                .until(chunk.endExclusive())
                .hiding(chunk.aborted())
                .verifying();
        try (cursor) {
            while (cursor.next()) {
                if (!sink.accept(copy(chunk.partition(), cursor))) {
                    cursor.passRecord();
                    return false;
                }
            }
            return true;
        } catch (CorruptRecordException leftToTheConsumer) {
            // The consumer reports damage, and also reads the formats before version 2 that a Kafka cluster may hold.
            return false;
        } finally {
            consumer.seek(chunk.partition(), cursor.nextOffset());
        }
    }

    private static ConsumerRecord<byte[], byte[]> copy(TopicPartition partition, LogCursor cursor)
            throws CorruptRecordException {
        RecordReader record = cursor.record();
        RecordHeaders headers = new RecordHeaders();
        if (record.headerCount() > 0) {
            for (RecordHeader header : record.headers()) {
                headers.add(header.key(), copy(header.value()));
            }
        }
        return new ConsumerRecord<>(
                partition.topic(),
                partition.partition(),
                record.offset(),
                record.timestampMs(),
                cursor.batch().isLogAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                ConsumerRecord.NULL_SIZE,
                ConsumerRecord.NULL_SIZE,
                copy(record.key()),
                copy(record.value()),
                headers,
                Optional.empty());
    }

    private static byte @Nullable [] copy(@Nullable ByteBuffer view) {
        if (view == null) {
            return null;
        }
        byte[] bytes = new byte[view.remaining()];
        view.get(view.position(), bytes);
        return bytes;
    }
}
