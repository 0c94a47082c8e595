package io.millrace.kafka.api.audit;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.security.audit.ConfigChangeFormatter;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Formats changes to Kafka configs for audit events. Stateless. */
final class ConfigChanges {
    private ConfigChanges() {}

    /** One change, such as {@code retention.ms=1000}. */
    static String of(ConfigResource.Type type, String key, @Nullable String value) {
        return type == ConfigResource.Type.BROKER_LOGGER && value != null
                ? key + "=" + value
                : ConfigChangeFormatter.format(definition(type, key), key, value);
    }

    private static Optional<ConfigKey> definition(ConfigResource.Type type, String key) {
        return switch (type) {
            case TOPIC -> ConfigTable.TOPIC.find(key);
            case GROUP -> ConfigTable.GROUP.find(key);
            case CLIENT_METRICS -> ConfigTable.CLIENT_METRICS.find(key);
            case BROKER -> ConfigTable.findBrokerKey(key);
            default -> Optional.empty();
        };
    }
}
