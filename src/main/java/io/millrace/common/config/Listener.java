package io.millrace.common.config;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One address of {@code listeners} or {@code advertised.listeners}. Immutable.
 *
 * @param name in uppercase, because listener names are case-insensitive in Kafka
 * @param host empty for all interfaces
 * @param port 0 lets the OS choose
 */
public record Listener(String name, String host, int port) {
    private static final Pattern PATTERN =
            Pattern.compile("([A-Za-z0-9_-]+)://(\\[[0-9a-fA-F:.%]+]|[^:/\\[\\]]*):([0-9]{1,5})");

    /** The rule for listener names, for use at the end of an error message. */
    static final String NAME_RULE = "a listener name may contain only letters, digits, _ and -.";

    static boolean isName(String text) {
        return text.matches("[A-Za-z0-9_-]+");
    }

    /** Parses a list that has passed {@link #validationError}. */
    static List<Listener> parseAll(List<?> texts) {
        List<Listener> listeners = new ArrayList<>();
        for (Object text : texts) {
            listeners.add(
                    parse((String) text).orElseThrow(() -> new IllegalArgumentException("invalid listener: " + text)));
        }
        return List.copyOf(listeners);
    }

    private static Optional<Listener> parse(String text) {
        Matcher matcher = PATTERN.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int port = Integer.parseInt(matcher.group(3));
        String host = matcher.group(2);
        if (host.startsWith("[")) {
            host = host.substring(1, host.length() - 1);
        }
        return port > 65_535
                ? Optional.empty()
                : Optional.of(new Listener(matcher.group(1).toUpperCase(Locale.ROOT), host, port));
    }

    /**
     * Validates {@code listeners} and {@code advertised.listeners} and returns an error message, or empty if they are
     * valid.
     */
    static Optional<String> validationError(List<?> listeners, List<?> advertised) {
        Set<String> names = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (Object text : listeners) {
            Optional<Listener> parsed = parse((String) text);
            if (parsed.isEmpty()) {
                return Optional.of("Invalid value '" + text + "' for listeners: it must be NAME://host:port.");
            }
            Listener listener = parsed.get();
            if (!names.add(listener.name())) {
                return Optional.of("Invalid value for listeners: the listener name " + listener.name()
                        + " is used more than once.");
            }
            if (listener.port() != 0 && !addresses.add(listener.host() + ":" + listener.port())) {
                return Optional.of("Invalid value for listeners: two listeners use the same address, " + text + ".");
            }
        }
        if (names.isEmpty()) {
            return Optional.of("Invalid value for listeners: it must contain at least one listener.");
        }
        return advertisedError(advertised, names);
    }

    private static Optional<String> advertisedError(List<?> advertised, Set<String> names) {
        Set<String> seen = new HashSet<>();
        for (Object text : advertised) {
            Optional<Listener> parsed = parse((String) text);
            if (parsed.isEmpty()
                    || parsed.get().port() == 0
                    || parsed.get().host().isEmpty()) {
                return Optional.of("Invalid value '" + text
                        + "' for advertised.listeners: it must be NAME://host:port, with an explicit host and port.");
            }
            String name = parsed.get().name();
            if (!names.contains(name) || !seen.add(name)) {
                return Optional.of("Invalid value '" + text + "' for advertised.listeners: " + name
                        + " must be defined in listeners and advertised only once.");
            }
            if (parsed.get().host().equals("0.0.0.0") || parsed.get().host().equals("::")) {
                return Optional.of("Invalid value '" + text + "' for advertised.listeners: clients cannot connect to "
                        + parsed.get().host() + ".");
            }
        }
        return Optional.empty();
    }
}
