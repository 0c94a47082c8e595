package io.millrace.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.TestFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LostDiskCommandsTest {
    @Test
    void recoversFromTheLossOfTheLastInSyncReplicaOnlyWhenToldTo(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir);
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", nodes.bootstrap()))) {
            admin.createTopics(List.of(
                            new NewTopic("orders", Map.of(0, List.of(3, 2)))
                                    .configs(Map.of("min.insync.replicas", "1")),
                            new NewTopic("single", Map.of(0, List.of(3)))))
                    .all()
                    .get();
            assertThat(nodes.http(0)
                            .post("/admin/cluster/shrink", "{\"brokers\":[2,3],\"reduce_replicas\":true}")
                            .body())
                    .contains("At least two brokers must remain");
            awaitOutput(nodes, "broker replace-disk 3 --dry-run", "no other replica: 1 partition (single-0)");
            assertThat(run(nodes, 1, "broker replace-disk 3 --dir /typo -y")).contains("no log directory /typo");
            assertThat(run(nodes, 1, "broker replace-disk 3 --dir /typo --replaced"))
                    .contains("no log directory /typo");
            Await.until(
                    "a record is written",
                    () -> nodes.http(2)
                            .postKafka("/topics/orders", "json", "{\"records\":[{\"value\":1}]}")
                            .body()
                            .contains("\"offset\":0"));
            nodes.stop(2);
            awaitOutput(nodes, "partition reassign orders --replicas 2", "waiting for [2]");
            nodes.stop(3);
            TestFiles.removeTree(dir.resolve("3"));
            nodes.start(2);
            awaitOutput(nodes, "partition elect orders --unclean", "broker 2 has end offset 1");
            Await.untilAsserted(
                    "the dry run warns",
                    () -> assertThat(nodes.http(0)
                                    .post(
                                            "/admin/elections?dry_run=true",
                                            "{\"kind\":\"unclean\",\"partitions\":[{\"topic\":\"orders\",\"partition\":0}]}")
                                    .body())
                            .contains("are lost", "broker 2 has end offset 1"));
            awaitOutput(nodes, "broker replace-disk 3", "(single-0) may lose records");

            CapturedConsole console = new CapturedConsole("");
            FutureTask<Integer> command =
                    new FutureTask<>(() -> run(nodes, console, "broker replace-disk 3 --accept-data-loss -y"));
            new Thread(command).start();
            Await.until(
                    "the command waits for the broker",
                    () -> command.isDone() || console.out().contains("start broker 3"));
            nodes.start(3);

            assertThat(command.get()).as(console::err).isZero();
            assertThat(console.err()).contains("broker 3 has lost records");
            assertThat(dir.resolve("3/orders-0/00000000000000000000.log")).isNotEmptyFile();
        }
    }

    @Test
    @RequiresFeature("views")
    void leavesViewsOutOfThePlansForADeadBroker(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir);
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", nodes.bootstrap()))) {
            admin.createTopics(List.of(
                            new NewTopic("orders", Map.of(0, List.of(3, 2)))
                                    .configs(Map.of("min.insync.replicas", "1")),
                            new NewTopic("single", Map.of(0, List.of(3)))))
                    .all()
                    .get();
            run(nodes, 0, "topic create orders-view -c view.of=orders");
            run(nodes, 0, "topic create single-view -c view.of=single");
            nodes.stop(3);
            awaitOutput(nodes, "broker drain 3", "is down. Replicas to rebuild on other brokers: 1 partition");

            assertThat(run(nodes, 0, "broker drain 3 -y")).doesNotContain("-view");
            CapturedConsole election = new CapturedConsole("");
            run(nodes, election, "partition elect --unclean");
            assertThat(election.err()).contains("single-0").doesNotContain("-view");
        }
    }

    @Test
    void refusesToPlanForABrokerThatHostsAHiddenTopic(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(
                        dir,
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found",
                        "true");
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", nodes.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("hidden", Map.of(0, List.of(3)))))
                    .all()
                    .get();
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "hidden", PatternType.LITERAL),
                            new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.ALL, AclPermissionType.DENY))))
                    .all()
                    .get();

            awaitOutput(nodes, "broker replace-disk 3", "but you can see only");
            nodes.stop(3);
            awaitOutput(nodes, "broker drain 3 --wait", "but you can see only");
            assertThat(run(nodes, 1, "broker replace-disk 3 -y"))
                    .contains("but you can see only")
                    .doesNotContain("hidden");
            assertThat(nodes.http(0)
                            .post("/admin/cluster/grow", "{\"replicas\":2}")
                            .status())
                    .isEqualTo(403);
            assertThat(nodes.http(0)
                            .post("/admin/cluster/shrink", "{\"brokers\":[3]}")
                            .status())
                    .isEqualTo(403);
        }
    }

    /** Repeats a command that is not confirmed, since any broker may serve it. */
    private static void awaitOutput(ThreeHttpNodes nodes, String line, String expected) {
        Await.untilAsserted(line, () -> {
            CapturedConsole console = new CapturedConsole("");
            run(nodes, console, line);
            assertThat(console.out() + console.err()).contains(expected);
        });
    }

    private static String run(ThreeHttpNodes nodes, int exitCode, String line) {
        CapturedConsole console = new CapturedConsole("");
        assertThat(run(nodes, console, line)).as(console::err).isEqualTo(exitCode);
        return console.err();
    }

    private static int run(ThreeHttpNodes nodes, CapturedConsole console, String line) {
        String http = line.startsWith("broker ") ? " --http " + nodes.http(0).uri() : "";
        return console.runner().run((line + http + " -b " + nodes.bootstrap()).split(" ", -1));
    }
}
