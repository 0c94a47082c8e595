package io.millrace.common.config;

import io.millrace.common.Secret;
import java.util.List;
import java.util.Optional;

/**
 * The effective configs of one port. A value set for the port overrides the broker-wide value. Immutable.
 *
 * @param prefix the prefix of the port's own keys, including the trailing dot
 */
public record PortConfig(BrokerConfig node, String prefix) {
    /** Returns the effective value, or empty if the key is not set and has no default. */
    public Optional<String> text(String key) {
        return node.values().text(prefix + key);
    }

    public List<String> texts(String key) {
        return node.values().texts(prefix + key);
    }

    public boolean flag(String key) {
        return node.values().flag(prefix + key);
    }

    public int integer(String key) {
        return node.values().integer(prefix + key);
    }

    public long number(String key) {
        return node.values().number(prefix + key);
    }

    /** Returns a password, or {@link Secret#NONE} if it is not set. */
    public Secret secret(String key) {
        return node.values().secret(prefix + key);
    }

    /** Returns the value set for this port only, or empty if the broker-wide value applies. */
    public Optional<String> explicitValue(String key) {
        return node.layers().explicitValue(prefix + key);
    }

    /** The name under which a key was set, for messages. */
    public String nameOf(String key) {
        return explicitValue(key).isPresent() ? prefix + key : key;
    }
}
