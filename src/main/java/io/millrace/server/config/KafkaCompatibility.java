package io.millrace.server.config;

import io.millrace.common.config.BrokerConfig;
import java.io.IOException;
import java.util.Optional;

/** Implements {@code kafka.compatibility.enable}: Kafka's defaults, cluster and security. Confined to the startup thread. */
record KafkaCompatibility(Settings settings, ProcessEnvironment process) {
    static final String KEY = "kafka.compatibility.enable";

    static boolean isEnabled(Settings settings) {
        return settings.text(KEY).filter("true"::equalsIgnoreCase).isPresent();
    }

    /** Derives the configs, and returns the listener with which a single combined node waits for other brokers. */
    Optional<JoinListener> apply() throws IOException {
        settings.setIfAbsent("auto.create.topics.enable", "true", KEY);
        KraftQuorum quorum = new KraftQuorum(settings, process);
        settings.attempt(quorum::apply);
        Optional<BrokerConfig> config = settings.sources().preview();
        if (config.isEmpty()) {
            return Optional.empty();
        }
        KafkaSecurity security = new KafkaSecurity(settings, config.get());
        settings.attempt(() -> security.useJaasFile(process.systemProperties()));
        security.protectHttp();
        settings.attempt(() -> security.protectCluster(quorum.isController()));
        return quorum.joinAddress()
                .filter(address -> security.allowsJoins())
                .map(address -> new JoinListener(address, config.get()));
    }

    /** Warns if the configs describe a node of a Kafka cluster, which runs standalone without this mode. */
    void warnIfNeeded() {
        if (new KraftQuorum(settings, process).namesOtherNodes()) {
            process.warnings()
                    .accept(
                            "This broker runs standalone, although process.roles or the controller quorum describe a cluster. To form that cluster, set "
                                    + KEY + "=true on every node.");
        }
    }
}
