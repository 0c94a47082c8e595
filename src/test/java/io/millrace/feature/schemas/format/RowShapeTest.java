package io.millrace.feature.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.Outcome;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.ReferenceLookup;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.SchemaText;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.feature.schemas.type.Shape;
import io.millrace.feature.schemas.type.Shape.Elements;
import io.millrace.feature.schemas.type.Shape.Field;
import io.millrace.feature.schemas.type.Shape.Fields;
import io.millrace.feature.schemas.type.Shape.Primitive;
import io.millrace.log.record.SchemaTag;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which columns schemas ask for. */
class RowShapeTest {
    private static Shape shape(SchemaType type, String text) throws SchemaMismatchException {
        Outcome<ParsedSchema> parsed = SchemaFormats.parse(new SchemaText(type, text, List.of()), ReferenceLookup.NONE);
        ParsedSchema schema = parsed.orElseThrow();
        FramedPayload first = new FramedPayload(new SchemaTag.Id(1), null, ByteBuffer.wrap(new byte[1]));
        return schema.rowFormat(first).shape();
    }

    @Test
    void makesJsonOfWhatContainsItself() throws Exception {
        String avro =
                "{'type':'record','name':'N','fields':[{'name':'v','type':'int'},{'name':'next','type':['null','N']}]}";
        String protobuf = "syntax = 'proto3'; message N { int32 v = 1; repeated N next = 2; }";
        String json = "{'properties':{'v':{'type':'integer'},'next':{'$ref':'#'}},'additionalProperties':false}";

        assertThat(shape(SchemaType.AVRO, avro.replace('\'', '"')))
                .isEqualTo(new Fields(List.of(Field.named("v", Primitive.INT), Field.named("next", Primitive.TEXT))));
        assertThat(shape(SchemaType.PROTOBUF, protobuf.replace('\'', '"')))
                .isEqualTo(new Fields(List.of(
                        new Field("v", "1 of N", List.of(), Primitive.INT),
                        new Field("next", "2 of N", List.of(), new Elements(Primitive.TEXT)))));
        assertThat(shape(SchemaType.JSON, json.replace('\'', '"')))
                .isEqualTo(new Fields(List.of(Field.named("v", Primitive.LONG), Field.named("next", Primitive.TEXT))));
    }

    @Test
    void refusesMillionsOfColumnsThatFewLinesDescribe() {
        String avro = "\"int\"";
        String protobuf = "syntax = \"proto3\"; message M0 { int32 v = 1; }";
        StringBuilder json = new StringBuilder("{\"$ref\":\"#/$defs/M14\",\"$defs\":{\"M0\":{\"type\":\"integer\"}");
        for (int level = 1; level < 15; level++) {
            avro = "{\"type\":\"record\",\"name\":\"M" + level + "\",\"fields\":[{\"name\":\"a\",\"type\":" + avro
                    + "},{\"name\":\"b\",\"type\":\"" + (level == 1 ? "int" : "M" + (level - 1)) + "\"}]}";
            protobuf += "message M" + level + " { M" + (level - 1) + " a = 1; M" + (level - 1) + " b = 2; }";
            json.append(",\"M%s\":{\"properties\":{\"a\":{\"$ref\":\"#/$defs/M%s\"},\"b\":{\"$ref\":\"#/$defs/M%s\"}}}"
                    .formatted(level, level - 1, level - 1));
        }
        String largeFirst = protobuf.replace("message M0 {", "message First { M14 all = 1; } message M0 {");

        for (SchemaText text : List.of(
                new SchemaText(SchemaType.AVRO, avro, List.of()),
                new SchemaText(SchemaType.PROTOBUF, largeFirst, List.of()),
                new SchemaText(SchemaType.JSON, json + "}}", List.of()))) {
            assertThatThrownBy(() -> shape(text.type(), text.text()))
                    .isInstanceOf(SchemaMismatchException.class)
                    .hasMessageContaining("more than 5000 columns");
        }
    }

    @Test
    void refusesMoreFieldsThanATableHasColumns() {
        String fields = IntStream.range(0, 20_000)
                .mapToObj(number -> "{\"name\":\"f" + number + "\",\"type\":\"int\"}")
                .collect(Collectors.joining(","));

        assertThatThrownBy(() ->
                        shape(SchemaType.AVRO, "{\"type\":\"record\",\"name\":\"Wide\",\"fields\":[" + fields + "]}"))
                .isInstanceOf(SchemaMismatchException.class);
    }
}
