package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricRemaindersTest {
    private static final int TOPICS = 24;
    private static final int PARTITIONS = 2;

    private static long sum(String metrics, String name) {
        return (long) metrics.lines()
                .filter(line -> line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Test
    void sumsIncludeThePartitionsAndTopicsBeyondTheSeriesLimit(@TempDir Path home) throws Exception {
        try (HttpNode node =
                        HttpNode.start(home, "http.metrics.partitions", "1", "group.alert.check.interval.ms", "1000");
                Admin admin = Clients.admin(node.bootstrap());
                var producer = Clients.producer(node.bootstrap(), Map.of("linger.ms", 0))) {
            admin.createTopics(IntStream.range(0, TOPICS)
                            .mapToObj(topic -> new NewTopic("t" + topic, PARTITIONS, (short) 1))
                            .toList())
                    .all()
                    .get();
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            for (int index = 0; index < TOPICS * PARTITIONS; index++) {
                TopicPartition partition = new TopicPartition("t" + index / PARTITIONS, index % PARTITIONS);
                producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), "key", "value"))
                        .get();
                offsets.put(partition, new OffsetAndMetadata(0));
            }

            admin.alterConsumerGroupOffsets("billing", offsets).all().get();

            Await.untilAsserted("the sums are complete", () -> {
                String metrics = node.http().get("/metrics").body();
                var sizes = admin
                        .describeLogDirs(List.of(
                                admin.describeCluster().controller().get().id()))
                        .allDescriptions()
                        .get()
                        .values()
                        .stream()
                        .flatMap(directories -> directories.values().stream())
                        .flatMap(directory -> directory.replicaInfos().values().stream())
                        .mapToLong(ReplicaInfo::size)
                        .summaryStatistics();
                assertThat(sum(metrics, "kafka_log_log_size")).isEqualTo(sizes.getSum());
                assertThat(sum(metrics, "kafka_cluster_partition_replicascount"))
                        .isEqualTo(sizes.getCount());
                assertThat(sum(metrics, "kafka_topic_partitions")).isEqualTo(sizes.getCount());
                assertThat(sum(metrics, "kafka_consumergroup_lag")).isEqualTo(offsets.size());
                assertThat(sum(metrics, "kafka_consumergroup_lag_sum")).isEqualTo(offsets.size());
            });
        }
    }
}
