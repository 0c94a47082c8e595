package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DroppedTableTest {
    private static final int TOPICS = 40;

    /** The first commits of many tables keep updates waiting in the queue. */
    @Test
    void aQueuedUpdateDoesNotCreateADisabledTableAgain(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home)) {
            List<String> topics =
                    IntStream.range(0, TOPICS).mapToObj(i -> "orders" + i).toList();
            for (String topic : topics) {
                node.http().createTopic(topic, 1);
                node.http().produceNumbers(topic, 0, 3);
            }
            node.http().createTopic("last", 1);
            topics.forEach(topic -> setEnabled(node, topic, true));
            Await.until("there is a table", () -> list(node).contains("orders"));

            for (String topic : topics) {
                setEnabled(node, topic, false);
                node.http().delete("/admin/tables/" + topic);
            }

            setEnabled(node, "last", true);
            Await.until(
                    "the earlier updates have left the queue", () -> list(node).contains("\"name\":\"last\""));
            assertThat(list(node)).doesNotContain("orders");
        }
    }

    /** A load through the catalog starts an update at once, usually before the scheduler's next poll. */
    @Test
    void aDroppedTableIsCreatedAgainInTheCurrentMode(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home)) {
            node.http().createTopic("orders", 1);
            setEnabled(node, "orders", true);
            Await.until("there is a table", () -> list(node).contains("orders"));

            for (String mode : List.of("latest", "all", "latest", "all", "latest")) {
                alter(node, "orders", "table.mode", mode);
                node.http().delete("/admin/tables/orders");
                node.http().get("/iceberg/v1/namespaces/topics/tables/orders");

                Await.until("there is a table again", () -> list(node).contains("orders"));
                assertThat(node.http().get("/admin/tables/orders").body()).contains("\"mode\":\"" + mode + "\"");
            }
        }
    }

    private static void setEnabled(HttpNode node, String topic, boolean enabled) {
        alter(node, topic, "table.enable", Boolean.toString(enabled));
    }

    private static void alter(HttpNode node, String topic, String key, String value) {
        String configs = "{\"configs\":{\"" + key + "\":\"" + value + "\",\"table.max.lag.ms\":\"1000\"}}";
        assertThat(node.http()
                        .send("PATCH", "/admin/topics/" + topic + "/configs", "application/json", configs)
                        .status())
                .isEqualTo(200);
    }

    private static String list(HttpNode node) {
        return node.http().get("/admin/tables").body();
    }
}
