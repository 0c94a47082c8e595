package io.millrace.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.OAuthNode;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares plans with their outcome on one broker, for the routes whose plans do not depend on the shape of a log. */
@Tag("slow")
class RoutePlansTest {
    private static final String SCHEMA = "{'schema':'\\'string\\''}";

    private final HttpNode node;
    private final HttpProbe http;
    private final Plans plans;

    RoutePlansTest(@TempDir Path dir) throws IOException {
        node = HttpNode.startTestBroker(
                dir, "offsets.topic.num.partitions", "1", "share.coordinator.state.topic.num.partitions", "1");
        http = node.http();
        plans = new Plans(http);
        http.createTopic("orders", 1);
        http.produceNumbers("orders", 0, 5);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void brokerConfigs() {
        String broker = "/admin/brokers/1/configs";

        plans.verify(
                "PATCH /admin/cluster/configs",
                "{'configs':{'log.retention.ms':'1d'}}",
                broker,
                "losses",
                "unresponsive_brokers");
        plans.verify(
                "PATCH " + broker, "{'configs':{'log.retention.ms':'2d'}}", broker, "losses", "unresponsive_brokers");
        String reset = plans.verify(
                "PATCH " + broker, "{'configs':{'log.retention.ms':null}}", broker, "losses", "unresponsive_brokers");

        assertThat(reset).contains("\"after\":\"86400000\"");
    }

    @Test
    void groupsAndConsumers() {
        plans.send("POST /admin/groups/idle/reset", "{'topic':'orders','to':'earliest'}");
        http.postKafka("/consumers/busy", "", "{\"name\":\"reader\"}");

        plans.verify(
                "DELETE /admin/groups/idle",
                "",
                () -> http.get("/admin/groups/idle").status());
        String instance = "/consumers/busy/instances/reader";
        assertThat(http.delete(instance + "?dry_run=true").status()).isEqualTo(200);
        assertThat(http.delete(instance).status()).isEqualTo(204);

        assertThat(http.delete(instance).status()).isEqualTo(404);
    }

    @Test
    void mutes() {
        plans.send("POST /admin/alerts/mutes", "{'alert':'unassigned_partitions','subject':'gone','hours':1}");

        plans.verify(
                "DELETE /admin/alerts/mutes?alert=unassigned_partitions&subject=gone",
                "",
                () -> new JsonObject(plans.send("GET /admin/alerts", "")).getJsonArray("mutes"));
    }

    @Test
    void usersRolesAndAcls(@TempDir Path dir) throws IOException {
        try (OAuthNode guarded = new OAuthNode(dir)) {
            Plans root = asRoot(guarded);
            root.send("POST /admin/users", "{'name':'ann','password':'first-password'}");
            for (String principal : List.of("User:ann", "User:bob", "Role:ops")) {
                root.send(
                        "POST /admin/acls",
                        "{'acls':[{'resource_type':'TOPIC','resource_name':'other','operation':'READ','principal':'"
                                + principal + "'}]}");
            }

            root.verify("PATCH /admin/roles/ops", "{'add':['User:ann']}", () -> root.send("GET /admin/roles", ""));
            root.verify("DELETE /admin/roles/ops", "", () -> root.send("GET /admin/roles", ""));
            root.verify("DELETE /admin/acls?principal=User:bob", "", () -> root.send("GET /admin/acls", ""));
            root.verify("DELETE /admin/users/ann", "", () -> root.send("GET /admin/users", ""));
        }
    }

    private static Plans asRoot(OAuthNode node) {
        return new Plans(node.http(), List.of("Authorization", "Bearer " + OAuthNode.MINT.token("root", Map.of())));
    }

    @Test
    void aPlanDoesNotCoverLaterAcls(@TempDir Path dir) throws IOException {
        try (OAuthNode guarded = new OAuthNode(dir)) {
            Plans root = asRoot(guarded);
            root.send("POST /admin/users", "{'name':'ann','password':'first-password'}");
            String acl =
                    "{'acls':[{'resource_type':'TOPIC','resource_name':'%s','operation':'READ','principal':'%s'}]}";
            Map.of(
                            "DELETE /admin/roles/ops?",
                            "Role:ops",
                            "DELETE /admin/acls?principal=User:bob&",
                            "User:bob",
                            "DELETE /admin/users/ann?",
                            "User:ann")
                    .forEach((request, principal) -> {
                        root.send("POST /admin/acls", acl.formatted("first", principal));
                        String planId = new JsonObject(root.send(request + "dry_run=true", "")).getString("plan_id");
                        root.send("POST /admin/acls", acl.formatted("second", principal));
                        String before = root.send("GET /admin/acls", "");

                        assertThat(root.answer(request + "plan_id=" + planId, "")
                                        .status())
                                .as(request)
                                .isEqualTo(422);
                        assertThat(root.send("GET /admin/acls", "")).isEqualTo(before);
                    });
        }
    }

    @Test
    void credentials(@TempDir Path dir) throws IOException {
        try (OAuthNode guarded = new OAuthNode(dir)) {
            Plans root = asRoot(guarded);
            JsonObject token = new JsonObject(
                    root.send("POST /admin/tokens", "{'name':'shop','operations':['write'],'topics':['orders']}"));
            root.send("POST /admin/users", "{'name':'ann','password':'first-password'}");
            String basic = "Basic "
                    + Base64.getEncoder().encodeToString("ann:other-password".getBytes(StandardCharsets.UTF_8));

            root.verify("DELETE /admin/tokens/" + token.getString("id"), "", () -> root.send("GET /admin/tokens", ""));
            root.verify(
                    "POST /admin/users/ann/password",
                    "{'password':'other-password'}",
                    () -> guarded.http()
                            .send("GET", "/topics", "", "", "Authorization", basic)
                            .status());
        }
    }

    @Test
    @RequiresFeature("queues")
    void queues() {
        String receive = "POST /api/v1/topics/orders/queues/workers/receive?wait_ms=100";
        plans.send(receive, "");
        http.produceNumbers("orders", 5, 7);
        Await.until("a job is acquired", () -> plans.send(receive, "").contains("receipt"));
        String release = "POST /admin/groups/workers/shares/release";

        plans.verify(
                release,
                "{'topic':'orders','partition':0}",
                () -> plans.send(release + "?dry_run=true", "{'topic':'orders','partition':0}"));
    }

    @Test
    @RequiresFeature("schemas")
    void registry() {
        plans.verify("PUT /mode", "{'mode':'READONLY'}", "/mode");
        plans.verify("DELETE /mode", "", "/mode");
        plans.send("PUT /config", "{'compatibility':'NONE'}");
        plans.verify("DELETE /config", "", "/config");
        plans.send("POST /subjects/:.other:notes/versions", SCHEMA);
        plans.send("POST /subjects/notes/versions", SCHEMA);
        plans.send("PUT /config/notes", "{'compatibility':'NONE'}");
        plans.send("POST /subjects/notes/versions", SCHEMA.replace("string", "long"));
        plans.verify("DELETE /config/notes", "", "/config/notes");
        plans.verify("PUT /mode/notes", "{'mode':'READONLY'}", "/mode/notes");
        plans.verify("DELETE /mode/notes", "", "/mode/notes");
        plans.verify("DELETE /subjects/notes/versions/1", "", "/subjects/notes/versions");
        plans.verify("DELETE /subjects/:.other:notes", "", "/subjects/:.other:notes/versions");
        plans.verify(
                "DELETE /subjects/:.other:notes?permanent=true", "", "/subjects/:.other:notes/versions?deleted=true");
        plans.send("DELETE /contexts/.other?dry_run=true", "");
        plans.send("DELETE /contexts/.other", "");

        assertThat(http.get("/contexts").body()).doesNotContain("other");
    }

    @Test
    @RequiresFeature("schedules")
    void schedules() throws Exception {
        plans.send(
                "POST /admin/topics",
                "{'topic_name':'later','partitions_count':1,'configs':{'schedule.target':'orders'}}");
        Map<String, Object> settings = Map.of("bootstrap.servers", node.bootstrap());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (byte id : new byte[] {'a', 'b'}) {
                ProducerRecord<String, String> record = new ProducerRecord<>("later", "value");
                record.headers().add("deliver-after", new byte[] {'1', 'h'}).add("schedule-id", new byte[] {id});
                producer.send(record).get();
            }
        }
        Await.until("both records are pending", () -> pending() == 2);

        plans.verify("DELETE /admin/schedules/later/0/0", "", this::pending);
        plans.verify("DELETE /admin/schedules/later?id=b", "", this::pending);
    }

    private int pending() {
        HttpProbe.Answer answer = http.get("/admin/schedules/later");
        return answer.status() == 200 ? answer.json().getJsonArray("records").size() : -1;
    }

    @Test
    @RequiresFeature("iceberg")
    void tables() {
        String table = "/admin/tables/orders";
        plans.send("PATCH /admin/topics/orders/configs", "{'configs':{'table.enable':true,'table.max.lag.ms':1000}}");
        Await.until("the table has the records", () -> http.get(table).body().contains("\"rows\":5"));
        plans.send("PATCH /admin/topics/orders/configs", "{'configs':{'table.enable':false}}");

        plans.verify("DELETE " + table, "", () -> http.get(table).status(), "lag_ms", "lag_known");
    }

    @Test
    @RequiresFeature("resources")
    void resources() {
        String plan = plans.verify(
                "POST /admin/resources",
                "{'content':'topics: {orders: {partitions: 2}}'}",
                () -> http.get("/admin/topics/orders")
                        .json()
                        .getJsonArray("partitions")
                        .size(),
                "state",
                "applied",
                "changes");

        assertThat(plan).contains("partitions 1 -> 2");
        assertThat(http.get("/admin/topics/orders").json().getJsonArray("partitions"))
                .hasSize(2);
    }

    @Test
    @RequiresFeature("mirror")
    void mirrors(@TempDir Path dir) throws IOException {
        try (HttpNode source = HttpNode.start(dir)) {
            source.http().createTopic("copied", 1);
            source.http().produceNumbers("copied", 0, 5);
            String link = "/admin/mirrors/other";
            String promote = "POST " + link + "/promote";

            plans.verify(
                    "POST /admin/mirrors",
                    "{'name':'other','source':{'bootstrap.servers':'" + source.bootstrap() + "'}}",
                    () -> http.get(link).status());
            Await.until(
                    "the topic is mirrored",
                    () -> http.get("/topics/copied/partitions/0/offsets").body().contains("\"end_offset\":5"));
            String plan = plans.send(promote + "?dry_run=true", "{'now':true}");
            String promoted = plans.send(promote, "{'now':true}");
            plans.verify("DELETE " + link, "", () -> http.get(link).status());

            assertThat(new JsonObject(plan).getJsonObject("missing")).isEmpty();
            assertThat(http.get("/topics/copied/partitions/0/offsets").body()).contains("\"end_offset\":5");
            assertThat(new JsonObject(promoted).getJsonArray("promoted")).containsExactly("copied");
        }
    }

    @Test
    @RequiresFeature("testing")
    void testing() {
        String fault = "{'action':'delay','api':'Produce','topic':'orders','delay_ms':1}";
        Object id = new JsonObject(plans.send("POST /testing/faults", fault)).getValue("id");
        plans.send("POST /testing/faults", fault);

        plans.verify("DELETE /testing/faults/" + id, "", "/testing/faults", "active");
        assertThat(plans.verify("DELETE /testing/faults", "", "/testing/faults", "faults"))
                .containsOnlyOnce("delay_ms");
        plans.verify(
                "POST /testing/reset",
                "{'force':true}",
                () -> http.get("/admin/topics/orders").status());
    }
}
