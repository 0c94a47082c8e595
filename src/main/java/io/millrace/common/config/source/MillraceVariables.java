package io.millrace.common.config.source;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds the configs among environment variables, such as {@code MILLRACE_LOG_SEGMENT_BYTES}. Stateless. */
public final class MillraceVariables {
    private static final String PREFIX = "MILLRACE_";

    private MillraceVariables() {}

    /**
     * Returns the variables that name a config or misspell one. Others are left out, because orchestrators set variables
     * that are named after services.
     */
    public static List<Assignment> assignments(Map<String, String> variables, Predicate<String> isKnown) {
        Map<String, String> listenerKeys = ConfigTable.BROKER.listenerKeysIn(variables);
        List<Assignment> found = new ArrayList<>();
        new TreeMap<>(variables).forEach((variable, value) -> {
            if (variable.startsWith(PREFIX)) {
                String name = listenerKeys.getOrDefault(variable, configName(variable));
                if (isKnown.test(name) || UnusedConfigs.intendedKey(name).isPresent()) {
                    found.add(new Assignment(name, value, "environment variable " + variable, Assignment.Kind.SHARED));
                }
            }
        });
        return found;
    }

    private static String configName(String variable) {
        String dotted =
                variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '.');
        return ConfigTable.BROKER.keys().stream()
                .map(ConfigKey::name)
                .filter(name -> name.replace('-', '.').replace('_', '.').equals(dotted))
                .findFirst()
                .orElse(dotted);
    }
}
