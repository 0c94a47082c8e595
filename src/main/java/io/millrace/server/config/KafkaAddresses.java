package io.millrace.server.config;

import java.util.Optional;
import java.util.stream.Stream;

/** Accepts the ways in which current and former versions of Kafka name a broker. Confined to the startup thread. */
record KafkaAddresses(Settings settings, ProcessEnvironment process) {
    private static final String LISTENERS = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final String PLAINTEXT = "PLAINTEXT://";
    private static final String DEFAULT_PORT = "9092";

    /** @param defaultHost the host to bind if only a port is given */
    void translate(String defaultHost) {
        if (settings.text("node.id").equals(Optional.of("-1")) && settings.has("zookeeper.connect")) {
            settings.sources().remove("node.id"); // ZooKeeper would have generated one.
        }
        boolean followsAdvertised = settings.has(ADVERTISED) && KafkaCompatibility.isEnabled(settings);
        if (!settings.has(LISTENERS) && !followsAdvertised) {
            combine(LISTENERS, "host.name", defaultHost, "port", DEFAULT_PORT);
        }
        if (!settings.has(ADVERTISED)) {
            plaintextPort().ifPresent(port -> combine(ADVERTISED, "advertised.host.name", "", "advertised.port", port));
        }
        // Kafka skips empty entries, and advertises the host name for an empty host.
        settings.rewrite(LISTENERS, listener -> listener);
        settings.rewrite(
                ADVERTISED,
                listener -> listener.contains("://:")
                        ? listener.replace("://:", "://" + process.hostName() + ":")
                        : listener);
    }

    private Optional<String> plaintextPort() {
        return settings.has(LISTENERS)
                ? settings.list(LISTENERS).stream()
                        .filter(listener -> listener.startsWith(PLAINTEXT))
                        .map(listener -> listener.substring(listener.lastIndexOf(':') + 1))
                        .findFirst()
                : Optional.of(DEFAULT_PORT);
    }

    private void combine(String name, String hostKey, String defaultHost, String portKey, String defaultPort) {
        Stream.of(hostKey, portKey).filter(settings::has).findFirst().ifPresent(given -> {
            if (name.equals(ADVERTISED) && KafkaCompatibility.isEnabled(settings)) {
                settings.setIfAbsent(LISTENERS, PLAINTEXT + ":" + DEFAULT_PORT, KafkaCompatibility.KEY);
            }
            String host = settings.text(hostKey).orElse(defaultHost);
            String address = (host.contains(":") ? "[" + host + "]" : host) + ":"
                    + settings.text(portKey).orElse(defaultPort);
            settings.set(name, PLAINTEXT + address, settings.origin(given) + ", as " + given);
            settings.sources().remove(hostKey);
            settings.sources().remove(portKey);
        });
    }

    /** Adds the listeners that Kafka's image has by default. */
    void addKafkaDefaults() {
        if (!settings.has(ADVERTISED) && !settings.has(LISTENERS)) {
            settings.set(LISTENERS, PLAINTEXT + ":" + DEFAULT_PORT, KafkaCompatibility.KEY);
            settings.set(ADVERTISED, PLAINTEXT + "localhost:" + DEFAULT_PORT, KafkaCompatibility.KEY);
        } else if (!settings.has(LISTENERS)) {
            settings.set(LISTENERS, settings.text(ADVERTISED).orElseThrow(), ADVERTISED);
            settings.rewrite(LISTENERS, listener -> listener.replaceFirst("://.*:", "://0.0.0.0:"));
        }
    }
}
