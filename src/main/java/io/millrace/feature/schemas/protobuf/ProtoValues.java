package io.millrace.feature.schemas.protobuf;

import io.millrace.feature.schemas.protobuf.ProtoFile.Option;
import io.millrace.feature.schemas.protobuf.ProtoFile.Value;
import java.util.List;
import java.util.stream.Collectors;

/** Prints option values. Stateless. */
final class ProtoValues {
    private static final String ESCAPED = "\u0007\b\f\n\r\t\u000b\\'\"";
    private static final String ESCAPES = "abfnrtv\\'\"";

    private ProtoValues() {}

    static String assignment(Option option) {
        String value = option.value() instanceof Value.Elements elements
                        && elements.values().size() == 1
                ? "[" + text(elements.values().get(0)) + "]"
                : text(option.value());
        return option.name() + " = " + value;
    }

    private static String text(Value value) {
        if (value instanceof Value.Text text) {
            return "\"" + escaped(text.text()) + "\"";
        } else if (value instanceof Value.Word word) {
            return word.word();
        } else if (value instanceof Value.Elements elements) {
            return "[\n"
                    + lines(elements.values().stream().map(ProtoValues::text).toList()) + "]";
        }
        List<Option> fields = ((Value.Fields) value).fields();
        return "{\n"
                + lines(fields.stream()
                        .map(field -> field.name() + ": " + text(field.value()))
                        .toList())
                + "}";
    }

    private static String lines(List<String> values) {
        return values.isEmpty()
                ? ""
                : String.join(",\n", values)
                        .lines()
                        .map(line -> "  " + line + "\n")
                        .collect(Collectors.joining());
    }

    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int index = 0; index < text.length(); index++) {
            int place = ESCAPED.indexOf(text.charAt(index));
            if (place < 0) {
                escaped.append(text.charAt(index));
            } else {
                escaped.append('\\').append(ESCAPES.charAt(place));
            }
        }
        return escaped.toString();
    }
}
