package io.millrace.server.port;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ClusterConfig;
import io.millrace.common.config.ConfigException;
import io.millrace.common.config.HttpConfig;
import io.millrace.common.config.Listener;
import io.millrace.common.config.PortConfig;
import io.millrace.http.HealthCheck;
import io.millrace.metadata.BrokerRegistration;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports the ports that other hosts can reach without authentication, unless the operator has declared this
 * intentional. Stateless.
 */
public final class UnauthenticatedPorts {
    private static final String OPEN = "OPEN to the network without a login";

    private UnauthenticatedPorts() {}

    /**
     * Returns a listener's security label for the ready line, or an empty string if it is unauthenticated but only
     * reachable locally.
     */
    public static String securityLabel(BrokerConfig config, Listener listener) {
        List<String> words = new ArrayList<>();
        if (config.protocol(listener).isEncrypted()) {
            words.add("TLS");
        }
        if (config.protocol(listener).usesSasl()) {
            words.add("login");
        } else if (isOpen(config, listener)) {
            words.add(OPEN);
        }
        return words.isEmpty() ? "" : " (" + String.join(", ", words) + ")";
    }

    /** Returns the security label for HTTP. The URL scheme already indicates TLS. */
    public static String httpSecurityLabel(BrokerConfig config) {
        return isHttpOpen(config) ? " (" + OPEN + ")" : "";
    }

    private static boolean isOpen(BrokerConfig config, Listener listener) {
        return !authenticatesClients(config, listener) && !config.isOpenAcknowledged() && isReachable(listener.host());
    }

    private static boolean isHttpOpen(BrokerConfig config) {
        return config.http().enabled()
                && !authenticatesClients(config.http())
                && !config.isOpenAcknowledged()
                && isReachable(config.http().host());
    }

    /** Returns the ports that accept unauthenticated clients, even if only from this host. */
    public static List<String> unauthenticated(BrokerConfig config) {
        List<String> ports = new ArrayList<>();
        config.listeners().stream()
                .filter(listener -> !authenticatesClients(config, listener))
                .forEach(listener -> ports.add("listener " + listener.name()));
        if (config.http().enabled() && !authenticatesClients(config.http())) {
            ports.add("HTTP");
        }
        return ports;
    }

    /** Returns the client ports that other hosts can reach without TLS. May perform DNS lookups. */
    public static List<String> unencrypted(BrokerConfig config) {
        List<String> ports = new ArrayList<>();
        config.listeners().stream()
                .filter(listener -> !config.protocol(listener).isEncrypted() && isReachable(listener.host()))
                .forEach(listener -> ports.add("listener " + listener.name()));
        if (config.http().enabled()
                && config.http().tls().isEmpty()
                && isReachable(config.http().host())) {
            ports.add("HTTP");
        }
        return ports;
    }

    /** Returns whether HTTP gives every permission to clients that no listener accepts without credentials. May perform DNS lookups. */
    public static boolean httpBypassesListeners(BrokerConfig config) {
        return config.http().enabled()
                && !authenticatesClients(config.http())
                && !config.aclsEnabled()
                && config.listeners().stream()
                        .filter(listener -> !listener.name().equals(BrokerRegistration.CONTROLLER_ONLY))
                        .filter(listener -> !authenticatesClients(config, listener))
                        .noneMatch(open -> !isReachable(config.http().host()) || isReachable(open.host()));
    }

    private static boolean authenticatesClients(BrokerConfig config, Listener listener) {
        return config.protocol(listener).usesSasl()
                || (config.protocol(listener).isEncrypted() && wantsCertificate(config.of(listener)));
    }

    private static boolean authenticatesClients(HttpConfig http) {
        return http.authenticationRequired()
                || http.tls().filter(UnauthenticatedPorts::wantsCertificate).isPresent();
    }

    /** Returns whether HTTP rejects clients that present only a certificate, or no credentials. */
    static boolean requiresPassword(HttpConfig http) {
        return !http.enabled()
                || (http.authenticationRequired()
                        && http.tls()
                                .flatMap(port -> port.text("ssl.client.auth"))
                                .filter(wish -> !"none".equalsIgnoreCase(wish))
                                .isEmpty());
    }

    private static boolean wantsCertificate(PortConfig port) {
        return port.text("ssl.client.auth").filter("required"::equalsIgnoreCase).isPresent();
    }

    /** Returns whether other hosts can reach an address. An empty host means all interfaces. */
    private static boolean isReachable(String host) {
        try {
            return host.isEmpty() || !InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException unknown) {
            return true; // Binding the port will fail too, and that error reports the cause.
        }
    }

    /** Returns a warning that lists the open ports, or empty if there are none. */
    public static Optional<String> warning(BrokerConfig config) {
        List<String> open = new ArrayList<>();
        for (Listener listener : config.listeners()) {
            if (isOpen(config, listener)) {
                open.add("listener " + listener.name());
            }
        }
        if (isHttpOpen(config)) {
            open.add("HTTP");
        }
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of(OPEN + ": " + String.join(", ", open)
                        + ". Any client that can reach this broker can read and change all data. Start it with --listen"
                        + " ADDRESS, or configure a SASL_SSL listener and http.login=true. If this is intended, set"
                        + " security.open.acknowledged=true");
    }

    /** Returns health checks for the open ports. They do not make the broker unhealthy. */
    public static List<HealthCheck> healthChecks(BrokerConfig config) {
        List<HealthCheck> checks = new ArrayList<>();
        warning(config).ifPresent(warning -> checks.add(HealthCheck.healthy("login", warning)));
        interBrokerWarning(config).ifPresent(warning -> checks.add(HealthCheck.healthy("cluster", warning)));
        return checks;
    }

    /** Returns a warning if the inter-broker port is open. May perform DNS lookups. */
    public static Optional<String> interBrokerWarning(BrokerConfig config) {
        return isClusterOpen(config)
                ? Optional.of("OPEN to unauthenticated brokers: any host that can reach its cluster port can join and"
                        + " modify the cluster. Run 'millrace cluster ca' and set cluster.ca to enable mutual TLS. If"
                        + " this is intended, set security.open.acknowledged=true")
                : Optional.empty();
    }

    /**
     * Rejects a config whose cluster port would let any host bypass the authentication of clients. May perform DNS lookups.
     *
     * @throws ConfigException with a user-facing message
     */
    public static void requireProtectedCluster(BrokerConfig config) throws ConfigException {
        ClusterConfig cluster = config.cluster();
        // With keys and cluster.ca.mode=optional, the port is open on request, while a running cluster enables TLS.
        if (!cluster.isStandalone() && !hasKeys(cluster) && requiresAuthentication(config) && isClusterOpen(config)) {
            throw new ConfigException(
                    "Clients of this broker must authenticate, but any host that reaches its cluster"
                            + " port could join the cluster and read and change all data. Run 'millrace cluster ca FILE' once, and"
                            + " set cluster.ca=FILE on every broker. In a running cluster, first restart each broker with"
                            + " cluster.ca.mode=optional as well. To leave the port open, set security.open.acknowledged=true.");
        }
    }

    /** Returns whether a port authenticates clients, and no listener gives other hosts every permission anyway. */
    private static boolean requiresAuthentication(BrokerConfig config) {
        List<Listener> listeners = config.listeners().stream()
                .filter(listener -> !listener.name().equals(BrokerRegistration.CONTROLLER_ONLY))
                .toList();
        boolean authenticates = listeners.stream().anyMatch(listener -> authenticatesClients(config, listener))
                || (config.http().enabled() && authenticatesClients(config.http()));
        return authenticates && listeners.stream().noneMatch(listener -> allowsEverything(config, listener));
    }

    private static boolean allowsEverything(BrokerConfig config, Listener listener) {
        String anonymous = config.of(listener).text("anonymous.principal").orElseThrow();
        return !authenticatesClients(config, listener)
                && (!config.aclsEnabled() || config.superUsers().contains(anonymous))
                && isReachable(listener.host());
    }

    private static boolean hasKeys(ClusterConfig cluster) {
        return cluster.caFile().isPresent() || cluster.tls().isPresent();
    }

    /** Returns whether other hosts can reach the inter-broker port without a certificate. */
    private static boolean isClusterOpen(BrokerConfig config) {
        ClusterConfig cluster = config.cluster();
        boolean isGuarded = cluster.isCaRequired() && hasKeys(cluster);
        // If its host name resolves to loopback, a broker binds to the address that routes to the other brokers.
        List<String> own = cluster.listen()
                .filter(address -> address.matches("(localhost|127(\\.\\d+){3}|\\[?::1]?)(:\\d+)?"))
                .map(List::of)
                .orElseGet(() -> Stream.concat(cluster.listen().stream(), cluster.nodes().stream())
                        .toList());
        return !isGuarded
                && !config.isOpenAcknowledged()
                && (cluster.hazelcast().isPresent()
                        || own.stream().anyMatch(address -> isReachable(address.replaceFirst(":[0-9]*$", ""))));
    }
}
