package io.millrace.feature.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.Outcome.Refused;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.ReferenceLookup;
import io.millrace.feature.schemas.type.SchemaText;
import io.millrace.feature.schemas.type.SchemaType;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Schemas that would keep a node busy, or fill its memory: a sentence, soon. */
class BadSchemaTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    @TestFactory
    Stream<DynamicTest> bombsAreRefused() {
        return Stream.of(
                refused(SchemaType.AVRO, "deep lists", "{\"type\":\"array\",\"items\":".repeat(5_000) + "\"int\""),
                refused(SchemaType.AVRO, "types in a long row", chainOfRecords(20_000)),
                refused(SchemaType.AVRO, "too long", " ".repeat(SchemaFormats.MAX_CHARS) + "\"int\""),
                refused(SchemaType.AVRO, "another kind", "syntax = \"proto3\"; message A {}"),
                refused(SchemaType.PROTOBUF, "deep messages", "message A {".repeat(5_000)),
                refused(SchemaType.PROTOBUF, "deep options", "option a = " + "[".repeat(5_000)),
                refused(SchemaType.PROTOBUF, "another kind", "{\"type\":\"string\"}"),
                refused(SchemaType.PROTOBUF, "nothing", ""),
                refused(SchemaType.JSON, "deep fields", "{\"items\":".repeat(5_000)),
                refused(SchemaType.JSON, "a reference to itself", "{\"$ref\":\"#\"}"),
                refused(
                        SchemaType.JSON,
                        "references in a circle",
                        "{\"items\":{\"$ref\":\"#/a\"},\"a\":{\"$ref\":\"#/b\"},\"b\":{\"allOf\":[{\"$ref\":\"#/a\"}]}}"),
                refused(SchemaType.JSON, "references that double", doublingReferences(30)),
                refused(SchemaType.JSON, "an address elsewhere", "{\"$ref\":\"http://127.0.0.1:1/x.json\"}"),
                refused(SchemaType.JSON, "a file", "{\"$ref\":\"file:///etc/hostname\"}"),
                refused(SchemaType.JSON, "a type that is none", "{\"type\":\"text\"}"),
                refused(SchemaType.JSON, "another kind", "syntax = \"proto3\";"));
    }

    @TestFactory
    Stream<DynamicTest> largeOnesAreTaken() {
        String symbols =
                IntStream.range(0, 50_000).mapToObj(index -> "S" + index).collect(Collectors.joining("\",\""));
        String constants = IntStream.range(0, 40_000)
                .mapToObj(index -> "S" + index + "=" + index)
                .collect(Collectors.joining(";"));
        return Stream.of(
                taken(SchemaType.AVRO, "{\"type\":\"enum\",\"name\":\"E\",\"symbols\":[\"" + symbols + "\"]}"),
                taken(SchemaType.PROTOBUF, "syntax=\"proto3\"; enum E {" + constants + ";} message M { E e = 1; }"),
                taken(SchemaType.JSON, "{\"enum\":[\"" + symbols + "\"]}"));
    }

    private static DynamicTest refused(SchemaType type, String name, String text) {
        return DynamicTest.dynamicTest(type + ": " + name, () -> {
            Outcome<ParsedSchema> outcome = parse(type, text);

            assertThat(outcome).isInstanceOf(Refused.class);
            String message = outcome.error().message();
            assertThat(message).startsWith("Invalid " + type + " schema: ").hasSizeLessThan(1_000);
        });
    }

    private static DynamicTest taken(SchemaType type, String text) {
        return DynamicTest.dynamicTest(
                type + " with " + text.length() + " characters",
                () -> assertThat(parse(type, text)).isInstanceOf(Outcome.Done.class));
    }

    private static Outcome<ParsedSchema> parse(SchemaType type, String text) {
        return org.junit.jupiter.api.Assertions.assertTimeoutPreemptively(
                SOON, () -> SchemaFormats.parse(new SchemaText(type, text), ReferenceLookup.NONE));
    }

    private static String chainOfRecords(int length) {
        return IntStream.range(0, length)
                .mapToObj(index ->
                        "{\"type\":\"record\",\"name\":\"R" + index + "\",\"fields\":[{\"name\":\"f\",\"type\":\""
                                + (index + 1 == length ? "int" : "R" + (index + 1)) + "\"}]}")
                .collect(Collectors.joining(",", "[", "]"));
    }

    private static String doublingReferences(int length) {
        return IntStream.range(0, length)
                .mapToObj(index -> "\"d" + index + "\":{\"anyOf\":[{\"$ref\":\"#/definitions/d" + (index + 1)
                        + "\"},{\"$ref\":\"#/definitions/d" + (index + 1) + "\"}]}")
                .collect(Collectors.joining(
                        ",",
                        "{\"$ref\":\"#/definitions/d0\",\"definitions\":{",
                        ",\"d" + length + "\":{\"type\":\"null\"}}}"));
    }
}
