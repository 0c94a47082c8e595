package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ten alerts fire while brokers are killed, restarted and drained. A webhook gets each once, and its end only when its cause is gone. */
@Tag("slow")
@Tag("long")
@RequiresFeature("queues")
class AlertsAcrossRestartsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final List<String> TEN = List.of(
            "delivery-limit retriers",
            "disk_throttles_producers 3",
            "failed_jobs refusers",
            "failed_jobs retriers",
            "group_stalled stuck",
            "lag behind",
            "unassigned_partitions behind",
            "unassigned_partitions idle-1",
            "unassigned_partitions idle-2",
            "unassigned_partitions idle-3");

    private final List<JsonObject> posted = new CopyOnWriteArrayList<>();
    private final AtomicBoolean stuck = new AtomicBoolean(true);
    private final AtomicBoolean consuming = new AtomicBoolean(true);

    @Test
    void sendsEachAlertOnceAndResolvesItOnlyWhenItsCauseIsGone(@TempDir Path home) throws Exception {
        HttpServer webhook = webhook();
        Map<String, String> settings = Map.of(
                "alert.webhook.url", "http://127.0.0.1:" + webhook.getAddress().getPort(),
                // As the manual asks, this exceeds the duration of a restart, here on a busy machine.
                "alert.after.ms", "90000",
                "offsets.topic.num.partitions", "3",
                "share.coordinator.state.topic.num.partitions", "3",
                "group.alert.lag.records", "100",
                "group.alert.check.interval.ms", "1000",
                "group.alert.ownerless.ms", "15000",
                "group.alert.stalled.ms", "15000",
                "group.alert.clear.ms", "3000");
        try (FatJarCluster cluster = new FatJarCluster(home, 3, settings)) {
            cluster.start(1, 2, 3);
            HttpProbe http = new HttpProbe(cluster.node(1).http());
            causeAlerts(cluster, http);
            Thread consumer = Thread.ofPlatform().start(() -> consume(cluster.bootstrap()));
            try {
                Await.untilAsserted(
                        "all are sent", PATIENCE, () -> assertThat(raised()).containsAll(TEN));
                awaitConfirmed(http);

                disrupt(cluster, http);

                assertThat(resolved()).isEmpty();
                assertThat(raised()).containsExactlyInAnyOrderElementsOf(TEN);
                removeCauses(http);
                Await.untilAsserted(
                        "all are resolved",
                        PATIENCE,
                        () -> assertThat(resolved()).containsExactlyInAnyOrderElementsOf(TEN));
                assertThat(raised()).containsExactlyInAnyOrderElementsOf(TEN);
                assertThat(alerts().map(alert -> List.of(alert.getJsonObject("labels"), alert.getString("startsAt")))
                                .distinct())
                        .as("an alert keeps its labels and its start")
                        .hasSameSizeAs(TEN);
            } finally {
                consuming.set(false);
                consumer.join();
            }
        } finally {
            webhook.stop(0);
        }
    }

    private void disrupt(FatJarCluster cluster, HttpProbe http) throws Exception {
        int controller = http.get("/admin/cluster").json().getInteger("controller");
        cluster.node(controller).kill();
        assertListed(new HttpProbe(cluster.node(controller % 3 + 1).http()));
        cluster.start(controller);
        cluster.awaitInSync("orders");

        cluster.node(3).terminate(PATIENCE);
        cluster.start(3);
        assertListed(http);
        cluster.awaitInSync("orders");

        for (int node = 1; node <= 3; node++) {
            cluster.node(node).process().destroy();
        }
        for (int node = 1; node <= 3; node++) {
            cluster.node(node).kill();
        }
        cluster.start(1, 2, 3);
        assertListed(http);
        cluster.awaitInSync("orders");

        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            int drained = Await.until("the group has a coordinator", PATIENCE, () -> coordinator(admin), id -> id > 0);
            requireSuccess(http.post(
                    "/admin/cluster/shrink",
                    JsonObject.of("brokers", List.of(drained), "reduce_replicas", true)
                            .encode()));
            Await.until("the group has moved", PATIENCE, () -> coordinator(admin) != drained);
        }
        assertListed(http);
        awaitConfirmed(http);
    }

    private static int coordinator(Admin admin) throws Exception {
        return admin.describeConsumerGroups(List.of("stuck"))
                .all()
                .get()
                .get("stuck")
                .coordinator()
                .id();
    }

    private static void causeAlerts(FatJarCluster cluster, HttpProbe http) throws Exception {
        cluster.createTopics(Stream.of("orders", "backlog", "refusers", "retriers")
                .map(name -> new NewTopic(name, 1, (short) 3))
                .toArray(NewTopic[]::new));
        http.produceNumbers("orders", 0, 5);
        http.produceNumbers("backlog", 0, 200);
        Map.of("behind", "backlog", "idle-1", "orders", "idle-2", "orders", "idle-3", "orders")
                .forEach((group, topic) -> reset(http, group, topic, "earliest"));
        fail(http, "refusers", "reject", 1);
        fail(http, "retriers", "release", 5);
        long freeBytes = Files.getFileStore(cluster.node(3).logDir()).getUsableSpace();
        setMinFreeBytes(http, String.valueOf(freeBytes / 10 * 7));
        reset(http, "stuck", "orders", "earliest");
    }

    private void removeCauses(HttpProbe http) {
        stuck.set(false);
        reset(http, "behind", "backlog", "latest");
        reset(http, "idle-1", "orders", "latest");
        reset(http, "idle-2", "orders", "latest");
        requireSuccess(http.delete("/admin/groups/idle-3"));
        requireSuccess(http.post("/admin/dead-letters/dlq.queue.refusers/discard", "{\"all\":true}"));
        requireSuccess(http.post("/admin/dead-letters/dlq.queue.retriers/discard", "{\"all\":true}"));
        requireSuccess(http.delete("/admin/topics/retriers"));
        setMinFreeBytes(http, "1048576");
    }

    private static void reset(HttpProbe http, String group, String topic, String to) {
        String body = JsonObject.of("topic", topic, "to", to).encode();
        Await.untilAsserted(
                "the group is reset", () -> requireSuccess(http.post("/admin/groups/" + group + "/reset", body)));
    }

    private static void fail(HttpProbe http, String name, String action, int deliveries) {
        http.produceNumbers(name, 0, 1);
        String queue = "/api/v1/topics/" + name + "/queues/" + name + "/";
        for (int delivery = 0; delivery < deliveries; delivery++) {
            String receipt = Await.until(
                            "the record is delivered",
                            PATIENCE,
                            () -> http.post(queue + "receive", ""),
                            answer -> answer.body().contains("\"receipt\""))
                    .json()
                    .getJsonArray("records")
                    .getJsonObject(0)
                    .getString("receipt");
            JsonObject body = JsonObject.of("receipts", List.of(receipt));
            requireSuccess(http.post(queue + action, (deliveries > 1 ? body.put("delay_ms", 0) : body).encode()));
        }
    }

    private static void setMinFreeBytes(HttpProbe http, String bytes) {
        JsonObject body = JsonObject.of("configs", JsonObject.of("disk.min.free.bytes", bytes));
        requireSuccess(http.send("PATCH", "/admin/brokers/3/configs", "application/json", body.encode()));
    }

    private static void requireSuccess(HttpProbe.Answer answer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 299);
    }

    /** Stays in its group, and commits nothing while it is stuck. */
    private void consume(String bootstrap) {
        try (KafkaConsumer<String, String> consumer =
                Clients.consumer(bootstrap, Map.of("group.id", "stuck", "enable.auto.commit", false))) {
            consumer.subscribe(List.of("orders"));
            while (consuming.get()) {
                consumer.poll(Duration.ofMillis(500));
                if (!stuck.get()) {
                    consumer.commitAsync();
                }
            }
        }
    }

    private static void assertListed(HttpProbe http) {
        assertThat(listed(http).map(AlertsAcrossRestartsIT::name)).containsAll(TEN);
    }

    /** Waits until the new watchers have found every condition, and would have sent any notification that a move causes. */
    private static void awaitConfirmed(HttpProbe http) {
        Await.untilAsserted(
                "all are confirmed",
                PATIENCE,
                () -> assertThat(listed(http)
                                .filter(alert -> !alert.containsKey("stale"))
                                .map(AlertsAcrossRestartsIT::name))
                        .containsAll(TEN.subList(1, TEN.size())));
        Await.passing(Duration.ofSeconds(5));
    }

    private static Stream<JsonObject> listed(HttpProbe http) {
        return http.get("/admin/alerts").json().getJsonArray("alerts").stream().map(JsonObject.class::cast);
    }

    private static String name(JsonObject alert) {
        return alert.getString("name") + " " + alert.getValue("group", alert.getValue("broker"));
    }

    /** A broker of a busy machine can really be demoted. */
    private static boolean isOfInterest(JsonObject alert) {
        return !alert.getJsonObject("labels").getString("name").equals("broker_demoted");
    }

    private static Stream<JsonObject> alerts(JsonObject notification) {
        return notification.getJsonArray("alerts").stream().map(JsonObject.class::cast);
    }

    private Stream<JsonObject> alerts() {
        return posted.stream().flatMap(AlertsAcrossRestartsIT::alerts).filter(AlertsAcrossRestartsIT::isOfInterest);
    }

    /** A notification lists all alerts that are firing, and its text only those that it raises. */
    private List<String> raised() {
        return posted.stream()
                .flatMap(notification -> {
                    Set<String> lines =
                            Set.copyOf(notification.getString("text").lines().toList());
                    return alerts(notification)
                            .filter(alert ->
                                    lines.contains(alert.getJsonObject("labels").getString("severity") + ": "
                                            + alert.getJsonObject("annotations").getString("summary")));
                })
                .filter(AlertsAcrossRestartsIT::isOfInterest)
                .map(alert -> name(alert.getJsonObject("labels")))
                .toList();
    }

    private List<String> resolved() {
        return alerts().filter(alert -> alert.getString("status").equals("resolved"))
                .map(alert -> name(alert.getJsonObject("labels")))
                .toList();
    }

    private HttpServer webhook() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            posted.add(new JsonObject(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        return server;
    }
}
