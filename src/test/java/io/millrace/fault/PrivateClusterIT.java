package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.history.Verdict;
import io.millrace.fault.history.Violation.Kind;
import io.millrace.security.keys.ClusterCaFile;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that anybody could join gets a {@code cluster.ca} while clients write and read. */
@Tag("fault")
@Tag("long")
class PrivateClusterIT {
    private static final String TOPIC = "watched";
    private static final int NODES = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    @Timeout(value = 12, unit = TimeUnit.MINUTES) // It needs minutes of CPU time, and shares the machine.
    void aRunningClusterBecomesPrivateNodeByNodeAndLosesNothing(@TempDir Path home) throws Exception {
        Path authority = home.resolve("cluster-ca.pem");
        Files.writeString(authority, ClusterCaFile.create(Instant.now()).secretPem());
        try (FatJarCluster nodes = new FatJarCluster(home, NODES, Map.of())) {
            nodes.start(1, 2, 3);
            nodes.createTopics(new NewTopic(TOPIC, NODES, (short) NODES));
            try (WatchedLoad load = new WatchedLoad(nodes.bootstrap(), TOPIC, NODES).inBursts()) {
                restartInTurn(nodes, Map.of("cluster.ca", authority.toString(), "cluster.ca.mode", "optional"));
                restartInTurn(nodes, Map.of("cluster.ca.mode", "required"));
                Verdict verdict = load.stopAndJudge();

                assertThat(verdict.acknowledged()).isPositive();
                assertThat(verdict.count(Kind.LOST)).isZero();
                assertThat(verdict.examples()).isEmpty();
            }

            nodes.node(1).terminate(PATIENCE);
            nodes.node(1).set("cluster.ca", "");
            nodes.node(1).launch();
            assertThat(nodes.node(1).process().awaitExit(PATIENCE)).isEqualTo(1);
            assertThat(nodes.node(1).process().stderr()).contains("requires inter-broker mTLS", "set cluster.ca");
        }
    }

    private static void restartInTurn(FatJarCluster nodes, Map<String, String> settings) throws Exception {
        for (int id = 1; id <= NODES; id++) {
            FatJarNode node = nodes.node(id);
            settings.forEach(node::set);
            assertThat(node.terminate(PATIENCE)).isZero();
            nodes.start(id);
            nodes.awaitInSync(TOPIC);
        }
    }
}
