package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TableRetentionClusterTest {
    private static final int SOME = 6;

    @Test
    void everyReplicaWaitsForATableThatAnotherNodeKeeps(@TempDir Path home) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(home, "log.retention.check.interval.ms", "100")) {
            for (String topic : List.of("plain", "orders", "invoices")) {
                nodes.createTopic(topic, 1, 3);
                configure(nodes.http(0), topic, !topic.equals("plain"));
            }
            for (int number = 0; number < SOME; number++) {
                for (String topic : List.of("orders", "invoices", "plain")) {
                    nodes.http(0).produceNumbers(topic, number, number + 1);
                }
            }
            Await.until(
                    "retention was everywhere",
                    () -> starts(nodes, "plain").stream().allMatch(start -> start > 0));

            assertThat(starts(nodes, "orders")).containsOnly(0L);
            assertThat(starts(nodes, "invoices")).containsOnly(0L);
            for (String topic : List.of("orders", "invoices")) {
                Await.until(topic + " is loaded", () -> rows(nodes.http(1), topic) == SOME);
                Await.until(
                        "retention goes on everywhere",
                        () -> starts(nodes, topic).stream().allMatch(start -> start > 0));
                assertThat(nodes.http(2).get("/admin/tables/" + topic).json().getLong("lost_records"))
                        .isZero();
            }
        }
    }

    private static void configure(HttpProbe node, String topic, boolean isTable) {
        JsonObject configs = new JsonObject()
                .put("retention.bytes", "1")
                .put("segment.ms", "1")
                .put("table.load.timeout.ms", "60000")
                .put("table.enable", Boolean.toString(isTable));
        assertThat(node.send(
                                "PATCH",
                                "/admin/topics/" + topic + "/configs",
                                "application/json",
                                new JsonObject().put("configs", configs).encode())
                        .status())
                .isEqualTo(200);
    }

    private static long rows(HttpProbe node, String topic) {
        node.get("/iceberg/v1/namespaces/topics/tables/" + topic);
        return node.get("/admin/tables/" + topic).json().getLong("rows", 0L);
    }

    private static List<Long> starts(ThreeHttpNodes nodes, String topic) {
        return nodes
                .http(0)
                .get("/admin/topics/" + topic + "/replicas")
                .json()
                .getJsonArray("partitions")
                .getJsonObject(0)
                .getJsonArray("replicas")
                .stream()
                .map(replica -> ((JsonObject) replica).getLong("log_start_offset"))
                .toList();
    }
}
