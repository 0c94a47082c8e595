package io.millrace.feature.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.text.JsonNotation;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.ReferenceLookup;
import io.millrace.feature.schemas.type.SchemaText;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.testkit.Seeds;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonInputTest {

    private static final Map<String, String> TYPES = Map.of(
            "PRICE", "{'type':'bytes','logicalType':'decimal','precision':10,'scale':2}",
            "RATIO", "{'type':'bytes','logicalType':'decimal','precision':2,'scale':2}",
            "FIXED", "{'type':'fixed','name':'F','size':4,'logicalType':'decimal','precision':9,'scale':2}",
            "MICROS", "{'type':'long','logicalType':'timestamp-micros'}",
            "MILLIS", "{'type':'long','logicalType':'timestamp-millis'}",
            "DAY", "{'type':'int','logicalType':'date'}",
            "SPAN", "{'type':'fixed','name':'D','size':12,'logicalType':'duration'}",
            "GUID", "{'type':'fixed','name':'U','size':16,'logicalType':'uuid'}",
            "OPENED", "{'type':'record','name':'Opened','fields':[{'name':'id','type':'int'}]}",
            "CLOSED", "{'type':'record','name':'Closed','fields':[{'name':'id','type':'int'}]}");

    private static final String PROTO = """
        syntax = "proto3";
        import "google/protobuf/timestamp.proto";
        import "google/protobuf/wrappers.proto";
        message M {
          enum E { A = 0; }
          float f = 1; double d = 2; bytes b = 3; repeated E e = 4; string user_id = 5; M next = 6;
          oneof choice { int32 x = 7; int32 y = 8; }
          map<bool, google.protobuf.Timestamp> times = 9; google.protobuf.Int64Value count = 10;
        }""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        PRICE              | 19.9                   | 19.90
        PRICE              | '1234.50'              | 1234.50
        FIXED              | '19.90'                | 19.90
        RATIO              | 0                      | 0.00
        MICROS             | '9999-12-31T00:00:00Z' | '9999-12-31T00:00:00Z'
        MICROS             | '1969-12-31T23:59:59.500Z' | '1969-12-31T23:59:59.500Z'
        SPAN               | 'P1M2DT3.555S'         | 'P1M2DT3.555S'
        ['double','long']  | 9007199254740993       | 9007199254740993
        ['float','double'] | 0.123456789012         | 0.123456789012
        'float'            | 16777217.0             | 1.6777216E7
        'float'            | 16777217               | 1.6777216E7
        'double'           | 9007199254740993       | 9.007199254740992E15
        ['double','string'] | 'NaN'                 | 'NaN'
        [DAY,'string']     | '2026-01-01'           | '2026-01-01'
        MILLIS             | '2026-01-01T00:00:00.123999Z' | '2026-01-01T00:00:00.123Z'
        MICROS             | '1969-12-31T23:59:59.1234567Z' | '1969-12-31T23:59:59.123456Z'
        {'type':'int','logicalType':'time-millis'} | '12:00:00.123456' | '12:00:00.123'
        {'type':'long','logicalType':'local-timestamp-millis'} | '2026-01-01T12:00:00.123456' | '2026-01-01T12:00:00.123'
        SPAN               | 'PT3.5559S'            | 'P0M0DT3.555S'
        [OPENED,CLOSED]    | {'Closed':{'id':1}}    | {'id':1}
        """)
    void storesWhatWasMeant(String type, String input, String stored) {
        for (JsonNotation notation : List.of(JsonNotation.PLAIN, JsonNotation.UNDECLARED)) {
            assertThat(roundTrip(avro(type), json(input), notation)).isEqualTo(json(stored));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        PRICE              | '19,9'             | 12.50
        PRICE              | ''                 | 12.50
        ['null',PRICE]     | 1e-999999999       | scale 2
        'long'             | 1e-999999999       | a long
        'float'            | 1e39               | out of range
        'string'           | '\\ud83d'          | surrogate
        DAY                | '+999999999-01-01' | date
        GUID               | '1-2-3-4-5'        | uuid
        [OPENED,CLOSED]    | {'id':1}           | {'Opened': {'id':1}} or {'Closed': {'id':1}}
        ['bytes','string'] | 'a'                | {'bytes': 'a'} or {'string': 'a'}
        [DAY,'long']       | 5                  | {'int': 5} or {'long': 5}
        """)
    void rejectsWhatWouldChange(String type, String input, String error) {
        for (JsonNotation notation : List.of(JsonNotation.PLAIN, JsonNotation.UNDECLARED)) {
            assertThat(avro(type).encode(json(input), notation).error().message())
                    .contains(json(error));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRICE", "FIXED", "['null',PRICE]"})
    void aDecimalStringWithTwoMeaningsNeedsANotation(String type) {
        ParsedSchema schema = avro(type);

        assertThat(schema.encode("\"19.9\"", JsonNotation.UNDECLARED).error().message())
                .contains("Write 19.9 ", "8258309.69");
        assertThat(roundTrip(schema, "\"19.9\"", JsonNotation.PLAIN)).isEqualTo("19.90");
        assertThat(roundTrip(schema, "\"19.9\"", JsonNotation.AVRO)).isEqualTo("8258309.69");
    }

    @Test
    void theNotationDecidesBetweenABranchNameAndAMapKey() {
        ParsedSchema schema = avro("['string',{'type':'map','values':'string'}]");
        String input = json("{'string':'a'}");

        assertThat(roundTrip(schema, input, JsonNotation.UNDECLARED)).isEqualTo("\"a\"");
        assertThat(roundTrip(schema, input, JsonNotation.PLAIN)).isEqualTo(input);
    }

    @Test
    void everyPriceOfTwoBytesIsAcceptedInAvrosEncoding() {
        ParsedSchema schema = avro("PRICE");
        for (int cents = Short.MIN_VALUE; cents <= Short.MAX_VALUE; cents++) {
            byte[] stored = schema.encode(BigDecimal.valueOf(cents, 2).toString(), JsonNotation.PLAIN)
                    .orElseThrow();

            assertThat(schema.encode(decode(schema, stored, JsonForm.TYPED), JsonNotation.UNDECLARED)
                            .orElseThrow())
                    .isEqualTo(stored);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.5", "1,5", "-1.5", "0.99", "19,9", "1999", "$1.5", ".995", "1e10"})
    void aWrittenAmountIsNeverTakenForBytes(String amount) {
        assertThat(avro("PRICE")
                        .encode('"' + amount + '"', JsonNotation.UNDECLARED)
                        .error()
                        .message())
                .contains("ambiguous");
    }

    @Test
    void protobufRoundsAnIntegerToTheNearestFloat() {
        ParsedSchema schema = parse(SchemaType.PROTOBUF, PROTO);

        assertThat(schema.encode(json("{'f':123456789,'d':'9007199254740993'}"), JsonNotation.PLAIN)
                        .orElseThrow())
                .isEqualTo(schema.encode(json("{'f':123456792,'d':9007199254740992}"), JsonNotation.PLAIN)
                        .orElseThrow());
    }

    @Test
    void encodedDecimalsAreKeptOrRejectedButNeverChanged() {
        ParsedSchema schema = avro("PRICE");
        Random random = Seeds.random("json-input", 1);
        for (int count = 0; count < 5_000; count++) {
            String price = BigDecimal.valueOf(random.nextInt() >> random.nextInt(28), 2)
                    .toString();
            String encoded =
                    decode(schema, schema.encode(price, JsonNotation.PLAIN).orElseThrow(), JsonForm.TYPED);

            assertThat(roundTrip(schema, encoded, JsonNotation.AVRO)).isEqualTo(price);
            if (schema.encode(encoded, JsonNotation.UNDECLARED) instanceof Outcome.Refused<byte[]> rejected) {
                assertThat(rejected.error().message()).contains("ambiguous", price);
            } else {
                assertThat(roundTrip(schema, encoded, JsonNotation.UNDECLARED)).isEqualTo(price);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'f':1e39}                   | out of range
        {'d':'7d'}                   | expected a number
        {'b':'eu'}                   | Base64
        {'e':[null]}                 | enum M.E
        {'user_id':'a','userId':'b'} | user_id or userId
        {'user_id':'\\ud83d'}        | surrogate
        """)
    void protobufRejectsWhatWouldChange(String input, String error) {
        assertThat(parse(SchemaType.PROTOBUF, PROTO)
                        .encode(json(input), JsonNotation.PLAIN)
                        .error()
                        .message())
                .contains(error);
    }

    @Test
    void schemasAcceptTheirExamples() {
        List<ParsedSchema> schemas = new ArrayList<>();
        TYPES.keySet()
                .forEach(type -> schemas.add(avro("{'type':'record','name':'R','fields':[{'name':'count','type':" + type
                        + "},{'name':'next','type':['null','R']}]}")));
        schemas.add(parse(SchemaType.PROTOBUF, PROTO));
        schemas.add(
                parse(
                        SchemaType.JSON,
                        json(
                                "{'properties':{'count':{'type':'integer','minimum':3},'next':{'$ref':'#'},'tags':{'type':'array','items':{'enum':['a']}}}}")));

        assertThat(schemas)
                .allSatisfy(schema -> assertThat(roundTrip(schema, schema.example(), JsonNotation.PLAIN))
                        .contains("\"count\""));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static ParsedSchema avro(String type) {
        return parse(
                SchemaType.AVRO,
                json(Pattern.compile("[A-Z]{3,}")
                        .matcher(type)
                        .replaceAll(name -> TYPES.getOrDefault(name.group(), ""))));
    }

    private static ParsedSchema parse(SchemaType type, String text) {
        return SchemaFormats.parse(new SchemaText(type, text), ReferenceLookup.NONE)
                .orElseThrow();
    }

    private static String roundTrip(ParsedSchema schema, String json, JsonNotation notation) {
        return decode(schema, schema.encode(json, notation).orElseThrow(), JsonForm.PLAIN);
    }

    private static String decode(ParsedSchema schema, byte[] bytes, JsonForm form) {
        return schema.decode(
                        WireFormat.read(ByteBuffer.wrap(WireFormat.withId(1, bytes)), null)
                                .orElseThrow(),
                        form)
                .orElseThrow();
    }
}
