package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.history.Verdict;
import io.millrace.fault.history.Violation.Kind;
import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.NetworkNamespaces;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers with the default transport, behind firewalls that silently drop traffic on the replication port. */
@Tag("fault")
@Tag("root")
class ReplicationFallbackIT {
    private static final String TOPIC = "watched";
    private static final int PORT = 5702;
    private static final int RECORDS = 100;

    @Test
    void replicationContinuesOverTheEventBusAndLosesNothing(@TempDir Path home) throws Exception {
        try (NetworkNamespaces networks = NetworkNamespaces.create(3);
                FatJarCluster brokers = new FatJarCluster(
                        home,
                        List.of(networks.place(1), networks.place(2), networks.place(3)),
                        Map.of("replication.port", Integer.toString(PORT)))) {
            for (int id = 1; id <= 3; id++) {
                networks.blockPort(id, PORT);
            }
            brokers.start(1, 2, 3);
            brokers.createTopics(new NewTopic(TOPIC, Map.of(0, List.of(1, 2, 3))));
            FatJarNode follower = brokers.node(3);
            try (WatchedLoad load = new WatchedLoad(brokers.bootstrap(), TOPIC, 1).inBursts()) {
                load.awaitFlow(RECORDS);
                awaitTransport(follower, 1, "eventbus");
                Await.until("the fallback is logged", () -> fallbackWarnings(follower, 1) > 0);

                brokers.node(1).process().kill();
                awaitTransport(follower, 2, "eventbus");
                load.awaitFlow(RECORDS);
                Await.until("the fallback is logged", () -> fallbackWarnings(follower, 2) > 0);

                networks.unblockPort(2, PORT);
                awaitTransport(follower, 2, "socket");
                load.awaitFlow(RECORDS);
                assertThat(fallbackWarnings(follower, 1)).isOne();
                assertThat(fallbackWarnings(follower, 2)).isOne();

                networks.blockPort(2, PORT);
                awaitTransport(follower, 2, "eventbus");
                load.awaitFlow(RECORDS);
                Verdict verdict = load.stopAndJudge();

                assertThat(verdict.acknowledged()).isPositive();
                assertThat(verdict.count(Kind.LOST)).isZero();
                assertThat(verdict.examples()).isEmpty();
                assertThat(metrics(brokers.node(2)))
                        .as("broker 3 never left and rejoined the ISR")
                        .containsPattern("(?m)^kafka_server_replicamanager_isrexpands\\w* 0(\\.0)?$");
            }
        }
    }

    private static void awaitTransport(FatJarNode follower, int leaderId, String transport) {
        String sample =
                "millrace_replication_transport{leader=\"%s\",transport=\"%s\"} 1".formatted(leaderId, transport);
        Await.slowlyUntil(sample, Await.PATIENCE, () -> metrics(follower).contains(sample));
    }

    private static String metrics(FatJarNode broker) {
        return new HttpProbe(broker.http()).get("/metrics").body();
    }

    private static long fallbackWarnings(FatJarNode follower, int leaderId) {
        return (follower.process().stdout() + follower.process().stderr())
                .lines()
                .filter(line -> line.contains("Cannot reach the replication port of broker " + leaderId))
                .filter(line -> line.contains(":" + PORT) && line.contains("replication.port"))
                .count();
    }
}
