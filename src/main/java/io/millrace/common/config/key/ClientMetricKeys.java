package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LIST;

import java.util.List;

/** Defines the configs of a client metrics subscription (KIP-714). */
final class ClientMetricKeys {
    private ClientMetricKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                ConfigKey.group(
                        "interval.ms",
                        INT,
                        "300000",
                        ValueRule.between(100, 3_600_000),
                        "The interval at which clients push their metrics."),
                ConfigKey.group(
                        "metrics",
                        LIST,
                        "",
                        ValueRule.any(),
                        "The name prefixes of the client metrics to collect, for example org.apache.kafka.producer.;"
                                + " use * for all metrics."),
                ConfigKey.group(
                        "match",
                        LIST,
                        "",
                        ValueRule.clientMatch(),
                        "The clients that the subscription applies to, as NAME=REGEX pairs that must all match. NAME"
                                + " is client_id, client_instance_id, client_software_name, client_software_version,"
                                + " client_source_address or client_source_port."));
    }
}
