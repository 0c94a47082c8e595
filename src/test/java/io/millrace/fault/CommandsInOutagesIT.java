package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands name an outage, print what is available, and outlast a broker that is only slow. */
@Tag("slow")
@Tag("long")
class CommandsInOutagesIT {
    @Test
    void commandsReportOfflinePartitionsAndThenALostQuorum(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home, 3, Map.of())) {
            cluster.start(1, 2, 3);
            FatJarNode survivor = cluster.node(1);
            HttpProbe http = new HttpProbe(survivor.http());
            cluster.createTopics(new NewTopic("orders", Map.of(0, List.of(1), 1, List.of(2), 2, List.of(3))));
            for (int partition = 0; partition < 3; partition++) {
                run(survivor, 0, "produce orders record-%s --partition %s".formatted(partition, partition));
            }

            cluster.node(3).kill();
            Await.until(
                    "a partition is offline",
                    () -> http.get("/admin/cluster").body().contains("\"leaderless\":1"));
            expect(survivor, 1, "consume orders", "record-0", "record-1", "incomplete", "without a leader: orders-2.");
            expect(survivor, 1, "produce orders late --partition 2 --timeout 2", "without a leader: orders-2");
            expect(survivor, 0, "consume orders --partition 0,1", "record-0", "record-1");
            followUntilTheBrokerIsBack(home, cluster);

            cluster.node(3).kill();
            cluster.node(2).process().signal("STOP");
            Await.until(
                    "the quorum is lost",
                    () -> http.get("/admin/cluster").body().contains("No quorum"));
            expect(survivor, 0, "cluster status", "No quorum", "unreachable", "1 of 3 voters");
            expect(survivor, 0, "topic list", "orders");
            expect(survivor, 1, "topic create never -r 1 --timeout 3", "No quorum", "brokers 2, 3");
            expect(survivor, 1, "produce orders late --timeout 2", "No quorum");
            expect(survivor, 1, "consume orders --group readers --timeout 2", "Cannot join group readers", "No quorum");
            expect(survivor, 1, "consume orders", "record-0", "No quorum", "orders-1, orders-2");
            expect(survivor, 1, "group list", "No quorum");
            assertThat(http.get("/admin/alerts").body()).contains("2 partitions are offline");
            cluster.node(2).kill();
        }
    }

    @Test
    void aCommandWarnsOfAFrozenBrokerAndSucceedsWhenItResumes(@TempDir Path home) throws Exception {
        try (FatJarNode broker = new FatJarNode(home, Map.of())) {
            broker.start();
            broker.process().signal("STOP");

            try (ChildProcess command =
                    FatJarNode.run(home, "cluster", "status", "--timeout", "300", "-b", broker.bootstrap())) {
                Await.until("the command warns", () -> command.stderr().contains("frozen"));
                broker.process().signal("CONT");

                assertThat(command.awaitExit(Await.PATIENCE))
                        .as(command.story())
                        .isZero();
            }
        }
    }

    @Test
    void consumeContinuesAtTheSuccessorOfAFrozenLeader(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home, 3, Map.of())) {
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic("orders", Map.of(0, List.of(2, 1, 3))));
            String bootstrap = cluster.node(2).bootstrap();
            String records = IntStream.range(0, 1_000)
                    .mapToObj(index -> index + "x".repeat(10_000) + "\n")
                    .collect(Collectors.joining());
            CapturedConsole writer = new CapturedConsole(records);
            assertThat(writer.runner().run("produce", "orders", "--timeout", "60", "-b", bootstrap))
                    .as(writer.err())
                    .isZero();
            CapturedConsole reader = new CapturedConsole(
                    "",
                    () -> assertThatCode(() -> cluster.node(2).process().signal("STOP"))
                            .doesNotThrowAnyException());

            int exitCode = reader.runner().run("consume", "orders", "-b", bootstrap);

            cluster.node(2).kill();
            assertThat(exitCode).as(reader.err()).isZero();
            assertThat(reader.out().equals(records)).isTrue();
        }
    }

    private static void followUntilTheBrokerIsBack(Path home, FatJarCluster cluster) throws Exception {
        String line = "consume orders --follow --from beginning -n 3 -b "
                + cluster.node(1).bootstrap();
        try (ChildProcess follower = FatJarNode.run(home, line.split(" "))) {
            Await.until("the command warns", () -> follower.stderr().contains("orders-2"));
            cluster.start(3);
            assertThat(follower.awaitExit(Await.PATIENCE)).as(follower.story()).isZero();
            assertThat(follower.stdout().lines()).containsExactlyInAnyOrder("record-0", "record-1", "record-2");
        }
    }

    /** Repeats the command if necessary, because a stalled machine can make a healthy broker appear silent. */
    private static void expect(FatJarNode broker, int exitCode, String line, String... facts) {
        Await.untilAsserted(
                line,
                () -> assertThat(run(broker, exitCode, line)).contains(facts).doesNotContain("TLS"));
    }

    private static String run(FatJarNode broker, int exitCode, String line) throws Exception {
        try (ChildProcess command = InProcessCommand.run((line + " -b " + broker.bootstrap()).split(" "))) {
            assertThat(command.awaitExit(Await.PATIENCE)).as(command.story()).isEqualTo(exitCode);
            return command.stdout() + command.stderr();
        }
    }
}
