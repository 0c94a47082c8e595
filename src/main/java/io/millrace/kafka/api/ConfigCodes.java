package io.millrace.kafka.api;

import io.millrace.common.config.ConfigSource;
import io.millrace.common.config.key.ConfigType;

/** The Kafka protocol's codes for config sources and types. */
public final class ConfigCodes {
    /** Source of a logger's level. */
    public static final byte DYNAMIC_BROKER_LOGGER = 6;

    private ConfigCodes() {}

    public static byte of(ConfigSource source) {
        return switch (source) {
            case DYNAMIC_TOPIC -> 1;
            case DYNAMIC_GROUP -> 8;
            case DYNAMIC_CLIENT_METRICS -> 7;
            case DYNAMIC_BROKER -> 2;
            case DYNAMIC_DEFAULT_BROKER -> 3;
            case STATIC_BROKER -> 4;
            case DEFAULT -> 5;
        };
    }

    public static byte of(ConfigType type) {
        return switch (type) {
            case BOOLEAN -> 1;
            case STRING -> 2;
            case INT -> 3;
            case LONG -> 5;
            case DOUBLE -> 6;
            case LIST -> 7;
            case PASSWORD -> 9;
        };
    }
}
