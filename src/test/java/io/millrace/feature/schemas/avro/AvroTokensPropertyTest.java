package io.millrace.feature.schemas.avro;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.millrace.common.Outcome;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.filter.JsonTokens;
import io.millrace.log.record.SchemaTag;
import io.millrace.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Test;

/** Compares the tokens that filters get with those of the decoded JSON text. */
class AvroTokensPropertyTest {
    private static final String SCHEMA = """
        {"type": "record", "name": "Node", "fields": [
          {"name": "f", "type": "float"}, {"name": "d", "type": "double"}, {"name": "l", "type": "long"},
          {"name": "day", "type": {"type": "int", "logicalType": "date"}}, {"name": "b", "type": "boolean"},
          {"name": "s", "type": "string"}, {"name": "raw", "type": "bytes"},
          {"name": "whole", "type": {"type": "bytes", "logicalType": "decimal", "precision": 30, "scale": 0}},
          {"name": "price", "type": {"type": "bytes", "logicalType": "decimal", "precision": 30, "scale": 2}},
          {"name": "e", "type": {"type": "enum", "name": "E", "symbols": ["A", "B"]}},
          {"name": "m", "type": {"type": "map", "values": {"type": "array", "items": "int"}}},
          {"name": "next", "type": ["null", "Node"]}]}""";

    private static final List<Double> SPECIAL = List.of(Double.NaN, Double.NEGATIVE_INFINITY, -0.0, 0.1, 3.0);

    @Test
    void tokensAreThoseOfTheTextWhichIsWithinTheSize() throws Exception {
        Random random = Seeds.random("avro tokens", 0);
        AvroSchema schema = AvroParser.parse(SCHEMA, List.of(), List.of(), true);
        int compared = 0;
        for (int round = 0; round < 5_000; round++) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            write(EncoderFactory.get().directBinaryEncoder(bytes, null), random);
            byte[] avro = bytes.toByteArray();
            avro[random.nextInt(avro.length)] ^= (byte) (random.nextInt(4) == 0 ? random.nextInt() : 0);
            FramedPayload payload = new FramedPayload(new SchemaTag.Id(1), null, ByteBuffer.wrap(avro));
            JsonForm form = List.of(JsonForm.values()).get(random.nextInt(JsonForm.values().length));
            int maxBytes = random.nextBoolean() ? 1 << 20 : random.nextInt(3_000);

            Optional<JsonTokens> tokens = schema.decodeTokens(payload, form, maxBytes);

            if (!(schema.decode(payload, form) instanceof Outcome.Done<String> text)) {
                assertThat(tokens).isEmpty();
            } else if (tokens.isPresent()) {
                byte[] json = text.value().getBytes(StandardCharsets.UTF_8);
                assertThat(json.length).isLessThanOrEqualTo(maxBytes);
                assertThat(values(tokens.get().parser())).isEqualTo(values(new JsonFactory().createParser(json)));
                compared++;
            }
        }
        assertThat(compared).isGreaterThan(2_000);
    }

    private static void write(BinaryEncoder out, Random random) throws IOException {
        double special = SPECIAL.get(random.nextInt(SPECIAL.size()));
        out.writeFloat(random.nextBoolean() ? (float) special : Float.intBitsToFloat(random.nextInt()));
        out.writeDouble(random.nextBoolean() ? special : Double.longBitsToDouble(random.nextLong()));
        out.writeLong(random.nextLong() >> random.nextInt(64));
        out.writeInt(random.nextInt(30_000));
        out.writeBoolean(random.nextBoolean());
        for (int field = 0; field < 4; field++) {
            out.writeBytes(bytes(random));
        }
        out.writeEnum(random.nextInt(2));
        for (int entries = random.nextInt(3); entries > 0; entries--) {
            out.writeLong(1);
            out.writeBytes(bytes(random));
            out.writeLong(1);
            out.writeInt(random.nextInt());
            out.writeLong(0);
        }
        out.writeLong(0);
        boolean nests = random.nextInt(3) == 0;
        out.writeIndex(nests ? 1 : 0);
        if (nests) {
            write(out, random);
        }
    }

    private static byte[] bytes(Random random) {
        byte[] bytes = new byte[random.nextInt(12)];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Returns the tokens with the values that a filter takes from them. */
    private static List<Object> values(JsonParser parser) throws IOException {
        List<Object> values = new ArrayList<>();
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
            if (!token.isNumeric()) {
                values.add(token + " " + parser.getText());
            } else if (token == JsonToken.VALUE_NUMBER_INT
                    && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
                values.add(parser.getLongValue());
            } else {
                values.add(parser.getDoubleValue());
            }
        }
        return values;
    }
}
