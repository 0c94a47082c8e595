package io.millrace.fault.failover;

import io.millrace.testkit.Clients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes to a healthy cluster as fast as it accepts, which must demote no broker. */
final class Saturation {
    private static final int RECORD_BYTES = 10_000;

    /** With {@link #TOPIC_CONFIGS}, keeps the disk from filling up. */
    private static final Map<String, String> BROKER_CONFIGS = Map.of(
            "log.retention.check.interval.ms",
            "2000",
            "log.retention.reader.grace.ms",
            "0",
            "log.segment.delete.delay.ms",
            "1000");

    private static final Map<String, String> TOPIC_CONFIGS =
            Map.of("segment.bytes", "16777216", "retention.bytes", "33554432");

    private Saturation() {}

    static boolean run(Path home, Map<String, String> overrides, Duration duration) throws Exception {
        Map<String, String> configs = new HashMap<>(BROKER_CONFIGS);
        configs.putAll(overrides);
        try (FailoverCluster cluster = new FailoverCluster(home, configs)) {
            cluster.start(TOPIC_CONFIGS);
            LongAdder acknowledged = new LongAdder();
            long sent = 0;
            try (var producer =
                    Clients.bytesProducer(cluster.brokers.bootstrap(), Map.of("acks", "all", "batch.size", 262_144))) {
                byte[] value = new byte[RECORD_BYTES];
                for (long endNanos = System.nanoTime() + duration.toNanos(); System.nanoTime() - endNanos < 0; sent++) {
                    var _ = producer.send(
                            new ProducerRecord<>(
                                    FailoverCluster.TOPIC, (int) (sent % FailoverCluster.PARTITIONS), null, value),
                            (done, failure) -> acknowledged.add(failure == null ? 1 : 0));
                }
            }
            List<String> demotions = cluster.brokers
                    .story()
                    .lines()
                    .filter(line -> line.contains("is demoted, because"))
                    .toList();
            demotions.forEach(System.out::println);
            System.out.printf(
                    "saturation: %s of %s records acknowledged, %s MB/s for %s s, %s%n",
                    acknowledged.sum(),
                    sent,
                    acknowledged.sum() * RECORD_BYTES / 1_000 / duration.toMillis(),
                    duration.toSeconds(),
                    demotions.isEmpty() ? "no demotion" : "A BROKER WAS DEMOTED");
            return demotions.isEmpty() && acknowledged.sum() == sent;
        }
    }
}
