package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.http.Endpoint;
import io.millrace.http.Route;
import io.millrace.http.json.SchemaGenerator;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InstalledFeatures;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls every route of the route table on each of three nodes. Each topic partition, group and transaction is on one node, so two of the
 * three calls have to be forwarded, and all three must respond alike. A new route is covered without a change here; it gets further
 * than its validation once its names are in {@link #NAMES}.
 */
@Tag("slow")
class EveryRouteOnEveryNodeTest {
    private static final String SCHEMA = "{\"type\":\"string\"}";
    private static final List<String> GROUPS = List.of("billing", "workers", "idle");
    private static final Set<String> ENDLESS =
            Set.of("/admin/stream", "/topics/{topic}/stream", "/api/v1/topics/{topic}/stream");

    /** Values of path parameters and of required body fields. */
    private static final Map<String, Object> NAMES = Map.ofEntries(
            Map.entry("topic", "orders"),
            Map.entry("table", "orders"),
            Map.entry("target", "copies"),
            Map.entry("topics", new JsonArray().add("orders")),
            Map.entry("partition", 0),
            Map.entry("offset", 0),
            Map.entry("broker", 2),
            Map.entry("count", 4),
            Map.entry("name", "reader"),
            Map.entry("id", 1),
            Map.entry("subject", "notes-value"),
            Map.entry("version", "latest"),
            Map.entry("schema", SCHEMA),
            Map.entry("context", ".other"),
            Map.entry("namespace", "topics"),
            Map.entry("alert", "lag"),
            Map.entry("mode", "READWRITE"),
            Map.entry(
                    "partitions",
                    new JsonArray().add(new JsonObject().put("topic", "orders").put("partition", 0))),
            Map.entry("offsets", new JsonArray().add(0)),
            Map.entry("to", "earliest"),
            Map.entry("configs", new JsonObject()),
            Map.entry("records", new JsonArray().add(new JsonObject().put("value", 1))));

    private final HttpClient client = HttpClient.newHttpClient();

    /** What must not depend on the node: the status, the error code, and the top-level fields. */
    private record Shape(int status, Object errorCode, Set<String> fields) {}

    private record Response(Shape shape, String body) {}

    @Test
    void everyNodeRespondsAlike(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(
                dir, "share.coordinator.state.topic.num.partitions", "3", "group.initial.rebalance.delay.ms", "0")) {
            prepare(nodes);
            List<Endpoint> endpoints = Stream.<Endpoint>concat(
                            nodes.routes().routes().stream(), nodes.routes().streams().stream())
                    .sorted(Comparator.comparing(EveryRouteOnEveryNodeTest::changes))
                    .toList();
            Set<String> succeeded = new TreeSet<>();

            for (Endpoint endpoint : endpoints) {
                for (String group : endpoint.path().contains("{group}") ? GROUPS : GROUPS.subList(0, 1)) {
                    String name = endpoint.method() + " " + endpoint.path();
                    // Repeated, because a node may lag behind the change that the previous route made.
                    List<Response> responses = Await.until(
                            "all nodes agree on " + name + " for group " + group,
                            Await.PATIENCE,
                            () -> callEveryNode(nodes, endpoint, group),
                            EveryRouteOnEveryNodeTest::agree);
                    if (responses.get(0).shape().status() < 300) {
                        succeeded.add(name);
                    }
                }
            }

            assertThat(succeeded).contains("GET /admin/transactions/{id}").hasSizeGreaterThan(endpoints.size() / 2);
            if (InstalledFeatures.contains("queues")) {
                assertThat(succeeded).contains("GET /admin/groups/{group}/shares", "GET /admin/dead-letters/{topic}");
            }
            if (InstalledFeatures.contains("iceberg")) {
                assertThat(succeeded).contains("GET /iceberg/v1/namespaces/{namespace}/tables/{table}");
            }
        }
    }

    private static boolean changes(Endpoint endpoint) {
        return !Set.of("GET", "HEAD").contains(endpoint.method().name());
    }

    private static boolean agree(List<Response> responses) {
        return responses.stream().map(Response::shape).distinct().count() == 1
                && responses.get(0).shape().status() < 500;
    }

    private static void prepare(ThreeHttpNodes nodes) throws Exception {
        HttpProbe http = nodes.http(0);
        nodes.createTopic("orders", 3, 1);
        nodes.createTopic("copies", 1, 1);
        nodes.createTopic("dlq.orders", 3, 1);
        configure(http, "dlq.orders", "errors.deadletterqueue.group.enable");
        http.produceNumbers("orders", 0, 30);
        configure(http, "orders", "table.enable");
        Map<String, Object> transactional = Map.of("bootstrap.servers", nodes.bootstrap(), "transactional.id", "1");
        try (var producer = new KafkaProducer<>(transactional, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("copies", "value")).get();
            producer.commitTransaction();
        }
        Await.until(
                "a group has committed offsets",
                () -> http.post("/admin/groups/idle/reset", "{\"to\":\"earliest\",\"topic\":\"orders\"}")
                                .status()
                        == 200);
        if (InstalledFeatures.contains("schemas")) {
            Await.until("a schema is registered", () -> registerSchema(http) == 200);
        }
        for (String group : InstalledFeatures.contains("queues") ? List.of("billing", "workers") : List.of("billing")) {
            Await.until("group " + group + " has a member", () -> {
                subscribe(http, group);
                http.get("/consumers/" + group + "/instances/reader/records?timeout=100");
                return http.get("/admin/groups/" + group + "/watch").body().contains("\"member\"");
            });
        }
        Await.until(
                "the group has a lag history",
                () -> http.get("/admin/groups/idle/lag-history").status() == 200);
        if (InstalledFeatures.contains("iceberg")) {
            Await.until(
                    "the table exists", () -> http.get("/admin/tables/orders").status() == 200);
        }
    }

    private static void configure(HttpProbe http, String topic, String flag) {
        String body = new JsonObject()
                .put("configs", new JsonObject().put(flag, "true"))
                .encode();
        assertThat(http.send("PATCH", "/admin/topics/" + topic + "/configs", "application/json", body)
                        .status())
                .isEqualTo(200);
    }

    private static int registerSchema(HttpProbe http) {
        return http.post(
                        "/subjects/notes-value/versions",
                        new JsonObject().put("schema", SCHEMA).encode())
                .status();
    }

    private static void subscribe(HttpProbe http, String group) {
        JsonObject consumer = new JsonObject().put("name", "reader").put("format", "json");
        http.postKafka(
                "/consumers/" + group,
                "",
                (group.equals("workers") ? consumer.put("type", "share") : consumer).encode());
        http.postKafka("/consumers/" + group + "/instances/reader/subscription", "", "{\"topics\":[\"orders\"]}");
    }

    private List<Response> callEveryNode(ThreeHttpNodes nodes, Endpoint endpoint, String group) throws Exception {
        List<Response> responses = new ArrayList<>();
        for (HttpProbe node : nodes.http) {
            // What the call on the node before has deleted is created again.
            if (changes(endpoint) && endpoint.path().contains("/instances/{name}") && !group.equals("idle")) {
                subscribe(nodes.http(0), group);
            } else if (changes(endpoint) && endpoint.path().contains("{subject}")) {
                registerSchema(nodes.http(0));
            }
            responses.add(call(node.uri(), endpoint, group));
        }
        return responses;
    }

    private Response call(URI node, Endpoint endpoint, String group) throws IOException, InterruptedException {
        String path = Endpoint.PARAMETER
                .matcher(endpoint.path().replace("/dead-letters/{topic}", "/dead-letters/dlq.orders"))
                .replaceAll(parameter -> value(parameter.group(1), group).toString())
                .replace("*", "x");
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node + path + query(endpoint)))
                .timeout(Await.PATIENCE);
        if (endpoint instanceof Route route && !route.spec().requests().isEmpty()) {
            JsonObject schema =
                    new SchemaGenerator().request(route.spec().requests().get(0).shape(), false);
            request.header("Content-Type", "application/json")
                    .method(route.method().name(), HttpRequest.BodyPublishers.ofString(body(schema, group)));
        } else {
            request.method(endpoint.method().name(), HttpRequest.BodyPublishers.noBody());
        }
        HttpResponse<InputStream> response = client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream in = response.body()) {
            String body =
                    ENDLESS.contains(endpoint.path()) ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            String mediaType = response.headers().firstValue("Content-Type").orElse("");
            HttpProbe.validator()
                    .orElseThrow()
                    .check(endpoint.method().name(), path, response.statusCode(), mediaType, body);
            boolean isObject = body.startsWith("{") && mediaType.endsWith("json");
            JsonObject json = isObject ? new JsonObject(body) : new JsonObject();
            Shape shape =
                    new Shape(response.statusCode(), json.getValue("error_code", ""), new TreeSet<>(json.fieldNames()));
            return new Response(shape, body.substring(0, Math.min(200, body.length())));
        }
    }

    private static Object value(String name, String group) {
        return name.equals("group") ? group : NAMES.getOrDefault(name, "x");
    }

    private static String query(Endpoint endpoint) {
        Set<String> known = endpoint instanceof Route route ? route.query() : Set.of();
        return Stream.of("dry_run=true", "timeout=10", "wait_ms=10", "topics=orders")
                .filter(parameter -> known.contains(parameter.substring(0, parameter.indexOf('='))))
                .collect(Collectors.joining("&", "?", ""));
    }

    private static String body(JsonObject schema, String group) {
        JsonObject body = new JsonObject();
        schema.getJsonArray("required", new JsonArray())
                .forEach(field -> body.put((String) field, value((String) field, group)));
        return body.encode();
    }
}
