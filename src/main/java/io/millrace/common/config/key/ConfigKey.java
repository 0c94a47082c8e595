package io.millrace.common.config.key;

import io.millrace.common.text.Placeholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The complete definition of one config key. Immutable.
 *
 * @param defaultValue empty for keys that are unset by default
 * @param synonyms broker keys that this key falls back to, most specific first; for a broker key its own name comes
 *     first
 * @param hidden accepted but not listed, such as Kafka's internal keys for tests
 */
public record ConfigKey(
        String name,
        ConfigType type,
        Optional<String> defaultValue,
        ValueRule rule,
        Scope scope,
        boolean sensitive,
        boolean hidden,
        List<Synonym> synonyms,
        String documentation) {
    /** The level at which a key can be updated dynamically. */
    public enum Scope {
        /** Set only at broker startup. */
        READ_ONLY,
        /** Per broker or cluster-wide. */
        CLUSTER_WIDE,
        /** Per topic. */
        TOPIC,
        /** Per group. */
        GROUP
    }

    /**
     * A broker key to fall back to, and its unit. Immutable.
     *
     * @param factor the multiplier for its value, such as 3,600,000 from hours to milliseconds
     */
    public record Synonym(String name, long factor) {}

    public ConfigKey {
        synonyms = List.copyOf(synonyms);
    }

    public static ConfigKey broker(
            String name, ConfigType type, String defaultValue, ValueRule rule, String documentation) {
        return new ConfigKey(
                name,
                type,
                Optional.of(defaultValue),
                rule,
                Scope.READ_ONLY,
                false,
                false,
                List.of(new Synonym(name, 1)),
                documentation);
    }

    static ConfigKey topic(String name, ConfigType type, String defaultValue, ValueRule rule, String documentation) {
        return new ConfigKey(
                name, type, Optional.of(defaultValue), rule, Scope.TOPIC, false, false, List.of(), documentation);
    }

    static ConfigKey group(String name, ConfigType type, String defaultValue, ValueRule rule, String documentation) {
        return new ConfigKey(
                name, type, Optional.of(defaultValue), rule, Scope.GROUP, false, false, List.of(), documentation);
    }

    public ConfigKey withoutDefault() {
        return new ConfigKey(name, type, Optional.empty(), rule, scope, sensitive, hidden, synonyms, documentation);
    }

    ConfigKey dynamic() {
        return new ConfigKey(
                name, type, defaultValue, rule, Scope.CLUSTER_WIDE, sensitive, hidden, synonyms, documentation);
    }

    /** Marks the key as sensitive, so that its value is never shown. */
    ConfigKey asSensitive() {
        return new ConfigKey(name, type, defaultValue, rule, scope, true, hidden, synonyms, documentation);
    }

    /** Returns this key under a port-specific name, with the given fallbacks. */
    ConfigKey withName(String other, List<String> fallbacks) {
        List<Synonym> names = new ArrayList<>(List.of(new Synonym(other, 1)));
        fallbacks.forEach(fallback -> names.add(new Synonym(fallback, 1)));
        return new ConfigKey(other, type, defaultValue, rule, scope, sensitive, hidden, names, documentation);
    }

    ConfigKey asHidden() {
        return new ConfigKey(name, type, defaultValue, rule, scope, sensitive, true, synonyms, documentation);
    }

    ConfigKey fallsBackTo(String synonym) {
        return fallsBackTo(synonym, 1);
    }

    ConfigKey fallsBackTo(String synonym, long factor) {
        List<Synonym> longer = new ArrayList<>(synonyms);
        longer.add(new Synonym(synonym, factor));
        return new ConfigKey(name, type, defaultValue, rule, scope, sensitive, hidden, longer, documentation);
    }

    /** Describes the valid values as a phrase that follows "must be"; empty if any value of the type is valid. */
    public String validValues() {
        return rule.validValues();
    }

    /** Whether the key can be updated without a restart. */
    public boolean isDynamic() {
        return scope != Scope.READ_ONLY;
    }

    /** Validates {@code text} as a value of this key and returns an error message, or empty if it is valid. */
    public Optional<String> validationError(String text) {
        if (type == ConfigType.PASSWORD && Placeholders.isUnresolved(text)) {
            return Optional.of(
                    "Invalid value for " + name
                            + ": it contains an unresolved ${...} placeholder. Set the secret itself, or use config.providers in the broker's static configuration.");
        }
        Optional<Object> value = type.parse(text);
        if (value.isEmpty()) {
            return Optional.of("Invalid value '%s' for %s: it must be %s."
                    .formatted(text, name, type.expected(rule.validValues())));
        }
        if (!rule.predicate().test(value.get())) {
            return Optional.of("Invalid value '%s' for %s: it must be %s.".formatted(text, name, rule.validValues()));
        }
        return Optional.empty();
    }

    /** Converts a synonym's hours or minutes to this key's unit. Negative values mean "unlimited" in every unit. */
    public String inOwnUnit(String synonymName, String value) {
        long factor = synonyms.stream()
                .filter(synonym -> synonym.name().equals(synonymName))
                .mapToLong(Synonym::factor)
                .findFirst()
                .orElse(1);
        if (factor == 1) {
            return value;
        }
        long coarse = Long.parseLong(value);
        return Long.toString(coarse < 0 ? -1 : Math.multiplyExact(coarse, factor));
    }
}
