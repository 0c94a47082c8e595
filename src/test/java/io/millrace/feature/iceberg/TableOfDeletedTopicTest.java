package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.iceberg.http.StoreClient;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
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
    void followsItsTopicToANewNameWithTheRowsWhoseRecordsAreGone(@TempDir Path home) throws Exception {
        String uuid;
        try (HttpNode node = HttpNode.start(home);
                Admin admin = Clients.admin(node.bootstrap())) {
            makeTopic(node);
            uuid = awaitRows(node, "orders", 3).getJsonObject("metadata").getString("table-uuid");
            admin.deleteRecords(Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(3)))
                    .all()
                    .get();
            node.http().delete("/admin/topics/orders");
            makeTopic(node);

            node.http().post("/admin/deleted-topics/orders/restore?as=orders-before", "{}");
            node.http().produceNumbers("orders-before", 3, 5);

            awaitRows(node, "orders-before", 5);
            Await.until("the old name has a table of its own", () -> !list(node).contains("deleted"));
            awaitRows(node, "orders", 3);
        }
        try (HttpNode node = HttpNode.start(
                        home,
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found",
                        "true");
                Admin admin = Clients.admin(node.bootstrap())) {
            reserveForAnn(admin, "orders");
            JsonObject loaded = awaitRows(node, "orders-before", 5);
            String location = loaded.getJsonObject("metadata").getString("location");
            assertThat(location).as("the location that delete files contain").endsWith("/orders/" + uuid);
            List<String> files = new ArrayList<>(List.of(loaded.getString("metadata-location")));
            try (Stream<Path> stored = Files.walk(home)) {
                stored.filter(file -> file.toString().contains(uuid)
                                && file.toString().endsWith(".parquet"))
                        .forEach(file -> files.add(location + "/data/" + file.getFileName()));
            }
            StoreClient store = StoreClient.of(loaded);
            assertThat(files).hasSizeGreaterThan(2);
            for (String file : files) {
                assertThat(store.get(node.http().uri(), file).statusCode())
                        .as(file)
                        .isEqualTo(200);
            }

            reserveForAnn(admin, "orders-before");

            assertThat(store.get(node.http().uri(), files.get(1)).statusCode()).isEqualTo(403);
        }
    }

    @Test
    void followsATopicThatWasRestoredWithoutItsRecords(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home)) {
            makeTopic(node);
            awaitRows(node, "orders", 3);
            node.http().delete("/admin/topics/orders");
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

            Await.untilAsserted(
                    "the table has the new name",
                    () -> assertThat(list(node))
                            .contains("\"name\":\"part\"", "\"rows\":3")
                            .doesNotContain("\"name\":\"orders\""));
        }
    }

    private static JsonObject awaitRows(HttpNode node, String table, int rows) {
        return Await.until(
                        table + " has " + rows + " rows",
                        Await.PATIENCE,
                        () -> node.http().get("/iceberg/v1/namespaces/topics/tables/" + table),
                        loaded -> loaded.body().contains("\"total-records\":\"" + rows + "\""))
                .json();
    }

    private static void reserveForAnn(Admin admin, String topic) throws Exception {
        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                        new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW))))
                .all()
                .get();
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
