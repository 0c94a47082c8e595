package io.millrace.common.config;

import io.millrace.common.config.key.ConfigTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Detects environment variables that look like misspelled config keys. They are not errors, because orchestrators set
 * variables named after services. But in a container configured only through the environment, a typo would otherwise go
 * unnoticed. Stateless.
 */
public final class MisspelledVariables {
    private static final int MAX_EDIT_DISTANCE = 2;

    private MisspelledVariables() {}

    /** Returns a warning that names the variables but not their values, or empty if there are none. */
    public static Optional<String> warning(Map<String, String> variables) {
        List<String> misspelt = new ArrayList<>();
        new TreeMap<>(variables)
                .keySet().stream()
                        .filter(variable -> variable.startsWith(ConfigSources.ENVIRONMENT_PREFIX))
                        .forEach(variable -> suggestion(variable)
                                .ifPresent(key -> misspelt.add(
                                        variable + " (did you mean " + ConfigSources.variable(key) + "?)")));
        return misspelt.isEmpty()
                ? Optional.empty()
                : Optional.of("Ignoring environment variables that do not match a config: "
                        + String.join(", ", misspelt) + ".");
    }

    private static Optional<String> suggestion(String variable) {
        String name = variable.substring(ConfigSources.ENVIRONMENT_PREFIX.length())
                .toLowerCase(Locale.ROOT)
                .replace('_', '.');
        if (ConfigTable.KAFKA.find(name).isPresent() || KafkaSynonyms.names().contains(name)) {
            return Optional.empty();
        }
        return ConfigTable.BROKER
                .nearest(name, MAX_EDIT_DISTANCE)
                .filter(key -> !ConfigSources.variable(key).equals(variable));
    }
}
