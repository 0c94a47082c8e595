package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TableNamesTest {
    private static final String TABLES = "/iceberg/v1/namespaces/topics/tables";
    private static final String REJECTED = "/iceberg/v1/namespaces/rejected/tables";

    @Test
    void rejectedRecordsStayWithinReachBesideATopicOfTheirName(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home)) {
            makeTable(node, "orders");
            Answer produced = node.http()
                    .postKafka("/topics/orders", "binary", "{\"records\":[{\"value\":\"AAAAAAcB\"}]}"); // By schema 7.
            assertThat(produced.status()).as(produced.body()).isEqualTo(200);
            Await.until("it is rejected", () -> {
                node.http().get(TABLES + "/orders");
                return node.http().get(REJECTED).body().contains("orders");
            });
            String rejected = uuid(node.http().get(REJECTED + "/orders"));
            assertThat(uuid(node.http().get(TABLES + "/orders_rejected"))).isEqualTo(rejected);
            assertThat(node.http().get(TABLES).body()).contains("\"orders\"", "\"orders_rejected\"");

            makeTable(node, "orders_rejected");
            node.http().produceNumbers("orders_rejected", 0, 3);

            assertThat(uuid(node.http().get(TABLES + "/orders_rejected"))).isNotEqualTo(rejected);
            assertThat(uuid(node.http().get(REJECTED + "/orders"))).isEqualTo(rejected);
            assertThat(node.http().get(TABLES).json().getJsonArray("identifiers"))
                    .hasSize(2);
            node.http().delete("/admin/topics/orders_rejected");
            assertThat(uuid(node.http().get(TABLES + "/orders_rejected")))
                    .as("the table of a topic that is gone")
                    .isNotEqualTo(rejected);
        }
    }

    private static void makeTable(HttpNode node, String name) {
        node.http().createTopic(name, 1);
        node.http()
                .send(
                        "PATCH",
                        "/admin/topics/" + name + "/configs",
                        "application/json",
                        "{\"configs\":{\"table.enable\":\"true\",\"table.load.timeout.ms\":\"60000\"}}");
    }

    private static String uuid(Answer loaded) {
        assertThat(loaded.status()).as(loaded.body()).isEqualTo(200);
        return loaded.json().getJsonObject("metadata").getString("table-uuid");
    }
}
