package io.millrace.feature.views;

import static io.millrace.feature.views.ViewClient.record;
import static io.millrace.feature.views.ViewClient.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.crowd.Crowd;
import io.millrace.crowd.CrowdCluster;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Views of one topic, each with its own filter, that are all read at the same time. */
final class ManyViews implements Crowd {
    private static final String TOPIC = "tenants";
    private static final int RECORDS_PER_VIEW = 2;

    /** One request creates all views. A producer rejects a delivery timeout that is shorter than its request timeout. */
    private static final Map<String, Object> TIMEOUTS =
            Map.of("request.timeout.ms", 300_000, "default.api.timeout.ms", 300_000, "delivery.timeout.ms", 360_000);

    private final int views;

    ManyViews(int views) {
        this.views = views;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, 1, Map.of());
        try (ViewClient client = new ViewClient(cluster.bootstrap(), TIMEOUTS)) {
            client.create(IntStream.range(0, views)
                    .mapToObj(tenant -> view(name(tenant), TOPIC, "view.filter", "headers.region == 'r" + tenant + "'"))
                    .toArray(NewTopic[]::new));
            client.produce(
                    IntStream.range(0, views * RECORDS_PER_VIEW)
                            .mapToObj(number -> record(TOPIC, 0, "r" + number % views, name(number % views)))
                            .toList(),
                    Map.of());
        }
        verify(cluster);
        return views + " views, each read to its end";
    }

    @Override
    public void verify(CrowdCluster cluster) {
        Map<String, Integer> counts = new HashMap<>();
        List<TopicPartition> partitions = IntStream.range(0, views)
                .mapToObj(tenant -> new TopicPartition(name(tenant), 0))
                .toList();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(
                cluster.bootstrap(), Map.of("auto.offset.reset", "earliest", "allow.auto.create.topics", false))) {
            consumer.assign(partitions);
            Await.until("all views are read to their end", Await.PATIENCE.multipliedBy(5), () -> {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                    assertThat(record.value()).isEqualTo(record.topic());
                    counts.merge(record.topic(), 1, Integer::sum);
                }
                return partitions.stream()
                        .allMatch(partition -> consumer.position(partition) == (long) views * RECORDS_PER_VIEW);
            });
        }
        assertThat(counts.values()).hasSize(views).containsOnly(RECORDS_PER_VIEW);
    }

    private static String name(int tenant) {
        return "tenant-" + tenant;
    }
}
