package io.millrace.common.config;

import io.millrace.common.config.key.ConfigKey;
import java.util.List;
import java.util.Optional;

/**
 * A key with its effective value and source. Immutable.
 *
 * @param value empty if the key is not set and has no default
 * @param layers every layer that has a value for the key or one of its synonyms, highest precedence first
 */
public record ConfigValue(ConfigKey key, Optional<String> value, ConfigSource source, List<Layer> layers) {
    public ConfigValue {
        layers = List.copyOf(layers);
    }

    /** One layer's value, with the name and unit that it was set with. Immutable. */
    public record Layer(String name, String value, ConfigSource source) {
        /** Omits the value, which may be a password. */
        @Override
        public String toString() {
            return name + " (" + source + ")";
        }
    }

    /** Omits the value if it is sensitive. */
    @Override
    public String toString() {
        return key.name() + "=" + (key.sensitive() ? "[hidden]" : value.orElse("")) + " " + layers;
    }
}
