package io.millrace.common.config;

import io.millrace.common.Secret;
import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Typed access to the values of a config table. Immutable, apart from its cache. */
final class ConfigValues {
    private final ConfigTable table;
    private final Function<ConfigKey, Optional<String>> textOf;

    /** Caches parsed values, because hot paths read them repeatedly. */
    private final Map<String, Optional<Object>> parsed = new ConcurrentHashMap<>();

    /** @param textOf the effective text of each key */
    ConfigValues(ConfigTable table, Function<ConfigKey, Optional<String>> textOf) {
        this.table = table;
        this.textOf = textOf;
    }

    int integer(String name) {
        return (Integer) required(name);
    }

    long number(String name) {
        return (Long) required(name);
    }

    double decimal(String name) {
        return (Double) required(name);
    }

    /** For a key without a default. */
    OptionalInt optionalInteger(String name) {
        return parsed(name).map(value -> OptionalInt.of((Integer) value)).orElseGet(OptionalInt::empty);
    }

    /** For a key without a default. */
    OptionalLong optionalNumber(String name) {
        return parsed(name).map(value -> OptionalLong.of((Long) value)).orElseGet(OptionalLong::empty);
    }

    /** Returns the value of an enumerated config. */
    String enumValue(String name) {
        return (String) required(name);
    }

    boolean flag(String name) {
        return (Boolean) required(name);
    }

    /** For a key without a default. */
    Optional<Boolean> optionalFlag(String name) {
        return parsed(name).map(value -> (Boolean) value);
    }

    Secret secret(String name) {
        return (Secret) parsed(name).orElse(Secret.NONE);
    }

    Optional<String> text(String name) {
        return parsed(name).map(value -> (String) value);
    }

    List<String> texts(String name) {
        return list(name).stream().map(entry -> (String) entry).toList();
    }

    List<?> list(String name) {
        return parsed(name).map(value -> (List<?>) value).orElse(List.of());
    }

    private Object required(String name) {
        return parsed(name).orElseThrow(() -> new IllegalArgumentException(name + " has no value"));
    }

    private Optional<Object> parsed(String name) {
        return parsed.computeIfAbsent(name, this::parse);
    }

    private Optional<Object> parse(String name) {
        ConfigKey key = table.find(name).orElseThrow();
        return textOf.apply(key)
                .map(text ->
                        key.type().parse(text).orElseThrow(() -> new IllegalArgumentException(name + ": " + text)));
    }
}
