package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableOfDeletedTopicTest {
    @Test
    void saysThatItIsInTheWayOfTheNextTopicOfItsName(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home)) {
            makeTopic(node);
            Await.until("there is a table", () -> list(node).contains("\"name\":\"orders\""));
            node.http().delete("/admin/topics/orders");
            Await.until("the list says what became of it", () -> list(node).contains("its topic was deleted"));

            makeTopic(node);

            Await.untilAsserted(
                    "the list says why nothing comes",
                    () -> assertThat(list(node)).contains("Table orders", "belongs to a deleted topic"));
            assertThat(node.http().get("/iceberg/v1/namespaces/topics/tables/orders"))
                    .satisfies(answer -> assertThat(answer.status()).isEqualTo(409))
                    .satisfies(answer -> assertThat(answer.body()).contains("millrace table drop orders"));
            node.http().delete("/admin/tables/orders");
            Await.until(
                    "there are the rows of the new one",
                    () -> node.http()
                                    .get("/iceberg/v1/namespaces/topics/tables/orders")
                                    .status()
                            == 200);
        }
    }

    @Test
    void isBuiltAgainUnderTheNewNameOfItsRestoredTopicAndFreesTheOldOne(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home)) {
            makeTopic(node);
            Await.until("there is a table", () -> list(node).contains("\"name\":\"orders\""));
            node.http().delete("/admin/topics/orders");
            makeTopic(node);

            node.http().post("/admin/deleted-topics/orders/restore?as=orders-before", "{}");

            for (String table : List.of("orders", "orders-before")) {
                Await.untilAsserted(
                        table + " has the rows of its own topic",
                        () -> assertThat(node.http()
                                        .get("/iceberg/v1/namespaces/topics/tables/" + table)
                                        .body())
                                .contains("\"total-records\":\"3\""));
            }
            assertThat(list(node)).doesNotContain("deleted");
        }
    }

    @Test
    void staysIfItsRestoredTopicLacksRecords(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home)) {
            for (String topic : List.of("orders", "whole")) {
                makeTopic(node, topic);
                Await.untilAsserted(
                        "the table has the rows",
                        () -> assertThat(node.http()
                                        .get("/iceberg/v1/namespaces/topics/tables/" + topic)
                                        .body())
                                .contains("\"total-records\":\"3\""));
                node.http().delete("/admin/topics/" + topic);
            }
        }
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (home.relativize(file).toString().startsWith("orders-0")) {
                    Files.delete(file);
                }
            }
        }
        try (HttpNode node = HttpNode.start(home)) {
            assertThat(node.http()
                            .post("/admin/deleted-topics/orders/restore?as=part&allow_missing=true", "{}")
                            .body())
                    .contains("no broker has its log");

            node.http().post("/admin/deleted-topics/whole/restore?as=all", "{}");
            Await.until("the other table is dropped", () -> !list(node).contains("\"name\":\"whole\""));

            assertThat(list(node)).contains("\"name\":\"orders\"");
        }
    }

    private static void makeTopic(HttpNode node) {
        makeTopic(node, "orders");
    }

    private static void makeTopic(HttpNode node, String topic) {
        node.http().createTopic(topic, 1);
        node.http()
                .send(
                        "PATCH",
                        "/admin/topics/" + topic + "/configs",
                        "application/json",
                        "{\"configs\":{\"table.enable\":\"true\"}}");
        node.http().produceNumbers(topic, 0, 3);
        node.http().get("/iceberg/v1/namespaces/topics/tables/" + topic);
    }

    private static String list(HttpNode node) {
        return node.http().get("/admin/tables").body();
    }
}
