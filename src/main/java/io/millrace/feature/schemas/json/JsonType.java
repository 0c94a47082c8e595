package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The types of JSON values. Integers and fractional numbers are disjoint. */
enum JsonType {
    NULL,
    BOOLEAN,
    INTEGER,
    FRACTION,
    STRING,
    ARRAY,
    OBJECT;

    static final Set<JsonType> NUMBERS = EnumSet.of(INTEGER, FRACTION);

    /** Returns the types that a {@code type} keyword allows. */
    static Set<JsonType> named(JsonNode type) {
        Set<JsonType> types = EnumSet.noneOf(JsonType.class);
        if (type.isArray()) {
            type.forEach(each -> types.addAll(named(each)));
        } else if (type.asText().equals("number")) {
            types.addAll(NUMBERS);
        } else {
            for (JsonType each : values()) {
                if (each.name().toLowerCase(Locale.ROOT).equals(type.asText())) {
                    types.add(each);
                }
            }
        }
        return types;
    }

    static JsonType of(JsonNode value) {
        return switch (value.getNodeType()) {
            case NULL, MISSING -> NULL;
            case BOOLEAN -> BOOLEAN;
            case NUMBER -> value.decimalValue().stripTrailingZeros().scale() <= 0 ? INTEGER : FRACTION;
            case STRING -> STRING;
            case ARRAY -> ARRAY;
            default -> OBJECT;
        };
    }

    static String list(Set<JsonType> types) {
        return types.containsAll(EnumSet.allOf(JsonType.class))
                ? "anything"
                : types.stream()
                        .map(type -> type == FRACTION ? "number" : type.name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(" or "));
    }
}
