package io.millrace.feature.search;

import io.millrace.feature.search.ModelTopic.Row;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.EventStream.Event;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds search, export and copy against a plain filter over all records. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class ReaderPropertyTest {
    private static final int QUERIES = 8;

    private final HttpNode node;
    private final HttpProbe http;
    private final Copies copies;
    private int targets;

    ReaderPropertyTest(@TempDir Path dir) throws Exception {
        node = HttpNode.start(dir, "log.cleaner.backoff.ms", "50");
        http = node.http();
        copies = new Copies(http);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    /** The parameters of a request, and the records that they mean. */
    private record Query(String text, Predicate<Row> selects, boolean uncommitted, boolean newest) {
        Query and(String parameter, Predicate<Row> condition) {
            return new Query(text + "&" + parameter, selects.and(condition), uncommitted, newest);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void searchExportAndCopyReturnWhatAPlainFilterSelects(int seed) throws Exception {
        Random random = Seeds.random("readers", seed);
        String name = "source" + seed;
        if (seed >= 2) {
            http.createTopic(name, ModelTopic.PARTITIONS);
            http.produceNumbers(name, 0, 100);
            http.delete("/admin/topics/" + name);
        }
        try (ModelTopic topic = new ModelTopic(node, name, random)) {
            topic.fill(10);
            if (seed % 2 == 1) {
                topic.compact();
            }
            if (seed == 1 || seed == 2) {
                topic.write("open");
            }
            for (int checked = 0; checked < QUERIES; ) {
                List<Row> rows = topic.rows();
                SoftAssertions softly = new SoftAssertions();
                check(softly, name, rows, query(random, topic.startMs), random);
                if (rows.size() == topic.rows().size()) { // Otherwise the cleaner had not finished.
                    softly.assertAll();
                    checked++;
                }
            }
        }
    }

    private static Query query(Random random, long startMs) {
        boolean newest = random.nextInt(3) == 0;
        Query query = new Query(newest ? "order=newest" : "order=oldest", row -> true, random.nextInt(3) == 0, newest);
        if (query.uncommitted()) {
            query = query.and("isolation=read_uncommitted", row -> true);
        }
        long fromMs = startMs + random.nextInt(ModelTopic.TIME_SPAN_MS / 2);
        long toMs = fromMs + random.nextInt(ModelTopic.TIME_SPAN_MS);
        int offset = random.nextInt(40);
        query = switch (random.nextInt(3)) {
            case 0 -> query.and("from=timestamp:" + fromMs, row -> row.timestampMs() >= fromMs);
            case 1 -> query.and("from=offset:" + offset, row -> row.offset() >= offset);
            default -> query;
        };
        query = switch (random.nextInt(3)) {
            case 0 -> query.and("to=timestamp:" + toMs, row -> row.timestampMs() < toMs);
            case 1 -> query.and("to=offset:" + 3 * offset, row -> row.offset() < 3L * offset);
            default -> query;
        };
        if (random.nextInt(4) == 0) {
            query = query.and("partitions=0,2", row -> row.partition() != 1);
        }
        if (random.nextInt(4) == 0) {
            query = query.and("key=k1", row -> row.key().contains("k1"));
        }
        if (random.nextInt(3) == 0) {
            query = query.and(filter("(value.n < 50) || (value.n > 100)"), row -> row.n() < 50 || row.n() > 100);
        }
        if (random.nextInt(3) == 0) {
            query = query.and(filter("partition != 0"), row -> row.partition() != 0);
        }
        return query;
    }

    private static String filter(String expression) {
        return "filter=" + URLEncoder.encode(expression, StandardCharsets.UTF_8);
    }

    private void check(SoftAssertions softly, String topic, List<Row> rows, Query query, Random random) {
        List<Row> selected = rows.stream().filter(query.selects()).toList();
        List<Row> expected = selected.stream()
                .filter(row -> query.uncommitted() || mark(row.state()).isEmpty())
                .toList();
        List<String> lines =
                expected.stream().map(row -> row.n() + mark(row.state())).toList();
        boolean withheld = !query.uncommitted()
                && selected.stream().anyMatch(row -> row.state().equals("open"));

        List<Event> events = search(topic, query, random);
        softly.assertThat(events.stream()
                        .filter(event -> event.name().equals("match"))
                        .map(Event::fields)
                        .map(match ->
                                line(new JsonObject(match.getJsonObject("value").getString("text")), match)))
                .as("search %s", query.text())
                .containsExactlyInAnyOrderElementsOf(lines);

        List<JsonObject> exported = copies.export(topic, query.text());
        softly.assertThat(exported.stream()
                        .filter(line -> !line.containsKey("error"))
                        .map(line -> line(line.getJsonObject("value"), line)))
                .as("export %s", query.text())
                .containsExactlyInAnyOrderElementsOf(lines);
        if (withheld) {
            softly.assertThat(events.get(events.size() - 1).fields().encode()).contains("open transaction");
            softly.assertThat(exported.toString()).contains("open transaction");
        } else if (rows.stream().noneMatch(row -> row.state().equals("open"))) {
            softly.assertThat(exported).noneMatch(line -> line.containsKey("error"));
        }
        checkCopy(softly, topic, query, expected, random);
    }

    private static String mark(String state) {
        return state.equals("aborted") || state.equals("open") ? " " + state : "";
    }

    private static String line(JsonObject value, JsonObject record) {
        return value.getInteger("n") + mark(record.getString("transaction_state", ""));
    }

    /** Searches in pages, each of which resumes after the one before. */
    private List<Event> search(String topic, Query query, Random random) {
        List<Event> events = new ArrayList<>();
        String id = "";
        int limit = 0;
        do {
            limit += 1 + random.nextInt(150);
            String url = http.uri() + "/topics/" + topic + "/search?limit=" + limit + "&" + query.text();
            try (EventStream stream = new EventStream(url, id)) {
                events.addAll(stream.toEnd());
            }
            id = events.get(events.size() - 1).id();
        } while (events.get(events.size() - 1).fields().getString("reason").equals("limit"));
        return events;
    }

    private void checkCopy(SoftAssertions softly, String topic, Query query, List<Row> expected, Random random) {
        String target = "target" + targets++;
        boolean keepsPartition = random.nextBoolean();
        http.createTopic(target, keepsPartition ? ModelTopic.PARTITIONS : 1 + random.nextInt(4));
        String request = "target=" + target + "&keep_time=true&keep_partition=" + keepsPartition + "&" + query.text();

        Event plan = copies.run(topic, request + "&dry_run=true", "");
        // The client can have missed the latest events, and the broker may still be writing for the cut connection.
        List<String> ids = copies.cut(topic, request + "&rate=" + (20 + random.nextInt(60)), plan.id());
        Event done = copies.run(topic, request + "&rate=" + 400 * random.nextInt(2), ids.get(random.nextInt(2)));

        softly.assertThat(List.of(Copies.sent(plan), Copies.sent(done))).containsOnly((long) expected.size());
        List<JsonObject> stored = copies.export(target, "");
        softly.assertThat(stored.stream().map(record -> copied(record, keepsPartition)))
                .as("copy %s", request)
                .containsExactlyInAnyOrderElementsOf(expected.stream()
                        .map(row -> "%s %s %s %s%s"
                                .formatted(
                                        keepsPartition ? row.partition() : -1,
                                        row.timestampMs(),
                                        row.key(),
                                        row.n(),
                                        mark(row.state())))
                        .toList());
        for (int partition = 0; keepsPartition && partition < ModelTopic.PARTITIONS; partition++) {
            softly.assertThat(copies.export(target, "partitions=" + partition).stream()
                            .map(record -> record.getJsonObject("value").getInteger("n"))
                            .toList())
                    .isSortedAccordingTo(query.newest() ? Comparator.reverseOrder() : Comparator.naturalOrder());
        }
    }

    private static String copied(JsonObject record, boolean keepsPartition) {
        return "%s %s %s %s%s"
                .formatted(
                        keepsPartition ? record.getInteger("partition") : -1,
                        record.getLong("timestamp"),
                        record.getString("key"),
                        record.getJsonObject("value").getInteger("n"),
                        record.getJsonArray("headers").isEmpty()
                                ? ""
                                : " "
                                        + record.getJsonArray("headers")
                                                .getJsonObject(0)
                                                .getString("value"));
    }
}
