package io.millrace.testkit;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A blocking HTTP client that validates each response against the OpenAPI document. Owned by one test thread. */
public final class HttpProbe {
    private static final Duration PATIENCE = Await.PATIENCE;

    /** All brokers of a build have the same document, so it is fetched once. */
    private static final AtomicReference<@Nullable OpenApiValidator> VALIDATOR = new AtomicReference<>();

    private final HttpClient client;
    private final boolean validates;
    private final String base;

    /** A client of the server at {@code base}, such as {@code http://127.0.0.1:8080}. */
    public HttpProbe(String base) {
        this(base, !Boolean.getBoolean("contract.record")); // Recording may run an older version.
    }

    private HttpProbe(String base, boolean validates) {
        this.validates = validates;
        this.base = base;
        this.client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    /** Returns a client for a server that is not a broker of this build, such as an older version or a test's own routes. */
    public static HttpProbe unvalidated(String base) {
        return new HttpProbe(base, false);
    }

    /** Where the server is. */
    public URI uri() {
        return URI.create(base);
    }

    /** An answer; its body as text. */
    public record Answer(int status, String mediaType, String body, HttpResponse<String> response) {
        public JsonObject json() {
            return new JsonObject(body);
        }

        public JsonArray array() {
            return new JsonArray(body);
        }

        /** Five digits of the problem; 0 for an answer that is none. */
        public int errorCode() {
            return mediaType.equals("application/problem+json") ? json().getInteger("error_code") : 0;
        }
    }

    public Answer get(String path) {
        return send("GET", path, "", "", "Accept", "*/*");
    }

    public Answer delete(String path) {
        return send("DELETE", path, "", "", "Accept", "*/*");
    }

    /** Sends plain JSON. */
    public Answer post(String path, String json) {
        return send("POST", path, "application/json", json, "Accept", "*/*");
    }

    /** Sends a body of a Kafka media type: with records in a format such as {@code binary}, or without records for no format. */
    public Answer postKafka(String path, String format, String json) {
        String subtype = format.isEmpty() ? "vnd.kafka.v2+json" : "vnd.kafka." + format + ".v2+json";
        return send("POST", path, "application/" + subtype, json, "Accept", "*/*");
    }

    /** Creates a topic that is not there yet, with as many replicas as topics have by default. */
    public void createTopic(String topic, int partitions) {
        create(new JsonObject().put("topic_name", topic).put("partitions_count", partitions));
    }

    /** Lets partition 0 of a topic continue without its lost log, and waits until it has a leader. */
    public void acceptLoss(String topic) {
        post(
                "/admin/elections",
                "{\"kind\":\"unclean\",\"partitions\":[{\"topic\":\"" + topic + "\",\"partition\":0}]}");
        Await.until(
                topic + "-0 has a leader",
                () -> get("/topics/" + topic + "/partitions/0/offsets").status() == 200);
    }

    /** Creates a topic that is not there yet. */
    public void createTopic(String topic, int partitions, int replicas) {
        create(new JsonObject()
                .put("topic_name", topic)
                .put("partitions_count", partitions)
                .put("replication_factor", replicas));
    }

    private void create(JsonObject topic) {
        Answer created = post("/admin/topics", topic.encode());
        if (created.status() != 201) {
            throw new AssertionError(topic.encode() + " was not created: " + created.body());
        }
    }

    /** Produces a record for each number, which is its key and its value. */
    public void produceNumbers(String topic, int fromInclusive, int toExclusive) {
        JsonArray records = new JsonArray();
        for (int number = fromInclusive; number < toExclusive; number++) {
            records.add(new JsonObject().put("key", number).put("value", number));
        }
        Answer answer = postKafka(
                "/topics/" + topic,
                "json",
                new JsonObject().put("records", records).encode());
        if (answer.body().contains("error_code")) {
            throw new AssertionError("not all was written: " + answer.body());
        }
    }

    /** Sends anything; {@code headers} are names and values in turn. */
    public Answer send(String method, String path, String mediaType, String body, String... headers) {
        return send(method, path, mediaType, body.getBytes(StandardCharsets.UTF_8), headers);
    }

    /** Sends a body of any encoding. */
    public Answer send(String method, String path, String mediaType, byte[] body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path))
                .timeout(PATIENCE)
                .method(method, body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        if (!mediaType.isEmpty()) {
            request.header("Content-Type", mediaType);
        }
        try {
            HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
            String type = response.headers().firstValue("Content-Type").orElse("");
            if (validates) {
                validate(response, type);
            }
            return new Answer(response.statusCode(), type, response.body(), response);
        } catch (IOException failure) {
            throw new AssertionError(method + " " + base + path + " was not answered", failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", interrupted);
        }
    }

    private void validate(HttpResponse<String> response, String mediaType) throws IOException, InterruptedException {
        HttpRequest request = response.request();
        String path = request.uri().getRawPath();
        // Health checks need no credentials, and also succeed before the document is served.
        if (VALIDATOR.get() == null && response.statusCode() < 300 && !path.matches("/(health|ready).*")) {
            HttpResponse<String> document = client.send(
                    HttpRequest.newBuilder(request, (name, value) -> name.matches("(?i)authorization|cookie"))
                            .uri(URI.create(base + "/openapi.json"))
                            .GET()
                            .build(),
                    BodyHandlers.ofString());
            if (document.statusCode() == 200) {
                VALIDATOR.set(new OpenApiValidator(document.body()));
            }
        }
        validator()
                .ifPresent(known ->
                        known.check(request.method(), path, response.statusCode(), mediaType, response.body()));
    }

    /** Returns the validator, once any probe has fetched the document. */
    public static Optional<OpenApiValidator> validator() {
        return Optional.ofNullable(VALIDATOR.get());
    }

    /** Commits an event of a group's stream. Repeats the request while the coordinator moves. */
    public void commitEvent(String topic, String group, String eventId) {
        String path = "/api/v1/topics/" + topic + "/groups/" + group + "/commit";
        Await.until(
                "the event is committed",
                Await.PATIENCE,
                () -> post(path, JsonObject.of("id", eventId).encode()),
                answer -> answer.status() == 200);
    }
}
