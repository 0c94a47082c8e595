package io.millrace.node;

import io.millrace.cluster.ClusterStore;
import io.millrace.cluster.Membership;
import io.millrace.net.member.MemberSockets;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A node's way to the other nodes of its cluster, joined and open. Whoever made it closes what is in it.
 *
 * @param vertx its event bus reaches the other nodes
 * @param store knows the cluster's state
 * @param incarnation by which the others know this process
 * @param sockets the TLS of those between nodes; empty: they have none
 * @param leave ends the membership at once and has the node start again, for a reason that is a part of a sentence
 */
record ClusterLink(
        Vertx vertx,
        ClusterStore store,
        Membership membership,
        UUID incarnation,
        Optional<MemberSockets> sockets,
        Consumer<String> leave) {}
