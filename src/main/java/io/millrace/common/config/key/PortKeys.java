package io.millrace.common.config.key;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves port-specific keys: {@code listener.name.<listener>.<key>} as in Kafka, with the mechanism before the key
 * for SASL configs, and {@code http.ssl.…}. An unset key falls back to the key without the prefix. Stateless.
 */
public final class PortKeys {
    public static final String HTTP = "http.";

    private static final Pattern LISTENER_KEY = Pattern.compile(
            "(listener\\.name\\.[a-z0-9_-]+\\.)((?:plain|scram-sha-256|scram-sha-512|oauthbearer|gssapi)\\.)?(.+)");
    private static final Pattern OVERRIDABLE = Pattern.compile(
            "ssl\\..+|sasl\\..+|oauth\\.(?:groups|jwks|truststore)\\..+|connections\\.max\\.reauth\\.ms|connection\\.failed\\..+|anonymous\\.principal");
    private static final String VARIABLE = "MILLRACE_LISTENER_NAME_";

    private PortKeys() {}

    /** Prefix of the keys of one listener. */
    public static String prefix(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    }

    /**
     * Derives the definition of a prefixed key from its base key. Returns empty if the base key is unknown or cannot be
     * set per port.
     */
    static Optional<ConfigKey> find(String name, Map<String, ConfigKey> keys) {
        if (name.startsWith(HTTP + "ssl.")) {
            return derive(name, List.of(name.substring(HTTP.length())), keys);
        }
        Matcher parts = LISTENER_KEY.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String plain = parts.group(3);
        return derive(name, parts.group(2) == null ? List.of(plain) : List.of(parts.group(1) + plain, plain), keys);
    }

    private static Optional<ConfigKey> derive(String name, List<String> fallbacks, Map<String, ConfigKey> keys) {
        String plain = fallbacks.get(fallbacks.size() - 1);
        ConfigKey known = OVERRIDABLE.matcher(plain).matches() ? keys.get(plain) : null;
        return Optional.ofNullable(known).map(key -> key.withName(name, fallbacks));
    }

    /** Returns the per-listener keys that environment variables refer to, by variable name. */
    static Map<String, String> inEnvironment(Map<String, String> variables, Map<String, ConfigKey> keys) {
        List<String> longestFirst = new ArrayList<>(keys.keySet());
        longestFirst.removeIf(key -> !OVERRIDABLE.matcher(key).matches());
        longestFirst.sort(Comparator.comparingInt(String::length).reversed());
        Map<String, String> found = new TreeMap<>();
        for (String variable : variables.keySet()) {
            if (variable.startsWith(VARIABLE)) {
                String rest = variable.substring(VARIABLE.length());
                longestFirst.stream()
                        .filter(key -> rest.endsWith("_" + variable(key)))
                        .findFirst()
                        .ifPresent(key -> found.put(variable, name(rest, key)));
            }
        }
        return found;
    }

    private static String name(String rest, String key) {
        String listener = rest.substring(0, rest.length() - variable(key).length() - 1);
        String lower = listener.toLowerCase(Locale.ROOT)
                .replaceFirst("_(plain|oauthbearer|gssapi)$", ".$1")
                .replaceFirst("_scram_sha_(256|512)$", ".scram-sha-$1");
        return "listener.name." + lower + "." + key;
    }

    private static String variable(String key) {
        return key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }
}
