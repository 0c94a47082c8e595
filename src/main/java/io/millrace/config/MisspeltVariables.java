package io.millrace.config;

import io.millrace.config.key.ConfigTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Environment variables that nearly name a key. They are no error, as orchestrators set variables named after services; but where a
 * container has all its settings from the environment, nothing else would tell of a slip. Stateless.
 */
public final class MisspeltVariables {
    private static final int MAX_SLIPS = 2;

    private MisspeltVariables() {}

    /** A sentence about them, without their values; empty when there are none. */
    public static Optional<String> remark(Map<String, String> variables) {
        List<String> misspelt = new ArrayList<>();
        new TreeMap<>(variables)
                .keySet().stream()
                        .filter(variable -> variable.startsWith(ConfigSources.ENVIRONMENT_PREFIX))
                        .forEach(variable -> meant(variable)
                                .ifPresent(key -> misspelt.add(
                                        variable + " (did you mean " + ConfigSources.variable(key) + "?)")));
        return misspelt.isEmpty()
                ? Optional.empty()
                : Optional.of("Ignoring environment variables that do not match a config: "
                        + String.join(", ", misspelt) + ".");
    }

    private static Optional<String> meant(String variable) {
        String name = variable.substring(ConfigSources.ENVIRONMENT_PREFIX.length())
                .toLowerCase(Locale.ROOT)
                .replace('_', '.');
        if (ConfigTable.KAFKA.find(name).isPresent() || KafkaSynonyms.names().contains(name)) {
            return Optional.empty();
        }
        return ConfigTable.BROKER
                .nearest(name, MAX_SLIPS)
                .filter(key -> !ConfigSources.variable(key).equals(variable));
    }
}
