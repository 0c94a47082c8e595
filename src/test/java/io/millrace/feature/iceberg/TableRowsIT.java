package io.millrace.feature.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.log.record.RecordHeader;
import io.millrace.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records become rows that another engine reads: DuckDB, which shares no code with what writes them. */
@Tag("slow")
class TableRowsIT {
    private static final String FAR_AWAY =
            "the timestamp is more than 292,000 years from 1970, which is out of range for a 64-bit microsecond column.";

    @TempDir
    @SuppressWarnings("NullAway.Init") // Injected by JUnit.
    Path directory;

    @RepeatedTest(20)
    void readsRowsOfAnySchema(RepetitionInfo repetition) throws Exception {
        Random random = Seeds.random("readsRowsOfAnySchema", repetition.getCurrentRepetition());
        RandomAvro avro = new RandomAvro(random);
        Schema schema = avro.record();
        List<List<@Nullable Object>> expected = new ArrayList<>();
        try (TranslatedTopic topic = new TranslatedTopic(directory)) {
            int id = topic.schema(SchemaType.AVRO, schema.toString());

            int count = 1 + random.nextInt(random.nextInt(10) == 0 ? 20_000 : 200);
            for (int row = 0; row < count; row++) {
                Object value = avro.value(schema);
                topic.add(id, encoded(schema, value));
                expected.add(RandomAvro.row(schema, value));
            }

            List<List<@Nullable Object>> found =
                    topic.rows("* EXCLUDE (kafka_partition, kafka_offset, kafka_timestamp, kafka_headers)");
            assertThat(found.size()).isEqualTo(count);
            for (int row = 0; row < count; row++) {
                assertThat(found.get(row)).as("row %s of %s", row, schema).isEqualTo(expected.get(row));
            }
        }
    }

    @Test
    void keepsWhatNoSchemaDescribes() throws Exception {
        try (TranslatedTopic topic = new TranslatedTopic(directory)) {
            topic.add("k1", "{\"a\": 1}");
            topic.add(new byte[] {0, 0, 0, 7}, new byte[] {-1, 0, 1});
            topic.add("k3", null);
            topic.add(
                    null,
                    "text".getBytes(UTF_8),
                    List.of(
                            new RecordHeader("trace", ByteBuffer.wrap(new byte[] {1})),
                            new RecordHeader("trace", null)));

            assertThat(topic.rows("kafka_partition, kafka_offset, kafka_key, kafka_key_binary, kafka_headers, value,"
                            + " value_binary"))
                    .containsExactly(
                            Arrays.asList(0, 0L, "k1", null, null, "{\"a\": 1}", null),
                            Arrays.asList(0, 1L, null, "[0, 0, 0, 7]", null, null, "[-1, 0, 1]"),
                            Arrays.asList(0, 2L, "k3", null, null, null, null),
                            Arrays.asList(
                                    0,
                                    3L,
                                    null,
                                    null,
                                    List.of(List.of("trace", "[1]"), Arrays.asList("trace", null)),
                                    "text",
                                    null));
            assertThat(topic.rows("epoch_ms(kafka_timestamp)").get(3)).containsExactly(1_700_000_000_003L);
        }
    }

    @Test
    void readsVersionsOfASchemaAsOneTable() throws Exception {
        Schema first =
                SchemaBuilder.record("Order").fields().requiredInt("amount").endRecord();
        Schema second = SchemaBuilder.record("Order")
                .fields()
                .requiredLong("amount")
                .optionalString("city")
                .endRecord();
        Schema third =
                SchemaBuilder.record("Order").fields().requiredString("amount").endRecord();
        try (TranslatedTopic topic = new TranslatedTopic(directory)) {
            int firstId = topic.schema(SchemaType.AVRO, first.toString());
            int secondId = topic.schema(SchemaType.AVRO, second.toString());
            int thirdId = topic.schema(SchemaType.AVRO, third.toString());
            byte[] small = encoded(
                    first, new GenericRecordBuilder(first).set("amount", 1).build());
            byte[] large = encoded(
                    second,
                    new GenericRecordBuilder(second)
                            .set("amount", 1L << 40)
                            .set("city", "Rome")
                            .build());
            byte[] text = encoded(
                    third, new GenericRecordBuilder(third).set("amount", "much").build());

            topic.add(firstId, small);
            topic.add(secondId, large);
            topic.add(firstId, small);
            assertThat(topic.commit().files()).hasSize(2);
            topic.add(thirdId, text);
            topic.add(firstId, small);
            assertThat(topic.commit().files()).hasSize(1);

            assertThat(topic.rows("amount, city, amount_string"))
                    .containsExactly(
                            Arrays.asList(1L, null, null),
                            Arrays.asList(1L << 40, "Rome", null),
                            Arrays.asList(1L, null, null),
                            Arrays.asList(null, null, "much"),
                            Arrays.asList(1L, null, null));
        }
    }

    @Test
    void readsMessagesOfProtobuf() throws Exception {
        try (TranslatedTopic topic = new TranslatedTopic(directory)) {
            int id = topic.schema(SchemaType.PROTOBUF, """
                    syntax = "proto3";
                    package shop;
                    import "google/protobuf/timestamp.proto";
                    import "google/protobuf/wrappers.proto";
                    import "google/protobuf/struct.proto";
                    message Order {
                      uint64 id = 1;
                      optional sint32 discount = 2;
                      repeated Line lines = 3;
                      map<int32, double> weights = 4;
                      google.protobuf.Timestamp at = 5;
                      google.protobuf.StringValue note = 6;
                      google.protobuf.Struct open = 7;
                      Color color = 8;
                      oneof payment { string card = 9; bytes token = 10; }
                      Order replaced = 11;
                      message Line { string sku = 1; uint32 count = 2; }
                      enum Color { RED = 0; BLUE = 1; }
                    }
                    """);
            topic.addJson(id, """
                    {"id": 18446744073709551615, "lines": [{"sku": "a", "count": 4294967295}, {"sku": "b"}],
                     "weights": {"7": 0.5}, "at": "2026-12-21T20:00:00.000001Z", "note": "", "open": {"a": [1]}, "color": "BLUE",
                     "token": "AQI=", "replaced": {"id": 3}}
                    """);
            topic.addJson(id, "{}");

            List<List<@Nullable Object>> found =
                    topic.rows("id, discount, lines, weights, \"at\", note, open, color, card, token,"
                            + " json_extract(replaced, '$.id')::VARCHAR");

            assertThat(found)
                    .containsExactly(
                            Arrays.asList(
                                    new BigDecimal("18446744073709551615"),
                                    null,
                                    List.of(List.of("a", 4294967295L), List.of("b", 0L)),
                                    Map.of(7, 0.5),
                                    OffsetDateTime.parse("2026-12-21T20:00:00.000001Z"),
                                    "",
                                    "{\"a\":[1.0]}",
                                    "BLUE",
                                    null,
                                    "[1, 2]",
                                    "3"),
                            Arrays.asList(
                                    BigDecimal.ZERO,
                                    null,
                                    List.of(),
                                    Map.of(),
                                    null,
                                    null,
                                    null,
                                    "RED",
                                    null,
                                    null,
                                    null));
        }
    }

    @Test
    void readsDocumentsOfJsonSchema() throws Exception {
        try (TranslatedTopic topic = new TranslatedTopic(directory)) {
            int id = topic.schema(SchemaType.JSON, """
                    {"type": "object", "properties": {
                      "id": {"type": "integer"},
                      "amount": {"type": ["number", "null"]},
                      "city": {"oneOf": [{"type": "null"}, {"type": "string"}]},
                      "tags": {"type": "array", "items": {"type": "string"}},
                      "sizes": {"type": "object", "additionalProperties": {"type": "integer"}},
                      "any": {},
                      "parent": {"$ref": "#"},
                      "address": {"$ref": "#/definitions/address"}},
                     "definitions": {"address": {"type": "object", "additionalProperties": false, "properties": {
                       "street": {"type": "string"}, "vip": {"type": "boolean"}}}}}
                    """);
            topic.addJson(id, """
                    {"id": 7, "amount": 1.5, "city": "Rome", "tags": ["a", "b"], "sizes": {"x": 1}, "any": [1, "2"],
                     "parent": {"id": 6}, "address": {"street": "Via", "vip": true}, "extra": {"a": 1}}
                    """);
            topic.addJson(id, "{\"id\": 8.0, \"amount\": null, \"city\": null, \"tags\": []}");
            topic.add(id, "{\"id\": \"nine\"}".getBytes(UTF_8));

            assertThat(topic.rows("id, amount, city, tags, sizes, \"any\", parent, address, other_properties"))
                    .containsExactly(
                            Arrays.asList(
                                    7L,
                                    1.5,
                                    "Rome",
                                    List.of("a", "b"),
                                    Map.of("x", 1L),
                                    "[1,\"2\"]",
                                    "{\"id\":6}",
                                    List.of("Via", true),
                                    "{\"extra\":{\"a\":1}}"),
                            Arrays.asList(8L, null, null, List.of(), null, null, null, null, null));
            assertThat(topic.rejected("reason").get(0).get(0))
                    .asString()
                    .contains("value with schema id 1", "at id: expected an integer", "\"nine\"");
        }
    }

    @Test
    void putsAsideWhatColumnsHaveNoNumberFor() throws Exception {
        try (TranslatedTopic topic = new TranslatedTopic(directory)) {
            int moments = topic.schema(SchemaType.AVRO, """
                    {"type": "record", "name": "R", "fields": [
                      {"name": "at", "type": {"type": "long", "logicalType": "timestamp-millis"}}]}
                    """);
            int days = topic.schema(SchemaType.AVRO, """
                    {"type": "record", "name": "R", "fields": [
                      {"name": "on", "type": {"type": "int", "logicalType": "date"}}]}
                    """);
            int seconds = topic.schema(SchemaType.PROTOBUF, """
                    syntax = "proto3";
                    import "google/protobuf/timestamp.proto";
                    message R { google.protobuf.Timestamp at = 1; }
                    """);
            int numbers = topic.schema(
                    SchemaType.JSON, "{\"type\": \"object\", \"properties\": {\"size\": {\"type\": \"number\"}}}");

            topic.addJson(moments, "{\"at\": \"2026-12-31T23:59:59.5Z\"}");
            topic.addJson(moments, "{\"at\": " + Long.MAX_VALUE + "}");
            topic.addJson(moments, "{\"at\": " + Long.MIN_VALUE + "}");
            topic.add(seconds, new byte[] {0, 10, 10, 8, -1, -1, -1, -1, -1, -1, -1, -1, 127});
            topic.add(numbers, "{\"size\": 1e999}".getBytes(UTF_8));
            topic.addAt(Long.MAX_VALUE);
            topic.addAt(Long.MIN_VALUE);
            topic.addJson(days, "{\"on\": " + Integer.MIN_VALUE + "}");

            assertThat(topic.rows("kafka_offset")).containsExactly(List.of(0L));
            assertThat(topic.rejected("kafka_offset, reason").stream()
                            .map(row -> row.get(0) + " " + row.get(1))
                            .map(text -> text.replaceFirst(
                                    "The value with schema id . cannot be converted to table columns", "V")))
                    .containsExactly(
                            "1 V: at at: " + FAR_AWAY,
                            "2 V: at at: " + FAR_AWAY,
                            "3 V: at at: " + FAR_AWAY,
                            "4 V: at size: the number is out of range for a double column.",
                            "5 The record timestamp is out of range for the table: it is more than 292,000 years from 1970, which overflows a 64-bit microsecond column.",
                            "6 The record timestamp is out of range for the table: it is more than 292,000 years from 1970, which overflows a 64-bit microsecond column.",
                            "7 V: at on: " + FAR_AWAY);
        }
    }

    @Test
    void putsAsideWhatDoesNotFit() throws Exception {
        Schema schema = SchemaBuilder.record("Order")
                .fields()
                .requiredString("city")
                .requiredLong("amount")
                .endRecord();
        try (TranslatedTopic topic = new TranslatedTopic(directory)) {
            int id = topic.schema(SchemaType.AVRO, schema.toString());
            GenericRecord order = new GenericRecordBuilder(schema)
                    .set("city", "Rome")
                    .set("amount", 7L)
                    .build();
            byte[] whole = encoded(schema, order);

            topic.add(id, whole);
            for (int length = 4; length < whole.length; length++) {
                topic.add(id, Arrays.copyOf(whole, length));
            }
            topic.add(99, whole);
            topic.add(id, whole);

            assertThat(topic.rows("city, amount")).containsExactly(List.of("Rome", 7L), List.of("Rome", 7L));
            List<List<@Nullable Object>> rejected = topic.rejected("kafka_offset, value_schema, reason");
            assertThat(rejected).hasSize(whole.length - 3);
            assertThat(rejected.get(0))
                    .containsExactly(
                            1L,
                            "id 1",
                            "The value with schema id 1 cannot be converted to table columns: at city: invalid length of 4 bytes with 3 remaining.");
            assertThat(rejected.get(whole.length - 4))
                    .containsExactly(
                            whole.length - 3L,
                            "id 99",
                            "The value with schema id 99 cannot be converted to table columns: There is no schema of id 99 in the registry.");
        }
    }

    static byte[] encoded(Schema schema, Object value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(bytes, null);
        new GenericDatumWriter<>(schema).write(value, encoder);
        encoder.flush();
        return bytes.toByteArray();
    }
}
