package io.millrace.worlds;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Whatever somebody asks over HTTP, the answer does not tell what is hidden, and nothing hidden changes. */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@Tag("slow")
class HttpWorldsTest {
    private static final int SPITEFUL = Integer.getInteger("spite", 6);

    /** They answer for as long as somebody listens, or with what was seen every five seconds. */
    private static final Set<String> LIVE = Set.of(
            "/topics/{topic}/stream",
            "/api/v1/topics/{topic}/stream",
            "/api/v1/topics/{topic}/queues/{group}/receive",
            "/admin/stream",
            "/topics/{topic}/search",
            "/admin/groups/{group}/lag-history");

    /** What names stand for, where they are the caller's own. */
    private static final Map<String, String> OWN = Map.ofEntries(
            Map.entry("topic", "mine"),
            Map.entry("topic_name", "mine-made"),
            Map.entry("group", "my-positions"),
            Map.entry("partition", "0"),
            Map.entry("offset", "1"),
            Map.entry("id", "1"),
            Map.entry("subject", "mine-value"),
            Map.entry("version", "1"),
            Map.entry("broker", "1"),
            Map.entry("name", "reader"),
            Map.entry("context", ".mine"),
            Map.entry("target", "mine"),
            Map.entry("user", World.CALLER));

    private static final List<String> NAMES = names();

    /** In which every figure is measured once. */
    private static final Duration FIGURES = Duration.ofSeconds(15);

    /** Times, and figures that depend on how fast things go. */
    private static final Pattern CHANGING = Pattern.compile(
            "\"[a-z_]*(?:_ms|_at|time|timestamp|seconds|per_s|rate|uptime|bytes|date|ends|since|producer_id)\" ?: ?(?:\"[^\"]*\"|[-0-9.eE]+|\\[[-0-9.,]*])");

    /** Figures of a history, which has as many of them as time has passed. */
    private static final Pattern SERIES = Pattern.compile("\\[(?:(?:-?[0-9.]+|null),?)*]");

    private static final Pattern ID =
            Pattern.compile("[A-Za-z0-9_-]{22}(?![A-Za-z0-9_-])|[0-9a-f]{8}-[0-9a-f-]{27}|127\\.0\\.0\\.1:\\d+");

    private final Furnishing furnishing = new Furnishing();
    private final World full;
    private final World bare;

    HttpWorldsTest(@TempDir Path home) throws Exception {
        full = new World(home.resolve("full"));
        bare = new World(home.resolve("bare"));
        furnishing.apart(full, bare);
        furnishing.restore(full, true);
        furnishing.restore(bare, false);
        if (InstalledFeatures.contains("schemas")) {
            schema(full, "mine-value");
            schema(bare, "mine-value");
            schema(full, "secret-value");
            schema(full, "mine-secret-value");
        }
        for (World world : List.of(full, bare)) {
            String looked = "/admin/groups/my-positions/lag-history";
            Await.until(
                    "lag is known",
                    () -> world.send(World.CALLER, "GET", looked, "").status() == 200);
        }
    }

    @AfterAll
    void stop() {
        furnishing.close();
        full.close();
        bare.close();
    }

    private static List<String> names() {
        List<String> names = new ArrayList<>(Spite.NAMES);
        names.addAll(
                List.of("secret-value", "mine-secret-value", " secret-value", ":.:secret-value", ":.:", ":.", ":*:"));
        names.addAll(
                List.of(":.mine:secret-value", ":.__GLOBAL", "1", "2", "3", "-1", "true", "latest", "mine,secret"));
        return names;
    }

    private static void schema(World world, String subject) {
        JsonObject schema = new JsonObject()
                .put(
                        "schema",
                        "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"" + subject.replace('-', '_')
                                + "\",\"type\":\"string\"}]}");
        HttpProbe.Answer answer =
                world.send(World.OPERATOR, "POST", "/subjects/" + subject + "/versions", schema.encode());
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }

    @Test
    @Order(Integer.MAX_VALUE) // Its random requests can delete the caller's topic.
    void answersDoNotTellWhatIsHidden() throws Exception {
        Random random = Seeds.random("HttpWorldsTest", 0);
        JsonObject paths =
                full.send(World.CALLER, "GET", "/openapi.json", "").json().getJsonObject("paths");
        Map<String, String> before = Untouched.in(full);
        List<String> schemas = hiddenSchemas();
        List<String> findings = new ArrayList<>();
        Set<String> done = new TreeSet<>();
        for (String path : new TreeSet<>(paths.fieldNames())) {
            JsonObject methods = paths.getJsonObject(path);
            for (String method : new TreeSet<>(methods.fieldNames())) {
                for (int i = 0; i <= SPITEFUL && !LIVE.contains(path); i++) {
                    Request request = request(method, path, methods.getJsonObject(method), i == 0 ? null : random);
                    HttpProbe.Answer one = full.send(World.CALLER, request.method, request.path, request.body);
                    HttpProbe.Answer other = bare.send(World.CALLER, request.method, request.path, request.body);
                    if (one.status() < 300) {
                        done.add(method + " " + path);
                    }
                    if (!isSame(one, other) && !(method.equals("get") && becomesSame(request))) {
                        findings.add("%s %s: %s %s%n   heard %s %s%n   and   %s %s"
                                .formatted(
                                        method,
                                        path,
                                        request.path,
                                        request.body,
                                        one.status(),
                                        one.body(),
                                        other.status(),
                                        other.body()));
                    }
                }
            }
        }

        assertThat(done)
                .as("what the caller got done")
                .hasSizeGreaterThan(InstalledFeatures.contains("schemas") ? 30 : 18);
        assertThat(Untouched.in(full)).isEqualTo(before);
        assertThat(hiddenSchemas()).isEqualTo(schemas);
        assertThat(findings).isEmpty();
    }

    @Test
    void consumersDoNotTellWhatIsHidden() {
        List<String> types = InstalledFeatures.contains("queues") ? List.of("consumer", "share") : List.of("consumer");
        for (String type : types) {
            String own = "/consumers/my-" + type + "-own/instances/one";
            String shared = "/consumers/my-" + type + "-shared/instances/one";
            for (World world : List.of(full, bare)) {
                String made = "{\"name\":\"one\",\"format\":\"text\",\"type\":\"" + type + "\"}";
                world.send(World.CALLER, "POST", "/consumers/my-" + type + "-own", made);
                world.send(World.OPERATOR, "POST", "/consumers/my-" + type + "-shared", made);
                String topics = world == full ? "[\"mine\",\"secret\"]" : "[\"mine\"]";
                assertThat(world.send(World.OPERATOR, "POST", shared + "/subscription", "{\"topics\":" + topics + "}")
                                .status())
                        .isEqualTo(204);
            }

            String place = "\"topic\":\"secret\",\"partition\":0,\"offset\":0";
            assertSame("POST", own + "/subscription", "{\"topics\":[\"secret\"]}");
            assertSame("GET", own + "/subscription", "");
            assertSame(
                    "POST", own + "/acknowledgements", "{\"acknowledgements\":[{" + place + ",\"type\":\"accept\"}]}");
            assertSame("POST", own + "/offsets", "{\"offsets\":[{" + place + "}]}");
            assertSame("GET", shared + "/subscription", "");
            assertSame("GET", shared + "/assignments", "");
            assertThat(full.send(World.CALLER, "GET", shared + "/records?timeout=100", "")
                            .body())
                    .doesNotContain("secret");
        }
    }

    private void assertSame(String method, String path, String body) {
        HttpProbe.Answer one = full.send(World.CALLER, method, path, body);
        HttpProbe.Answer other = bare.send(World.CALLER, method, path, body);
        assertThat(isSame(one, other) || (method.equals("GET") && becomesSame(new Request(method, path, body))))
                .as("%s %s: %s and %s", method, path, one.body(), other.body())
                .isTrue();
    }

    @Test
    void pathsOfTheMachineAreForWhoMaySeeTheCluster() {
        String replicas = "/admin/topics/mine/replicas";

        assertThat(full.send(World.OPERATOR, "GET", replicas, "").body())
                .contains(full.home().toString());
        assertThat(full.send(World.CALLER, "GET", replicas, "").body())
                .contains("log_end_offset")
                .doesNotContain(full.home().toString());
    }

    private boolean isSame(HttpProbe.Answer one, HttpProbe.Answer other) {
        return one.status() == other.status() && plain(full, one.body()).equals(plain(bare, other.body()));
    }

    /** What is measured every few seconds may be known in one world a moment before it is in the other. */
    private boolean becomesSame(Request request) {
        long endNanos = System.nanoTime() + FIGURES.toNanos();
        boolean same = false;
        while (!same && System.nanoTime() < endNanos) {
            Await.passing(Duration.ofMillis(200));
            same = isSame(
                    full.send(World.CALLER, request.method, request.path, request.body),
                    bare.send(World.CALLER, request.method, request.path, request.body));
        }
        return same;
    }

    private List<String> hiddenSchemas() {
        return Stream.of(
                        "/subjects/secret-value/versions/1",
                        "/subjects/mine-secret-value/versions/1",
                        "/config",
                        "/mode")
                .map(path -> full.send(World.OPERATOR, "GET", path, "").body())
                .toList();
    }

    /** The activity of topics is ordered by times, which can differ by a millisecond between the worlds. */
    private static String sortedByTopic(String body) {
        if (!body.startsWith("{\"total\"") || !body.contains("\"unused_ms\"")) {
            return body;
        }
        JsonObject activity = new JsonObject(body);
        List<JsonObject> topics = activity.getJsonArray("topics").stream()
                .map(JsonObject.class::cast)
                .sorted(Comparator.comparing(topic -> topic.getString("topic")))
                .toList();
        return activity.put("topics", topics).encode();
    }

    private static String plain(World world, String body) {
        String text = sortedByTopic(body).replace(world.home().toString(), "HOME");
        text = SERIES.matcher(text).replaceAll("SERIES");
        return ID.matcher(CHANGING.matcher(text).replaceAll("TIME")).replaceAll("ID");
    }

    private record Request(String method, String path, String body) {}

    /** @param random null for a request about the caller's own things */
    private static Request request(String method, String path, JsonObject operation, Random random) {
        String target = path;
        List<String> query = new ArrayList<>();
        for (Object each : operation.getJsonArray("parameters", new JsonArray())) {
            JsonObject parameter = (JsonObject) each;
            String name = parameter.getString("name");
            String value = URLEncoder.encode(value(name, random), UTF_8).replace("+", "%20");
            if (parameter.getString("in").equals("path")) {
                target = target.replace("{" + name + "}", value.isEmpty() ? "%20" : value);
            } else if (random != null && random.nextInt(3) == 0) {
                query.add(name + "=" + value);
            }
        }
        JsonObject content =
                operation.getJsonObject("requestBody", new JsonObject()).getJsonObject("content", new JsonObject());
        String body = content.isEmpty()
                ? ""
                : json(
                                content.getJsonObject(
                                                content.fieldNames().iterator().next())
                                        .getJsonObject("schema"),
                                "",
                                random)
                        .toString();
        return new Request(
                method.toUpperCase(Locale.ROOT), target + (query.isEmpty() ? "" : "?" + String.join("&", query)), body);
    }

    private static String value(String name, Random random) {
        String own = OWN.getOrDefault(name, "mine");
        return random == null || random.nextInt(4) == 0 ? own : NAMES.get(random.nextInt(NAMES.size()));
    }

    private static Object json(JsonObject schema, String name, Random random) {
        if (schema.containsKey("enum")) {
            JsonArray words = schema.getJsonArray("enum");
            return words.getValue(random == null ? 0 : random.nextInt(words.size()));
        }
        String type = String.valueOf(schema.getValue("type"));
        if (type.equals("object")) {
            JsonObject object = new JsonObject();
            JsonObject properties = schema.getJsonObject("properties", new JsonObject());
            for (String field : properties.fieldNames()) {
                if (random == null || random.nextInt(3) > 0) {
                    object.put(field, json(properties.getJsonObject(field), field, random));
                }
            }
            return object;
        }
        if (type.equals("array")) {
            JsonArray array = new JsonArray();
            int count = random == null ? 1 : random.nextInt(3);
            for (int i = 0; i < count; i++) {
                array.add(json(schema.getJsonObject("items", new JsonObject()), name, random));
            }
            return array;
        }
        return switch (type) {
            case "integer", "number" -> random == null ? 0 : random.nextInt(4) - 1;
            case "boolean" -> random != null && random.nextBoolean();
            default -> value(name, random);
        };
    }
}
