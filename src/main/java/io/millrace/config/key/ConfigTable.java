package io.millrace.config.key;

import io.millrace.common.text.NearNames;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All keys of one kind (broker, topic or group) in the order in which they are documented; parsing, listing, documentation and
 * suggestions all derive from it. Immutable.
 */
public final class ConfigTable {
    /** Keys a topic may override. */
    public static final ConfigTable TOPIC = new ConfigTable(TopicKeys.all());

    /** Keys a group may override. */
    public static final ConfigTable GROUP = new ConfigTable(GroupOverrideKeys.all());

    /** Keys of a subscription to figures of clients. */
    public static final ConfigTable CLIENT_METRICS = new ConfigTable(ClientMetricKeys.all());

    /** Keys of a node. */
    public static final ConfigTable BROKER = new ConfigTable(
            NodeKeys.all(),
            SocketKeys.all(),
            HeapKeys.all(),
            TlsKeys.all(),
            LoginKeys.all(),
            TokenKeys.all(),
            TokenKeys.ofConsole(),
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
            MirrorKeys.all());

    /** Keys of a Kafka broker that a node takes and lists, but that have no effect on it. */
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

    /** A key that admin clients may name for a node: one of ours, or one without effect that they could change on a Kafka. */
    public static Optional<ConfigKey> ofNode(String name) {
        return BROKER.find(name).or(() -> KAFKA.find(name).filter(ConfigKey::isDynamic));
    }

    /** A key by its name; one of a node also by the names under which single ports have it. */
    public Optional<ConfigKey> find(String name) {
        ConfigKey key = keys.get(name);
        return key == null && this == BROKER ? PortKeys.find(name, keys) : Optional.ofNullable(key);
    }

    /** The keys that environment variables name for single listeners, by variable. */
    public Map<String, String> ofListeners(Map<String, String> variables) {
        return PortKeys.inEnvironment(variables, keys);
    }

    public Collection<ConfigKey> keys() {
        return keys.values();
    }

    /** Why this pair cannot be set, as a sentence; empty when it can. */
    public Optional<String> complaint(String name, String value) {
        return find(name).map(key -> key.complaint(value)).orElseGet(() -> Optional.of(unknown(name)));
    }

    /** Sentence about a key that is not in this table, with the nearest one that is. */
    public String unknown(String name) {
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

    /** The key whose name is nearest, where that is at most {@code maxDistance} letters away. */
    public Optional<String> nearest(String name, int maxDistance) {
        return NearNames.nearest(name, keys.keySet(), maxDistance);
    }
}
