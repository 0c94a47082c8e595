package io.millrace.feature.schemas.protobuf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.SchemaReference;
import io.millrace.feature.schemas.type.SchemaText;
import io.millrace.feature.schemas.type.SchemaType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Files of ours and what {@code protoc} 3.21 made of them: {@code protoc --descriptor_set_out=NAME.desc NAME.proto}. What it refuses
 * stands in {@code refused.txt}; some of that is taken, as in Confluent's registry.
 */
class ProtocTest {
    private static final List<SchemaReference> REFERENCES =
            List.of(new SchemaReference("nested.proto", "nested", 1), new SchemaReference("legacy.proto", "legacy", 1));

    @ParameterizedTest
    @ValueSource(strings = {"scalars", "nested", "legacy", "implicit", "imports", "options", "order"})
    void descriptorsAreThoseOfProtoc(String name) throws Exception {
        FileDescriptorProto expected =
                FileDescriptorSet.parseFrom(bytes(name + ".desc")).getFile(0);

        ParsedSchema schema = parse(text(name + ".proto"));
        ParsedSchema again = parse(schema.canonical());
        ParsedSchema fromDescriptor = parse(Base64.getEncoder().encodeToString(expected.toByteArray()));

        assertThat(descriptor(schema)).isEqualTo(comparable(expected));
        assertThat(descriptor(again)).isEqualTo(comparable(expected));
        assertThat(again.canonical()).isEqualTo(schema.canonical());
        assertThat(parse(fromDescriptor.canonical()).canonical()).isEqualTo(fromDescriptor.canonical());
    }

    @TestFactory
    Stream<DynamicTest> whatProtocRefusesIsRefused() throws IOException {
        return Arrays.stream(text("refused.txt").split("=== "))
                .filter(each -> !each.isBlank())
                .map(each -> each.split("\n", 2))
                .map(each -> DynamicTest.dynamicTest(each[0], () -> {
                    if (each[0].endsWith("(taken)")) {
                        assertThat(parse(each[1])).isNotNull();
                    } else {
                        assertThatThrownBy(() -> parse(each[1])).isInstanceOf(SchemaMismatchException.class);
                    }
                }));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r", "\\n", "\\\\", "\\\"", "'"})
    void theCanonicalTextKeepsEveryCharacterOfAReservedName(String character) throws Exception {
        ParsedSchema schema = parse("syntax = \"proto3\"; message M { reserved \"a" + character + "b\"; }");

        assertThat(descriptor(parse(schema.canonical()))).isEqualTo(descriptor(schema));
        assertThat(descriptor(schema).getMessageType(0).getReservedName(0)).hasSize(3);
    }

    private static ParsedSchema parse(String text) throws SchemaMismatchException {
        List<SchemaReference> used = REFERENCES.stream()
                .filter(reference -> text.contains(reference.name()) || !text.contains("syntax"))
                .toList();
        return ProtobufParser.parse(
                new SchemaText(SchemaType.PROTOBUF, text, used),
                reference -> Optional.of(new SchemaText(SchemaType.PROTOBUF, text(reference.name()))),
                true);
    }

    private static FileDescriptorProto descriptor(ParsedSchema schema) throws IOException {
        return comparable(FileDescriptorProto.parseFrom(Base64.getDecoder().decode(schema.formatted("serialized"))));
    }

    /** Without the order of fields and of nested messages, which has no meaning, and without custom options, which we do not look into. */
    private static FileDescriptorProto comparable(FileDescriptorProto file) {
        FileDescriptorProto.Builder builder = file.toBuilder().setName("");
        builder.getMessageTypeBuilderList().forEach(ProtocTest::makeComparable);
        return builder.build();
    }

    private static void makeComparable(DescriptorProto.Builder message) {
        message.getNestedTypeBuilderList().forEach(ProtocTest::makeComparable);
        List<DescriptorProto> nested = message.getNestedTypeList().stream()
                .sorted(Comparator.comparing(DescriptorProto::getName))
                .toList();
        message.clearNestedType().addAllNestedType(nested);
        List<FieldDescriptorProto> fields = message.getFieldList().stream()
                .sorted(Comparator.comparingInt(FieldDescriptorProto::getNumber))
                .toList();
        message.clearField().addAllField(fields);
        message.getOptionsBuilder()
                .clearUninterpretedOption()
                .setUnknownFields(com.google.protobuf.UnknownFieldSet.getDefaultInstance());
        if (message.getOptions().getAllFields().isEmpty()) {
            message.clearOptions();
        }
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            field.getOptionsBuilder()
                    .clearUninterpretedOption()
                    .setUnknownFields(com.google.protobuf.UnknownFieldSet.getDefaultInstance());
            if (field.getOptions().getAllFields().isEmpty()) {
                field.clearOptions();
            }
        }
    }

    static String text(String name) {
        return new String(bytes(name), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String name) {
        try (InputStream file = ProtocTest.class.getResourceAsStream("/io/millrace/feature/schemas/protoc/" + name)) {
            return Objects.requireNonNull(file, name).readAllBytes();
        } catch (IOException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }
}
