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

    private static void setEnabled(HttpNode node, String topic, boolean enabled) {
        String configs = "{\"configs\":{\"table.enable\":\"" + enabled + "\",\"table.max.lag.ms\":\"1000\"}}";
        assertThat(node.http()
                        .send("PATCH", "/admin/topics/" + topic + "/configs", "application/json", configs)
                        .status())
                .isEqualTo(200);
    }

    private static String list(HttpNode node) {
        return node.http().get("/admin/tables").body();
    }
}
