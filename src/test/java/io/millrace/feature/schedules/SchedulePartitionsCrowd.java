package io.millrace.feature.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.crowd.Crowd;
import io.millrace.crowd.CrowdCluster;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpProbe;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;

/** Many schedule partitions, each with a record that is due at the same time and one that stays pending. */
final class SchedulePartitionsCrowd implements Crowd {
    private static final Duration LOAD_PATIENCE = Duration.ofMinutes(5);
    private static final String TARGET = "wide";
    private static final String TOPIC = "wide-later";
    private static final long DELAY_MS = 10_000;

    private final int partitions;

    SchedulePartitionsCrowd(int partitions) {
        this.partitions = partitions;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TARGET, 4, Map.of());
        cluster.createTopic(TOPIC, partitions, Map.of("schedule.target", TARGET));
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        String records = IntStream.range(0, partitions)
                .mapToObj(partition -> "{\"partition\":%s,\"value\":\"%s\",\"deliver_after\":\"1d\"}"
                        .formatted(partition, "v".repeat(100)))
                .collect(Collectors.joining(",", "{\"records\":[", "]}"));
        assertThat(http.postKafka("/topics/" + TOPIC, "json", records).status()).isEqualTo(200);
        Delivered.awaitPending(http, TOPIC, partitions, LOAD_PATIENCE);
        long dueMs = System.currentTimeMillis() + DELAY_MS;
        produce(cluster, "deliver-at=" + dueMs);
        Await.until(
                "a record of each partition is delivered",
                LOAD_PATIENCE,
                () -> Delivered.readAll(cluster.bootstrap(), TARGET).size(),
                delivered -> delivered >= partitions);
        return String.format(
                Locale.ROOT,
                "%,d partitions, whose records were all delivered %,d ms after their due time",
                partitions,
                System.currentTimeMillis() - dueMs);
    }

    private void produce(CrowdCluster cluster, String header) {
        try (KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), Map.of("linger.ms", 20))) {
            for (int partition = 0; partition < partitions; partition++) {
                var _ = producer.send(Delivered.recordIn(TOPIC, partition, "v", header));
            }
        }
    }

    @Override
    public void verify(CrowdCluster cluster) {
        Delivered.awaitPending(new HttpProbe(cluster.node(1).http()), TOPIC, partitions, LOAD_PATIENCE);
        assertThat(Delivered.readAll(cluster.bootstrap(), TARGET)).hasSize(partitions);
    }
}
