package io.millrace.feature.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.SequencedLoad;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with {@code balance=on} grows and loses a broker under load, and nobody runs a command. */
@Tag("slow")
@Tag("long")
class BalancerIT {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 12;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** The disk bounds are out of the way, because the brokers share a disk with everything else on the machine. */
    private static final Map<String, String> CONFIGS = Map.of(
            "balance", "on",
            "balance.interval.ms", "1000",
            "balance.imbalance.delay.ms", "0",
            "balance.cooldown.ms", "2000",
            "balance.disk.high.percent", "100",
            "balance.disk.low.percent", "99");

    @Test
    void aNewBrokerTakesItsShareAndADeadOneIsReplaced(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home, 3, CONFIGS);
                FatJarNode fourth = fourthBroker(home, cluster);
                Admin admin = Clients.admin(cluster.bootstrap())) {
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic(TOPIC, PARTITIONS, (short) 3));
            try (SequencedLoad load = new SequencedLoad(
                    SequencedLoad.Kind.IDEMPOTENT, cluster.bootstrap(), TOPIC, PARTITIONS, 200, 200_000_000)) {
                Await.until("records are acknowledged", () -> load.acknowledged() > PARTITIONS);

                fourth.start();
                HttpProbe http = new HttpProbe(fourth.http());
                awaitPartitions(admin, "broker 4 has its share", all -> replicasOn(all, 4) >= 8 && ledBy(all, 4) >= 2);
                JsonObject settled = awaitNoMoreMoves(http);
                assertThat(moves(settled))
                        .filteredOn(move -> move.getString("kind").equals("replica"))
                        .as("replica moves, of which a quarter of all replicas are needed")
                        .hasSizeBetween(8, PARTITIONS);

                String delay = "{\"configs\":{\"balance.dead.broker.delay.ms\":\"2s\"}}";
                assertThat(http.send("PATCH", "/admin/cluster/configs", "application/json", delay)
                                .status())
                        .isEqualTo(200);
                int controller = settled.getInteger("answered_by");
                cluster.node(controller).process().kill();
                awaitPartitions(
                        admin,
                        "the dead broker's replicas are replaced",
                        all -> replicasOn(all, controller) == 0
                                && all.stream().allMatch(one -> one.isr().size() == 3));
                Await.slowlyUntil("the new controller is idle", TIMEOUT, () -> isIdle(status(http)));

                assertThat(moves(status(http)))
                        .containsAll(moves(settled))
                        .anyMatch(move -> move.getString("reason").equals("broker_down"));
                try (ChildProcess command = InProcessCommand.run("balance", "--http", fourth.http())) {
                    assertThat(command.awaitExit(TIMEOUT)).isZero();
                    assertThat(command.stdout()).contains("balance=on", "completed", TOPIC + "-");
                }
                load.stopAndCheck();
            }
        }
    }

    /** A broker that the others' {@code cluster} config does not list. */
    private static FatJarNode fourthBroker(Path home, FatJarCluster cluster) throws Exception {
        FatJarNode node = new FatJarNode(Files.createDirectories(home.resolve("node-4")), CONFIGS);
        node.set("node.id", "4");
        node.set("broker.rack", "rack-4");
        node.set("cluster", cluster.node(1).setting("cluster"));
        node.set("cluster.name", cluster.node(1).setting("cluster.name"));
        node.set("cluster.listen", "127.0.0.1:" + FreePorts.next());
        return node;
    }

    /** Returns the status once the balancer has been idle for two cooldowns. One that never settles times out. */
    private static JsonObject awaitNoMoreMoves(HttpProbe http) {
        Await.slowlyUntil("the balancer makes no more moves", TIMEOUT, () -> {
            JsonObject before = status(http);
            if (!isIdle(before)) {
                return false;
            }
            Await.passing(Duration.ofSeconds(4));
            JsonObject after = status(http);
            return isIdle(after) && moves(after).equals(moves(before));
        });
        return Await.until("the controller responds", TIMEOUT, () -> status(http), BalancerIT::isIdle);
    }

    private static JsonObject status(HttpProbe http) {
        return http.get("/admin/balance?limit=1000").json();
    }

    private static boolean isIdle(JsonObject status) {
        return "idle".equals(status.getString("state"));
    }

    private static List<JsonObject> moves(JsonObject status) {
        return status.getJsonObject("history").getJsonArray("moves").stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private static void awaitPartitions(Admin admin, String what, Predicate<List<TopicPartitionInfo>> wanted) {
        Await.slowlyUntil(what, TIMEOUT, () -> {
            var topics = admin.describeTopics(List.of(TOPIC)).allTopicNames().get();
            List<TopicPartitionInfo> all =
                    Objects.requireNonNull(topics.get(TOPIC)).partitions();
            return all.stream().allMatch(one -> one.replicas().size() == 3) && wanted.test(all);
        });
    }

    private static long replicasOn(List<TopicPartitionInfo> partitions, int broker) {
        return partitions.stream()
                .filter(partition -> partition.replicas().stream().map(Node::id).anyMatch(id -> id == broker))
                .count();
    }

    private static long ledBy(List<TopicPartitionInfo> partitions, int broker) {
        return partitions.stream()
                .filter(partition ->
                        partition.leader() != null && partition.leader().id() == broker)
                .count();
    }
}
