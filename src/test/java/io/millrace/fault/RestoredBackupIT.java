package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.log.MetadataLogOrigin;
import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.WireClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Brokers whose directories are replaced with an older copy issue nothing that they issued after the copy was taken. */
@Tag("slow")
@RequiresFeature("schemas")
class RestoredBackupIT {
    private static final Map<String, String> SETTINGS = Map.of("transaction.state.log.num.partitions", "1");

    private record Issued(long producerId, TransactionalProducer transactional, int leaderEpoch, int schemaId) {}

    /** @param attempts the number of InitProducerId requests that were sent */
    private record TransactionalProducer(long id, int epoch, int attempts) {}

    @Test
    void aStandaloneBrokerSkipsAfterARestoreButNotAfterARestart(@TempDir Path home) throws Exception {
        try (FatJarNode node = new FatJarNode(home, SETTINGS)) {
            node.start();
            new HttpProbe(node.http()).createTopic("orders", 1);
            Issued first = issue(node, "first");
            node.kill();
            copy(node.logDir(), home.resolve("backup"));
            node.start();
            Issued lost = issue(node, "lost");
            node.kill();

            restore(node, home.resolve("backup"));
            node.start();

            assertThat(lost.transactional().id())
                    .isEqualTo(first.transactional().id());
            assertThat(lost.schemaId()).isEqualTo(first.schemaId() + 1);
            assertThat(lost.leaderEpoch()).isEqualTo(first.leaderEpoch() + 1);
            Issued restored = issue(node, "restored");
            assertAllAbove(restored, lost);
            assertThat(restored.transactional().epoch()).isZero();
        }
    }

    @Test
    void producerIdsAreNewEvenIfTheBrokerCannotRecognizeTheRestore(@TempDir Path home) throws Exception {
        try (FatJarNode node = new FatJarNode(home, SETTINGS)) {
            node.start();
            producerId(node);
            node.kill();
            copy(node.logDir(), home.resolve("backup"));
            node.start();
            long lost = producerId(node);
            node.kill();

            restore(node, home.resolve("backup"));
            Files.delete(node.logDir().resolve(MetadataLogOrigin.FILE));
            node.start();

            assertThat(producerId(node)).isGreaterThan(lost);
        }
    }

    @Test
    void aClusterSkipsOnce(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home, 3, SETTINGS)) {
            List<FatJarNode> nodes = Stream.of(1, 2, 3).map(cluster::node).toList();
            cluster.start(1, 2, 3);
            new HttpProbe(nodes.get(0).http()).createTopic("orders", 1, 3);
            issue(nodes.get(0), "first");
            for (FatJarNode node : nodes) {
                node.kill();
                copy(node.logDir(), home.resolve("backup" + node.port()));
            }
            cluster.start(1, 2, 3);
            Issued lost = issue(nodes.get(0), "lost");

            for (FatJarNode node : nodes) {
                node.kill();
                restore(node, home.resolve("backup" + node.port()));
            }
            cluster.start(1, 2, 3);

            Issued restored = issue(nodes.get(0), "restored");
            assertAllAbove(restored, lost);
            assertThat(restored.schemaId()).as("above one gap only").isLessThan(200_003);
        }
    }

    private static void assertAllAbove(Issued restored, Issued lost) {
        assertThat(restored.producerId()).isGreaterThan(lost.producerId());
        TransactionalProducer transactional = restored.transactional();
        assertThat(transactional.id())
                .isGreaterThan(Math.max(lost.producerId(), lost.transactional().id()));
        // The epoch starts at 0. If the coordinator moves, a failed attempt may have taken effect, and its retry bumps
        // the epoch.
        assertThat(transactional.epoch()).isBetween(0, transactional.attempts() - 1);
        assertThat(restored.leaderEpoch()).isGreaterThan(lost.leaderEpoch());
        assertThat(restored.schemaId()).isGreaterThan(lost.schemaId());
    }

    private static Issued issue(FatJarNode node, String name) throws Exception {
        JsonObject schema =
                new JsonObject().put("schema", "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[]}");
        HttpProbe http = new HttpProbe(node.http());
        int schemaId = Await.until(
                        "the schema is registered",
                        Await.PATIENCE,
                        () -> http.post("/subjects/" + name + "/versions", schema.encode()),
                        response -> response.status() == 200)
                .json()
                .getInteger("id");
        TransactionalProducer transactional = initTransactions(node);
        int leaderEpoch = FatJarCluster.toldBy(node, List.of("orders"))
                .topics()
                .find("orders")
                .partitions()
                .get(0)
                .leaderEpoch();
        return new Issued(producerId(node), transactional, leaderEpoch, schemaId);
    }

    private static TransactionalProducer initTransactions(FatJarNode node) {
        InitProducerIdRequestData request =
                new InitProducerIdRequestData().setTransactionalId("payments").setTransactionTimeoutMs(60_000);
        AtomicInteger attempts = new AtomicInteger();
        InitProducerIdResponseData response = Await.until(
                "the transactional producer is initialized",
                Await.PATIENCE,
                () -> {
                    try (WireClient coordinator = connectToCoordinator(node, request.transactionalId())) {
                        attempts.incrementAndGet();
                        return (InitProducerIdResponseData) coordinator.ask(ApiKeys.INIT_PRODUCER_ID, 1, request);
                    }
                },
                attempt -> attempt.errorCode() == Errors.NONE.code());
        return new TransactionalProducer(response.producerId(), response.producerEpoch(), attempts.get());
    }

    private static WireClient connectToCoordinator(FatJarNode node, String transactionalId) {
        FindCoordinatorRequestData request =
                new FindCoordinatorRequestData().setKey(transactionalId).setKeyType(CoordinatorType.TRANSACTION.id());
        try (WireClient client = node.wire()) {
            var found = (FindCoordinatorResponseData) client.ask(ApiKeys.FIND_COORDINATOR, 2, request);
            Errors.forCode(found.errorCode()).maybeThrow();
            return new WireClient(found.host(), found.port());
        }
    }

    private static long producerId(FatJarNode node) {
        InitProducerIdRequestData request = new InitProducerIdRequestData().setTransactionalId(null);
        try (WireClient client = node.wire()) {
            return Await.until(
                    "a producer ID is issued",
                    Await.PATIENCE,
                    () -> ((InitProducerIdResponseData) client.ask(ApiKeys.INIT_PRODUCER_ID, 1, request)).producerId(),
                    id -> id >= 0);
        }
    }

    private static void restore(FatJarNode node, Path backup) throws IOException {
        Files.move(node.logDir(), backup.resolveSibling(backup.getFileName() + "-replaced"));
        Files.move(backup, node.logDir());
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
