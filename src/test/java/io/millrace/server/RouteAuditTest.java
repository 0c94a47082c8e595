package io.millrace.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Route;
import io.millrace.http.audit.HttpAudit;
import io.millrace.security.access.Caller;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.audit.AuditedCaller;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit log has each change over HTTP once, with its object. */
class RouteAuditTest {
    private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

    /** These produce, consume or only read. A resource file has an event for each of its changes instead. */
    private static final Pattern WITHOUT_EVENT = Pattern.compile("POST (/topics/\\{topic}(/partitions/.*)?"
            + "|/api/v1/.*(?<!redrive)|(/contexts/\\{context})?(/compatibility/.*|/subjects/\\{subject})"
            + "|/admin/reassignments/proposal|/admin/resources)|\\w+ /consumers/.*");

    private static final Pattern OF_THE_CLUSTER = Pattern.compile(
            "/admin/(cluster/.*|acls|alerts/test|backups|restore-hold|reassignments/replication-factor)|/config|/mode");

    private static final String BODY = """
            {"name": "it", "id": "it", "topic_name": "it", "alert": "it", "entity": {"user": "it"},
             "partitions": [{"topic": "it", "partition": 0}]}""";

    @Test
    void everyRouteThatChangesSomethingHasOneEventWithItsObject(@TempDir Path dir) throws Exception {
        BrokerConfig config = BrokerConfig.defaults()
                .with("listeners", "PLAINTEXT://127.0.0.1:0")
                .with("http.port", "0")
                .with("log.dirs", dir.toString());
        MillraceBroker node = MillraceBroker.start(config, SystemClock.INSTANCE);
        List<Route> routes = node.routes().routes();
        node.close();

        SoftAssertions.assertSoftly(all -> routes.stream()
                .filter(Route::isMutating)
                .forEach(route -> {
                    String name = route.method() + " " + route.path();
                    List<JsonObject> events = eventsOf(route, Map.of());
                    all.assertThat(eventsOf(route, Map.of("dry_run", "true")))
                            .as("dry run of %s", name)
                            .isEmpty();
                    all.assertThat(events)
                            .as(name)
                            .hasSize(WITHOUT_EVENT.matcher(name).matches() ? 0 : 1);
                    if (!OF_THE_CLUSTER.matcher(route.path()).matches()) {
                        events.forEach(event -> all.assertThat(objectOf(event))
                                .as("object of %s", name)
                                .isNotEmpty());
                    }
                }));
    }

    private static List<JsonObject> eventsOf(Route route, Map<String, String> query) {
        AuditLog log =
                new AuditLog(BrokerConfig.defaults().with("audit.to", "file").audit(), 1, "1", SystemClock.INSTANCE);
        Map<String, String> path = PARAMETER
                .matcher(route.path())
                .results()
                .collect(Collectors.toMap(found -> found.group(1), found -> "it"));
        JsonObject body = new JsonObject(BODY);
        if (!route.path().matches("/admin/(reassignments|elections)")) {
            body.remove("partitions");
        }
        new HttpAudit(log)
                .recordOutcome(
                        new AuditedCaller(new Caller("User:ann", "127.0.0.1"), "HTTP", false, ""),
                        route,
                        new ApiRequest(
                                route.method(),
                                route.path(),
                                path,
                                query,
                                Map.of(),
                                body.toBuffer(),
                                CallerPermissions.INTERNAL),
                        Future.succeededFuture(ApiReply.json(new JsonObject())));
        return log.fileQueue().orElseThrow().peekBatch().lines().stream()
                .map(line -> new JsonObject(new String(line, UTF_8)))
                .toList();
    }

    private static String objectOf(JsonObject event) {
        JsonObject object = event.containsKey("resources")
                ? event.getJsonArray("resources").getJsonObject(0)
                : event.getJsonObject("user", new JsonObject());
        return object.getString("name", "");
    }

    @Test
    void repeatedChangesAreLoggedInOrder(@TempDir Path dir) throws Exception {
        Path file = dir.resolve("audit.json");
        try (HttpNode node = HttpNode.start(dir.resolve("data"), "audit.file", file.toString(), "audit.to", "file")) {
            HttpProbe http = node.http();
            http.createTopic("orders", 1);
            http.produceNumbers("orders", 0, 5);
            String mute = "{\"alert\":\"lag\",\"subject\":\"billing\",\"hours\":1}";

            http.post("/admin/alerts/mutes", mute);
            http.delete("/admin/alerts/mutes?alert=lag&subject=billing");
            http.post("/admin/alerts/mutes", mute);
            http.post("/admin/groups/billing/reset?dry_run=true", "{\"topic\":\"orders\",\"to\":\"latest\"}");
            http.post("/admin/groups/billing/reset", "{\"topic\":\"orders\",\"to\":\"latest\"}");
            http.post("/admin/groups/billing/reset", "{\"topic\":\"orders\",\"to\":\"earliest\"}");

            Await.untilAsserted(
                    "the events",
                    () -> assertThat(Files.readAllLines(file).stream()
                                    .map(JsonObject::new)
                                    .filter(event -> event.containsKey("api"))
                                    .map(event -> event.getJsonObject("api").getString("operation") + " "
                                            + objectOf(event) + ": "
                                            + event.getJsonObject("unmapped").getString("detail", "")))
                            .containsExactly(
                                    "POST /admin/topics orders: ",
                                    "POST /admin/alerts/mutes lag: subject=billing, hours=1",
                                    "DELETE /admin/alerts/mutes lag: subject=billing",
                                    "POST /admin/alerts/mutes lag: subject=billing, hours=1",
                                    "POST /admin/groups/{group}/reset billing: topic=orders, to=latest, orders-0=5",
                                    "POST /admin/groups/{group}/reset billing: topic=orders, to=earliest, orders-0=0"));
        }
    }

    @Test
    @RequiresFeature("views")
    void omitsTheFilterOfAView(@TempDir Path dir) throws Exception {
        Path file = dir.resolve("audit.json");
        try (HttpNode node = HttpNode.start(dir.resolve("data"), "audit.file", file.toString(), "audit.to", "file");
                Admin admin = Clients.admin(node.bootstrap())) {
            node.http().createTopic("orders", 1);
            Map<String, String> configs = Map.of("view.of", "orders", "view.filter", "key_text == 'card-1'");

            admin.createTopics(List.of(new NewTopic("one", 1, (short) 1).configs(configs)))
                    .all()
                    .get();
            node.http()
                    .send(
                            "PATCH",
                            "/admin/topics/one/configs",
                            "application/json",
                            "{\"configs\":{\"view.filter\":\"key_text == 'card-2'\"}}");

            Await.untilAsserted(
                    "the events",
                    () -> assertThat(Files.readAllLines(file))
                            .filteredOn(event -> event.contains("view.filter"))
                            .hasSize(2)
                            .anyMatch(event -> event.contains("RemoveProtection")));
            assertThat(Files.readString(file)).doesNotContain("card-");
        }
    }
}
