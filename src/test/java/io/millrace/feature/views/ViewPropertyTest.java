package io.millrace.feature.views;

import static io.millrace.feature.views.ViewClient.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares views with a naive filter over what was written. {@code -Dseeds} sets the number of random histories. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ViewPropertyTest {
    private static final String SECRET = "4111-secret";
    private static final Map<String, Object> NO_RESET = Map.of("auto.offset.reset", "none");

    private final HttpNode node;
    private final ViewClient client;

    ViewPropertyTest(@TempDir Path dir) throws Exception {
        node = HttpNode.start(dir, "log.cleaner.backoff.ms", "50");
        client = new ViewClient(node.bootstrap(), Map.of());
    }

    @AfterAll
    void stop() {
        client.close();
        node.close();
    }

    static IntStream seeds() {
        return IntStream.range(0, Rounds.of("seeds", 2, 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @RequiresFeature("schemas")
    void filtersAndMasksFollowFieldsThroughSchemaEvolution(int seed) throws Exception {
        Random random = Seeds.random("view evolution", seed);
        String topic = "evolving" + seed;
        EvolvingSchema schema = new EvolvingSchema(seed % 2 == 0);
        client.createWithView(topic, "view.mask", "value except value.id");
        List<List<Integer>> written = new ArrayList<>();
        Map<String, Predicate<List<Integer>>> views = new HashMap<>(Map.of(topic + "-view", numbers -> true));

        for (int version = 0; version < 4; version++) {
            if (version > 0) {
                schema.evolve(random);
            }
            JsonArray records = new JsonArray();
            for (int count = 0; count < 6; count++) {
                List<Integer> numbers =
                        random.ints(schema.slotCount(), 0, 2).boxed().toList();
                records.add(new JsonObject().put("value", schema.value(written.size(), SECRET, numbers)));
                written.add(numbers);
            }
            var produced = node.http()
                    .postKafka(
                            "/topics/" + topic,
                            seed % 2 == 0 ? "avro" : "protobuf",
                            new JsonObject()
                                    .put("value_schema", schema.text())
                                    .put("records", records)
                                    .encode());
            assertThat(produced.status()).as(produced.body()).isEqualTo(200);
            int slot = random.nextBoolean() ? schema.slotCount() - 1 : random.nextInt(1, schema.slotCount());
            int wanted = random.nextInt(2);
            client.create(view(
                    topic + "-" + version,
                    topic,
                    "view.filter",
                    schema.anyPath(slot, random) + " == " + wanted,
                    "view.mask",
                    schema.anyPath(EvolvingSchema.SECRET, random)));
            views.put(
                    topic + "-" + version,
                    numbers -> (slot < numbers.size() ? numbers.get(slot) : schema.defaultOf(slot)) == wanted);
        }

        views.forEach((view, matches) -> assertThat(client.values(view))
                .as(view)
                .noneMatch(value -> value.contains(SECRET))
                .map(value -> new JsonObject(value).getInteger("id"))
                .isEqualTo(IntStream.range(0, written.size())
                        .filter(id -> matches.test(written.get(id)))
                        .boxed()
                        .toList()));
    }

    @Test
    @RequiresFeature("schemas")
    void aMaskedFieldStaysMaskedWhenItTakesAnAllowedName() throws Exception {
        client.createWithView("reused", "view.mask", "value except value.id, value.city");

        for (List<String> names : List.of(List.of("card", "id"), List.of("id", "old_id"))) {
            String schema = "syntax = \"proto3\"; message M { string %s = 1; string %s = 2; string city = 3; }"
                    .formatted(names.get(0), names.get(1));
            JsonObject value = JsonObject.of(names.get(0), SECRET, "city", "Oslo");
            node.http()
                    .postKafka(
                            "/topics/reused",
                            "protobuf",
                            JsonObject.of(
                                            "value_schema",
                                            schema,
                                            "records",
                                            JsonArray.of(JsonObject.of("value", value)))
                                    .encode());
        }

        assertThat(client.values("reused-view"))
                .hasSize(2)
                .allSatisfy(value -> assertThat(value).contains("Oslo").doesNotContain(SECRET));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aTableBuiltFromTheViewEqualsTheFilteredTableAcrossCompaction(int seed) throws Exception {
        Random random = Seeds.random("view compaction", seed);
        String topic = "compacted" + seed;
        client.create(new NewTopic(topic, 1, (short) 1)
                .configs(Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0")));
        client.create(view(
                topic + "-view",
                topic,
                "view.filter",
                "value.eu",
                "view.mask",
                "value.card",
                "view.tombstones.enable",
                "true"));
        Map<String, String> expected = new HashMap<>();
        Map<String, String> cache = new HashMap<>();

        for (int from = 0; from < 90; from += 30) {
            List<ProducerRecord<String, String>> records = new ArrayList<>();
            for (int offset = from; offset < from + 30; offset++) {
                String key = "k" + random.nextInt(12);
                int kind = random.nextInt(5);
                String json = new JsonObject()
                        .put("eu", kind > 2)
                        .put("n", offset)
                        .put("card", SECRET)
                        .encode();
                String value = kind == 1 ? SECRET : json; // The filter fails on plain text.
                records.add(new ProducerRecord<>(topic, key, kind == 0 ? null : value));
                expected.compute(key, (same, old) -> kind > 2 ? json.replace(SECRET, "***") : null);
            }
            client.produce(records, Map.of("compression.type", "snappy"));
            assertThat(update(cache, topic + "-view", from)).isEqualTo(expected);
        }
        Await.until("the topic is compacted", () -> client.values(topic).size() < 90);

        assertThat(update(new HashMap<>(), topic + "-view", 0)).isEqualTo(expected);
    }

    private Map<String, String> update(Map<String, String> table, String view, long from) {
        for (ConsumerRecord<String, String> record : client.read(view, 0, from, NO_RESET)) {
            assertThat(record.toString()).doesNotContain(SECRET);
            table.compute(record.key(), (key, old) -> record.value());
        }
        return table;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aConsumerThatResumesAfterItsLastRecordGetsEveryMatchAcrossRetention(int seed) throws Exception {
        Random random = Seeds.random("view retention", seed);
        String topic = "retained" + seed;
        client.createWithView(topic, "view.filter", ViewClient.EU);
        List<Long> expected = new ArrayList<>();
        List<Long> consumed = new ArrayList<>();

        for (long end = 10; end <= 50; end += 10) {
            List<ProducerRecord<String, String>> records = new ArrayList<>();
            for (long offset = end - 10; offset < end; offset++) {
                boolean matches = random.nextInt(10) == 0;
                records.add(ViewClient.record(topic, 0, matches ? "eu" : "us", "v"));
                if (matches) {
                    expected.add(offset);
                }
            }
            client.produce(records, Map.of());
            long firstUnread = consumed.size() < expected.size() ? expected.get(consumed.size()) : end;
            client.deleteBefore(topic, random.nextBoolean() ? firstUnread : random.nextLong(end - 10, firstUnread + 1));
            long committed = consumed.isEmpty() ? 0 : consumed.get(consumed.size() - 1) + 1;
            client.read(topic + "-view", 0, committed, NO_RESET).forEach(record -> consumed.add(record.offset()));
        }

        assertThat(consumed).isEqualTo(expected);
    }
}
