package io.millrace.feature.iceberg.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RegistryOutageTest {
    @Test
    void aTableWaitsForTheRegistryInsteadOfRejectingRecords(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir)) {
            HttpProbe http = nodes.http(0);
            String topic = """
                    {"topic_name": "orders", "replication_factor": 3, "configs": {"table.enable": "true", "table.max.lag.ms": "1000"}}""";
            post(http, "/subjects/other/versions", "{\"schema\": \"\\\"int\\\"\"}");
            post(http, "/admin/topics", topic);
            post(
                    http,
                    "/admin/reassignments",
                    "{\"partitions\": [{\"topic\": \"_schemas\", \"partition\": 0, \"replicas\": [3]}]}");
            Await.until(
                    "only broker 3 has the registry",
                    () -> http.get("/admin/topics/_schemas").body().contains("\"replicas\":[3]"));
            nodes.stop(3);

            // Schema ID 2 may have been registered just before the outage.
            String record = "{\"records\": [{\"value\": \"AAAAAAIC\"}]}";
            Await.until(
                    "the record is produced",
                    () -> http.postKafka("/topics/orders", "binary", record)
                            .body()
                            .contains("\"offset\":"));

            Await.untilAsserted("the table reports the outage", () -> {
                JsonObject table =
                        http.get("/admin/tables").json().getJsonArray("tables").getJsonObject(0);
                assertThat(table.getString("error")).contains("the schema registry is unavailable");
                assertThat(table.getLong("rejected")).isZero();
            });
        }
    }

    private static void post(HttpProbe http, String path, String json) {
        Await.untilAsserted("POST " + path, () -> {
            HttpProbe.Answer response = http.post(path, json);
            assertThat(response.status()).as(response.body()).isBetween(200, 299);
        });
    }
}
