package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import java.nio.file.Path;
import java.util.List;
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

    private static void makeTopic(HttpNode node) {
        node.http().createTopic("orders", 1);
        node.http()
                .send(
                        "PATCH",
                        "/admin/topics/orders/configs",
                        "application/json",
                        "{\"configs\":{\"table.enable\":\"true\"}}");
        node.http().produceNumbers("orders", 0, 3);
        node.http().get("/iceberg/v1/namespaces/topics/tables/orders");
    }

    private static String list(HttpNode node) {
        return node.http().get("/admin/tables").body();
    }
}
