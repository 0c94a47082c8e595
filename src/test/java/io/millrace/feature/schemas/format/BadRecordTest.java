package io.millrace.feature.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.Outcome.Refused;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.ReferenceLookup;
import io.millrace.feature.schemas.type.SchemaText;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.feature.schemas.type.WireFormat;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Records whose few bytes claim to be much: a sentence, without the memory. */
class BadRecordTest {
    private static final int MEGABYTE = 1 << 20;

    private static ParsedSchema parse(SchemaType type, String text) {
        return SchemaFormats.parse(new SchemaText(type, text), ReferenceLookup.NONE)
                .orElseThrow();
    }

    private static String refusal(ParsedSchema schema, byte[] bytes) {
        Outcome<String> outcome = schema.decode(
                WireFormat.read(ByteBuffer.wrap(WireFormat.withId(1, bytes)), null)
                        .orElseThrow(),
                JsonForm.PLAIN);
        assertThat(outcome).isInstanceOf(Refused.class);
        return outcome.error().message();
    }

    private static byte[] filled(int length, int with) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) with);
        return bytes;
    }

    @Test
    void aListOfNothingsEndsSoon() {
        ParsedSchema nulls = parse(SchemaType.AVRO, "{\"type\":\"array\",\"items\":\"null\"}");

        String message = refusal(nulls, new byte[] {-2, -1, -1, -1, -1, -1, -1, -1, 127, 0});

        assertThat(message).contains("zero-length elements");
    }

    @Test
    void aLengthBeyondTheRecordTakesNoMemory() {
        ParsedSchema text = parse(SchemaType.AVRO, "\"string\"");

        assertThat(refusal(text, new byte[] {-2, -1, -1, -1, 15, 'a'})).contains("with 1 remaining");
    }

    @Test
    void recordsThatContainThemselvesHaveABound() {
        ParsedSchema list = parse(
                SchemaType.AVRO,
                "{\"type\":\"record\",\"name\":\"L\",\"fields\":[{\"name\":\"next\",\"type\":[\"null\",\"L\"]}]}");
        ParsedSchema tree = parse(SchemaType.PROTOBUF, "syntax = \"proto3\"; message T { T t = 1; }");
        byte[] groups = filled(MEGABYTE, 11); // Each opens a group within the last one.
        groups[0] = 0;

        assertThat(refusal(list, filled(MEGABYTE, 2))).contains("nest");
        assertThat(refusal(tree, groups)).containsIgnoringCase("nest");
    }

    @Test
    void namesThatRepeatDoNotFillTheMemory() {
        String name = "n".repeat(2_000);
        ParsedSchema wide = parse(
                SchemaType.AVRO,
                "{\"type\":\"array\",\"items\":{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"" + name
                        + "\",\"type\":\"boolean\"}]}}");
        byte[] bytes = new byte[MEGABYTE];
        bytes[0] = (byte) 0x80; // 1,000,000 elements of one byte each, in seven bits a byte.
        bytes[1] = (byte) 0x89;
        bytes[2] = 0x7a;

        assertThat(refusal(wide, bytes)).contains("JSON representation exceeds");
    }
}
