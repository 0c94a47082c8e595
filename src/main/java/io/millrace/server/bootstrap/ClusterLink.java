package io.millrace.server.bootstrap;

import io.millrace.cluster.isrmap.SharedMap;
import io.millrace.cluster.tls.MemberSockets;
import io.millrace.metadata.broker.Membership;
import io.millrace.metadata.store.ClusterStore;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * An open connection from a broker to the cluster that it has joined. The creator is responsible for closing its
 * components.
 *
 * @param vertx the instance whose event bus reaches the other brokers
 * @param store holds the cluster state
 * @param sharedMap holds the ISR map
 * @param incarnation identifies this process to the other brokers
 * @param sockets TLS for inter-broker sockets; empty if they use plaintext
 * @param leave leaves the cluster immediately and restarts the broker; takes the reason as a sentence fragment
 */
public record ClusterLink(
        Vertx vertx,
        ClusterStore store,
        Membership membership,
        SharedMap sharedMap,
        UUID incarnation,
        Optional<MemberSockets> sockets,
        Consumer<String> leave) {}
