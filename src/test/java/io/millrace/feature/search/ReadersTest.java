package io.millrace.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.search.ModelTopic.Row;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonArray;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams, copies, {@code consume} and hot keys on topics with transactions, late timestamps and predecessors. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ReadersTest {
    private final HttpNode node;
    private final HttpProbe http;
    private final Copies copies;
    private final ModelTopic mixed;
    private final List<Row> rows;

    ReadersTest(@TempDir Path dir) throws Exception {
        node = HttpNode.start(dir);
        http = node.http();
        copies = new Copies(http);
        mixed = new ModelTopic(node, "mixed", Seeds.random("streams and consume", 0));
        mixed.fill(5);
        mixed.write("open");
        rows = mixed.rows();
    }

    @AfterAll
    void stop() {
        mixed.close();
        node.close();
    }

    private ChildProcess consume(String option) throws Exception {
        try (ChildProcess command = InProcessCommand.run("consume", "mixed", "-b", node.bootstrap(), option)) {
            assertThat(command.awaitExit(Await.PATIENCE)).as(command.story()).isZero();
            return command;
        }
    }

    private static boolean isCommitted(Row row) {
        return row.state().isEmpty() || row.state().equals("committed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/topics", "/api/v1/topics"})
    void aStreamSelectsByTimestampAndSendsUncommittedRecordsOnlyMarked(String route) {
        long fromMs = mixed.startMs + ModelTopic.TIME_SPAN_MS / 2;
        for (boolean uncommitted : List.of(false, true)) {
            List<String> expected = rows.stream()
                    .filter(row -> row.partition() == 0 && row.timestampMs() >= fromMs)
                    .filter(row -> uncommitted || isCommitted(row))
                    .map(row -> row.offset() + (uncommitted ? row.state() : ""))
                    .toList();
            String query = "?partition=0&from=timestamp:" + fromMs + (uncommitted ? "&isolation=read_uncommitted" : "");

            try (EventStream stream = new EventStream(http.uri() + route + "/mixed/stream" + query, "")) {
                assertThat(stream.take("message", expected.size()))
                        .extracting(event -> event.fields().getLong("offset")
                                + event.fields().getString("transaction_state", ""))
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void consumeSelectsByTimestampAndPrintsUncommittedRecordsOnlyMarked() throws Exception {
        long fromMs = mixed.startMs + ModelTopic.TIME_SPAN_MS / 2;

        ChildProcess committed = consume("--from=@" + fromMs);
        ChildProcess all = consume("--read-uncommitted");

        assertThat(committed.stdout().lines())
                .containsExactlyInAnyOrderElementsOf(rows.stream()
                        .filter(row -> isCommitted(row) && row.timestampMs() >= fromMs)
                        .map(row -> "{\"n\":" + row.n() + "}")
                        .toList());
        assertThat(committed.stderr()).contains("open transaction");
        assertThat(all.stdout().lines())
                .containsExactlyInAnyOrderElementsOf(rows.stream()
                        .map(row -> (isCommitted(row) ? "" : "[" + row.state() + "]\t") + "{\"n\":" + row.n() + "}")
                        .toList());
    }

    @Test
    void aStreamTakesOverAGroupOnlyOnRequest() {
        String name = "taken";
        http.createTopic(name, 1);
        http.produceNumbers(name, 0, 3);
        http.post("/admin/groups/" + name + "/reset", "{\"topic\":\"" + name + "\",\"to\":\"earliest\"}");
        String path = "/api/v1/topics/" + name + "/stream?group=" + name;

        assertThat(http.get(path).body()).contains("take_over=true").doesNotContain("\"offset\"");

        try (EventStream stream = new EventStream(http.uri() + path + "&take_over=true", "")) {
            assertThat(stream.take("message", 3)).hasSize(3);
        }
    }

    @Test
    void everyRouteRecognizesAnEventIdOfARecreatedTopic() {
        http.createTopic("again", 1);
        http.createTopic("again-copy", 1);
        http.produceNumbers("again", 0, 2);
        String stream = http.uri() + "/topics/again/stream?from=earliest";
        String streamId;
        String searchId;
        try (EventStream events = new EventStream(stream, "");
                EventStream search = new EventStream(http.uri() + "/topics/again/search", "")) {
            streamId = events.take("message", 2).get(1).id();
            searchId = search.next().id();
        }
        String copyId = copies.run("again", "target=again-copy", "").id();

        http.delete("/admin/topics/again");
        http.createTopic("again", 1);
        http.produceNumbers("again", 0, 5);

        try (EventStream events = new EventStream(stream, streamId)) {
            assertThat(events.take("message", 1).get(0).fields().getLong("offset"))
                    .isZero();
        }
        assertThat(http.send("GET", "/topics/again/search", "", "", "Last-Event-ID", searchId)
                        .body())
                .contains("recreated");
        assertThat(http.send("POST", "/topics/again/send?target=again-copy", "", "", "Last-Event-ID", copyId)
                        .body())
                .contains("recreated");
    }

    @Test
    void aRateLimitedCopyReportsProgressAndSendsEverything() {
        http.createTopic("slow", 1);
        http.createTopic("slow-copy", 2);
        http.produceNumbers("slow", 0, 30);

        try (EventStream stream = copies.start("slow", "target=slow-copy&rate=15", "")) {
            assertThat(stream.toEnd().stream().map(Copies::sent).distinct().toList())
                    .hasSizeGreaterThan(2)
                    .endsWith(30L);
        }
        assertThat(copies.export("slow-copy", "")).hasSize(30);
    }

    @Test
    void aDryRunChecksTheTarget() {
        http.createTopic("narrow", 1);

        assertThat(copies.run("mixed", "target=narrow&keep_partition=true&dry_run=true", "")
                        .fields()
                        .getString("message"))
                .contains("does not exist");
    }

    @Test
    void keysThatOccurOnceAreNotHot() {
        http.createTopic("unique", 1);
        String records = IntStream.range(0, 5_000)
                .mapToObj(n -> "{\"key\":" + (n < 4_997 ? n : -1) + "}")
                .collect(Collectors.joining(","));
        http.postKafka("/topics/unique", "json", "{\"records\":[" + records + "]}");

        JsonArray keys =
                http.get("/admin/topics/unique/partitions/0/keys").json().getJsonArray("keys");

        assertThat(keys).hasSize(1);
        assertThat(keys.getJsonObject(0).getLong("records")).isEqualTo(3);
    }
}
