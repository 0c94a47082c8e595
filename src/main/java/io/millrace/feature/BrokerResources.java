package io.millrace.feature;

import io.millrace.cluster.health.ReachableMembers;
import io.millrace.cluster.isrmap.SharedMap;
import io.millrace.cluster.tls.MemberSockets;
import io.millrace.http.alert.AlertSource;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.store.ClusterStore;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The core resources that the rest of a broker is built on: event loops, metadata and logs. Immutable.
 *
 * @param cluster this broker's cluster membership; empty on a standalone broker
 */
public record BrokerResources(
        Vertx vertx,
        ClusterStore store,
        LogManager logs,
        AlertSource storageAlerts,
        Optional<ClusterResources> cluster) {
    /**
     * The resources of a clustered broker.
     *
     * @param registration the broker registration of this process
     * @param sharedMap holds the ISR map
     * @param host the address at which other brokers reach this one
     * @param sockets TLS for inter-broker sockets; empty if they use plaintext
     * @param leave makes this broker leave the cluster, for the given reason
     */
    public record ClusterResources(
            BrokerRegistration registration,
            ReachableMembers membership,
            SharedMap sharedMap,
            String host,
            Optional<MemberSockets> sockets,
            Consumer<String> leave) {}
}
