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
import org.apache.kafka.clients.producer.KafkaProducer;

/** Records that repeat far more often than a broker allows, beside which another schedule topic must be served. */
final class RepeatingRecordsCrowd implements Crowd {
    private static final Duration LOAD_PATIENCE = Duration.ofMinutes(10);
    private static final String TOPIC = "repeated-later";
    private static final int TICKS = 20;

    /** What the default rate allows for records of this size, with some room for the first round. */
    private static final int MAX_PER_SECOND = 10_000;

    private final int count;
    private final Crowd neighbor = new PendingRecordsCrowd("beside-repeats", 1, false, 1_000);

    RepeatingRecordsCrowd(int count) {
        this.count = count;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        for (String target : new String[] {"repeated", "ticks"}) {
            cluster.createTopic(target, 1, Map.of());
            cluster.createTopic(target + "-later", 1, Map.of("schedule.target", target));
        }
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        try (KafkaProducer<String, String> producer =
                Clients.producer(cluster.bootstrap(), Map.of("batch.size", 65_536, "linger.ms", 20))) {
            for (int index = 0; index < count; index++) {
                var _ = producer.send(Delivered.record(TOPIC, null, "v", "deliver-every=100", "schedule-id=" + index));
            }
            producer.flush();
            Delivered.awaitPending(http, TOPIC, count, LOAD_PATIENCE);
            producer.send(Delivered.record("ticks-later", null, "v", "deliver-every=100", "schedule-id=a"))
                    .get();
        }
        long startNanos = System.nanoTime();
        long before = cluster.recordCount("repeated");
        String beside = neighbor.run(cluster);
        Await.until(
                "another topic's record repeats",
                () -> Delivered.readAll(cluster.bootstrap(), "ticks").size() >= TICKS);
        int ticks = Delivered.readAll(cluster.bootstrap(), "ticks").size();
        long delivered = cluster.recordCount("repeated") - before;
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        assertThat(delivered / seconds).isPositive().isLessThan(MAX_PER_SECOND);
        return String.format(
                Locale.ROOT,
                "%,d records repeat every 100 ms, %,.0f deliveries per second; one in another topic %.1f times per second; %s",
                count,
                delivered / seconds,
                ticks / seconds,
                beside);
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        Delivered.awaitPending(http, TOPIC, count, LOAD_PATIENCE);
        assertThat(http.delete("/admin/schedules/" + TOPIC + "?id=0").status()).isEqualTo(200);
        neighbor.verify(cluster);
    }
}
