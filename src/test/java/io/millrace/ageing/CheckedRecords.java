package io.millrace.ageing;

import static io.millrace.ageing.Activity.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Writes one record per round to each partition of a topic with retention and of a compacted topic, and reads it back. A record is a
 * function of the seed, its partition and its offset, so any part of a log can be checked without a history. Owned by one activity;
 * {@link #promise}, {@link #verify}, {@link #check} and {@link #takeMedianMs} are thread-safe.
 */
final class CheckedRecords implements AutoCloseable {
    static final String RETAINED = "retained";
    static final String COMPACTED = "compacted";
    static final List<TopicPartition> PARTITIONS = Stream.of(RETAINED, COMPACTED)
            .flatMap(topic -> IntStream.range(0, 4).mapToObj(index -> new TopicPartition(topic, index)))
            .toList();

    /** The offset of the first round. */
    static final long FIRST_OFFSET = Integer.MAX_VALUE - 200L;

    private static final Duration RETENTION = Duration.ofDays(3);
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final int ROUNDS_PER_VERIFICATION = 300;
    private static final int ROUNDS_PER_KEY = 4;
    private static final int LIVE_KEYS = 20;
    private static final int LATENCIES_MAX = 10_000;

    private final AgeingCluster cluster;
    private final long seed;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;

    /** The timestamps of the rounds that retention may not yet delete. */
    private final Deque<Long> timestampsMs = new ArrayDeque<>();

    private final BlockingQueue<Long> latenciesNanos = new ArrayBlockingQueue<>(LATENCIES_MAX);
    private volatile Promise promise = new Promise(FIRST_OFFSET, FIRST_OFFSET);
    private long advancedNanos = System.nanoTime();

    /** The offsets that a broker must have: acknowledged, and too young for retention. */
    record Promise(long startOffset, long endOffset) {}

    CheckedRecords(AgeingCluster cluster, long seed) {
        this.cluster = cluster;
        this.seed = seed;
        producer = Clients.producer(
                cluster.bootstrap(),
                Map.of(
                        "delivery.timeout.ms",
                        (int) PATIENCE.toMillis(),
                        "max.block.ms",
                        PATIENCE.toMillis(),
                        "linger.ms",
                        1000));
        consumer = Clients.consumer(cluster.bootstrap(), Map.of("fetch.max.wait.ms", 100));
        consumer.assign(PARTITIONS);
        PARTITIONS.forEach(partition -> consumer.seek(partition, FIRST_OFFSET));
    }

    static List<NewTopic> topics(AgeingCluster cluster) {
        FastClock clock = cluster.clock();
        return List.of(
                cluster.newTopic(
                        RETAINED,
                        4,
                        Map.of(
                                "retention.ms",
                                "" + RETENTION.toMillis(),
                                "segment.ms",
                                "" + clock.spanMs(Duration.ofSeconds(4)))),
                cluster.newTopic(
                        COMPACTED,
                        4,
                        Map.of(
                                "cleanup.policy",
                                "compact",
                                "min.cleanable.dirty.ratio",
                                "0.01",
                                "segment.ms",
                                "" + clock.spanMs(Duration.ofMillis(800L * cluster.size())))));
    }

    void round(long number) throws Exception {
        long offset = FIRST_OFFSET + number;
        long nowMs = cluster.clock().nowMs();
        Map<TopicPartition, Future<RecordMetadata>> sent = new HashMap<>();
        for (TopicPartition to : PARTITIONS) {
            sent.put(
                    to,
                    producer.send(
                            new ProducerRecord<>(to.topic(), to.partition(), nowMs, key(offset), value(to, offset))));
        }
        long startNanos = System.nanoTime();
        producer.flush();
        while (!latenciesNanos.offer(System.nanoTime() - startNanos)) {
            latenciesNanos.poll();
        }
        for (var result : sent.entrySet()) {
            RecordMetadata acknowledged = result.getValue().get();
            if (acknowledged.hasOffset()) {
                require("the acknowledged offset in " + result.getKey(), acknowledged.offset(), offset);
            }
        }
        Map<TopicPartition, Long> ends = new HashMap<>();
        PARTITIONS.forEach(partition -> ends.put(partition, offset + 1));
        List<Long> offsets = new ArrayList<>();
        read(consumer, ends, record -> offsets.add(record.offset()));
        require("the offsets read back", offsets, Collections.nCopies(PARTITIONS.size(), offset));
        timestampsMs.add(nowMs);
        if (number % ROUNDS_PER_VERIFICATION == ROUNDS_PER_VERIFICATION - 1) {
            verify(cluster.bootstrap(), new Promise(promise.startOffset(), offset + 1));
        }
        advanceClock(offset + 1);
    }

    /** Shrinks the promise before the clock moves, so that it holds at all times. */
    private void advanceClock(long endOffset) {
        long limitMs = cluster.clock().nowMs() - RETENTION.minusDays(1).toMillis();
        timestampsMs.removeIf(timestampMs -> timestampMs < limitMs);
        promise = new Promise(endOffset - timestampsMs.size(), endOffset);
        long nowNanos = System.nanoTime();
        cluster.clock().advance(Duration.ofNanos(nowNanos - advancedNanos));
        advancedNanos = nowNanos;
    }

    Promise promise() {
        return promise;
    }

    /** Reads both topics from their start. Nothing may write to them meanwhile, and the brokers' clock must not be fast. */
    void verify(String bootstrap, Promise promised) {
        try (var reader = Clients.consumer(
                bootstrap,
                Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 20, "default.api.timeout.ms", (int)
                        PATIENCE.toMillis()))) {
            reader.assign(PARTITIONS);
            Map<TopicPartition, Long> ends = Await.until(
                    "the logs end at or after " + promised.endOffset(),
                    PATIENCE,
                    () -> reader.endOffsets(PARTITIONS),
                    found -> Collections.min(found.values()) >= promised.endOffset());
            Map<TopicPartition, Set<Long>> found = new HashMap<>();
            Map<TopicPartition, Set<String>> liveKeys = new HashMap<>();
            read(reader, ends, record -> {
                found.computeIfAbsent(partitionOf(record), none -> new HashSet<>())
                        .add(record.offset());
                Set<String> keys = liveKeys.computeIfAbsent(partitionOf(record), none -> new TreeSet<>());
                if (record.value() == null) {
                    keys.remove(record.key());
                } else {
                    keys.add(record.key());
                }
            });
            ends.forEach((partition, end) -> {
                Collection<Long> required =
                        LongStream.range(promised.startOffset(), end).boxed().toList();
                if (partition.topic().equals(COMPACTED)) {
                    Map<String, Long> latest = latestOffsets(end);
                    require("the keys of " + partition, liveKeys.getOrDefault(partition, Set.of()), latest.keySet());
                    required = latest.values();
                }
                Set<Long> present = found.getOrDefault(partition, Set.of());
                require(
                        "the offsets that " + partition + " lacks",
                        required.stream()
                                .filter(offset -> !present.contains(offset))
                                .toList(),
                        List.of());
            });
        }
    }

    private void read(
            KafkaConsumer<String, String> reader,
            Map<TopicPartition, Long> ends,
            Consumer<ConsumerRecord<String, String>> then) {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        while (PARTITIONS.stream()
                .anyMatch(partition -> reader.position(partition, PATIENCE) < ends.getOrDefault(partition, 0L))) {
            assertThat(System.nanoTime() - deadlineNanos)
                    .as("reading up to %s", ends)
                    .isNegative();
            for (ConsumerRecord<String, String> record : reader.poll(Duration.ofMillis(200))) {
                check(record);
                then.accept(record);
            }
        }
    }

    /** Throws unless this is the record that was written at its offset. */
    void check(ConsumerRecord<String, String> record) {
        String where = partitionOf(record) + " at offset " + record.offset();
        require("the key in " + where, record.key(), key(record.offset()));
        require("the value in " + where, record.value(), value(partitionOf(record), record.offset()));
    }

    private static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    /** Returns the offset of the last value of each key that has no tombstone. */
    private static Map<String, Long> latestOffsets(long endOffset) {
        Map<String, Long> latest = new TreeMap<>();
        for (long offset = Math.max(FIRST_OFFSET, endOffset - 2 * ROUNDS_PER_KEY * LIVE_KEYS);
                offset < endOffset;
                offset++) {
            if (isTombstone(offset)) {
                latest.remove(key(offset));
            } else {
                latest.put(key(offset), offset);
            }
        }
        return latest;
    }

    /** Each key is written a few times, deleted later, and never used again. */
    private static String key(long offset) {
        return "key-" + (offset / ROUNDS_PER_KEY - (isTombstone(offset) ? LIVE_KEYS : 0));
    }

    private static boolean isTombstone(long offset) {
        return offset % ROUNDS_PER_KEY == 0;
    }

    private @Nullable String value(TopicPartition partition, long offset) {
        boolean compacted = partition.topic().equals(COMPACTED);
        if (compacted && isTombstone(offset)) {
            return null;
        }
        SplittableRandom random = new SplittableRandom(seed + 31 * offset + PARTITIONS.indexOf(partition));
        return (Long.toHexString(random.nextLong()) + ' ')
                .repeat(random.nextInt(1, compacted ? 20 : 600 / cluster.size()));
    }

    /** Returns the median time until all records of a round were acknowledged, since the previous call. */
    OptionalDouble takeMedianMs() {
        List<Long> taken = new ArrayList<>();
        latenciesNanos.drainTo(taken);
        return taken.stream()
                .sorted()
                .skip(taken.size() / 2)
                .mapToDouble(nanos -> nanos / 1e6)
                .findFirst();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        consumer.close();
    }
}
