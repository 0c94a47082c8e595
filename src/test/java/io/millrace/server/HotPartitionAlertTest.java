package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HotPartitionAlertTest {
    private static final String KEY = "customer-4711";
    private static final String HOT = "{\"key\":\"" + KEY + "\",\"value\":1},";
    private static final String RECORDS = "{\"records\":[" + HOT.repeat(3) + "{\"key\":\"other\",\"value\":1}]}";

    private final List<String> notifications = new CopyOnWriteArrayList<>();

    @Test
    void namesTheKeysOnlyToUsersWhoMayReadTheTopic(@TempDir Path dir) throws Exception {
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            notifications.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(
                        dir,
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found",
                        "true",
                        "alert.hot.partition.bytes.per.second",
                        "1",
                        "alert.after.ms",
                        "0",
                        "group.alert.check.interval.ms",
                        "300",
                        "alert.webhook.url",
                        "http://127.0.0.1:" + webhook.getAddress().getPort());
                Admin admin = Clients.admin(nodes.bootstrap())) {
            nodes.createTopic("orders", 3, 1);

            for (HttpProbe http : nodes.http) {
                JsonObject alert = awaitAlert(http, found -> found.containsKey("keys"));
                JsonObject top = alert.getJsonArray("keys").getJsonObject(0);
                assertThat(top.getString("key")).contains(KEY);
                assertThat(top.getDouble("share")).isEqualTo(0.75);
                assertThat(alert.getInteger("partition")).isOne();
                assertThat(alert.getString("message")).contains("orders-1", "75%", "would not spread");
            }
            awaitAlert(nodes.http(0), found -> notifications.toString().contains("hot_partition"));
            assertThat(notifications.toString()).doesNotContain(KEY);

            admin.createAcls(List.of(acl(AclOperation.WRITE, AclPermissionType.ALLOW)))
                    .all()
                    .get();
            for (HttpProbe http : nodes.http) {
                assertThat(awaitAlert(http, found -> true).encode()).doesNotContain(KEY, "key_base64");
            }

            admin.createAcls(List.of(acl(AclOperation.DESCRIBE, AclPermissionType.DENY)))
                    .all()
                    .get();
            assertThat(nodes.http(0).get("/admin/alerts").body()).doesNotContain("orders");
        } finally {
            webhook.stop(0);
        }
    }

    /** Keeps the partition hot while it waits. */
    private static JsonObject awaitAlert(HttpProbe http, Predicate<JsonObject> wanted) {
        JsonObject[] found = new JsonObject[1];
        Await.slowlyUntil("the alert is raised", Await.PATIENCE, () -> {
            assertThat(http.postKafka("/topics/orders/partitions/1", "json", RECORDS)
                            .status())
                    .isEqualTo(200);
            Optional<JsonObject> alert = http.get("/admin/alerts").json().getJsonArray("alerts").stream()
                    .map(JsonObject.class::cast)
                    .filter(each -> each.getString("name").equals("hot_partition"))
                    .filter(wanted)
                    .findFirst();
            alert.ifPresent(each -> found[0] = each);
            return alert.isPresent();
        });
        return found[0];
    }

    private static AclBinding acl(AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, permission));
    }
}
