package io.millrace.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node reports what it cannot know as unknown, never as zero or as healthy. */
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
            assertThat(http.get("/admin/health").json().getJsonArray("unanswered"))
                    .containsExactly(3);
            JsonObject groups = http.get("/admin/groups").json();
            assertThat(groups.getJsonArray("unanswered")).containsExactly(3);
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

    private static List<Object> fields(JsonObject response, String list, String field) {
        return response.getJsonArray(list).stream()
                .map(each -> ((JsonObject) each).getValue(field))
                .toList();
    }
}
