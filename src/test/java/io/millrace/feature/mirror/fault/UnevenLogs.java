package io.millrace.feature.mirror.fault;

import io.millrace.fault.history.LogBatches;
import io.millrace.fault.history.Violation;
import io.millrace.fault.history.Violation.Kind;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.NullUnmarked;

/**
 * Compares what {@link UnevenLoad} wrote on both sides, where each replica deletes and compacts for itself: batches byte for byte from the
 * first one that all have, and of compacted topics the last record of each key with its offset. Immutable.
 */
@NullUnmarked
record UnevenLogs(int partitions) {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    List<Violation> compare(Region one, Region other) {
        List<Violation> all = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            String deleted = UnevenLoad.DELETED + "-" + partition;
            check(all, deleted, () -> batches(deleted, one, other));
            TopicPartition compacted = new TopicPartition(UnevenLoad.COMPACTED, partition);
            check(all, compacted.toString(), () -> keys(compacted, one, other));
        }
        return all;
    }

    /** Says what differs; empty when nothing does. */
    private interface Comparison {
        String difference() throws IOException;
    }

    private static void check(List<Violation> all, String partition, Comparison comparison) {
        try {
            Await.until("both sides are equal", PATIENCE, comparison::difference, String::isEmpty);
        } catch (AssertionError differ) {
            all.add(new Violation(Kind.DIVERGED, partition, String.valueOf(differ.getMessage())));
        }
    }

    private static String batches(String partition, Region one, Region other) throws IOException {
        List<NavigableMap<Long, ByteBuffer>> replicas = new ArrayList<>();
        for (Path replica : Stream.concat(one.replicas(partition).stream(), other.replicas(partition).stream())
                .toList()) {
            replicas.add(LogBatches.of(replica));
        }
        long from = replicas.stream()
                .mapToLong(batches -> batches.isEmpty() ? 0 : batches.firstKey())
                .max()
                .orElse(0);
        Map<Long, ByteBuffer> first = replicas.get(0).tailMap(from);
        return IntStream.range(1, replicas.size())
                .filter(replica -> !replicas.get(replica).tailMap(from).equals(first))
                .mapToObj(replica -> "replica " + replica + " differs from the first one behind offset " + from)
                .findFirst()
                .orElse("");
    }

    private static String keys(TopicPartition partition, Region one, Region other) {
        Map<String, String> here = lastOfKeys(partition, one);
        Map<String, String> there = lastOfKeys(partition, other);
        return here.equals(there) ? "" : "the last records of keys are " + here + " and " + there;
    }

    private static Map<String, String> lastOfKeys(TopicPartition partition, Region region) {
        Map<String, String> last = new TreeMap<>();
        try (var consumer = Clients.consumer(region.nodes().bootstrap(), Map.of("isolation.level", "read_committed"))) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(500))
                        .forEach(record -> last.put(
                                record.key(),
                                record.offset() + ":" + record.value().length()));
            }
        }
        return last;
    }
}
