package io.millrace.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the list of messages works with: fields, tables, time, records that go on to another topic, and those of the broker itself. */
@TestInstance(Lifecycle.PER_CLASS)
class HttpWorkbenchTest {
    private static final String EIGHT_BYTES = "AAAAAAAAAAs="; // 11 as an integer, which is no text "11".
    private static final String ODD_BYTES = "/wB/DQo=";

    private final Path dir;
    private HttpNode node;
    private HttpProbe http = new HttpProbe("");

    HttpWorkbenchTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @BeforeAll
    void start() throws Exception {
        node = HttpNode.start(dir.resolve("node"));
        http = node.http();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private void produce(String topic, String format, String records) {
        Answer answer = http.postKafka("/topics/" + topic, format, "{\"records\":[" + records + "]}");
        assertThat(answer.body()).contains("offset").doesNotContain("error_code");
    }

    private static List<JsonObject> events(Answer stream, String name) {
        return stream.body()
                .lines()
                .filter(line -> line.startsWith("data: "))
                .map(line -> new JsonObject(line.substring(6)))
                .filter(event -> event.containsKey("offset") == name.equals("match"))
                .toList();
    }

    private static JsonObject last(Answer stream) {
        List<JsonObject> told = events(stream, "done");
        return told.get(told.size() - 1);
    }

    @Test
    void tellsFieldsBesideMatchesAndAsATable() {
        http.createTopic("sales", 1);
        produce(
                "sales",
                "json",
                "{\"key\":\"a\",\"value\":{\"price\":12.50,\"who\":{\"name\":\"=cmd()\"}}},{\"value\":{\"price\":3}}");

        Answer found = http.get("/topics/sales/search?order=oldest&fields=value.price,value.who.name");
        Answer table = http.get("/topics/sales/search?export=true&format=csv&fields=value.price,value.who.name");

        assertThat(events(found, "match"))
                .extracting(match -> match.getJsonArray("fields"))
                .containsExactly(
                        new JsonArray().add("12.50").add("\"=cmd()\""),
                        new JsonArray().add("3").addNull());
        assertThat(table.mediaType()).startsWith("text/csv");
        assertThat(table.body().lines())
                .hasSize(3)
                .first()
                .isEqualTo("\uFEFFpartition,offset,time,key,value.price,value.who.name,headers");
        assertThat(table.body()).contains("12.50,'=cmd(),");
    }

    @Test
    void exportsWholeFieldsAndShortensThemOnlyForDisplay() {
        http.createTopic("notes", 1);
        String note = "=" + "\u00e9".repeat(900);
        produce("notes", "json", "{\"value\":{\"note\":\"" + note + "\"}}");

        Answer found = http.get("/topics/notes/search?fields=value.note");
        Answer table = http.get("/topics/notes/search?export=true&format=csv&fields=value.note");

        assertThat(events(found, "match").get(0).getJsonArray("fields").getString(0))
                .hasSize(202)
                .endsWith("\u00e9\u2026");
        assertThat(table.body()).contains(",'" + note + ",");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a | /api/v1/topics/old-a/records?timestamp=1700000000000& | application/json | 1
            b | /api/v1/topics/old-b/batch? | application/json | {"records":[RECORD]}
            c | /topics/old-c? | application/vnd.kafka.json.v2+json | {"records":[RECORD]}
            d | /topics/old-d/partitions/0? | application/vnd.kafka.json.v2+json | {"records":[RECORD]}
            e | /topics/old-e? | application/x-ndjson | RECORD
            """)
    void storesARecordPastTheRetentionOnlyOnRequest(String name, String path, String type, String template) {
        http.createTopic("old-" + name, 1);
        String body = template.replace("RECORD", "{\"value\":1,\"timestamp\":1700000000000}");

        Answer rejected = http.send("POST", path, type, body, "Accept", "*/*");
        Answer allowed = http.send("POST", path + "allow_expired=true", type, body, "Accept", "*/*");

        assertThat(rejected.body()).contains("retention of old-" + name, "allow_expired");
        assertThat(allowed.body()).contains("\"offset\":0");
    }

    @Test
    void copiesRecordsPastTheTargetsRetentionOnlyAfterTheirPlan() {
        http.post("/admin/topics", "{\"topic_name\":\"archive\",\"configs\":{\"retention.ms\":\"-1\"}}");
        http.createTopic("recent", 1);
        produce("archive", "json", "{\"value\":1,\"timestamp\":1700000000000}");
        String copy = "/topics/archive/send?target=recent&keep_time=true";

        JsonObject stopped = last(http.post(copy, ""));
        String planId = http.post(copy + "&dry_run=true", "").body().replaceFirst("(?s).*\\bid: (\\S+).*", "$1");
        JsonObject confirmed = last(http.send("POST", copy, "application/json", "", "Last-Event-ID", planId));

        assertThat(stopped.getString("message")).contains("offset 0", "retention of recent");
        assertThat(stopped.getLong("stored")).isZero();
        assertThat(confirmed.getLong("stored")).isOne();
    }

    @Test
    void namesTheFieldThatNoRecordHad() {
        http.createTopic("spelt", 1);
        produce("spelt", "json", "{\"value\":{\"city\":\"Oslo\"}}");

        for (String decode : List.of("false", "true")) {
            Answer found = http.get("/topics/spelt/search?filter=value.citty==%27Oslo%27&decode=" + decode);

            assertThat(last(found).getString("missing_field")).contains("Did you mean value.city?");
        }
    }

    @Test
    void countsRecordsByTime() {
        http.createTopic("timed", 3);
        assertThat(http.get("/admin/topics/timed/timeline").json().getJsonArray("records"))
                .isEmpty();
        http.produceNumbers("timed", 0, 100);

        JsonObject timeline =
                http.get("/admin/topics/timed/timeline?buckets=10").json();

        assertThat(timeline.getJsonArray("records").stream()
                        .mapToLong(count -> ((Number) count).longValue())
                        .sum())
                .isEqualTo(100);
        assertThat(timeline.getLong("first_ms")).isLessThanOrEqualTo(timeline.getLong("last_ms"));
    }

    @Test
    void sendsTheSameBytesToAnotherTopic() {
        http.createTopic("from", 1);
        http.createTopic("to", 1);
        produce(
                "from",
                "binary",
                "{\"key\":\"" + EIGHT_BYTES + "\",\"value\":\"" + ODD_BYTES
                        + "\",\"headers\":[{\"key\":\"h\",\"value\":\""
                        + EIGHT_BYTES + "\"},{\"key\":\"h\",\"value\":null}]},{\"value\":\"" + EIGHT_BYTES
                        + "\"},{\"key\":\"" + ODD_BYTES + "\"}");

        Answer plan = http.post("/topics/from/send?target=to&dry_run=true", "");
        assertThat(last(plan).getInteger("sent")).isEqualTo(3);
        assertThat(http.get("/topics/to/search").body())
                .as("a plan writes nothing")
                .doesNotContain("\"offset\"");

        Answer chosen = http.post("/topics/from/send?target=to&records=0:0,0:2&keep_time=true", "");
        assertThat(last(chosen).getInteger("sent")).as(chosen.body()).isEqualTo(2);
        Answer all = http.post("/topics/from/send?target=to&rate=100", "");
        assertThat(last(all).getString("reason")).isEqualTo("end");

        List<JsonObject> before = events(http.get("/topics/from/search?order=oldest"), "match");
        List<JsonObject> after = events(http.get("/topics/to/search?order=oldest"), "match");
        assertThat(after).hasSize(5);
        for (int[] pair : new int[][] {{0, 0}, {2, 1}, {0, 2}, {1, 3}, {2, 4}}) {
            for (String field : List.of("key", "value", "headers")) {
                assertThat(after.get(pair[1]).getValue(field))
                        .isEqualTo(before.get(pair[0]).getValue(field));
            }
        }
        assertThat(after.get(0).getLong("timestamp")).isEqualTo(before.get(0).getLong("timestamp"));
    }

    @Test
    void stopsAtARecordThatTheOtherTopicDoesNotTake() {
        http.createTopic("large", 1);
        http.createTopic("small", 1);
        http.send(
                "PATCH",
                "/admin/topics/small/configs",
                "application/json",
                "{\"configs\":{\"max.message.bytes\":200}}",
                "Accept",
                "*/*");
        produce("large", "text", "{\"value\":\"fits\"},{\"value\":\"" + "x".repeat(500) + "\"}");

        JsonObject end = last(http.post("/topics/large/send?target=small", ""));

        assertThat(end.getString("reason")).isEqualTo("failed");
        assertThat(end.getString("message")).contains("partition 0, offset 1");
    }

    @Test
    void saysWhatRecordsOfTheBrokerMean() {
        http.createTopic("read", 1);
        http.produceNumbers("read", 0, 5);
        http.post("/admin/groups/readers/reset", "{\"topic\":\"read\",\"to\":\"latest\"}");

        Await.until(
                "the commit is there",
                () -> http.get("/topics/__consumer_offsets/search?key=readers")
                        .body()
                        .contains("meaning"));

        JsonObject commit = events(
                        http.get("/topics/__consumer_offsets/search?key=readers&limit=1&decode=true"), "match")
                .get(0);
        JsonObject meaning = new JsonObject(commit.getString("meaning"));
        assertThat(meaning.getString("event")).isEqualTo("OffsetCommitted");
        assertThat(meaning.getString("groupId")).isEqualTo("readers");
        assertThat(meaning.getString("partition")).isEqualTo("read-0");
        assertThat(meaning.getJsonObject("committed").getInteger("offset")).isEqualTo(5);
    }

    @Test
    void aSearchAndItsFilterFindTheSameRecordsInAnyCase() {
        String sentence = "съешь же ещё этих мягких французских булок да выпей чаю";
        http.createTopic("names", 1);
        produce(
                "names",
                "text",
                Stream.of("Åse", "ÅSE", "{\"name\":\"\\u00c5se\"}", "Ase", sentence.toUpperCase(Locale.ROOT))
                        .map(value -> JsonObject.of("value", value).encode())
                        .collect(Collectors.joining(",")));

        Map.of("åse", List.of(0, 1, 2), sentence, List.of(4)).forEach((text, offsets) -> {
            String search = "text=" + URLEncoder.encode(text, StandardCharsets.UTF_8);
            String filter =
                    http.get("/topics/names/search-filter?" + search).json().getString("filter");

            for (String query : List.of(search, "filter=" + URLEncoder.encode(filter, StandardCharsets.UTF_8))) {
                assertThat(events(http.get("/topics/names/search?order=oldest&" + query), "match"))
                        .extracting(match -> match.getInteger("offset"))
                        .as(query)
                        .isEqualTo(offsets);
            }
        });
    }

    @Test
    void aListCountsAgainAfterATopicHasChanged() {
        http.createTopic("tallied", 2);
        Supplier<JsonObject> listed = () -> http.get("/admin/topics?search=tallied&count=true")
                .json()
                .getJsonArray("topics")
                .getJsonObject(0);

        for (int records = 5; records <= 10; records += 5) {
            http.produceNumbers("tallied", 0, 5);

            Await.until("the count is exact", () -> !listed.get().getBoolean("records_estimated"));
            assertThat(listed.get().getInteger("records")).isEqualTo(records);
        }
    }
}
