package io.millrace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RegistryProbe;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The commands and notices that a developer meets, against one broker. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApplicationToolsTest {

    private final HttpNode node;
    private final HttpProbe http;
    private CapturedConsole last = new CapturedConsole("");

    ApplicationToolsTest(@TempDir Path dir) throws IOException {
        node = HttpNode.start(
                dir,
                "auto.create.topics.enable",
                "false",
                "offsets.topic.num.partitions",
                "1",
                "group.initial.rebalance.delay.ms",
                "0",
                "group.alert.check.interval.ms",
                "200");
        http = node.http();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private int run(String commandLine) {
        last = new CapturedConsole("");
        return last.runner().run((commandLine + " -b " + node.bootstrap()).split(" "));
    }

    private List<String> lines(String commandLine) {
        assertThat(run(commandLine)).as(last.err()).isZero();
        return last.out().lines().toList();
    }

    private void create(String topic) {
        http.createTopic(topic, 1);
        lines("produce " + topic + " {\"n\":1} {\"n\":2} {\"n\":3}");
    }

    @Test
    void consumeFiltersSeveralTopics() {
        create("a");
        create("b");

        assertThat(lines("consume a b --filter value.n==2 --print topic"))
                .containsExactlyInAnyOrder("a\t{\"n\":2}", "b\t{\"n\":2}");
        assertThat(run("consume a --filter value.m==2")).isEqualTo(ExitCode.FAILED);
        assertThat(last.err()).contains("value.m");
        assertThat(run("consume a --filter value.n==")).isEqualTo(ExitCode.USAGE);
        assertThat(run("consume a typo --group g")).isEqualTo(ExitCode.FAILED);
        assertThat(run("consume a --group g --filter offset/0==1")).isEqualTo(ExitCode.FAILED);
        assertThat(lines("consume a --group g --filter value.n>1 -n 1")).containsExactly("{\"n\":2}");
        assertThat(lines("consume a,b --group g")).hasSize(4);
    }

    @Test
    void anOffsetThatLooksLikeATimestampGetsAQuestion() {
        create("timed");

        assertThat(run("group reset-offsets late --topic timed --to 1767225600000 --execute"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(last.err()).contains("2026-01-01T00:00:00Z? Reset to that timestamp");
        assertThat(run("group reset-offsets late --topic timed --to 2026-01-01T00:00:00Z"))
                .isZero();
        assertThat(run("consume timed --from 1767225600")).isEqualTo(ExitCode.FAILED);
        assertThat(last.err()).contains("@1767225600000");
        assertThat(run("group reset-offsets late --topic timed --to 2147483647"))
                .isZero();
    }

    @Test
    void aLagCheckIsNoRead() {
        create("unread");
        lines("group reset-offsets idle --topic unread --to earliest --execute");

        assertThat(lines("group list --lag")).anyMatch(line -> line.matches("idle .* 3"));

        create("later");
        Await.until(
                "the traffic is sampled",
                () -> http.get("/admin/topics/later/activity").json().getValue("last_write_ms") != null);
        assertThat(http.get("/admin/topics/unread/activity").json().getMap()).containsEntry("last_read_ms", null);
    }

    @Test
    void theDeletionPlanNamesGroupsAndProducers() throws Exception {
        http.createTopic("used", 1);
        try (var producer = Clients.producer(node.bootstrap(), Map.of("client.id", "shop"));
                var consumer = Clients.consumer(
                        node.bootstrap(), Map.of("group.id", "billing", "auto.offset.reset", "earliest"))) {
            producer.send(new ProducerRecord<>("used", "v")).get();
            consumer.subscribe(List.of("used"));
            Await.until("the group is listed", () -> {
                consumer.poll(Duration.ofMillis(50));
                return http.get("/admin/topics/used/groups").body().contains("\"members\":1");
            });

            assertThat(run("topic delete used --http " + http.uri())).isEqualTo(ExitCode.FAILED);

            assertThat(last.err())
                    .contains("billing (1 member)", "shop (User:ANONYMOUS")
                    .doesNotContain("Not all");
        }
    }

    @Test
    void aMissingTopicRaisesANoticeUntilItIsCreated() {
        try (var consumer = Clients.consumer(node.bootstrap(), Map.of("client.id", "patient"))) {
            assertThat(consumer.partitionsFor("absent")).isEmpty();
        }

        assertThat(http.get("/admin/alerts").json().getJsonArray("notices").encode())
                .contains("missing_topic", "absent", "patient", "auto.create.topics.enable");
        http.createTopic("absent", 1);
        assertThat(http.get("/admin/alerts").body()).doesNotContain("absent");
    }

    @Test
    @RequiresFeature("schemas")
    void aDecimalStringIsNeverStoredAsAnotherNumber() {
        http.createTopic("prices", 1);
        new RegistryProbe(http)
                .register(
                        "prices-value",
                        RegistryProbe.record(
                                "p", "{\"type\":\"bytes\",\"logicalType\":\"decimal\",\"precision\":10,\"scale\":2}"));
        String records = "\"records\":[{\"value\":{\"p\":\"19.9\"}}]}";

        assertThat(http.postKafka("/topics/prices", "avro", "{" + records).body())
                .contains("ambiguous", "8258309.69");
        http.postKafka("/topics/prices", "avro", "{\"json_notation\":\"plain\"," + records);
        lines("produce prices {\"p\":\"19.9\"} --encode --http " + http.uri());

        assertThat(lines("consume prices --decode --filter value.p>19 --http " + http.uri()))
                .containsExactly("{\"p\":19.90}", "{\"p\":19.90}");
        run("consume prices --filter value.p>19");
        assertThat(last.err()).contains("--decode");
    }

    @Test
    @RequiresFeature("schemas")
    void theRegistryImportsNamesWithHyphens() {
        RegistryProbe registry = new RegistryProbe(http);
        String schema = """
    {"type": "record", "name": "Envelope", "namespace": "db-1.order-lines", "fields": [
      {"name": "before", "type": ["null", {"type": "record", "name": "Row-1", "fields": [{"name": "line-id", "type": "int"}]}]},
      {"name": "after", "type": ["null", "Row-1"]}]}""";
        assertThat(registry.tryRegister("cdc-value", schema).body()).contains("validateNewSchemas");

        registry.send("PUT", "/mode/imported", "{\"mode\":\"IMPORT\"}");
        registry.send(
                "POST",
                "/subjects/imported/versions",
                JsonObject.of("schema", schema, "id", 700, "version", 1).encode());
        registry.send("PUT", "/mode/imported", "{\"mode\":\"READWRITE\"}");
        registry.send("PUT", "/config/cdc-value", "{\"validateNewSchemas\":false}");

        assertThat(registry.register("imported", schema)).isEqualTo(700);
        assertThat(registry.register("cdc-value", schema)).isEqualTo(700);
        assertThat(registry.register("cdc-value", schema.replace("\"int\"", "\"long\"")))
                .isGreaterThan(700);
        assertThat(registry.get("/subjects/cdc-value/versions/latest/schema?format=example")
                        .body())
                .contains("{\"line-id\":0}");
    }
}
