package io.millrace.server.container;

import io.millrace.common.Invariants;
import io.millrace.common.config.ConfigSources;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The broker's configs before validation, to which the derived ones are added. Confined to the startup thread. */
record Settings(ConfigSources sources) {
    /** Returns the value of a key, or empty if it is unset or blank. */
    Optional<String> text(String name) {
        return sources.value(name).map(String::strip).filter(value -> !value.isEmpty());
    }

    boolean has(String name) {
        return text(name).isPresent();
    }

    /** Returns the entries of a comma-separated value, without the empty ones. */
    List<String> list(String name) {
        return Arrays.stream(text(name).orElse("").split(",", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    /** @param origin what the value was derived from, for error messages */
    void set(String name, String value, String origin) {
        Invariants.check(sources.tryAdd(name, value, origin), "%s is not a config", name);
    }

    void setIfAbsent(String name, String value, String origin) {
        if (!has(name)) {
            set(name, value, origin);
        }
    }
}
