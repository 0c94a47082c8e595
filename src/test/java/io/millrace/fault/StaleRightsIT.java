package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with rules that may be old keeps its records to itself, also those of a partition that needs no other node. */
@Tag("fault")
@Tag("root")
@Tag("long")
class StaleRightsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String DOUBT = "ACLs may be stale";

    @Test
    void aBrokerServesNoRecordsWhileAFirewallDropsOrRejectsItsPackets(@TempDir Path home) throws Exception {
        try (FaultCluster cluster = FaultCluster.start(home, 1)) {
            cluster.createTopics(new NewTopic("secret", Map.of(0, List.of(1))));
            HttpProbe first = new HttpProbe(cluster.node(1).http());
            first.produceNumbers("secret", 0, 1);

            for (int other : cluster.othersThan(1)) {
                cluster.networks().cut(1, other);
                cluster.networks().cut(other, 1);
            }
            Await.slowlyUntil(
                    "it reads no more", PATIENCE, () -> read(first).body().contains(DOUBT));
            Await.passing(Duration.ofSeconds(3));
            assertThat(read(first).status()).isEqualTo(503);
            assertThat(write(first).body()).contains(DOUBT);
            assertThat(first.get("/admin/topics/secret/partitions/0/keys").body())
                    .contains(DOUBT);

            for (int other : cluster.othersThan(1)) {
                cluster.networks().mend(1, other);
                cluster.networks().mend(other, 1);
            }
            Await.slowlyUntil("it reads again", PATIENCE, () -> read(first).status() == 200);
            cluster.awaitFullIsr();

            String reject = "ip daddr { %s, %s } meta l4proto tcp reject with tcp reset"
                    .formatted(
                            cluster.networks().place(2).host(),
                            cluster.networks().place(3).host());
            cluster.networks().filter(1, "chain o { type filter hook output priority 0; " + reject + "; };");
            Await.slowlyUntil(
                    "it reads no more", PATIENCE, () -> read(first).body().contains(DOUBT));
            Await.passing(Duration.ofSeconds(8));
            assertThat(read(first).body()).contains(DOUBT);
        }
    }

    private static Answer read(HttpProbe node) {
        return node.get("/topics/secret/partitions/0/records?offset=0&timeout=100");
    }

    private static Answer write(HttpProbe node) {
        return node.postKafka("/topics/secret", "json", "{\"records\":[{\"value\":1}]}");
    }
}
