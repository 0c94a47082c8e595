package io.millrace.common.config;

/** The source of a config value, highest precedence first. The names are Kafka's. */
public enum ConfigSource {
    DYNAMIC_TOPIC,
    DYNAMIC_GROUP,
    DYNAMIC_CLIENT_METRICS,
    DYNAMIC_BROKER,
    DYNAMIC_DEFAULT_BROKER,
    STATIC_BROKER,
    DEFAULT
}
