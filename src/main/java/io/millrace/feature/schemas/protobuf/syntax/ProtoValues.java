package io.millrace.feature.schemas.protobuf.syntax;

import io.millrace.feature.schemas.protobuf.syntax.ProtoFile.Option;
import io.millrace.feature.schemas.protobuf.syntax.ProtoFile.Value;
import java.util.List;
import java.util.stream.Collectors;

/** Prints option values and quoted names. Stateless. */
public final class ProtoValues {
    private static final String ESCAPED = "\u0007\b\f\n\r\t\u000b\\'\"";
    private static final String ESCAPES = "abfnrtv\\'\"";

    private ProtoValues() {}

    public static String assignment(Option option) {
        String value = option.value() instanceof Value.Elements elements
                        && elements.values().size() == 1
                ? "[" + text(elements.values().get(0)) + "]"
                : text(option.value());
        return option.name() + " = " + value;
    }

    /** Escapes only what could not be parsed again, because Confluent Schema Registry escapes nothing in a name. */
    static String quotedName(String name) {
        return "\"" + escaped(name, "\n\r\\\"") + "\"";
    }

    private static String text(Value value) {
        return switch (value) {
            case Value.Text text -> "\"" + escaped(text.text(), ESCAPED) + "\"";
            case Value.Word word -> word.word();
            case Value.Elements elements ->
                "[\n" + lines(elements.values().stream().map(ProtoValues::text).toList()) + "]";
            case Value.Fields(List<Option> fields) ->
                "{\n"
                        + lines(fields.stream()
                                .map(field -> field.name() + ": " + text(field.value()))
                                .toList()) + "}";
        };
    }

    private static String lines(List<String> values) {
        return values.isEmpty()
                ? ""
                : String.join(",\n", values)
                        .lines()
                        .map(line -> "  " + line + "\n")
                        .collect(Collectors.joining());
    }

    private static String escaped(String text, String characters) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int index = 0; index < text.length(); index++) {
            char next = text.charAt(index);
            if (characters.indexOf(next) < 0) {
                escaped.append(next);
            } else {
                escaped.append('\\').append(ESCAPES.charAt(ESCAPED.indexOf(next)));
            }
        }
        return escaped.toString();
    }
}
