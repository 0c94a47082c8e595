package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.SystemClock;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node reports what it cannot know as unknown, never as zero or as healthy. */
@Tag("slow")
class QuorumLossTest {
    private static final String CONTROLLER = "kafka_controller_kafkacontroller_";

    @Test
    void aSurvivorWithoutQuorumReportsNoHealthyValue(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir)) {
            nodes.createTopic("orders", 3, 3);
            HttpProbe survivor = nodes.http(0);
            assertThat(survivor.get("/metrics").body()).contains("millrace_quorum 1.0\n");

            nodes.crashWithoutQuorum(2, 3);

            assertThat(survivor.get("/metrics").body())
                    .contains(
                            "millrace_quorum 0.0\n",
                            "millrace_unreachable_nodes 2.0\n",
                            "kafka_brokers 1.0\n",
                            CONTROLLER + "activecontrollercount 0.0\n",
                            CONTROLLER + "offlinepartitionscount 2.0\n",
                            CONTROLLER + "fencedbrokercount 2.0\n",
                            "kafka_server_replicamanager_underminisrpartitioncount 1.0\n",
                            "kafka_server_replicamanager_underreplicatedpartitions 1.0\n");
            JsonObject cluster = survivor.get("/admin/cluster").json();
            assertThat(cluster.getJsonObject("quorum").getString("message"))
                    .startsWith("No quorum: writes are rejected.");
            assertThat(cluster.getInteger("controller")).isEqualTo(-1);
            assertThat(cluster.getJsonObject("counts").getMap())
                    .containsEntry("leaderless", null)
                    .containsEntry("under_replicated", null);
            assertThat(fields(cluster, "brokers", "state")).containsExactly("ACTIVE", "UNREACHABLE", "UNREACHABLE");
            assertThat(fields(survivor.get("/admin/alerts").json(), "alerts", "alert"))
                    .contains("no_quorum");
            assertThat(fields(survivor.get("/admin/topics/orders").json(), "partitions", "stale"))
                    .containsOnly(true);
            assertThat(survivor.get("/admin/partitions?state=leaderless").status())
                    .isEqualTo(503);
        }
    }

    @Test
    void totalsAreUnknownWhileOneOfThreeNodesHoldsAnOfflinePartition(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir, "offsets.topic.replication.factor", "1")) {
            nodes.createTopic("single", 3, 1);
            nodes.createTopic("triple", 3, 3);
            HttpProbe http = nodes.http(0);
            http.produceNumbers("single", 0, 30);
            http.produceNumbers("triple", 0, 30);

            for (String group : List.of("a", "b", "c", "d", "e", "f")) {
                Await.until(
                        group + " has committed offsets",
                        () -> http.post(
                                                "/admin/groups/" + group + "/reset",
                                                "{\"topic\":\"single\",\"to\":\"earliest\"}")
                                        .status()
                                == 200);
            }
            Await.untilAsserted(
                    "the lag is known",
                    () -> assertThat(fields(http.get("/admin/groups").json(), "groups", "lag"))
                            .hasSize(6)
                            .containsOnly(30));

            nodes.stop(3);

            Await.untilAsserted(
                    "only the replicated topic has a total",
                    () -> assertThat(fields(
                                    http.get("/admin/topics?sort=records").json(), "topics", "records"))
                            .containsExactly(null, 30));
            assertThat(http.get("/admin/topics/single/timeline").json().getJsonArray("unresponsive_brokers"))
                    .containsExactly(3);
            assertThat(http.get("/admin/health").json().getJsonArray("unresponsive_brokers"))
                    .containsExactly(3);
            JsonObject groups = http.get("/admin/groups").json();
            assertThat(groups.getJsonArray("unresponsive_brokers")).containsExactly(3);
            assertThat(fields(groups, "groups", "lag")).hasSize(4).containsOnlyNulls();
            String group =
                    "/admin/groups/" + fields(groups, "groups", "group_id").get(0);
            assertThat(http.get(group + "/lag").json().getMap()).containsEntry("lag", null);
            assertThat(http.get(group + "/watch").json().getMap()).containsEntry("lag", null);
            assertThat(http.delete("/admin/topics/single?dry_run=true")
                            .json()
                            .getJsonObject("use")
                            .getMap())
                    .containsEntry("records", null);
            assertThat(http.get("/metrics").body())
                    .contains("millrace_quorum 1.0\n", "kafka_consumergroup_members{")
                    .doesNotContain("kafka_consumergroup_lag_sum{");
        }
    }

    @Test
    @RequiresFeature("iceberg")
    void listsOfTablesAndTheLagOfATableAreUnknownWhileTheirNodesAreDown(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir)) {
            HttpProbe http = nodes.http(0);
            String status = "cluster status -b " + nodes.bootstrap();
            nodes.createTopic("single", 3, 1);
            run("topic alter single -c table.enable=true -b " + nodes.bootstrap(), ExitCode.OK);
            Await.until(
                    "its lag is known", () -> http.get("/admin/tables").body().contains("\"lag_known\":true"));
            run(status + " --check", ExitCode.OK);

            nodes.stop(3);

            Await.until(
                    "its comparison has failed",
                    () -> fields(http.get("/admin/tables").json(), "tables", "error").stream()
                            .anyMatch(trouble -> !trouble.equals("")));
            assertThat(fields(http.get("/admin/tables").json(), "tables", "lag_known"))
                    .containsExactly(false);
            nodes.http
                    .subList(0, 2)
                    .forEach(node ->
                            assertThat(node.get("/metrics").body()).doesNotContain("millrace_table_records_behind{"));
            run(status, ExitCode.OK);
            run(status + " --check", ExitCode.FAILED);

            nodes.crashWithoutQuorum();
            nodes.stop(2);

            assertThat(http.get("/iceberg/v1/namespaces/topics/tables").status())
                    .isEqualTo(503);
            assertThat(run("table list --http " + http.uri().getAuthority(), ExitCode.FAILED))
                    .containsAnyOf("may be incomplete", "No quorum");
            assertThat(run("group describe late --timeout 2 -b " + nodes.bootstrap(), ExitCode.FAILED))
                    .contains("No quorum")
                    .doesNotContain("TLS");
        }
    }

    /** Runs a command, and returns its error output. */
    private static String run(String line, int expectedExitCode) {
        CapturedConsole console = new CapturedConsole("");
        int exitCode = CommandWiring.runner(
                        console.console(),
                        request -> {
                            throw new AssertionError("no node is to be started");
                        },
                        SystemClock.INSTANCE)
                .run(line.split(" "));
        assertThat(exitCode).as(console.out() + console.err()).isEqualTo(expectedExitCode);
        return console.err();
    }

    private static List<Object> fields(JsonObject response, String list, String field) {
        return response.getJsonArray(list).stream()
                .map(each -> ((JsonObject) each).getValue(field))
                .toList();
    }
}
