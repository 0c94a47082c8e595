package io.millrace.common.config.key;

import io.millrace.common.Secret;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The type of a config value. The types, and the tolerance for surrounding whitespace, match Kafka's. */
public enum ConfigType {
    BOOLEAN("true or false") {
        @Override
        Object read(String text) {
            return switch (text.toLowerCase(Locale.ROOT)) {
                case "true" -> true;
                case "false" -> false;
                default -> throw new NumberFormatException(text);
            };
        }
    },
    INT("an integer between -2147483648 and 2147483647") {
        @Override
        Object read(String text) {
            return Integer.valueOf(text);
        }
    },
    LONG("an integer") {
        @Override
        Object read(String text) {
            return Long.valueOf(text);
        }
    },
    DOUBLE("a number") {
        @Override
        Object read(String text) {
            return Double.valueOf(text);
        }
    },
    STRING("text") {
        @Override
        Object read(String text) {
            return text;
        }
    },
    LIST("a comma-separated list") {
        @Override
        Object read(String text) {
            return text.isEmpty()
                    ? List.of()
                    : Arrays.stream(text.split(",", -1)).map(String::trim).toList();
        }

        @Override
        String write(Object value) {
            return ((List<?>) value).stream().distinct().map(String::valueOf).collect(Collectors.joining(","));
        }
    },
    /** Never displayed, and not trimmed. */
    PASSWORD("text") {
        @Override
        Object read(String text) {
            return Secret.of(text);
        }

        @Override
        String write(Object value) {
            return ((Secret) value).reveal();
        }

        @Override
        String trim(String text) {
            return text;
        }
    };

    private static final String AT_LEAST = "at least ";

    private final String expected;

    ConfigType(String expected) {
        this.expected = expected;
    }

    abstract Object read(String text);

    String write(Object value) {
        return value.toString();
    }

    /**
     * Returns the canonical form in which a value is listed, without insignificant whitespace, signs or capitalization.
     */
    public String canonical(String text) {
        return parse(text).map(this::write).orElseGet(text::trim);
    }

    /** Removes whitespace that is not part of the value. */
    String trim(String text) {
        return text.trim();
    }

    /**
     * Describes the expected input, for error messages.
     *
     * @param allowed the valid values, as described by {@link ValueRule}
     */
    String expected(String allowed) {
        if (allowed.isEmpty()) {
            return expected;
        }
        return switch (this) {
            case INT ->
                "an integer "
                        + (allowed.startsWith(AT_LEAST)
                                ? "between " + allowed.substring(AT_LEAST.length()) + " and " + Integer.MAX_VALUE
                                : allowed);
            case LONG -> "an integer " + allowed.replace(AT_LEAST, "of " + AT_LEAST);
            case DOUBLE -> "a number " + allowed.replace(AT_LEAST, "of " + AT_LEAST);
            default -> allowed;
        };
    }

    /** The value as its Java type; empty when the text is not of this type. */
    public Optional<Object> parse(String text) {
        try {
            return Optional.of(read(trim(text)));
        } catch (NumberFormatException notThisType) {
            return Optional.empty();
        }
    }
}
