package io.millrace.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches that are long enough for wide reads, on a broker that no client writes to. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ParallelSearchTest {
    private static final int PARTITIONS = 12;
    private static final int RECORDS = 60_000;

    private final HttpNode node;

    ParallelSearchTest(@TempDir Path dir) throws Exception {
        node = HttpNode.start(dir);
        produceOrders(node);
    }

    private static void produceOrders(HttpNode node) throws Exception {
        node.http().createTopic("orders", PARTITIONS);
        Random random = Seeds.random("ParallelSearchTest", 0);
        List<Future<?>> sent = new ArrayList<>();
        long startMs = System.currentTimeMillis();
        try (KafkaProducer<String, String> producer =
                Clients.producer(node.bootstrap(), Map.of("batch.size", 300_000, "linger.ms", 100))) {
            for (int id = 0; id < RECORDS; id++) {
                JsonObject value = JsonObject.of("id", id, "note", "x".repeat(random.nextInt(600)));
                if (id == RECORDS / 2) {
                    value.put("rare", true);
                }
                sent.add(producer.send(new ProducerRecord<>(
                        "orders", random.nextInt(PARTITIONS), startMs + id, null, value.encode())));
            }
        }
        for (Future<?> each : sent) {
            each.get();
        }
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private static String search(String filter) {
        return "/topics/orders/search?filter=" + URLEncoder.encode(filter, StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"oldest,1", "oldest,7", "oldest,997", "newest,1", "newest,7", "newest,997"})
    void findsEachMatchOnceAndInOrder(String order, int step) {
        List<Integer> expected = new ArrayList<>(
                IntStream.range(0, RECORDS).filter(id -> id % step == 0).boxed().toList());
        if (order.equals("newest")) {
            Collections.reverse(expected);
        }

        String lines = node.http()
                .get(search("value.id % " + step + " == 0") + "&export=true&order=" + order)
                .body();

        assertThat(ids(lines)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"oldest,0,1", "newest,59999,-1"})
    void aLimitSelectsTheFirstMatchesAlsoIfMoreWaitThanFitInMemory(String order, int first, int step) {
        String lines = node.http()
                .get("/topics/orders/search?export=true&limit=9000&order=" + order)
                .body();

        assertThat(ids(lines))
                .isEqualTo(IntStream.iterate(first, id -> id + step)
                        .limit(9_000)
                        .boxed()
                        .toList());
    }

    /** The limit has room for two searches, but only if the paused one has dropped its wide read. */
    @ParameterizedTest
    @CsvSource({"oldest,0,1", "newest,59999,-1"})
    void releasesMemoryWhileItsClientIsPausedAndContinuesInOrder(String order, int first, int step, @TempDir Path dir)
            throws Exception {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        try (HttpNode small = HttpNode.start(dir, "http.max.buffered.bytes", Integer.toString(10 << 20))) {
            produceOrders(small);
            URI export = small.http().uri().resolve("/topics/orders/search?export=true&order=" + order);
            HttpURLConnection connection = (HttpURLConnection) export.toURL().openConnection();
            connection.setRequestProperty("Accept", "*/*");
            try (InputStream body = connection.getInputStream()) {
                lines.write(body.readNBytes(10 << 20));
                Await.until(
                        "another search is admitted",
                        () -> small.http()
                                        .get("/topics/orders/search?export=true&limit=1")
                                        .status()
                                == 200);
                body.transferTo(lines);
            }
        }

        assertThat(ids(lines.toString(StandardCharsets.UTF_8)))
                .isEqualTo(IntStream.iterate(first, id -> id + step)
                        .limit(RECORDS)
                        .boxed()
                        .toList());
    }

    @Test
    void keepsTheOrderOfRecordsOfWhichOnlyAFewFitInMemory() throws Exception {
        node.http().createTopic("large", PARTITIONS);
        int count = 3 * PARTITIONS;
        long startMs = System.currentTimeMillis();
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            for (int id = 0; id < count; id++) {
                String value =
                        JsonObject.of("id", id, "note", "x".repeat(800_000)).encode();
                producer.send(new ProducerRecord<>("large", id * 5 % PARTITIONS, startMs + id, null, value))
                        .get();
            }
        }
        String export = "/topics/large/search?export=true";

        assertThat(ids(node.http().get(export + "&order=newest&limit=10").body()))
                .isEqualTo(IntStream.range(0, 10)
                        .mapToObj(rank -> count - 1 - rank)
                        .toList());
        assertThat(ids(node.http().get(export + "&order=oldest").body()))
                .isEqualTo(IntStream.range(0, count).boxed().toList());
    }

    /** The matches of the last run are found early, and exceed the memory for waiting matches. */
    @Test
    void findsAndCountsEachRecordOnceInPartitionsThatWereWrittenInTurn() throws Exception {
        node.http().createTopic("turns", PARTITIONS);
        int run = RECORDS / PARTITIONS;
        long startMs = System.currentTimeMillis();
        List<Future<?>> sent = new ArrayList<>();
        try (KafkaProducer<String, String> producer =
                Clients.producer(node.bootstrap(), Map.of("batch.size", 300_000, "linger.ms", 100))) {
            for (int id = 0; id < RECORDS; id++) {
                String value = JsonObject.of("id", id, "note", "x".repeat(600)).encode();
                sent.add(producer.send(new ProducerRecord<>("turns", id / run, startMs + id, null, value)));
            }
        }
        for (Future<?> each : sent) {
            each.get();
        }
        int dense = RECORDS - 2 * run;
        List<Integer> expected = IntStream.range(0, RECORDS)
                .filter(id -> id % 997 == 0 || (id >= dense && id % run > 2_000))
                .boxed()
                .toList();
        String path = search("value.id %% 997 == 0 || (value.id >= %s && value.id %% %s > 2000)".formatted(dense, run))
                        .replace("/orders/", "/turns/")
                + "&order=oldest";

        assertThat(ids(node.http().get(path + "&export=true").body())).isEqualTo(expected);
        try (EventStream events = new EventStream(node.http().uri() + path + "&limit=10000", "")) {
            assertThat(events.take("done", 1).get(0).fields().getMap())
                    .containsEntry("records", RECORDS)
                    .containsEntry("matches", expected.size());
        }
    }

    private static List<Integer> ids(String lines) {
        return lines.lines()
                .map(line -> new JsonObject(line).getJsonObject("value").getInteger("id"))
                .toList();
    }

    @Test
    void countsTheFailuresOfAllLanesAndKnowsAFieldThatOneHasSeen() {
        try (EventStream events = new EventStream(node.http().uri() + search("value.rare == true"), "")) {
            JsonObject done = events.take("done", 1).get(0).fields();

            assertThat(done.getMap())
                    .containsEntry("records", RECORDS)
                    .containsEntry("matches", 1)
                    .containsEntry("failed", RECORDS - 1);
            assertThat(done.encode()).doesNotContain("No record had");
        }
    }
}
