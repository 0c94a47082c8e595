package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableColumnsTest {
    /** The text "Bern" as Avro writes it, without the id of a schema. */
    private static final String BERN = "{\"records\":[{\"value\":\"CEJlcm4=\"}]}";

    private HttpNode node;

    @BeforeEach
    void start(@TempDir Path home) throws Exception {
        node = HttpNode.start(home);
        register("cities", "city");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void recordsThatNameNoSchemaHaveThatOfTheirTopic() {
        makeTable(
                "{\"table.enable\":\"true\",\"value.schema.subject\":\"cities\",\"table.load.timeout.ms\":\"60000\"}");

        node.http().postKafka("/topics/orders", "binary", BERN);

        assertThat(columns()).contains("city").doesNotContain("value", "value_binary");
        assertThat(table().getLong("rows")).isEqualTo(1);
    }

    @Test
    void recordsWaitAmongTheRejectedOnesForASchemaThatTheirTopicWants() {
        makeTable("{\"table.enable\":\"true\",\"value.schema.subject\":\"towns\",\"table.load.timeout.ms\":\"60000\"}");
        node.http().postKafka("/topics/orders", "binary", BERN);
        columns();
        assertThat(table().getJsonArray("reasons").encode())
                .contains("subject towns", "value.schema.subject", "does not exist");

        register("towns", "town");
        node.http().post("/admin/tables/orders/retry", "{}");

        assertThat(table().getLong("rejected")).isZero();
        assertThat(columns()).contains("town", "kafka_key");
    }

    @Test
    void anEmptyTopicHasTheColumnsOfText() {
        makeTable("{\"table.enable\":\"true\",\"table.load.timeout.ms\":\"60000\"}");

        assertThat(columns())
                .containsExactly(
                        "kafka_partition", "kafka_offset", "kafka_timestamp", "kafka_key", "kafka_headers", "value");

        node.http().produceNumbers("orders", 0, 1);
        assertThat(columns())
                .containsExactly(
                        "kafka_partition", "kafka_offset", "kafka_timestamp", "kafka_key", "kafka_headers", "value");
    }

    @Test
    void anEmptyTopicHasTheColumnsOfItsSchemaWhereItHasOne() {
        makeTable("{\"table.enable\":\"true\",\"table.load.timeout.ms\":\"60000\"}");
        assertThat(columns()).contains("value");

        register("orders-value", "value");
        register("orders-key", "id");

        assertThat(columns())
                .containsExactly(
                        "kafka_partition", "kafka_offset", "kafka_timestamp", "kafka_key", "kafka_headers", "value");
        assertThat(table().getJsonArray("columns").encode())
                .contains("struct<id: string>")
                .contains("[\"field value\"]");
        String schemas = table().getString("metadata_location");
        assertThat(columns()).hasSize(6);
        assertThat(table().getString("metadata_location"))
                .as("nothing changes any more")
                .isEqualTo(schemas);
    }

    @Test
    void bytesTakeThePlaceOfTextThatNeverCame() {
        makeTable("{\"table.enable\":\"true\",\"table.load.timeout.ms\":\"60000\"}");
        assertThat(columns()).contains("value");

        node.http().postKafka("/topics/orders", "binary", "{\"records\":[{\"value\":\"//8=\"}]}");

        assertThat(columns())
                .containsExactly(
                        "kafka_partition", "kafka_offset", "kafka_timestamp", "kafka_key", "kafka_headers", "value");
        assertThat(table().getJsonArray("columns").encode())
                .contains("\"type\":\"binary\",\"required\":false,\"from\":[\"value\"]");
    }

    private void register(String subject, String field) {
        JsonObject schema = new JsonObject(
                "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"" + field + "\",\"type\":\"string\"}]}");
        Answer answer = node.http()
                .post(
                        "/subjects/" + subject + "/versions",
                        new JsonObject().put("schema", schema.encode()).encode());
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }

    private void makeTable(String configs) {
        node.http().createTopic("orders", 1);
        node.http().send("PATCH", "/admin/topics/orders/configs", "application/json", "{\"configs\":" + configs + "}");
    }

    /** What a reader gets. */
    private List<String> columns() {
        Answer answer = node.http().get("/iceberg/v1/namespaces/topics/tables/orders");
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        JsonObject metadata = answer.json().getJsonObject("metadata");
        return metadata.getJsonArray("schemas").stream()
                .map(JsonObject.class::cast)
                .filter(schema -> schema.getInteger("schema-id").equals(metadata.getInteger("current-schema-id")))
                .flatMap(schema -> schema.getJsonArray("fields").stream())
                .map(field -> ((JsonObject) field).getString("name"))
                .toList();
    }

    private JsonObject table() {
        return node.http().get("/admin/tables/orders").json();
    }
}
