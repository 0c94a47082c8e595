package io.millrace.fault;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.Orders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * An exactly-once application of Kafka Streams on three nodes, whose coordinator is killed while it counts 600 orders. Run by hand: {@code
 * StreamsFailover <dir> <replicas>} prints how long each third took, and what everybody said when one did not get done. The replicas are
 * those of the topics that belong to the application: with one, as by default, it stands still while the node of any of them is away.
 */
public final class StreamsFailover {
    private static final int ROUND = 200;
    private static final int ROUNDS = 3;
    private static final short NODES = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private StreamsFailover() {}

    public static void main(String[] args) throws Exception {
        Path home = Path.of(args[0]);
        try (FatJarCluster nodes = new FatJarCluster(home, NODES, Map.of("default.replication.factor", args[1]))) {
            nodes.start(1, 2, 3);
            Orders.Topics topics = new Orders.Topics("orders", "payments", "results");
            nodes.createTopics(Orders.names(topics)
                    .map(name -> new NewTopic(name, Orders.PARTITIONS, NODES).configs(Map.of("retention.ms", "-1")))
                    .toArray(NewTopic[]::new));
            Orders orders = new Orders(nodes.bootstrap(), topics);
            List<ChildProcess> instances = new ArrayList<>();
            try {
                for (int number = 0; number < 2; number++) {
                    instances.add(orders.start(home, number, "group.protocol=streams"));
                }
                for (int round = 0; round < ROUNDS; round++) {
                    orders.fill(round * ROUND, (round + 1) * ROUND);
                    awaitOrders(orders, round * ROUND + 1);
                    int coordinator = coordinator(nodes);
                    nodes.node(coordinator).kill();
                    System.out.println("node " + coordinator + " is killed");
                    awaitOrders(orders, (round + 1) * ROUND);
                    nodes.start(coordinator);
                }
                Await.until("all results are right", () -> orders.results().equals(Orders.expected(ROUNDS * ROUND)));
                System.out.println("all results are right");
            } catch (AssertionError failed) {
                System.out.println(nodes.story());
                instances.forEach(instance -> System.out.println(instance.story()));
                throw failed;
            } finally {
                instances.forEach(ChildProcess::close);
            }
        }
    }

    private static int coordinator(FatJarCluster nodes) throws Exception {
        String application = "shop-orders";
        try (Admin admin = Clients.admin(nodes.bootstrap())) {
            return Objects.requireNonNull(admin.describeStreamsGroups(List.of(application))
                            .all()
                            .get()
                            .get(application))
                    .coordinator()
                    .id();
        }
    }

    private static void awaitOrders(Orders orders, int count) {
        long beganNanos = System.nanoTime();
        Await.until(count + " orders are counted", PATIENCE, orders::counted, counted -> counted >= count);
        System.out.printf(
                Locale.ROOT, "%d orders are counted after %.1f s%n", count, (System.nanoTime() - beganNanos) / 1e9);
    }
}
