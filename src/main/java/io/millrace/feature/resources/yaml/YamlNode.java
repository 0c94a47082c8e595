package io.millrace.feature.resources.yaml;

import io.millrace.common.text.Whitespace;
import io.millrace.common.text.WireStrings;
import java.util.List;

/**
 * A value in a YAML document. Scalars keep their text, and the reader of a value decides its type. Errors never quote a
 * value of the wrong type, because it may be a secret. Immutable by convention.
 */
public sealed interface YamlNode {

    /** Returns the line on which the value begins, starting at 1. */
    int line();

    /**
     * A single value.
     *
     * @param plain whether it was written without quotes
     */
    record Scalar(int line, String text, boolean plain) implements YamlNode {}

    /** A list. */
    record Sequence(int line, List<YamlNode> items) implements YamlNode {}

    /** A mapping, in file order. */
    record Mapping(int line, List<Entry> entries) implements YamlNode {}

    /** A key of a mapping and its value. */
    record Entry(Scalar key, YamlNode value) {}

    default InvalidFileException error(String message) {
        return new InvalidFileException(line(), message);
    }

    default boolean isNull() {
        return this instanceof Scalar scalar && scalar.plain() && PlainScalars.isNull(scalar.text());
    }

    /** Returns the text of a scalar, where {@code what} is the subject of the error message. */
    default String text(String what) {
        if (this instanceof Scalar scalar && !isNull()) {
            return scalar.text();
        }
        throw wrongType(what, "a single value");
    }

    /** Returns a name. An unquoted name that YAML tools read as a number, a boolean or a date is rejected. */
    default String name(String what) {
        if (this instanceof Scalar scalar && scalar.plain() && !scalar.text().isEmpty()) {
            String text = scalar.text();
            PlainScalars.otherType(text).ifPresent(type -> {
                throw error("%s %s is %s in YAML. Put it in quotes: \"%s\".".formatted(what, text, type, text));
            });
            Whitespace.validationError(text).ifPresent(why -> {
                throw error(why);
            });
        }
        String name = text(what);
        if (name.isEmpty()) {
            throw error(what + " must not be empty.");
        }
        WireStrings.lengthError(what, name).ifPresent(why -> {
            throw error(why);
        });
        return name;
    }

    /** Returns a decimal integer between 1 and {@code max}. */
    default int positive(String what, int max) {
        String text = text(what);
        if (!text.matches("[1-9][0-9]{0,9}") || Long.parseLong(text) > max) {
            throw error("%s must be an integer between 1 and %s without leading zeros, not '%s'."
                    .formatted(what, max, text));
        }
        return Integer.parseInt(text);
    }

    /** Returns the items of a list. */
    default List<YamlNode> items(String what) {
        if (this instanceof Sequence sequence) {
            return sequence.items();
        }
        throw wrongType(what, "a list whose items begin with '- '");
    }

    /** Returns the items of a list, or a single value as a list of one. */
    default List<YamlNode> oneOrMore() {
        return this instanceof Sequence sequence ? sequence.items() : List.of(this);
    }

    /** Returns the entries of a mapping. A missing value has none. */
    default List<Entry> entries(String what) {
        if (this instanceof Mapping mapping) {
            return mapping.entries();
        }
        if (isNull()) {
            return List.of();
        }
        throw wrongType(what, "a mapping of 'key: value' lines");
    }

    private InvalidFileException wrongType(String what, String expected) {
        String found = switch (this) {
            case Mapping _ -> "a mapping";
            case Sequence _ -> "a list";
            case Scalar _ -> "a single value";
        };
        return error(what + " must be " + expected + ", but is " + (isNull() ? "empty" : found) + ".");
    }
}
