package io.millrace.feature.mirror.source;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.mirror.runtime.LogEndAndEpoch;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LogDivergenceFinderIT {
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, 3)
            .mapToObj(index -> new TopicPartition("orders", index))
            .toList();

    @Test
    void findsWhereThePartitionsOfSeveralLeadersDiverge(@TempDir Path home) throws Exception {
        try (FatJarCluster source = new FatJarCluster(home, 3, Map.of())) {
            source.start(1, 2, 3);
            source.createTopics(new NewTopic("orders", Map.of(0, List.of(1), 1, List.of(2), 2, List.of(3))));
            try (Admin admin = Clients.admin(source.bootstrap());
                    KafkaProducer<String, String> producer = Clients.producer(source.bootstrap(), Map.of())) {
                appendToEach(producer);
                admin.alterPartitionReassignments(forEach(partition -> Optional.of(
                                new NewPartitionReassignment(List.of((partition.partition() + 1) % 3 + 1)))))
                        .all()
                        .get();
                Await.until(
                        "the leaders have changed",
                        () -> admin.listPartitionReassignments()
                                .reassignments()
                                .get()
                                .isEmpty());
                appendToEach(producer);
                var there = admin.listOffsets(forEach(_ -> OffsetSpec.latest()))
                        .all()
                        .get();

                // The responses of the leaders must arrive together, which depends on timing.
                for (int round = 0; round < 10; round++) {
                    assertThat(LogDivergenceFinder.find(
                                    Map.of("bootstrap.servers", source.bootstrap()),
                                    forEach(_ -> new LogEndAndEpoch(2, 0)),
                                    there))
                            .isEqualTo(forEach(_ -> 1L));
                }
            }
        }
    }

    private static void appendToEach(KafkaProducer<String, String> producer) throws Exception {
        for (TopicPartition partition : PARTITIONS) {
            producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), "key", "value"))
                    .get();
        }
    }

    private static <T> Map<TopicPartition, T> forEach(Function<TopicPartition, T> value) {
        return PARTITIONS.stream().collect(toMap(partition -> partition, value));
    }
}
