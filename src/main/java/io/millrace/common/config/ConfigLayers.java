package io.millrace.common.config;

import io.millrace.common.config.ConfigValue.Layer;
import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigKey.Scope;
import io.millrace.common.config.key.ConfigKey.Synonym;
import io.millrace.common.config.key.ConfigTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The three layers of broker configs (static, dynamic cluster-wide and dynamic per-broker), and the resolution of a key
 * across these layers and its synonyms. Immutable.
 *
 * @param recordedDefaults the values that replace built-in defaults in this cluster
 */
record ConfigLayers(
        Map<String, String> staticConfigs,
        Map<String, String> clusterDefaults,
        Map<String, String> nodeOverrides,
        Map<String, String> recordedDefaults) {
    static final ConfigLayers NONE = new ConfigLayers(Map.of(), Map.of(), Map.of(), Map.of());

    ConfigLayers {
        staticConfigs = Map.copyOf(staticConfigs);
        clusterDefaults = Map.copyOf(clusterDefaults);
        nodeOverrides = Map.copyOf(nodeOverrides);
        recordedDefaults = Map.copyOf(recordedDefaults);
    }

    ConfigLayers withStatic(String name, String value) {
        Map<String, String> copy = new HashMap<>(staticConfigs);
        copy.put(name, value);
        return new ConfigLayers(copy, clusterDefaults, nodeOverrides, recordedDefaults);
    }

    /** Returns the per-listener and HTTP keys that are set, sorted by name. No table lists them. */
    Stream<ConfigKey> portKeys() {
        return Stream.of(staticConfigs, clusterDefaults, nodeOverrides)
                .flatMap(values -> values.keySet().stream())
                .distinct()
                .sorted()
                .flatMap(name -> ConfigTable.BROKER.find(name).stream())
                .filter(key -> !ConfigTable.BROKER.keys().contains(key));
    }

    /** Effective value of a broker key. */
    ConfigValue broker(ConfigKey key) {
        return resolve(key, new ArrayList<>());
    }

    /** Returns the value set under exactly this name, or empty if a synonym or the default applies. */
    Optional<String> explicitValue(String name) {
        return broker(ConfigTable.BROKER.find(name).orElseThrow()).layers().stream()
                .filter(layer ->
                        layer.source() != ConfigSource.DEFAULT && layer.name().equals(name))
                .map(Layer::value)
                .findFirst();
    }

    /**
     * Returns the effective value of a topic or group config, given its overrides.
     *
     * @param source the source to report for an override
     */
    ConfigValue resource(ConfigKey key, Map<String, String> overrides, ConfigSource source) {
        List<Layer> layers = new ArrayList<>();
        String override = overrides.get(key.name());
        if (override != null) {
            layers.add(new Layer(key.name(), key.type().canonical(override), source));
        }
        return resolve(key, layers);
    }

    private ConfigValue resolve(ConfigKey key, List<Layer> layers) {
        addLayers(key, nodeOverrides, ConfigSource.DYNAMIC_BROKER, layers);
        addLayers(key, clusterDefaults, ConfigSource.DYNAMIC_DEFAULT_BROKER, layers);
        addLayers(key, staticConfigs, ConfigSource.STATIC_BROKER, layers);
        for (Synonym synonym : key.synonyms()) {
            ConfigTable.BROKER
                    .find(synonym.name())
                    .or(() -> ConfigTable.KAFKA.find(synonym.name()))
                    .flatMap(ConfigKey::defaultValue)
                    .map(builtIn -> recordedDefaults.getOrDefault(synonym.name(), builtIn))
                    .ifPresent(value -> layers.add(new Layer(synonym.name(), value, ConfigSource.DEFAULT)));
        }
        if (key.scope() == Scope.GROUP && key.synonyms().isEmpty()) {
            key.defaultValue().ifPresent(value -> layers.add(new Layer(key.name(), value, ConfigSource.DEFAULT)));
        }
        if (layers.isEmpty()) {
            return new ConfigValue(key, key.defaultValue(), ConfigSource.DEFAULT, layers);
        }
        Layer first = layers.get(0);
        return new ConfigValue(key, Optional.of(key.inOwnUnit(first.name(), first.value())), first.source(), layers);
    }

    /** Prints only counts, because the values may include passwords. */
    @Override
    public String toString() {
        return "ConfigLayers[" + staticConfigs.keySet() + clusterDefaults.keySet() + nodeOverrides.keySet() + "]";
    }

    private static void addLayers(ConfigKey key, Map<String, String> values, ConfigSource source, List<Layer> layers) {
        for (Synonym synonym : key.synonyms()) {
            String value = values.get(synonym.name());
            if (value != null) {
                layers.add(new Layer(synonym.name(), key.type().canonical(value), source));
            }
        }
    }
}
