package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests as people and their tools save them: encodings, line ends, sizes; each works or is told why not. */
@TestInstance(Lifecycle.PER_CLASS)
class HttpBodiesTest {
    private static final String LINES = "application/x-ndjson";
    private static final String RECORDS = "application/vnd.kafka.json.v2+json";

    private final Path dir;
    private HttpNode node;
    private HttpProbe http = new HttpProbe("");
    private int topics;

    HttpBodiesTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @BeforeAll
    void start() throws Exception {
        node = HttpNode.start(dir);
        http = node.http();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private String topic() {
        String name = "t" + topics++;
        http.createTopic(name, 1);
        return "/topics/" + name;
    }

    private Answer post(String path, String mediaType, byte[] body, String... more) {
        String[] headers = more.length == 0 ? new String[] {"Accept", "*/*"} : more;
        return http.send("POST", path, mediaType, body, headers);
    }

    private String values(String topic) {
        StringBuilder values = new StringBuilder();
        http.get(topic + "/partitions/0/records?offset=0")
                .array()
                .forEach(record ->
                        values.append(((JsonObject) record).getValue("value")).append(' '));
        return values.toString();
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, true, ''",
        "UTF-16LE, true, ''",
        "UTF-16BE, true, ''",
        "UTF-16LE, false, ''",
        "UTF-16BE, false, ; charset=utf-16",
        "ISO-8859-1, false, ; charset=\"ISO-8859-1\"",
        "UTF-8, false, ;charset=UTF-8",
    })
    void writesTheSameRecordsFromEveryEncoding(String charset, boolean marked, String parameter) {
        String mark = marked ? "\uFEFF" : "";
        String lines = mark + "{\"value\":\"Zo\u00eb\"}\r\n\r\n{\"value\":2}";
        String records = mark + "{\"records\":[{\"value\":\"Zo\u00eb\"},{\"value\":2}]}\r\n";
        String byLine = topic();
        String whole = topic();

        Answer first = post(byLine, LINES + parameter, lines.getBytes(Charset.forName(charset)));
        Answer second = post(whole, RECORDS + parameter, records.getBytes(Charset.forName(charset)));

        assertThat(first.body()).isEqualTo("{\"partition\":0,\"offset\":0}\n{\"partition\":0,\"offset\":1}\n");
        assertThat(second.status()).as(second.body()).isEqualTo(200);
        assertThat(values(byLine)).isEqualTo("Zo\u00eb 2 ");
        assertThat(values(whole)).isEqualTo("Zo\u00eb 2 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", " \r\n \t\n"})
    void refusesABodyWithoutARecord(String body) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        String topic = topic();

        assertThat(post(topic, LINES, bytes).errorCode()).isEqualTo(42200);
        assertThat(post(topic, RECORDS, bytes).errorCode()).isEqualTo(42200);
    }

    @Test
    void saysOnWhichLineOfABodyTheFaultIs() {
        String lines = "{\"value\":1}\n\n{\"value\":}\n{\"value\":3}";

        String[] answers = post(topic(), LINES, lines.getBytes(StandardCharsets.UTF_8))
                .body()
                .split("\n", -1);

        assertThat(answers[0]).contains("\"offset\":0");
        assertThat(answers[1]).contains("(line 3, column 10)");
        assertThat(answers[2]).contains("\"offset\":1");
    }

    @ParameterizedTest
    @ValueSource(strings = {LINES, RECORDS})
    void refusesWhatItCannotUnpackOrRead(String mediaType) {
        byte[] body = {31, -117, 8, 0};
        String topic = topic();

        Answer packed = post(topic, mediaType, body, "Accept", "*/*", "Content-Encoding", "gzip");
        Answer unknown = post(topic, mediaType + "; charset=klingon", body);

        assertThat(packed.errorCode()).as(packed.body()).isEqualTo(41501);
        assertThat(packed.body()).contains("gzip");
        assertThat(unknown.errorCode()).as(unknown.body()).isEqualTo(41501);
        assertThat(unknown.body()).contains("klingon");
    }

    @Test
    @RequiresFeature("search")
    void readsALongFilterAndSaysWhenAnAddressOrTheHeadersAreTooLong() {
        String filter = "key_text%20%3D%3D%20%22" + "%C3%BC".repeat(3_000) + "%22";
        String search = topic() + "/search?filter=";

        Answer served = http.get(search + filter);
        Answer tooLong = http.get(search + "x".repeat(65_530));
        Answer tooLarge = http.send("GET", "/topics", "", "", "X-Large", "x".repeat(98_400));

        assertThat(filter).hasSizeGreaterThan(18_000);
        assertThat(served.status()).as(served.body()).isEqualTo(200);
        assertThat(tooLong.errorCode()).as(tooLong.body()).isEqualTo(41401);
        assertThat(tooLong.body()).contains("longer than 65536 bytes");
        assertThat(tooLarge.errorCode()).as(tooLarge.body()).isEqualTo(43101);
        assertThat(tooLarge.body()).contains("headers");
    }

    @Test
    void takesTimesAndSizesWithUnits() {
        Answer created = http.post(
                "/admin/topics",
                "{\"topic_name\":\"units\",\"partitions_count\":1,"
                        + "\"configs\":{\"retention.ms\":\"3d\",\"segment.bytes\":\"10 MB\"}}");

        String configs = http.get("/admin/topics/units/configs").body();

        assertThat(created.status()).as(created.body()).isEqualTo(201);
        assertThat(configs).contains("259200000", "10485760");
    }
}
