package io.millrace.common.config.source;

import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.key.PortKeys;
import io.millrace.common.text.NameSuggestions;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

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
                .max(Comparator.comparingInt(String::length))
                .map(prefix -> prefix + name.substring(prefix.length()).replaceFirst("^scram[._]sha[._]", "scram-sha-"))
                .orElse(name);
    }

    /** Returns the corrected key if its listener is not defined anywhere, and is a misspelling of one of {@code listeners}. */
    static Optional<String> intendedKey(String name, String listeners, String protocolMap) {
        if (!name.startsWith("listener.name.") || ConfigTable.BROKER.find(name).isEmpty()) {
            return Optional.empty();
        }
        String[] parts = name.split("\\.", 4);
        return namesIn(listeners + "," + protocolMap).anyMatch(parts[2]::equals)
                ? Optional.empty()
                : namesIn(listeners)
                        .filter(listener -> NameSuggestions.isTypo(parts[2], listener))
                        .findFirst()
                        .map(listener -> PortKeys.prefix(listener) + parts[3]);
    }

    private static Stream<String> namesIn(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(entry -> entry.split(":", 2)[0].replaceAll("[\\s\"']", "").toLowerCase(Locale.ROOT))
                .filter(listener -> !listener.isEmpty());
    }

    private static String dotted(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '.').replace('-', '.');
    }
}
