package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that writes to all nodes gets its quota once, not once from each. */
@Tag("slow")
@Tag("long")
class SharedQuotaIT {
    private static final int NODES = 3;
    private static final int RATE = 200_000;
    private static final int RECORD_BYTES = 20_000;
    private static final int SECONDS = 6;
    /** What a client that was quiet may use at once, as seconds of its quota. */
    private static final int WINDOW_SECONDS = 10;

    @Test
    void nodesShareOneQuota(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home, NODES, Map.of("quota.scope", "cluster"))) {
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic("spread", NODES, (short) 1));
            try (Admin admin = Clients.admin(cluster.bootstrap())) {
                admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                                new ClientQuotaEntity(Map.of("client-id", "busy")),
                                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", (double) RATE)))))
                        .all()
                        .get();
            }
            ExecutorService threads = Executors.newFixedThreadPool(NODES);
            List<Future<Long>> written = new ArrayList<>();
            for (int partition = 0; partition < NODES; partition++) {
                int own = partition;
                written.add(threads.submit(() -> write(cluster.bootstrap(), own)));
            }
            long all = 0;
            for (Future<Long> bytes : written) {
                assertThat(bytes.get()).isPositive();
                all += bytes.get();
            }
            threads.shutdown();

            // Each by itself would let through three times as much.
            assertThat(all).isLessThan((long) RATE * (WINDOW_SECONDS + SECONDS) * 3 / 2);
        }
    }

    private static long write(String bootstrap, int partition) throws Exception {
        long bytes = 0;
        try (KafkaProducer<byte[], byte[]> producer = Clients.bytesProducer(bootstrap, Map.of("client.id", "busy"))) {
            long end = System.nanoTime() + SECONDS * 1_000_000_000L;
            while (System.nanoTime() < end) {
                producer.send(new ProducerRecord<>("spread", partition, null, new byte[RECORD_BYTES]))
                        .get();
                bytes += RECORD_BYTES;
            }
        }
        return bytes;
    }
}
