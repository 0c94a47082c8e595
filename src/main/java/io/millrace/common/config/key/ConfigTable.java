package io.millrace.common.config.key;

import io.millrace.common.text.NameSuggestions;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All keys of one resource type (broker, topic or group) in documentation order. Parsing, listing, documentation and
 * suggestions are all derived from it. Immutable.
 */
public final class ConfigTable {
    /** Keys a topic may override. */
    public static final ConfigTable TOPIC = new ConfigTable(TopicKeys.all());

    /** Keys a group may override. */
    public static final ConfigTable GROUP = new ConfigTable(GroupOverrideKeys.all());

    /** Keys of a client metrics subscription. */
    public static final ConfigTable CLIENT_METRICS = new ConfigTable(ClientMetricKeys.all());

    /** Keys of a broker. */
    public static final ConfigTable BROKER = new ConfigTable(
            NodeKeys.all(),
            SocketKeys.all(),
            HeapKeys.all(),
            TlsKeys.all(),
            AuthenticationKeys.all(),
            OAuthKeys.all(),
            OAuthKeys.consoleKeys(),
            DelegationKeys.all(),
            AccessKeys.all(),
            AuditKeys.all(),
            HttpKeys.all(),
            AlertKeys.all(),
            LogKeys.all(),
            RemoteKeys.all(),
            CleanerKeys.all(),
            GroupKeys.all(),
            ShareKeys.all(),
            StreamsKeys.all(),
            TransactionKeys.all(),
            ClusterKeys.all(),
            ClusterTlsKeys.all(),
            BalanceKeys.all(),
            MirrorKeys.all(),
            ScheduleKeys.all());

    /** Kafka broker keys that are accepted and listed, but ignored. */
    public static final ConfigTable KAFKA = new ConfigTable(KafkaKeys.all());

    private final Map<String, ConfigKey> keys;

    @SafeVarargs
    private ConfigTable(List<ConfigKey>... groups) {
        Map<String, ConfigKey> byName = new LinkedHashMap<>();
        for (List<ConfigKey> group : groups) {
            group.forEach(key -> byName.put(key.name(), key));
        }
        keys = Collections.unmodifiableMap(byName);
    }

    /**
     * Finds a key that admin clients may use for a broker: a Millrace key, or an ignored key that is dynamic in Kafka.
     */
    public static Optional<ConfigKey> findBrokerKey(String name) {
        return BROKER.find(name).or(() -> KAFKA.find(name).filter(ConfigKey::isDynamic));
    }

    /** Finds a key by name. Broker keys are also found by their port-specific names. */
    public Optional<ConfigKey> find(String name) {
        ConfigKey key = keys.get(name);
        return key == null && this == BROKER ? PortKeys.find(name, keys) : Optional.ofNullable(key);
    }

    /** Returns the per-listener keys that environment variables refer to, by variable name. */
    public Map<String, String> listenerKeysIn(Map<String, String> variables) {
        return PortKeys.inEnvironment(variables, keys);
    }

    public Collection<ConfigKey> keys() {
        return keys.values();
    }

    /** Validates a key and value and returns an error message, or empty if they are valid. */
    public Optional<String> validationError(String name, String value) {
        return find(name).map(key -> key.validationError(value)).orElseGet(() -> Optional.of(unknownKeyMessage(name)));
    }

    /** Returns the error message for an unknown key, suggesting the nearest known one. */
    public String unknownKeyMessage(String name) {
        Optional<String> reason = this == BROKER ? KafkaKeys.reason(name) : Optional.empty();
        if (reason.isPresent()) {
            return name + " is a Kafka config that has no effect in Millrace: " + reason.get() + "."
                    + nearest(name)
                            .map(near -> " The closest supported config is " + near + ".")
                            .orElse("");
        }
        String hint = nearest(name).map(near -> " Did you mean " + near + "?").orElse("");
        return "Unknown config key " + name + "." + hint;
    }

    /** The key whose name is nearest by edit distance; empty when none is near. */
    public Optional<String> nearest(String name) {
        return nearest(name, Math.max(2, name.length() / 3));
    }

    /** Returns the nearest key name within an edit distance of {@code maxDistance}. */
    public Optional<String> nearest(String name, int maxDistance) {
        return NameSuggestions.nearest(name, keys.keySet(), maxDistance);
    }
}
