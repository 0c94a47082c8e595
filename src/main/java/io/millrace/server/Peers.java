package io.millrace.server;

import io.millrace.cluster.rpc.EventBusPeerCalls;
import io.millrace.feature.BrokerResources;
import io.millrace.server.member.LostMembers;

/**
 * Creates the inter-broker RPC client, whose calls fail when the target broker is lost. Used only during broker
 * startup.
 */
final class Peers {
    private Peers() {}

    static EventBusPeerCalls of(BrokerResources resources, int nodeId) {
        EventBusPeerCalls peers = new EventBusPeerCalls(resources.vertx(), nodeId);
        resources.cluster().ifPresent(part -> new LostMembers(part.membership()).onLost(peers::memberLost));
        return peers;
    }
}
