package io.millrace.feature.resources.file;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import java.util.Optional;

/** The types of resource whose configs a file can declare. */
public enum ConfigScope {
    TOPIC,
    /** The defaults for all brokers. */
    BROKER,
    GROUP;

    ConfigTable table() {
        return switch (this) {
            case TOPIC -> ConfigTable.TOPIC;
            case BROKER -> ConfigTable.BROKER;
            case GROUP -> ConfigTable.GROUP;
        };
    }

    public Optional<ConfigKey> find(String key) {
        return this == BROKER ? ConfigTable.findBrokerKey(key) : table().find(key);
    }

    /** Returns whether a value must not be shown. That of an unknown key might be a secret too. */
    public boolean isSecret(String key) {
        return find(key).map(ConfigKey::sensitive).orElse(true);
    }

    /** Returns whether two texts are the same value, such as {@code TRUE} and {@code true}. */
    public boolean isSame(String key, String one, String other) {
        return one.equals(other)
                || find(key)
                        .filter(known -> !known.sensitive())
                        .filter(known ->
                                known.type().canonical(one).equals(known.type().canonical(other)))
                        .isPresent();
    }
}
