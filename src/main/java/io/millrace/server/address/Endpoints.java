package io.millrace.server.address;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.Listener;
import io.millrace.metadata.BrokerRegistration.Endpoint;
import java.util.List;

/** Computes the endpoints that this broker advertises to clients. */
public final class Endpoints {
    private Endpoints() {}

    /**
     * Returns the advertised endpoints of a standalone broker. A listener on the wildcard address or an ephemeral port
     * gets no host, so each client is given the address that it connected to.
     */
    public static List<Endpoint> standalone(BrokerConfig config) {
        return clustered(config, "").stream()
                .map(endpoint -> endpoint.port() == 0 ? new Endpoint(endpoint.listener(), "", 0) : endpoint)
                .toList();
    }

    /**
     * Returns the advertised endpoints of a clustered broker. They always have a host, because other brokers advertise
     * them too.
     *
     * @param ownHost the host for listeners on the wildcard address
     */
    public static List<Endpoint> clustered(BrokerConfig config, String ownHost) {
        return config.listeners().stream()
                .map(listener ->
                        endpoint(config, listener, isAnyInterface(listener.host()) ? ownHost : listener.host()))
                .toList();
    }

    private static Endpoint endpoint(BrokerConfig config, Listener listener, String otherwise) {
        return config.advertisedListeners().stream()
                .filter(advertised -> advertised.name().equals(listener.name()))
                .findFirst()
                .map(advertised -> new Endpoint(listener.name(), advertised.host(), advertised.port()))
                .orElseGet(() -> new Endpoint(listener.name(), otherwise, listener.port()));
    }

    private static boolean isAnyInterface(String host) {
        return host.isEmpty() || host.equals("0.0.0.0") || host.equals("::");
    }
}
