package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that clients of the Strimzi Kafka Bridge and of Confluent's REST proxy take for their own. */
@TestInstance(Lifecycle.PER_CLASS)
class HttpProxyClientsTest {
    private static final String V2 = "application/vnd.kafka.v2+json";
    private static final String RECORDS = "application/vnd.kafka.json.v2+json";

    private final Path dir;
    private HttpNode node;
    private HttpProbe http = new HttpProbe("");

    HttpProxyClientsTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @BeforeAll
    void start() throws Exception {
        node = HttpNode.start(dir.resolve("node"), "auto.create.topics.enable", "true");
        http = node.http();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private Answer strimzi(String method, String path, String body) {
        return http.send(method, path, body.isEmpty() ? "" : V2, body, "Accept", RECORDS);
    }

    private Answer confluent(String method, String path, String body) {
        return http.send(method, path, body.isEmpty() ? "" : V2, body, "Accept", V2);
    }

    @Test
    void refusesTypesInQuotesAsStrimziDoesAndOnlyThen() {
        String body = "{\"name\":\"q\",\"fetch.min.bytes\":\"100\"}";

        Answer byStrimzi = strimzi("POST", "/consumers/quotes", body);
        Answer byConfluent = confluent("POST", "/consumers/quotes", body);

        assertThat(byStrimzi.status()).isEqualTo(400);
        assertThat(byStrimzi.json().getInteger("error_code")).isEqualTo(400);
        assertThat(byStrimzi.json().getJsonArray("validation_errors"))
                .contains("Instance type string is invalid. Expected integer");
        assertThat(byConfluent.status()).as(byConfluent.body()).isEqualTo(200);
        confluent("DELETE", "/consumers/quotes/instances/q", "");
    }

    @Test
    void takesTheNullsOfConfluentsClients() {
        Answer created = confluent(
                "POST",
                "/consumers/nulls",
                "{\"id\":null,\"name\":\"n\",\"format\":\"JSON\",\"auto.offset.reset\":null,\"auto.commit.enable\":\"false\"}");
        Answer again = confluent("POST", "/consumers/nulls", "{\"name\":\"n\"}");

        assertThat(created.status()).as(created.body()).isEqualTo(200);
        assertThat(again.mediaType()).isEqualTo(V2);
        assertThat(again.json().fieldNames()).containsExactly("error_code", "message");
        assertThat(again.json().getInteger("error_code")).isEqualTo(40902);
        assertThat(again.json().getString("message")).startsWith("Consumer with specified consumer ID already exists");
        confluent("DELETE", "/consumers/nulls/instances/n", "");
    }

    @Test
    void createsATopicThatIsProducedToFirst() {
        Answer answer = http.postKafka("/topics/first-use", "json", "{\"records\":[{\"value\":1}]}");
        Answer lines =
                http.send("POST", "/topics/first-line", "application/x-ndjson", "{\"value\":1}\n", "Accept", "*/*");

        assertThat(answer.body()).isEqualTo("{\"offsets\":[{\"partition\":0,\"offset\":0}]}");
        assertThat(lines.body()).contains("\"offset\":0");
        assertThat(http.postKafka("/topics/not!a!name", "json", "{\"records\":[{\"value\":1}]}")
                        .status())
                .isEqualTo(422);
    }

    @Test
    void saysWhereRecordsAreInTheFieldsOfEachProxy() {
        http.createTopic("fields", 1);
        String records = "{\"records\":[{\"value\":1},{\"value\":1,\"partition\":7}]}";

        JsonObject byStrimzi = http.send("POST", "/topics/fields", RECORDS, records, "Accept", RECORDS)
                .json();
        JsonObject byConfluent = http.send("POST", "/topics/fields", RECORDS, records, "Accept", V2)
                .json();

        assertThat(byStrimzi.getJsonArray("offsets").getJsonObject(0))
                .isEqualTo(new JsonObject().put("partition", 0).put("offset", 0));
        assertThat(byStrimzi.getJsonArray("offsets").getJsonObject(1))
                .isEqualTo(new JsonObject()
                        .put("error_code", 404)
                        .put(
                                "message",
                                "Partition 7 of topic fields with partition count 1 is not present in metadata after 10000 ms.")
                        .put("detail", "Partition 7 of topic 'fields' does not exist. The partition count is 1."));
        assertThat(byConfluent.getJsonArray("offsets").getJsonObject(0))
                .isEqualTo(new JsonObject("{\"partition\":0,\"offset\":1,\"error_code\":null,\"error\":null}"));
        assertThat(byConfluent.getJsonArray("offsets").getJsonObject(1).getString("error"))
                .contains("Partition 7 of topic 'fields' does not exist");
        assertThat(byConfluent.fieldNames()).contains("key_schema_id", "value_schema_id");
    }

    @Test
    void namesConsumersByTheGatewayThatTheyComeThrough() {
        Answer created = http.send(
                "POST",
                "/consumers/behind",
                V2,
                "{\"name\":\"b\"}",
                "Forwarded",
                "host=gateway.example;proto=https",
                "X-Forwarded-Path",
                "/kafka/consumers/behind");

        assertThat(created.json().getString("base_uri"))
                .isEqualTo("https://gateway.example:443/kafka/consumers/behind/instances/b");
        strimzi("DELETE", "/consumers/behind/instances/b", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            X-Forwarded-Proto | https                     | ''                           | https://127.0.0.1:
            Forwarded         | proto=https;for=192.0.2.1 | ''                           | https://127.0.0.1:
            Forwarded         | for=192.0.2.1;proto=https | shop.example                 | https://shop.example:443/
            X-Forwarded-Proto | HTTPS, http               | shop.example, inner.example  | https://shop.example:443/
            X-Forwarded-Proto | ''                        | shop.example:81              | http://shop.example:81/
            """)
    void takesTheSchemeAndTheHostFromTheProxyNearestToTheClient(
            String header, String value, String hosts, String expected) {
        Answer created = http.send(
                "POST", "/consumers/chained", V2, "{\"name\":\"c\"}", header, value, "X-Forwarded-Host", hosts);
        strimzi("DELETE", "/consumers/chained/instances/c", "");

        assertThat(created.json().getString("base_uri")).startsWith(expected);
    }

    @Test
    void tellsProgramsAboutItselfWhereBrowsersGetThePage() {
        assertThat(strimzi("GET", "/", "").json().getString("bridge_version")).isNotEmpty();
        assertThat(http.get("/").body()).startsWith("<!doctype html>");
        assertThat(http.get("/openapi/v3")
                        .json()
                        .getJsonObject("paths")
                        .getJsonObject("/topics/{topic}")
                        .encode())
                .contains("\"operationId\":\"send\"");
    }
}
