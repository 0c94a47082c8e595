package io.millrace.common.config.source;

import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.key.PortKeys;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;

/**
 * Restores the spelling of the listener and the mechanism in a per-listener key. In a variable, their underscores and
 * hyphens turn into dots, and the key would then apply to no listener. Stateless.
 */
public final class ListenerKeyNames {
    private ListenerKeyNames() {}

    /** Returns the key for one of these comma-separated listeners, or else the name itself. */
    public static String restore(String name, String listeners) {
        if (!name.startsWith("listener.name.") || ConfigTable.BROKER.find(name).isPresent()) {
            return name;
        }
        return Arrays.stream(listeners.split(",", -1))
                .map(listener -> PortKeys.prefix(listener.strip().split("://", 2)[0]))
                .filter(prefix -> dotted(name).startsWith(dotted(prefix)))
                .max(Comparator.comparing(String::length))
                .map(prefix -> prefix + name.substring(prefix.length()).replaceFirst("^scram[._]sha[._]", "scram-sha-"))
                .orElse(name);
    }

    private static String dotted(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '.').replace('-', '.');
    }
}
