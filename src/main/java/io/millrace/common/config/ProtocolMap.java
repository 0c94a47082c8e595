package io.millrace.common.config;

import io.millrace.common.text.NameSuggestions;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The parsed {@code listener.security.protocol.map}. Names are case-insensitive. Immutable. */
record ProtocolMap(Map<String, SecurityProtocol> protocols) {
    ProtocolMap {
        protocols = Map.copyOf(protocols);
    }

    /** Parses a value that has passed {@link #validationError}. */
    static ProtocolMap of(String text) {
        Map<String, SecurityProtocol> protocols = new HashMap<>();
        for (String entry : entries(text)) {
            String[] pair = entry.split(":", 2);
            SecurityProtocol.named(pair[pair.length - 1])
                    .ifPresent(protocol -> protocols.put(normalize(pair[0]), protocol));
        }
        return new ProtocolMap(protocols);
    }

    static Optional<String> validationError(String text) {
        Optional<String> noName = entries(text).stream()
                .map(entry -> entry.split(":", 2)[0].trim())
                .filter(name -> !Listener.isName(name))
                .findFirst();
        if (noName.isPresent()) {
            return noName.map(
                    name -> "Invalid value '" + name + "' for listener.security.protocol.map: " + Listener.NAME_RULE);
        }
        return entries(text).stream()
                .filter(entry -> !entry.contains(":")
                        || SecurityProtocol.named(entry.split(":", 2)[1]).isEmpty())
                .findFirst()
                .map(entry -> "Invalid value '" + entry
                        + "' for listener.security.protocol.map: it must be NAME:PROTOCOL, where PROTOCOL is PLAINTEXT,"
                        + " SSL, SASL_PLAINTEXT or SASL_SSL.");
    }

    private static List<String> entries(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(String::trim)
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    private static String normalize(String name) {
        return name.trim().toUpperCase(Locale.ROOT);
    }

    /** An unmapped listener uses the protocol that matches its name, or else plaintext. */
    SecurityProtocol of(Listener listener) {
        SecurityProtocol named = SecurityProtocol.named(listener.name()).orElse(SecurityProtocol.PLAINTEXT);
        return protocols.getOrDefault(normalize(listener.name()), named);
    }

    /** Returns an error message if a listener is plaintext only because its name is misspelled in the map. */
    Optional<String> typoError(List<Listener> listeners) {
        List<String> names = listeners.stream().map(Listener::name).toList();
        return names.stream()
                .filter(name -> !protocols.containsKey(name)
                        && SecurityProtocol.named(name).isEmpty())
                .flatMap(name -> protocols.keySet().stream()
                        .filter(mapped -> protocols.get(mapped) != SecurityProtocol.PLAINTEXT
                                && !names.contains(mapped)
                                && NameSuggestions.isTypo(name, mapped))
                        .map(mapped -> "Invalid value for listener.security.protocol.map: it secures " + mapped
                                + ", but the listener is named " + name + ". Correct the name, or add " + name
                                + ":PLAINTEXT."))
                .findFirst();
    }
}
