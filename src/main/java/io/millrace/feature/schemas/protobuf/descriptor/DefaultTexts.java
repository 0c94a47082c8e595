package io.millrace.feature.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProtoOrBuilder;
import io.millrace.feature.schemas.protobuf.syntax.ProtoFile.Value;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Formats field defaults as descriptors store them. Stateless. */
final class DefaultTexts {
    private DefaultTexts() {}

    static String of(FieldDescriptorProtoOrBuilder field, Value value) throws SchemaMismatchException {
        return switch (value) {
            case Value.Text text ->
                field.getType() == FieldDescriptorProto.Type.TYPE_BYTES ? escaped(text.text()) : text.text();
            case Value.Word word ->
                switch (field.getType()) {
                    case TYPE_BOOL, TYPE_ENUM -> word.word();
                    case TYPE_FLOAT, TYPE_DOUBLE -> fraction(word.word());
                    case TYPE_STRING, TYPE_BYTES ->
                        throw new SchemaMismatchException(
                                "the default value of field " + field.getName() + " must be a quoted string");
                    default -> wholeNumber(field, word.word());
                };
            case Value.Fields _, Value.Elements _ ->
                throw new SchemaMismatchException(
                        "the default value of field " + field.getName() + " must be a single value");
        };
    }

    private static String wholeNumber(FieldDescriptorProtoOrBuilder field, String word) throws SchemaMismatchException {
        boolean isNegative = word.startsWith("-");
        String digits = isNegative ? word.substring(1) : word;
        try {
            BigInteger number = digits.startsWith("0x") || digits.startsWith("0X")
                    ? new BigInteger(digits.substring(2), 16)
                    : new BigInteger(digits, digits.length() > 1 && digits.startsWith("0") ? 8 : 10);
            return (isNegative ? number.negate() : number).toString();
        } catch (NumberFormatException notWhole) {
            throw new SchemaMismatchException(
                    "the default value of field " + field.getName() + " must be an integer, not " + word);
        }
    }

    /** Formats as C does: 1 for 1.0. */
    private static String fraction(String word) {
        return word.endsWith(".0") ? word.substring(0, word.length() - 2) : word;
    }

    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            int special = "\n\r\t\"'\\".indexOf(each);
            if (special >= 0) {
                escaped.append('\\').append("nrt\"'\\".charAt(special));
            } else if (each >= ' ' && each < 0x7f) {
                escaped.append((char) each);
            } else {
                escaped.append(String.format(Locale.ROOT, "\\%03o", each & 0xff));
            }
        }
        return escaped.toString();
    }
}
