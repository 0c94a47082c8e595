package io.millrace.server.config;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigException;
import io.millrace.common.config.Listener;
import io.millrace.common.config.PortConfig;
import io.millrace.common.config.SecurityProtocol;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.security.login.JaasFile;
import io.millrace.server.address.LocalAddresses;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Secures the listeners as Kafka would, and extends that to the ports that Kafka does not have: those between brokers,
 * and HTTP. Confined to the startup thread.
 */
record KafkaSecurity(Settings settings, BrokerConfig config) {
    private static final String JAAS_CONFIG = "sasl.jaas.config";
    private static final List<String> TLS_KEYS = List.of(
            "keystore.location",
            "keystore.password",
            "key.password",
            "keystore.key",
            "keystore.certificate.chain",
            "truststore.location",
            "truststore.password",
            "truststore.certificates");

    /**
     * Checks the JAAS file that the system properties name, if any. The SASL listeners read it when they start.
     *
     * @throws ConfigException if a SASL listener cannot use the file
     */
    void useJaasFile(Properties system) throws ConfigException {
        List<Listener> listeners = config.listeners().stream()
                .filter(listener -> !listener.name().equals(BrokerRegistration.CONTROLLER_ONLY))
                .filter(listener -> config.protocol(listener).usesSasl())
                .toList();
        try {
            JaasFile file = listeners.isEmpty() ? JaasFile.NONE : JaasFile.of(system);
            if (!file.equals(JaasFile.NONE)) {
                listeners.forEach(listener -> useJaasFile(file, listener));
                settings.setIfAbsent("sasl.jaas.file.users.enable", "true", "file " + file.location());
            }
        } catch (IllegalArgumentException unusable) {
            throw new ConfigException(String.valueOf(unusable.getMessage()), unusable);
        }
    }

    private void useJaasFile(JaasFile file, Listener listener) {
        String prefix = config.of(listener).prefix();
        boolean hasConfig = Stream.of("", "plain.", "scram-sha-256.", "scram-sha-512.", "oauthbearer.", "gssapi.")
                .anyMatch(mechanism -> settings.has(prefix + mechanism + JAAS_CONFIG));
        file.requireUsable(listener.name(), hasConfig);
        // Kafka's brokers ignore the config without a listener prefix, so it must not hide the file's users.
        if (settings.has(JAAS_CONFIG) && !file.modules(listener.name()).isEmpty()) {
            settings.setIfAbsent(prefix + JAAS_CONFIG, "", "file " + file.location());
        }
    }

    /** Requires authentication over HTTP if any listener requires it. */
    void protectHttp() {
        Stream.concat(config.listeners().stream(), securedControllerListeners().stream())
                .filter(listener -> !listener.name().equals(BrokerRegistration.CONTROLLER_ONLY))
                .filter(this::authenticates)
                .findFirst()
                .ifPresent(listener -> settings.setIfAbsent("http.login", "true", "listener " + listener.name()));
    }

    private boolean authenticates(Listener listener) {
        SecurityProtocol protocol = config.protocol(listener);
        return protocol.usesSasl()
                || (protocol.isEncrypted()
                        && config.of(listener)
                                .text("ssl.client.auth")
                                .orElse("")
                                .equalsIgnoreCase("required"));
    }

    /**
     * Enables mutual TLS between brokers if Kafka would have secured that traffic.
     *
     * @param isController whether this node has the controller role
     * @throws ConfigException if the Kafka configs have no equivalent
     */
    void protectCluster(boolean isController) throws ConfigException {
        if (config.cluster().isStandalone()
                || config.cluster().caFile().isPresent()
                || config.cluster().tls().isPresent()) {
            return;
        }
        List<Listener> controllers = securedControllerListeners();
        List<Listener> all = securedNodeListeners();
        if (all.isEmpty() || config.isOpenAcknowledged()) {
            return;
        }
        Listener first = all.get(0);
        // A controller with a plaintext listener may have no certificate, so only controllers can rely on theirs.
        if (!(isController || !controllers.isEmpty()) || !all.stream().allMatch(this::trustsEveryCertificate)) {
            throw new ConfigException(
                    "Kafka secures the traffic between nodes with the listener " + first.name() + " ("
                            + config.protocol(first)
                            + "), but Millrace needs a CA for that. Create one with 'millrace cluster ca"
                            + " FILE', mount it on every node, including controllers, and set MILLRACE_CLUSTER_CA=FILE. To run"
                            + " without encryption and authentication between nodes, set MILLRACE_SECURITY_OPEN_ACKNOWLEDGED=true.");
        }
        PortConfig port = config.of(first);
        for (String key : TLS_KEYS) {
            String name = port.nameOf("ssl." + key);
            settings.sources().value(name).ifPresent(value -> settings.set("cluster.tls." + key, value, name));
        }
    }

    /** Whether a standalone broker can let others join: they are authenticated, or get no more access than any client has. */
    boolean allowsJoins() {
        return config.cluster().caFile().isPresent()
                || config.cluster().tls().isPresent()
                || config.isOpenAcknowledged()
                || (securedNodeListeners().isEmpty()
                        && !config.aclsEnabled()
                        && (config.listeners().stream().noneMatch(this::authenticates)
                                || config.listeners().stream()
                                        .anyMatch(listener -> !authenticates(listener)
                                                && !listener.host().equals("localhost")
                                                && !LocalAddresses.isLoopback(listener.host()))));
    }

    private List<Listener> securedNodeListeners() {
        Optional<String> interBroker =
                settings.text("inter.broker.listener.name").or(() -> settings.text("security.inter.broker.protocol"));
        return Stream.concat(securedControllerListeners().stream(), secured(interBroker.stream()).stream())
                .toList();
    }

    private List<Listener> securedControllerListeners() {
        return secured(settings.list("controller.listener.names").stream());
    }

    private List<Listener> secured(Stream<String> names) {
        return names.map(name -> new Listener(name.toUpperCase(Locale.ROOT), "", 0))
                .filter(listener -> config.protocol(listener) != SecurityProtocol.PLAINTEXT)
                .toList();
    }

    /**
     * Any certificate of the truststore can join a Millrace cluster. The same holds in Kafka only if neither SASL nor
     * ACLs distinguish brokers from clients.
     */
    private boolean trustsEveryCertificate(Listener listener) {
        PortConfig port = config.of(listener);
        return config.protocol(listener) == SecurityProtocol.SSL
                && !config.aclsEnabled()
                && hasEither(port, "ssl.keystore.location", "ssl.keystore.key")
                && hasEither(port, "ssl.truststore.location", "ssl.truststore.certificates");
    }

    private boolean hasEither(PortConfig port, String file, String inline) {
        return settings.has(port.nameOf(file)) || settings.has(port.nameOf(inline));
    }
}
