package io.millrace.node.port;

import io.millrace.config.BrokerConfig;
import io.millrace.config.ClusterConfig;
import io.millrace.config.HttpConfig;
import io.millrace.config.Listener;
import io.millrace.config.PortConfig;
import io.millrace.http.HealthCheck;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells which ports of a node other machines reach without a login, until somebody says that this is meant. Stateless. */
public final class OpenPorts {
    private static final String OPEN = "OPEN to the network without a login";

    private OpenPorts() {}

    /** What stands before a listener, for the ready line; empty where it is open to this machine alone. */
    public static String mark(BrokerConfig config, Listener listener) {
        List<String> words = new ArrayList<>();
        if (config.protocol(listener).isEncrypted()) {
            words.add("TLS");
        }
        if (config.protocol(listener).hasLogin()) {
            words.add("login");
        } else if (isOpen(config, listener)) {
            words.add(OPEN);
        }
        return words.isEmpty() ? "" : " (" + String.join(", ", words) + ")";
    }

    /** The same of HTTP, whose scheme tells of TLS. */
    public static String markOfHttp(BrokerConfig config) {
        return isHttpOpen(config) ? " (" + OPEN + ")" : "";
    }

    private static boolean isOpen(BrokerConfig config, Listener listener) {
        return !knowsWhoComes(config, listener) && !config.isOpenAcknowledged() && isReachable(listener.host());
    }

    private static boolean isHttpOpen(BrokerConfig config) {
        return config.http().enabled()
                && !knowsWhoComes(config.http())
                && !config.isOpenAcknowledged()
                && isReachable(config.http().host());
    }

    /** Ports by which somebody gets in without saying who it is, be it only from this machine; empty when there are none. */
    public static List<String> withoutLogin(BrokerConfig config) {
        List<String> ports = new ArrayList<>();
        config.listeners().stream()
                .filter(listener -> !knowsWhoComes(config, listener))
                .forEach(listener -> ports.add("listener " + listener.name()));
        if (config.http().enabled() && !knowsWhoComes(config.http())) {
            ports.add("HTTP");
        }
        return ports;
    }

    private static boolean knowsWhoComes(BrokerConfig config, Listener listener) {
        return config.protocol(listener).hasLogin()
                || (config.protocol(listener).isEncrypted() && wantsCertificate(config.of(listener)));
    }

    private static boolean knowsWhoComes(HttpConfig http) {
        return http.login() || http.tls().filter(OpenPorts::wantsCertificate).isPresent();
    }

    /** Whether HTTP lets nobody in who has only a certificate, or nothing. */
    static boolean isPasswordNeeded(HttpConfig http) {
        return !http.enabled()
                || (http.login()
                        && http.tls()
                                .flatMap(port -> port.text("ssl.client.auth"))
                                .filter(wish -> !"none".equalsIgnoreCase(wish))
                                .isEmpty());
    }

    private static boolean wantsCertificate(PortConfig port) {
        return port.text("ssl.client.auth").filter("required"::equalsIgnoreCase).isPresent();
    }

    /** Whether other machines come to an address; empty stands for every interface. */
    private static boolean isReachable(String host) {
        try {
            return host.isEmpty() || !InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException unknown) {
            return true; // The port cannot be bound either, which is told with its reason.
        }
    }

    /** The open ports in a sentence; empty when there are none. */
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

    /** What health says of them; they do not make a node unwell. */
    public static List<HealthCheck> checks(BrokerConfig config) {
        List<HealthCheck> checks = new ArrayList<>();
        warning(config).ifPresent(warning -> checks.add(HealthCheck.good("login", warning)));
        warningOfCluster(config).ifPresent(warning -> checks.add(HealthCheck.good("cluster", warning)));
        return checks;
    }

    /** The same of the port between nodes; may have to ask for the addresses of names. */
    public static Optional<String> warningOfCluster(BrokerConfig config) {
        return isClusterOpen(config)
                ? Optional.of("OPEN to unauthenticated brokers: any host that can reach its cluster port can join and"
                        + " modify the cluster. Run 'millrace cluster ca' and set cluster.ca to enable mutual TLS. If"
                        + " this is intended, set security.open.acknowledged=true")
                : Optional.empty();
    }

    /** Whether others than this machine reach the port between nodes, and need no certificate there. */
    private static boolean isClusterOpen(BrokerConfig config) {
        ClusterConfig cluster = config.cluster();
        boolean isGuarded = cluster.isAuthorityRequired()
                && (cluster.authority().isPresent() || cluster.tls().isPresent());
        List<String> own = cluster.listen().map(List::of).orElseGet(cluster::nodes);
        return !isGuarded
                && !config.isOpenAcknowledged()
                && (cluster.hazelcast().isPresent()
                        || own.stream().anyMatch(address -> isReachable(address.replaceFirst(":[0-9]*$", ""))));
    }
}
