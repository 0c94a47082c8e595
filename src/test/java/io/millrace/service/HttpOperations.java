package io.millrace.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Uses the admin API, the application API and the REST proxy. */
record HttpOperations(HttpProbe http) implements Operations {
    private static final String PROXY_JSON = "application/vnd.kafka.v2+json";

    @Override
    public Verdict createTopic(String name, int partitions, int replicas, Map<String, String> configs, boolean dryRun) {
        JsonObject topic = JsonObject.of(
                "topic_name", name, "partitions_count", partitions, "replication_factor", replicas, "configs", configs);
        return verdict(http.post("/admin/topics?dry_run=" + dryRun, topic.encode()));
    }

    @Override
    public Verdict addPartitions(String topic, int count, boolean dryRun) {
        return verdict(http.post(
                "/admin/topics/" + segment(topic) + "/partitions?dry_run=" + dryRun,
                JsonObject.of("count", count).encode()));
    }

    @Override
    public Verdict deleteTopic(String name) {
        return verdict(http.delete("/admin/topics/" + segment(name)));
    }

    @Override
    public Verdict alterTopicConfig(String topic, String key, @Nullable String value) {
        return alter("/admin/topics/" + segment(topic), key, value);
    }

    @Override
    public Verdict alterGroupConfig(String group, String key, @Nullable String value) {
        return alter("/admin/groups/" + segment(group), key, value);
    }

    private Verdict alter(String resource, String key, @Nullable String value) {
        JsonObject change = JsonObject.of("configs", new JsonObject().put(key, value));
        return verdict(http.send("PATCH", resource + "/configs", "application/json", change.encode()));
    }

    @Override
    public Verdict produce(
            String topic, int partition, long timestampMs, byte @Nullable [] key, byte @Nullable [] value) {
        JsonObject record = JsonObject.of("partition", partition, "timestamp", timestampMs)
                .put("key_base64", base64(key))
                .put("value_base64", base64(value));
        return verdict(http.post(
                "/api/v1/topics/" + segment(topic) + "/batch?allow_expired=true",
                JsonObject.of("records", JsonArray.of(record)).encode()));
    }

    @Override
    public Verdict commit(String group, String topic, int partition, long offset, String metadata) {
        Answer created = http.send(
                "POST", "/consumers/" + segment(group), PROXY_JSON, "{\"name\":\"one\",\"enable.auto.commit\":false}");
        if (!verdict(created).accepted()) {
            return verdict(created);
        }
        String consumer = "/consumers/" + segment(group) + "/instances/one";
        JsonObject committed =
                JsonObject.of("topic", topic, "partition", partition, "offset", offset, "metadata", metadata);
        Answer answer = http.send(
                "POST",
                consumer + "/offsets",
                PROXY_JSON,
                JsonObject.of("offsets", JsonArray.of(committed)).encode());
        assertThat(http.delete(consumer).status()).isEqualTo(204);
        return verdict(answer);
    }

    @Override
    public Verdict reset(String group, String topic, int partition, String target, long number) {
        JsonObject reset = JsonObject.of("topic", topic, "partitions", JsonArray.of(partition), "to", target);
        if (target.equals("offset") || target.equals("timestamp")) {
            reset.put(target, number);
        }
        return verdict(http.post("/admin/groups/" + segment(group) + "/reset", reset.encode()));
    }

    @Override
    public Verdict deleteGroup(String group) {
        return verdict(http.delete("/admin/groups/" + segment(group)));
    }

    private static @Nullable String base64(byte @Nullable [] bytes) {
        return bytes == null ? null : Base64.getEncoder().encodeToString(bytes);
    }

    private static String segment(String name) {
        return URLEncoder.encode(name, UTF_8).replace("+", "%20");
    }

    private static Verdict verdict(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(500);
        return new Verdict(answer.status() < 300, answer.body());
    }
}
