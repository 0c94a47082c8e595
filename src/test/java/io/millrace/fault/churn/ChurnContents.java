package io.millrace.fault.churn;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The topics of the workload and all their committed records, as clients read them. Immutable. */
public final class ChurnContents {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Map<String, Object> CONSUMER = Map.of(
            "isolation.level",
            "read_committed",
            "auto.offset.reset",
            "earliest",
            "fetch.max.wait.ms",
            20,
            "max.poll.records",
            100_000);

    private final Map<ChurnTopic, Uuid> topicIds;
    private final Map<TopicPartition, ReadPartition> partitions;

    ChurnContents(Map<ChurnTopic, Uuid> topicIds, Map<TopicPartition, ReadPartition> partitions) {
        this.topicIds = topicIds;
        this.partitions = partitions;
    }

    /** Ends the transaction that a crash left open, and reads everything. No load may be running. */
    public static ChurnContents read(String bootstrap) throws ExecutionException, InterruptedException {
        try (KafkaProducer<byte[], byte[]> fencing = Clients.bytesProducer(bootstrap, ChurnWriter.TRANSACTIONAL);
                Admin admin = Clients.admin(bootstrap)) {
            fencing.initTransactions();
            Map<String, TopicListing> listed =
                    admin.listTopics().namesToListings().get();
            Map<ChurnTopic, Uuid> topicIds = new EnumMap<>(ChurnTopic.class);
            List<TopicPartition> all = new ArrayList<>();
            for (ChurnTopic topic : ChurnTopic.values()) {
                TopicListing listing = listed.get(topic.topic());
                if (listing != null) {
                    topicIds.put(topic, listing.topicId());
                    IntStream.range(0, topic.partitions())
                            .forEach(partition -> all.add(new TopicPartition(topic.topic(), partition)));
                }
            }
            Map<TopicPartition, Long> starts = offsets(admin, all, OffsetSpec.earliest());
            return new ChurnContents(topicIds, read(bootstrap, starts, offsets(admin, all, OffsetSpec.latest())));
        }
    }

    private static Map<TopicPartition, Long> offsets(Admin admin, List<TopicPartition> partitions, OffsetSpec which) {
        Map<TopicPartition, OffsetSpec> request =
                partitions.stream().collect(Collectors.toMap(each -> each, each -> which));
        return Await.until(
                        "every partition reports its offsets",
                        PATIENCE,
                        () -> admin.listOffsets(request).all().get(),
                        any -> true)
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    /** The end offsets are high watermarks, so a transaction that never ends makes this fail. */
    private static Map<TopicPartition, ReadPartition> read(
            String bootstrap, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, ReadPartition> read = new HashMap<>();
        try (KafkaConsumer<byte[], byte[]> consumer = Clients.bytesConsumer(bootstrap, CONSUMER)) {
            consumer.assign(starts.keySet());
            starts.forEach((partition, start) -> {
                consumer.seek(partition, start);
                read.put(partition, new ReadPartition(start, new ArrayList<>()));
            });
            Map<TopicPartition, Long> unread = new HashMap<>(ends);
            long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
            while (!unread.isEmpty()) {
                if (System.nanoTime() > deadlineNanos) {
                    throw new AssertionError("a read_committed consumer does not reach the offsets " + unread);
                }
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(50))) {
                    long id = ByteBuffer.wrap(record.headers()
                                    .lastHeader(ChurnWriter.ID_HEADER)
                                    .value())
                            .getLong();
                    Objects.requireNonNull(read.get(new TopicPartition(record.topic(), record.partition())))
                            .records()
                            .add(new ReadPartition.Entry(record.offset(), id));
                }
                unread.entrySet().removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
            }
        }
        return read;
    }

    Map<ChurnTopic, Uuid> topicIds() {
        return topicIds;
    }

    Map<TopicPartition, ReadPartition> partitions() {
        return partitions;
    }

    ReadPartition of(TopicPartition partition) {
        return Objects.requireNonNull(partitions.get(partition), partition::toString);
    }

    public long recordCount() {
        return partitions.values().stream()
                .mapToLong(read -> read.records().size())
                .sum();
    }
}
