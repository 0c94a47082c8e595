package io.millrace.cli.records.consume;

import io.millrace.cli.client.ReadPlan;
import io.millrace.cli.records.ConsumedRecord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Reads the committed records that partitions already have, in about half the time that Kafka's consumer takes. It handles no
 * error: it stops at the first one, and the consumer continues from there, to retry or report it. Confined to its command.
 */
final class BulkReader {
    /** Bounds the records of a response that wait in the heap. A filter that accepts this much gains little from running ahead. */
    private static final int MAX_KEPT_BYTES = 1 << 20;

    private final Map<String, Object> settings;
    private final Consumer<?, ?> consumer;
    private final ReadPlan plan;
    private final Map<String, Uuid> topicIds;
    private final Optional<Predicate<ConsumedRecord>> rejects;

    /** Also read by the thread that fetches. */
    private volatile boolean isCallerBusy;

    /** Takes the records in offset order within each partition. */
    @FunctionalInterface
    interface Sink {
        /** Returns whether it takes another record. One response can decompress to millions. */
        boolean accept(ConsumerRecord<byte[], byte[]> record) throws IOException;
    }

    /**
     * @param consumer is assigned the partitions of the plan, and has not read any
     * @param topicIds the topics to read, so that later ones with their names are left to the consumer
     * @param rejects a thread-safe test for records that the sink would ignore
     */
    BulkReader(
            Map<String, Object> settings,
            Consumer<?, ?> consumer,
            ReadPlan plan,
            Map<String, Uuid> topicIds,
            Optional<Predicate<ConsumedRecord>> rejects) {
        this.rejects = rejects;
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
                Future<List<ChunkReader>> next = thread.submit(() -> prepare(fetcher));
                while (wantsMore.getAsBoolean() && !next.get().isEmpty()) {
                    List<ChunkReader> chunks = next.get();
                    isCallerBusy = true;
                    next = thread.submit(() -> prepare(fetcher));
                    for (ChunkReader chunk : chunks) {
                        if (!read(chunk, sink)) {
                            return;
                        }
                    }
                    isCallerBusy = false;
                }
            } catch (ExecutionException failed) {
                throw new KafkaException("Failed to fetch records: " + failed.getMessage(), failed.getCause());
            } finally {
                isCallerBusy = false;
                thread.shutdownNow();
                thread.awaitTermination(1, TimeUnit.MINUTES);
            }
        }
    }

    /** Fetches the next chunks, and filters their first records for as long as the caller is busy with the previous ones. */
    private List<ChunkReader> prepare(BulkFetcher fetcher) {
        List<ChunkReader> chunks = fetcher.next().stream().map(ChunkReader::new).toList();
        rejects.ifPresent(filter -> {
            long roomBytes = MAX_KEPT_BYTES;
            for (ChunkReader chunk : chunks) {
                if (!chunk.filterAhead(filter, () -> isCallerBusy, roomBytes)) {
                    return;
                }
                roomBytes -= chunk.keptBytes();
            }
        });
        return chunks;
    }

    /** Returns whether all records of the chunk were intact, and the sink takes more. */
    private boolean read(ChunkReader chunk, Sink sink) throws IOException {
        try (chunk) {
            return chunk.readInto(sink);
        } finally {
            consumer.seek(chunk.partition(), chunk.nextOffset());
        }
    }
}
