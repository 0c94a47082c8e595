package io.millrace.server.config;

import io.millrace.common.config.ConfigException;
import io.millrace.common.config.ConfigSources;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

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
        sources.derive(name, value, origin);
    }

    void setIfAbsent(String name, String value, String origin) {
        if (!has(name)) {
            set(name, value, origin);
        }
    }

    /** Replaces the entries of a list that is set, and keeps its origin. */
    void rewrite(String name, UnaryOperator<String> change) {
        if (has(name)) {
            set(name, list(name).stream().map(change).collect(Collectors.joining(",")), origin(name));
        }
    }

    /** Returns where a key was set, or an empty string. */
    String origin(String name) {
        return sources.origins().getOrDefault(name, "");
    }

    /** Runs a step, and records its failure so that the remaining steps can add theirs. */
    void attempt(Step step) throws IOException {
        try {
            step.run();
        } catch (ConfigException invalid) {
            String.valueOf(invalid.getMessage()).lines().forEach(sources::reject);
        }
    }

    /** A check or a derivation. */
    @FunctionalInterface
    interface Step {
        void run() throws ConfigException, IOException;
    }
}
