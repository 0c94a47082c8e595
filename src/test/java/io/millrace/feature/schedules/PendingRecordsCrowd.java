package io.millrace.feature.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.crowd.Crowd;
import io.millrace.crowd.CrowdCluster;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;

/** Many pending records with random due times in one partition, beside which a few others must be delivered. */
final class PendingRecordsCrowd implements Crowd {
    private static final Duration LOAD_PATIENCE = Duration.ofMinutes(30);
    private static final long DAY_MS = 86_400_000;
    private static final long PROBE_INTERVAL_MS = 5;

    private final int count;
    private final boolean withIds;
    private final int probes;
    private final String target;
    private final String topic;

    PendingRecordsCrowd(String target, int count, boolean withIds, int probes) {
        this.count = count;
        this.withIds = withIds;
        this.probes = probes;
        this.target = target;
        this.topic = target + "-later";
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(target, 1, Map.of());
        cluster.createTopic(topic, 1, Map.of("schedule.target", target));
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        try (KafkaProducer<String, String> producer =
                Clients.producer(cluster.bootstrap(), Map.of("batch.size", 65_536, "linger.ms", 20))) {
            Random random = new Random(count);
            for (int index = 0; index < count; index++) {
                String delay = "deliver-after=" + (DAY_MS + random.nextLong(300 * DAY_MS));
                var _ = producer.send(
                        withIds
                                ? Delivered.record(topic, null, "v", delay, "schedule-id=" + index)
                                : Delivered.record(topic, null, "v", delay));
            }
            producer.flush();
            Delivered.awaitPending(http, topic, count, LOAD_PATIENCE);
            long[] lateMs = measureLateness(cluster, producer);
            Delivered.awaitPending(http, topic, count, Await.PATIENCE);
            String indexBytes = http.get("/metrics")
                    .body()
                    .lines()
                    .filter(line -> line.startsWith("millrace_schedule_index_bytes"))
                    .findFirst()
                    .orElseThrow();
            return String.format(
                    Locale.ROOT,
                    "%,d records pending, index of %,.0f MB; %,d others late by %,d ms (median), %,d ms (p99)",
                    count,
                    Double.parseDouble(indexBytes.substring(indexBytes.lastIndexOf(' '))) / (1 << 20),
                    probes,
                    lateMs[probes / 2],
                    lateMs[probes * 99 / 100]);
        }
    }

    /** Returns the sorted times from the due time to the arrival at a read_committed consumer. */
    private long[] measureLateness(CrowdCluster cluster, KafkaProducer<String, String> producer) {
        try (KafkaConsumer<String, String> consumer = Clients.consumer(
                cluster.bootstrap(), Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"))) {
            consumer.assign(List.of(new TopicPartition(target, 0)));
            long firstMs = System.currentTimeMillis() + probes;
            for (int index = 0; index < probes; index++) {
                String dueMs = Long.toString(firstMs + index * PROBE_INTERVAL_MS);
                var _ = producer.send(Delivered.record(topic, null, dueMs, "deliver-at=" + dueMs));
            }
            List<Long> lateMs = new ArrayList<>();
            long deadlineNanos =
                    System.nanoTime() + Await.PATIENCE.multipliedBy(2).toNanos();
            while (lateMs.size() < probes && System.nanoTime() < deadlineNanos) {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> lateMs.add(System.currentTimeMillis() - Long.parseLong(record.value())));
            }
            assertThat(lateMs).hasSize(probes).allMatch(ms -> ms >= 0, "not early");
            return lateMs.stream().mapToLong(Long::longValue).sorted().toArray();
        }
    }

    @Override
    public void verify(CrowdCluster cluster) {
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        long startNanos = System.nanoTime();
        Delivered.awaitPending(http, topic, count, LOAD_PATIENCE);
        System.out.printf(
                Locale.ROOT,
                "%s: loaded %,d pending records in %d s%n",
                topic,
                count,
                Duration.ofNanos(System.nanoTime() - startNanos).toSeconds());
        assertThat(http.delete("/admin/schedules/" + topic + (withIds ? "?id=" : "/0/") + (withIds ? count / 2 : 0))
                        .status())
                .isEqualTo(200);
        assertThat(Delivered.readAll(cluster.bootstrap(), target)).hasSize(probes);
    }
}
